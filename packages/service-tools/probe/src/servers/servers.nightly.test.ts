import { spawnSync } from "node:child_process";
import { runProgram, waitFor } from "@fieldbook/processes";
import { buildFrame, decodeCall, decodeMysql } from "@fieldbook/processes/traffic";
import { createConnection } from "mysql2/promise";
import { Client } from "pg";
import { describe, expect, it, onTestFinished } from "vitest";
import { CallLog } from "../calls.ts";
import { mayReach } from "../catalog.ts";
import { subtractRows } from "../data/effects.ts";
import { PrivateServers } from "./private-servers.ts";
import { classifyCommands } from "./redis-commands.ts";
import type { Server, SqlServer } from "./server.ts";

const isMissing = (program: string): boolean => spawnSync(program, ["--version"]).status !== 0;
const readRows = async (server: Server) => (await server.snapshot()).rows;

function useServers(): PrivateServers {
  const servers = new PrivateServers(false);
  onTestFinished(() => servers.close());
  return servers;
}

/** Returns a function that runs a statement, and returns the first value. */
async function connect({ kind, port, password }: Server): Promise<(sql: string) => Promise<unknown>> {
  const target = { host: "127.0.0.1", port, password, user: "fieldbook", database: "fieldbook" };
  if (kind === "mysql") {
    const connection = (await createConnection({ ...target, rowsAsArray: true })).on("error", () => {});
    return async (sql) => ((await connection.query(sql))[0] as unknown[][])[0]?.[0];
  }
  const client = new Client(target).on("error", () => {});
  await client.connect();
  return async (text) => (await client.query<unknown[]>({ text, rowMode: "array" })).rows[0]?.[0];
}

const postgresSchema = String.raw`
  create table items (id int generated always as identity primary key, n int, twice int generated always as (n * 2) stored,
    data json, bytes bytea, ratio real, big bigint, t text);
  create table "Log's" (item int references items on delete cascade) partition by list (item);
  create table log partition of "Log's" default;
  create function record() returns trigger language plpgsql as 'begin insert into log values (new.id); return new; end';
  create trigger usual after insert on items for each row execute function record();
  create trigger forced after insert on items for each row execute function record();
  alter table items enable always trigger forced;
  create materialized view total as select count(*)::int as n from items;
  create unique index on total (n);
  insert into items (n, data, bytes, ratio, big, t) values (1, 'null', '\x00ff', 1.2345678, 9007199254740993, 'a''\"🙂')`;

const mysqlSchema = String.raw`
  create table items (id int auto_increment primary key, n int, twice int as (n * 2) stored, data json, bytes blob,
    ratio float, big bigint, t text, spot point, flag bit(1), made datetime(6) default current_timestamp(6));
  create table log (item int, foreign key (item) references items (id) on delete cascade);
  DELIMITER //
  create trigger usual after insert on items for each row begin insert into log values (new.id); end//
  DELIMITER ;
  create trigger second after insert on items for each row follows usual insert into log values (new.id);
  insert into items (n, data, bytes, ratio, big, t, spot, flag)
    values (1, 'null', x'00ff', 1.2345678, 9007199254740993, 'a''\\"🙂', point(1, 2), 1)`;

const mysqlQueries = { schema: mysqlSchema, id: "select connection_id()", lock: "select get_lock('a', 100)" };

const sharedTables = `create table bystander (n int); insert into bystander values (1); insert into wallets values (1);
  create table commandé (n int); create table payments (n int); create view shown as select * from wallets;
  create table owners (id int primary key, n int); insert into owners values (1, 1);
  create table pets (id int primary key, foreign key (id) references owners (id) on delete cascade);
  create table toys (pet int, foreign key (pet) references pets (id) on delete set null);
  insert into pets values (1); insert into toys values (1);`;
const sharedWrites = [
  "update shown set n = n + 1",
  "insert into commandé select n from bystander",
  "call Pay()",
  "update owners set n = 2",
  "delete from owners",
  "insert into payments values (1)",
];
const spellings = {
  postgres: {
    schema: `create table wallets (n int) partition by list (n); create table rest partition of wallets default;
      ${sharedTables} create procedure pay() language sql as 'update Wallets set n = n + 1';
      create function charge() returns trigger language plpgsql as 'begin call pay(); return new; end';
      create trigger charge after insert on payments for each row execute function charge()`,
    writes: [
      `/* a /* b */ it's */ update Public . WALLETS set n = n + 1 where 'a' <> 'update bystander'`,
      "do $$ begin call pay(); end $$",
      "with a as (delete from payments) update shown set n = 0",
      "truncate commandé, wallets",
    ],
  },
  mysql: {
    schema: `create table wallets (n int); ${sharedTables} create procedure pay() update wallets set n = n + 1;
      create trigger charge after insert on payments for each row call pay()`,
    writes: [
      "update bystander b join wallets as w set w.n = w.n + b.n",
      "update low_priority `wallets` set n = 0",
      "/*!50000 insert wallets values (7) */",
      "delete w from wallets w join bystander b on w.n = 7",
      "delete from w.* using bystander, wallets w",
    ],
  },
};

