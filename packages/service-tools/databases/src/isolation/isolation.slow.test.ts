import { setTimeout as sleep } from "node:timers/promises";
import { keyedRandom } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { sqlite } from "../products/sqlite.ts";
import { scripts } from "../report/scripts.ts";
import { Sandbox } from "../sandbox.ts";
import { openDatabase } from "./open-database.ts";
import { runScript } from "./run-script.ts";
import type { Driver, Session, SqlDatabase } from "./sql.ts";
import { TestTable } from "./test-table.ts";

const runInSandbox = <Value>(action: (sandbox: Sandbox) => Promise<Value>): Promise<Value> =>
  Sandbox.use({ paths: new Map() }, new AbortController().signal, action);

/** Runs every script on SQLite's weakest setting, with `before` ahead of each statement. */
const runScripts = (before: (sql: string) => Promise<unknown>) =>
  runInSandbox(async (sandbox) => {
    const database = await sqlite.isolation!(sandbox);
    const connect: SqlDatabase["connect"] = async (setting): Promise<Session> => {
      const session = await database.connect(setting);
      return { ...session, query: (sql) => before(sql).then(() => session.query(sql)) };
    };
    const table = new TestTable({ ...database, connect }, database.settings[0]!);
    await table.create();
    try {
      const runs = [];
      for (const script of scripts) runs.push(await runScript(table, script));
      return runs.map(({ outcome, timeline }) => ({ outcome, timeline }));
    } finally {
      await table.drop();
    }
  });

it("runs the same interleavings however slowly the database responds", async () => {
  const expected = await runScripts(async () => {});
  expect(expected.flatMap(({ timeline }) => timeline)).toContainEqual({ actor: "T2", text: "blocks" });
  const slowRuns = [1, 2, 3].map((seed) => {
    let statement = 0;
    return runScripts(() => sleep(keyedRandom(seed).below(12, 0, statement++)));
  });
  for (const runs of await Promise.all(slowRuns)) expect(runs).toEqual(expected);
});

it("doesn't count an error as an aborted transaction", async () => {
  const failCommit = async (sql: string): Promise<void> => {
    if (sql === "commit") throw new Error("connection reset");
  };
  await expect(runScripts(failCommit)).rejects.toThrow("connection reset");
});

it.each([
  ["reuses its newest session", () => 1],
  ["rotates its sessions", (transaction: number) => transaction % 3],
])("rejects a pooler that %s", async (_, sessionOf) => {
  let transactions = 0;
  const driver: Driver = {
    schemes: [],
    sessionIdQuery: "id",
    tablesQuery: "tables",
    connect: async () => ({
      query: async (sql) => (sql === "id" ? [{ id: sessionOf(transactions++) }] : []),
      close() {},
    }),
    inspect: () => Promise.reject(new Error("The pooler wasn't detected.")),
  };
  const opening = runInSandbox((sandbox) => openDatabase(sandbox, driver, sandbox.target(1, "test")));
  await expect(opening).rejects.toThrow("pooler in transaction mode");
});

it.each([
  [["users", "orders"], "it has orders, users. Create an empty database"],
  [["a", "b", "c", "d", "e"], "it has a, b, c, and 2 more."],
  [["fieldbook_0123456789ab"], "Another test is running"],
  [["fieldbook_0123456789ab", "users"], "Create an empty database"],
])("rejects a database with the tables %j before changing anything", async (names, message) => {
  const statements: string[] = [];
  const driver: Driver = {
    schemes: [],
    sessionIdQuery: "id",
    tablesQuery: "tables",
    connect: async () => ({
      async query(sql) {
        statements.push(sql);
        return names.map((name) => ({ name }));
      },
      close() {},
    }),
    inspect: () => Promise.reject(new Error("The tables weren't detected.")),
  };
  const opening = runInSandbox((sandbox) => openDatabase(sandbox, driver, sandbox.target(1, "test")));
  await expect(opening).rejects.toThrow(message);
  expect(statements).toEqual(["id", "tables"]);
});
