import { setTimeout as sleep } from "node:timers/promises";
import { launchMariadb, launchMysql } from "@fieldbook/databases/launchers";
import type { Sandbox } from "@fieldbook/databases/launchers";
import type { LockWait } from "../process/sandbox.ts";
import { MysqlTables, restoreMode } from "./mysql-tables.ts";
import { lockTimeoutSeconds } from "./server.ts";
import type { SqlServer } from "./server.ts";
import { createTurns } from "./turns.ts";

const options = [
  "--character-set-server=utf8mb4",
  "--default-time-zone=+00:00",
  "--max-connections=300",
  "--max-allowed-packet=1G",
  // The faults cut connections, and too many of those would block the host.
  "--max-connect-errors=4294967295",
  "--performance-schema=ON",
  "--performance-schema-instrument=wait/lock/metadata/sql/mdl=ON",
  "--loose-information-schema-stats-expiry=0",
];
const driverOptions = {
  allowPublicKeyRetrieval: true,
  multipleStatements: true,
  dateStrings: true,
  jsonStrings: true,
  supportBigNumbers: true,
};

const rowWaits = {
  mysql: `select waiter.processlist_id as session, holder.processlist_id as blocker from performance_schema.data_lock_waits
    join performance_schema.threads waiter on waiter.thread_id = requesting_thread_id
    left join performance_schema.threads holder on holder.thread_id = blocking_thread_id`,
  // Every transaction that hasn't written has the ID 0.
  mariadb: `select waiter.trx_mysql_thread_id as session, holder.trx_mysql_thread_id as blocker
    from information_schema.innodb_trx waiter
    left join information_schema.innodb_lock_waits on requesting_trx_id = waiter.trx_id
    left join information_schema.innodb_trx holder on holder.trx_id = blocking_trx_id and blocking_trx_id <> 0
    where waiter.trx_state = 'LOCK WAIT'`,
};
const otherWaits =
  "select id, null from information_schema.processlist where state = 'User lock' or state like 'Waiting for%lock'";
const listHeld = `select 1 from information_schema.innodb_trx where trx_mysql_thread_id not in (0, connection_id())
  union all select 1 from performance_schema.metadata_locks where object_type = 'USER LEVEL LOCK'`;
const listOthers = `select schema_name as name from information_schema.schemata
  where schema_name not in (database(), 'mysql', 'sys', 'information_schema', 'performance_schema')`;

/** InnoDB only refreshes its transaction tables after 100 ms without a read, so fast polling never sees a change. */
const innodbRefreshMs = 110;

/** Splits a script at the `DELIMITER` lines, which only the command-line client understands. */
function splitScript(sql: string): string[] {
  const parts = sql.split(/^[ \t]*delimiter[ \t]+(\S+)[ \t]*\r?$/im);
  return parts
    .flatMap((part, index) => {
      if (index % 2 === 1) return [];
      const delimiter = parts[index - 1] ?? ";";
      return delimiter === ";" ? part : part.split(delimiter);
    })
    .filter((part) => part.trim() !== "");
}

function groupWaits(rows: readonly { session: unknown; blocker: unknown }[]): LockWait[] {
  return [...Map.groupBy(rows, ({ session }) => Number(session))].map(([session, waits]) => ({
    session,
    blockers: waits.flatMap(({ blocker }) => (blocker === null ? [] : Number(blocker))),
  }));
}

export async function startMysql(sandbox: Sandbox, flavor: "mysql" | "mariadb"): Promise<SqlServer> {
  const { createConnection } = await import("mysql2/promise");
  const { server, target } = await (flavor === "mysql" ? launchMysql : launchMariadb)(sandbox, options);
  // A lost connection also rejects the next query, which reports it.
  const connect = async () => (await createConnection({ ...target, ...driverOptions })).on("error", () => {});
  // This also fills MySQL's password cache. Until then, some drivers won't sign in without TLS.
  const tables = new MysqlTables(await sandbox.whenReady(server, connect));
  await tables.query(`${restoreMode}, foreign_key_checks = 0,
    lock_wait_timeout = ${lockTimeoutSeconds}, innodb_lock_wait_timeout = ${lockTimeoutSeconds}`);
  const takeTurn = createTurns();
  let readAt = 0;
  const queryInnodb = async <Fields>(sql: string): Promise<Fields[]> => {
    await sleep(Math.max(0, readAt + innodbRefreshMs - performance.now()));
    return tables.query<Fields>(sql).finally(() => (readAt = performance.now()));
  };
  const listWaits = `${rowWaits[flavor]} union ${otherWaits}`;
  let otherDatabases: string[] = [];
  return {
    kind: "mysql",
    port: target.port,
    password: sandbox.password,
    get otherDatabases() {
      return otherDatabases;
    },
    async runScript(sql) {
      const connection = await connect();
      try {
        for (const part of splitScript(sql)) await connection.query(part);
      } finally {
        await connection.end();
      }
    },
    snapshot: () =>
      takeTurn("read the rows", async () => {
        otherDatabases = (await tables.query<{ name: string }>(listOthers)).map(({ name }) => name);
        const copies = await tables.read();
        const restore = () => takeTurn("restore the rows", () => tables.restore(copies));
        return { rows: [...copies.values()].flatMap(({ rows }) => rows), expiring: [], restore };
      }),
    readKeyColumns: () =>
      takeTurn("read the primary keys", async () =>
        (await tables.list()).flatMap(([table, columns]): [string, string[]][] => {
          const keys = columns.filter(({ isKey }) => isKey).map(({ name }) => name);
          return keys.length > 0 ? [[table, keys]] : [];
        }),
      ),
    readCatalog: () => takeTurn("read the catalog", () => tables.readCatalog()),
    skipIds: () => takeTurn("advance the IDs", () => tables.skipIds()),
    listLockWaits: () =>
      takeTurn("list the lock waits", async () =>
        groupWaits(flavor === "mysql" ? await tables.query(listWaits) : await queryInnodb(listWaits)),
      ),
    countHeld: () => takeTurn("count the locks", async () => (await queryInnodb(listHeld)).length),
  };
}