/** Compares the tables that each statement resolves to with those that the server changes. */
async function expectResolvedWrites(server: SqlServer): Promise<void> {
  const { schema, writes } = spellings[server.kind as keyof typeof spellings];
  await server.runScript(schema);
  const catalog = await server.readCatalog!();
  for (const sql of [...sharedWrites, ...writes]) {
    const before = await readRows(server);
    await server.runScript(sql);
    const after = await readRows(server);
    const changed = [...subtractRows(before, after), ...subtractRows(after, before)].map(([table]) => table);
    const decoded =
      server.kind === "mysql"
        ? decodeMysql(sql)
        : decodeCall("postgres", buildFrame("Q", Buffer.from(`${sql}\0`).toString("latin1")))!;
    const call = new CallLog().add("a", { to: "db", text: sql, commits: 1, decoded });
    const reached = [...before, ...after].map(([table]) => table).filter((table) => mayReach(call, table, catalog));
    expect([call.isWrite, changed.length > 0, new Set(reached)], sql).toEqual([true, true, new Set(changed)]);
  }
}

describe.each([
  {
    choice: "postgres",
    program: "postgres",
    schema: postgresSchema,
    id: "select pg_backend_pid()",
    lock: "select pg_advisory_lock(1)",
  },
  // MariaDB also installs a mysqld.
  { choice: "mysql", program: "ibd2sdi", ...mysqlQueries },
  { choice: "mariadb", program: "mariadbd", ...mysqlQueries },
] as const)("$choice", { timeout: 280_000 }, ({ choice, program, schema, id, lock }) => {
  it.skipIf(isMissing(program))(
    `restores rows under a live session, and reports locks (needs ${program})`,
    async () => {
      const server = await useServers().startDatabase(choice);
      await server.runScript(schema);
      const [first, second] = [await connect(server), await connect(server)];
      const start = await server.snapshot();
      expect(start.rows[0]).toMatchObject(["items", { twice: 2, big: "9007199254740993", t: `a'\\"🙂` }]);
      expect(await server.readKeyColumns()).toEqual([["items", ["id"]]]);

      await first("insert into items (n) values (2)");
      await first("delete from items where id = 1");
      await first("create table late as select 1 as n");
      if (choice === "postgres") await first("refresh materialized view total");
      expect(await readRows(server)).toContainEqual(["late", { n: 1 }]);
      await start.restore();
      expect(await readRows(server)).toEqual(start.rows);
      expect(await first("select n from items where data is not null")).toBe(1);
      if (choice === "postgres") {
        expect(await first("select n from total")).toBe(0);
        await first("refresh materialized view concurrently total");
        expect(await first("select n from total")).toBe(1);
      }

      await server.skipIds();
      await first("insert into items (n) values (3)");
      expect(Number(await first("select count(*) from log where item > 500"))).toBe(2);

      const [holder, waiter] = [await first(id), await second(id)];
      expect([await server.countHeld(), await server.listLockWaits()]).toEqual([0, []]);
      await first("begin");
      await first("update items set n = 9");
      expect(await server.countHeld()).toBe(1);
      expect((await readRows(server)).filter(([, { n }]) => n === 9)).toEqual([]);
      const blocked = second("update items set n = 8");
      const wait = await waitFor("it's blocked", async () => (await server.listLockWaits())[0]);
      expect(wait).toEqual({ session: waiter, blockers: [holder] });
      await Promise.all([first("commit"), blocked]);
      await first(lock);
      expect(await server.countHeld()).toBe(1);

      await expectResolvedWrites(server);

      await first("create database elsewhere");
      await server.snapshot();
      expect(server.otherDatabases).toEqual(["elsewhere"]);
    },
  );
});

it.skipIf(isMissing("redis-server"))(
  "restores Redis's data, but not a worker's state (needs redis-server)",
  async () => {
    const server = await useServers().startRedis();
    const send = async (...commands: string[]) => {
      const options = { input: commands.join("\n"), env: { REDISCLI_AUTH: server.password } };
      return (await runProgram("redis-cli", ["-h", "127.0.0.1", "-p", String(server.port)], options)).stdout;
    };
    await send(String.raw`set bytes "\xff\r\n"`, "set session a ex 9000", "select 3", "rpush jobs a b");
    const start = await server.snapshot();
    expect(start.rows).toHaveLength(3);
    await send("del bytes", "persist session", "set extra 1", "sadd _kombu.binding.celery a", "select 3", "lpop jobs");
    await start.restore();
    expect(new Set(await readRows(server))).toEqual(new Set(start.rows));
    expect(await send("strlen bytes", "persist session", "exists _kombu.binding.celery")).toBe("3\n1\n1\n");

    const decoded = decodeCall("redis", Buffer.from("BITCOUNT a\r\nMSET a 1 b 2\r\nGETDEL a\r\n"))!;
    expect(classifyCommands(decoded, server.commands)).toMatchObject({
      commands: [{ isWrite: false }, { isWrite: true, keys: ["a", "b"] }, { isWrite: true }],
    });
  },
);
