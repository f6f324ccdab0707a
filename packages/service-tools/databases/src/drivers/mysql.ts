import { isLoopback } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";
import { buildStandardLevels } from "../isolation/sql.ts";
import type { Connection, Driver, Row, Setting } from "../isolation/sql.ts";
import { getErrorMessage, Rejected } from "../recorder.ts";
import type { Target } from "../target.ts";

/** ER_LOCK_DEADLOCK, and ER_CHECKREAD ("Record has changed since last read"). */
const conflictCodes: ReadonlySet<unknown> = new Set([1213, 1020]);

export const mysqlDriver: Driver = {
  schemes: ["mysql", "mariadb"],
  sessionIdQuery: "select connection_id() as id",
  tablesQuery: "select table_name as name from information_schema.tables where table_schema = database()",

  isConnectionLimit: (error) => /too many connections|max_user_connections/i.test(getErrorMessage(error)),

  async connect(target) {
    const client = await openClient(target).catch((error: unknown) => {
      const hasNoTls = (error as { code?: string }).code === "HANDSHAKE_NO_SSL_SUPPORT";
      if (hasNoTls && target.tls?.isOptional === true) return openClient({ ...target, tls: undefined });
      throw error;
    });
    // A lost connection also fails the current or next query, which is where it's reported.
    client.on("error", () => {});
    return {
      async query(sql) {
        try {
          const [rows] = await client.query({ sql, timeout: 90_000 });
          return Array.isArray(rows) ? (rows as Row[]) : [];
        } catch (error) {
          throw conflictCodes.has((error as { errno?: number }).errno) ? new Rejected(getErrorMessage(error)) : error;
        }
      },
      close: () => client.destroy(),
    };
  },

  async inspect(monitor) {
    const rows = await monitor.query(`show variables where variable_name in
      ('version', 'tx_isolation', 'transaction_isolation', 'innodb_snapshot_isolation', 'performance_schema')`);
    const variables = new Map(rows.map((row) => [row["Variable_name"], String(row["Value"])]));
    const version = variables.get("version") ?? "";
    const isMariaDb = version.includes("MariaDB");
    if (!isMariaDb && variables.get("performance_schema") !== "ON") {
      throw new UserError("The tests find blocked sessions in performance_schema, which is off. Enable it.");
    }
    const isBlocked = (id: number): Promise<boolean> =>
      (isMariaDb ? isBlockedInMariaDb : isBlockedInMySql)(monitor, id);
    await isBlocked(0).catch((error: unknown) => {
      const privilege = isMariaDb ? "PROCESS ON *.*" : "SELECT ON performance_schema.*";
      throw new UserError(
        `Can't see which sessions are blocked: ${getErrorMessage(error)}. Grant the user ${privilege}.`,
      );
    });
    const level = variables.get("transaction_isolation") ?? variables.get("tx_isolation") ?? "";
    const statementTimeout = isMariaDb ? "max_statement_time = 60" : "max_execution_time = 60000";
    return {
      title: isMariaDb ? "MariaDB" : "MySQL",
      version: version.split("-")[0]!,
      settings: buildSettings(level.toLowerCase().replace("-", " "), variables.get("innodb_snapshot_isolation")),
      controlSetup: ["set session transaction isolation level read committed"],
      setup: [`set autocommit = 1, innodb_lock_wait_timeout = 30, lock_wait_timeout = 30, ${statementTimeout}`],
      isBlocked,
    };
  },
};

async function openClient({ host, port, database, user, password, tls }: Target) {
  const { createConnection } = await import("mysql2/promise");
  const { rejectUnauthorized, skipsHostCheck, ca, cert, key } = tls ?? {};
  const ssl = tls && { rejectUnauthorized, ca, cert, key, verifyIdentity: rejectUnauthorized && !skipsHostCheck };
  // Without TLS, MySQL's login trusts whichever key the server sends, so only allow that on this machine.
  const login = { user, password, allowPublicKeyRetrieval: isLoopback(host) };
  return createConnection({ host, port, database, ...login, ssl, connectTimeout: 30_000 });
}

const begin = (level: string): string[] => [`set transaction isolation level ${level}`, "begin"];

/** @param snapshotIsolation The server's value of MariaDB's option. Repeatable read is tested with both values. */
function buildSettings(defaultLevel: string, snapshotIsolation: string | undefined): readonly Setting[] {
  const levels = buildStandardLevels(defaultLevel, begin);
  if (snapshotIsolation === undefined) return levels;
  const option = `innodb_snapshot_isolation=${snapshotIsolation === "ON" ? "OFF" : "ON"}`;
  const setting = { name: `repeatable read, ${option}`, setup: [`set ${option}`], begin: begin("repeatable read") };
  return levels.toSpliced(snapshotIsolation === "ON" ? 2 : 3, 0, setting);
}

/** MySQL's InnoDB status leaves out blocked readers. */
async function isBlockedInMySql(monitor: Connection, id: number): Promise<boolean> {
  const waits = await monitor.query(`select 1 from performance_schema.data_lock_waits
    join performance_schema.threads on thread_id = requesting_thread_id where processlist_id = ${id}`);
  return waits.length > 0;
}

/** MariaDB's `innodb_trx` table is a cache that isn't refreshed while it's being polled. */
async function isBlockedInMariaDb(monitor: Connection, id: number): Promise<boolean> {
  const [row] = await monitor.query("show engine innodb status");
  // The text before this heading describes the last deadlock, not the current state.
  const [, sessions = ""] = String(row?.["Status"]).split("FOR EACH SESSION");
  return new RegExp(`^LOCK WAIT.*\\n.* thread id ${id},`, "m").test(sessions);
}
