import { buildStandardLevels } from "../isolation/sql.ts";
import type { Driver, Row } from "../isolation/sql.ts";
import { getErrorMessage, Rejected } from "../recorder.ts";
import type { Target } from "../target.ts";

/** serialization_failure and deadlock_detected. */
const conflictCodes: ReadonlySet<unknown> = new Set(["40001", "40P01"]);

const getCode = (error: unknown): unknown => (error as { code?: unknown }).code;

export const postgresDriver: Driver = {
  schemes: ["postgres", "postgresql"],
  sessionIdQuery: "select pg_backend_pid() as id",
  tablesQuery: `select relname as name from pg_class join pg_namespace on pg_namespace.oid = relnamespace
    where relkind in ('r', 'p', 'v', 'm', 'f') and nspname !~ '^pg_' and nspname <> 'information_schema'
    and not exists (select 1 from pg_depend where objid = pg_class.oid and deptype = 'e')`,

  // PgBouncer has no specific code for its limits.
  isConnectionLimit: (error) =>
    getCode(error) === "53300" || /no more connections allowed/.test(getErrorMessage(error)),

  async connect(target) {
    const { default: pg } = await import("pg");
    const client = await openClient(target).catch((error: unknown) => {
      // With 28000, pg_hba.conf may only allow this user without TLS.
      const rejectsTls = getCode(error) === "28000" || /does not support SSL/.test(getErrorMessage(error));
      if (rejectsTls && target.tls?.isOptional === true) return openClient({ ...target, tls: undefined });
      throw error;
    });
    return {
      async query(sql) {
        try {
          return (await client.query<Row>(sql)).rows;
        } catch (error) {
          throw error instanceof pg.DatabaseError && conflictCodes.has(error.code)
            ? new Rejected(error.message)
            : error;
        }
      },
      close: () => client.end(),
    };
  },

  async inspect(monitor) {
    const [row] = await monitor.query(
      "select current_setting('server_version') as version, current_setting('default_transaction_isolation') as level",
    );
    return {
      version: String(row!["version"]).split(" ")[0]!,
      settings: buildStandardLevels(String(row!["level"]), (level) => [`begin isolation level ${level}`]),
      controlSetup: ["set default_transaction_isolation = 'read committed'"],
      setup: ["set statement_timeout = '60s'", "set lock_timeout = '30s'"],
      isBlocked: async (id) => (await monitor.query(`select unnest(pg_blocking_pids(${id}))`)).length > 0,
    };
  },
};

async function openClient({ host, port, database, user, password, tls, requiresChannelBinding }: Target) {
  const { default: pg } = await import("pg");
  const { rejectUnauthorized, skipsHostCheck, ca, cert, key } = tls ?? {};
  const hostCheck = skipsHostCheck && { checkServerIdentity: () => undefined };
  let offersBinding = false;
  let hasFinishedScram = false;
  const assertBinding = (isBound: boolean): void => {
    if (!requiresChannelBinding || isBound) return;
    throw new Error("The URL has channel_binding=require, but the server's login doesn't use channel binding.");
  };
  const client = new pg.Client({
    host,
    port,
    database,
    user,
    // Given an empty string, the client would look in PGPASSWORD and ~/.pgpass.
    password() {
      assertBinding(offersBinding);
      return password;
    },
    ssl: tls === undefined ? false : { rejectUnauthorized, ca, cert, key, ...hostCheck },
    sslnegotiation: "postgres",
    enableChannelBinding: requiresChannelBinding,
    client_encoding: "utf8",
    application_name: "fieldbook",
    connectionTimeoutMillis: 30_000,
    query_timeout: 90_000,
  });
  // The client replaces empty values with PGOPTIONS and PGREPLICATION, and poolers reject a placeholder.
  const { connectionParameters } = client as unknown as { connectionParameters: object };
  Object.assign(connectionParameters, { options: undefined, replication: undefined });
  // The client uses channel binding if it's offered, but can't require it.
  client.connection.on("authenticationSASL", ({ mechanisms }: { mechanisms: readonly string[] }) => {
    offersBinding = mechanisms.includes("SCRAM-SHA-256-PLUS");
  });
  client.connection.on("authenticationSASLFinal", () => void (hasFinishedScram = true));
  // A lost connection also fails the current or next query, which is where it's reported.
  client.on("error", () => {});
  try {
    await client.connect();
    assertBinding(hasFinishedScram);
    return client;
  } catch (error) {
    await client.end();
    throw error;
  }
}
