import { once } from "node:events";
import net from "node:net";
import { Client } from "pg";
import type { ClientConfig } from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { buildFrame } from "@fieldbook/processes/traffic";
import { postgres, redis, simulate } from "../index.ts";
import type { DatabaseMode, PostgresDatabase, SimTest } from "../index.ts";
import { hasProgram } from "../programs.fixture.ts";
import { encode } from "./redis-wire.ts";

/** Passes only if identical runs match byte for byte. */
async function check(test: SimTest): Promise<void> {
  expect((await simulate(test, { seeds: 2, faults: [], workers: 1, quiet: true })).warnings).toEqual([]);
}

const toQueries = (...statements: string[]): Buffer =>
  Buffer.concat(statements.map((sql) => buildFrame("Q", `${sql}\0`)));

async function connect(options?: ClientConfig): Promise<Client> {
  const client = new Client({ host: "db", user: "anyone", database: "anything", ssl: true, ...options });
  await client.connect();
  return client;
}

const modes = ["native", "portable"] as const;
const hasPostgres = hasProgram("postgres") && hasProgram("psql");

async function startIn<Server>(mode: DatabaseMode, start: () => Promise<Server>): Promise<Server> {
  vi.stubEnv("FIELDBOOK_SIM_PORTABLE", mode === "portable" ? "1" : "");
  return start().finally(() => vi.unstubAllEnvs());
}

const servers = {} as Record<DatabaseMode, PostgresDatabase>;
afterAll(() => Promise.all(Object.values(servers).map((server) => server.stop())));

async function getServer(mode: DatabaseMode): Promise<PostgresDatabase> {
  const schema =
    'create extension "uuid-ossp"; create table items (id serial, tag uuid default gen_random_uuid()); create table seats (id int); create table keyed (id int unique)';
  const migrate = 'psql "$DATABASE_URL" -c "insert into items default values"';
  return (servers[mode] ??= await startIn(mode, () => postgres({ schema, migrate })));
}

describe.skipIf(!hasPostgres).each(modes)("PostgreSQL in %s mode (needs postgres and psql)", (mode) => {
  let db: PostgresDatabase;
  beforeAll(async () => {
    db = await getServer(mode);
  }, 90_000);

  it.each(["select 1", "alter table items add extra int", "vacuum full items"])(
    "restores rows, sequences, and the schema after %s",
    (sql) =>
      check(async (sim) => {
        await sim.attach("db", db);
        await db.query(sql);
        expect(await db.query("insert into items default values returning *, uuid_generate_v4()")).toMatchObject([
          { id: 2 },
        ]);
        expect(await db.query("delete from items returning id")).toEqual([{ id: 1 }, { id: 2 }]);
      }),
  );

  it("rolls back to the state after setup for each warm run", async () => {
    const test: SimTest = async (sim) => {
      await sim.attach("db", db);
      await sim.setup(() => db.query("insert into items default values"));
      return async () => {
        await db.query("insert into items default values");
        expect(await db.query("delete from items returning id")).toEqual([{ id: 1 }, { id: 2 }, { id: 3 }]);
        if (sim.seed === 3) await db.query("alter table items add extra int");
      };
    };
    const summary = await simulate(test, { seeds: 5, faults: [], workers: 1, quiet: true });
    // Seed 1 starts the session, and seed 4 starts another because of the schema change.
    expect(summary).toMatchObject({ warmRuns: 3, databaseMode: mode });
    expect(summary.text.includes("portable mode")).toBe(mode === "portable");
  });

  it("keeps time, sleeps, and times out on the virtual clock", () =>
    check(async (sim) => {
      await sim.attach("db", db);
      await sim.sleep(600_000);
      const [row] = await db.query<{ now: Date }>("select now(), pg_sleep(3)");
      expect(Math.round((Date.now() - row!.now.getTime()) / 1000)).toBe(3);
      await expect(db.query("set statement_timeout = 2000; select pg_sleep(500)")).rejects.toThrow("statement timeout");
    }));

  it("times out a pipelined statement", () =>
    check(async (sim) => {
      await sim.attach("db", db);
      const { stream } = (await connect({ statement_timeout: 1000 })).connection;
      let response = "";
      stream.removeAllListeners("data").on("data", (bytes) => (response += String(bytes)));
      stream.write(toQueries("select 1", "select pg_sleep(5)"));
      await sim.sleep(2000);
      expect(response).toContain("statement timeout");
    }));

  const insert = (table: string): string => `insert into ${table} select 1 where not exists (select from ${table})`;
  const race = (table: string, send: (client: Client, sql: string) => unknown): Promise<unknown> =>
    simulate(
      async (sim) => {
        await sim.attach("db", db);
        const take = async (): Promise<void> => {
          const client = await connect();
          setTimeout(() => void send(client, insert(table)), 100);
        };
        await sim.host("app", () => take().then(() => void setTimeout(() => void take(), 200)));
        await sim.settle(100);
        expect((await db.query(`select from ${table}`)).length, "seats").toBe(1);
      },
      { seeds: 0, faults: ["delay"], workers: 1, quiet: true },
    );

  it.each<[string, (client: Client, sql: string) => unknown]>([
    ["a simple query", (client, sql) => client.query(sql)],
    ["a prepared statement", (client, sql) => client.query(`${sql} and $1`, [true])],
    ["a DO block", (client, sql) => client.query(`do $$ begin ${sql}; end $$`)],
    ["a one-message transaction", (client, sql) => client.query(`begin; ${sql}; commit`)],
    ["a query that also notifies", (client, sql) => client.query(`${sql}; notify seats`)],
    [
      "the second transaction of a query",
      (client, sql) => client.query(`begin; insert into items default values; commit; begin; ${sql}; commit; select 1`),
    ],
    [
      "the second write of a pipeline",
      ({ connection: { stream } }, sql) =>
        stream.removeAllListeners("data").write(toQueries("rollback", "insert into items default values", sql)),
    ],
  ])("finds a race inside %s", (_style, send) => expect(race("seats", send)).rejects.toThrow(/seats[^]*to commit/));

  it("passes that statement with a unique index", () =>
    race("keyed", (client, sql) => client.query(sql).catch(String)));

  it("passes that statement after a table lock", () =>
    race("seats", (client, sql) => client.query(`lock seats; ${sql}`)));

  it("detects a deadlock", () =>
    check(async (sim) => {
      await sim.attach("db", db);
      const lockBoth = async (first: number): Promise<void> => {
        const client = await connect();
        await client.query(`begin; select pg_advisory_xact_lock(${first})`);
        await sim.sleep(500);
        await client.query(`select pg_advisory_xact_lock(${1 - first}); commit`);
      };
      const errors = await Promise.all([0, 1].map((first) => lockBoth(first).catch(String)));
      expect(errors.filter(Boolean)).toEqual(["error: deadlock detected"]);
    }));

  it("delivers notifications and large results", () =>
    check(async (sim) => {
      await sim.attach("db", db);
      const client = await connect();
      await client.query("listen jobs");
      await Promise.all([once(client, "notification"), db.query("notify jobs")]);
      const text = "x".repeat(1_000_000);
      expect(await db.query("select $1::text as text", [text])).toEqual([{ text }]);
    }));
});

