import type { Sandbox } from "@fieldbook/databases/launchers";
import { initPostgres, launchPostgres } from "@fieldbook/processes";
import type { Client } from "pg";
import { countHeld, readCatalog, readKeyColumns, skipIds } from "./postgres-queries.ts";
import type { Queryable } from "./postgres-queries.ts";
import { PostgresTables } from "./postgres-tables.ts";
import { databaseName, lockTimeoutSeconds } from "./server.ts";
import type { SqlServer } from "./server.ts";
import { createTurns } from "./turns.ts";

const settings = [
  "deadlock_timeout=100ms",
  "max_connections=300",
  "full_page_writes=off",
  "max_wal_size=64MB",
  "autovacuum=off",
  "jit=off",
  "timezone=UTC",
];

const listWaits = `select pid as session, pg_blocking_pids(pid) as blockers
  from pg_locks where not granted and pg_blocking_pids(pid) <> '{}'`;
const listOthers = "select datname from pg_database where oid >= 16384 and datname <> current_database()";

/** @param isIsolated Whether other users can't reach it. If so, it skips the password check, which is slow. */
export async function startPostgres(sandbox: Sandbox, isIsolated: boolean): Promise<SqlServer> {
  const pg = (await import("pg")).default;
  const start = sandbox.start.bind(sandbox);
  await initPostgres(start, "data", [
    `--username=${databaseName}`,
    `--auth=${isIsolated ? "trust" : "scram-sha-256"}`,
    `--pwfile=${sandbox.writeFile("pw", sandbox.password)}`,
  ]);
  const { server, port } = await launchPostgres(start, "data", settings);
  const connect = async (database: string): Promise<Client> => {
    // A lost connection also rejects the next query, which reports it.
    const client = new pg.Client({ ...sandbox.target(port, database), ssl: false }).on("error", () => {});
    await client.connect();
    return client;
  };
  const admin = await sandbox.whenReady(server, () => connect("postgres"));
  await admin.query(`create database ${databaseName}`);
  // Dumps often name this role as an owner.
  await admin.query("create role postgres superuser");
  await admin.end();

  // It connects on first use, because a migration command may drop the database and create it again.
  let session: (Queryable & { readonly tables: PostgresTables }) | undefined;
  const takeTurn = createTurns();
  const use = <Value>(action: string, job: (database: NonNullable<typeof session>) => Promise<Value>) =>
    takeTurn(`${action} in PostgreSQL`, async () => job((session ??= await openSession(await connect(databaseName)))));
  let otherDatabases: string[] = [];
  return {
    kind: "postgres",
    port,
    password: sandbox.password,
    get otherDatabases() {
      return otherDatabases;
    },
    async runScript(sql) {
      const client = await connect(databaseName);
      try {
        await client.query(sql);
      } finally {
        await client.end();
      }
    },
    snapshot: () =>
      use("read the rows", async (database) => {
        otherDatabases = (await database.query<{ datname: string }>(listOthers)).map(({ datname }) => datname);
        const copies = await database.tables.read();
        const restore = () => use("restore the rows", ({ tables }) => tables.restore(copies));
        return { rows: [...copies.values()].flatMap(({ rows }) => rows), expiring: [], restore };
      }),
    readKeyColumns: () => use("read the primary keys", readKeyColumns),
    readCatalog: () => use("read the catalog", readCatalog),
    skipIds: () => use("advance the sequences", skipIds),
    listLockWaits: () => use("list the lock waits", (database) => database.query(listWaits)),
    countHeld: () => use("count the locks", countHeld),
  };
}

async function openSession(client: Client) {
  // A migration may have given the database other defaults.
  await client.query(`set lock_timeout = '${lockTimeoutSeconds}s'; set statement_timeout = 0;
    set idle_in_transaction_session_timeout = 0; set default_transaction_isolation = 'read committed'`);
  const query = async <Fields>(sql: string) => (await client.query(sql)).rows as Fields[];
  return { query, tables: new PostgresTables(client) };
}