it.skipIf(!hasPostgres)(
  "has the same messages and timing in both modes, under each fault (needs postgres)",
  async () => {
    const record = async (db: PostgresDatabase): Promise<string[]> => {
      const runs: string[] = [];
      const test: SimTest = async (sim) => {
        const events: unknown[] = [];
        const work = async (delayMs: number): Promise<void> => {
          await sim.sleep(delayMs);
          const client = await connect({ lock_timeout: 4000 });
          const sql = "update items set id = id + 1 returning id, now()";
          events.push(await client.query(sql).then(({ rows }): unknown => rows, String), Date.now());
        };
        await sim.attach("db", db);
        await sim.host("app", () => void Promise.all([work(10), work(300)]));
        await sim.settle(100);
        runs.push(JSON.stringify(events));
      };
      await simulate(test, { seeds: 3, faults: ["delay"], workers: 1, quiet: true });
      // The number of fault-free runs depends on what earlier tests have loaded.
      return [...new Set(runs)];
    };
    const native = await record(await getServer("native"));
    expect(native.join()).toContain("lock timeout");
    expect(await record(await getServer("portable"))).toEqual(native);
  },
);

it.skipIf(!hasProgram("redis-server")).each(modes)(
  "expires keys, blocks, and rolls back in %s mode (needs redis-server)",
  async (mode) => {
    const cache = await startIn(mode, redis);
    onTestFinished(() => cache.stop());
    const test: SimTest = async (sim) => {
      await sim.attach("cache", cache);
      const socket = net.connect(6379, "cache");
      const send = async (command: string): Promise<string> => {
        socket.write(`${command}\r\n`);
        return String(await once(socket, "data")).trim();
      };
      // A minute passes before the rest of the test.
      await send("SET lock 1 EX 120");
      return async () => {
        expect(await send("INCR runs")).toBe(":1");
        await sim.sleep(58_000);
        const replies = [await send("EXISTS lock"), await send("BLPOP jobs 3"), await send("EXISTS lock")];
        expect(replies).toEqual([":1", "*-1", ":0"]);
      };
    };
    const summary = await simulate(test, { seeds: 3, faults: [], workers: 1, quiet: true });
    expect(summary).toMatchObject({ warnings: [], warmRuns: 2, databaseMode: mode });
  },
);

it.skipIf(!hasProgram("redis-server"))("gives no verdict on keyspace notifications (needs redis-server)", async () => {
  const cache = await redis();
  onTestFinished(() => cache.stop());
  for (const pattern of ["__keyevent@0__:expired", "__key*__:*"]) {
    const run = check(async (sim) => {
      await sim.attach("cache", cache);
      net.connect(6379, "cache").write(encode(["PSUBSCRIBE", pattern]));
      await sim.sleep(1000);
    });
    await expect(run).rejects.toThrow("keyspace notifications");
  }
});

it.skipIf(!hasProgram("redis-server")).each(modes)(
  "times out each blocking command on time in %s mode (needs redis-server)",
  async (mode) => {
    const cache = await startIn(mode, redis);
    onTestFinished(() => cache.stop());
    await check(async (sim) => {
      await sim.attach("cache", cache);
      const startedAtMs = Date.now();
      /** Sends each command without waiting for the one before, and returns the second of each reply. */
      const block = async (...timeouts: string[]): Promise<number[]> => {
        const seconds: number[] = [];
        const socket = net.connect(6379, "cache");
        socket.on("data", () => seconds.push(Math.floor((Date.now() - startedAtMs) / 1000)));
        for (const timeout of timeouts)
          await sim.sleep(100).then(() => socket.write(encode(["BLPOP", "jobs", timeout])));
        await sim.sleep(15_000);
        return seconds;
      };
      expect(await Promise.all([block("0"), block("2"), block("4", "1"), block("7", "3")])).toEqual([
        [],
        [2],
        [4, 5],
        [7, 10],
      ]);
    });
  },
);
