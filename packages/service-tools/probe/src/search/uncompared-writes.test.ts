import { buildFrame, decodeCall } from "@fieldbook/processes/traffic";
import { expect, it } from "vitest";
import { CallLog } from "../calls.ts";
import { add, both, createNormalizer, createQuery, createRun, update } from "../checks/runs.fixture.ts";
import type { CleanRun } from "../checks/runs.ts";
import { Normalizer } from "../data/normalizer.ts";
import { listJobColumns } from "./background-work.ts";
import { listUncomparedWrites } from "./uncompared-writes.ts";

const catalog = [
  { name: "split", target: "wallets" },
  { name: "users", target: "wallets", isCascade: true },
  { name: "renamed", target: "wallets", body: "select ticks as n from wallets" },
  { name: "payments", body: "update wallets set n = n + 1" },
  { name: "visits", body: "update wallets set ticks = 0" },
  { name: "run()", body: "begin execute format('update %I set n = 1', t); end" },
];

it.each([
  ["update Wallets set n = 1", "wallets", 1],
  ["update split set n = 1", "wallets", 1],
  ["update split set n = 1", "another_partition", 0],
  ["delete from users", "wallets", 1],
  ["do $$ begin delete from users; end $$", "wallets", 1],
  ["update users set name = 'delete'", "wallets", 0],
  ["select run()", "wallets", 1],
  ["insert into temporary_table select md5(n) from wallets", "wallets", 0],
  ["INCR rq:worker:7", "wallets", 1],
  ["SADD rq:queues mail", "wallets", 0],
])("with a job on wallets, %s and a change to %s give %i reasons for no verdict", (text, changed, count) => {
  const decoded = text.includes("rq:")
    ? decodeCall("redis", Buffer.from(`${text}\r\n`))!
    : decodeCall("postgres", buildFrame("Q", `${text}\0`))!;
  const calls = [new CallLog().add("a", { to: "db", text, commits: 1, decoded })];
  const normalizer = new Normalizer([], { ...createNormalizer().hints, catalog });
  const service = {
    normalizer,
    background: { tables: new Set(["wallets"]), columns: new Map<string, string[]>(), polls: [] },
    listOwnCalls: () => calls,
  };
  const once = { ...createRun(update(changed, { n: 0 }, { n: 1 }), 200), calls, foregroundCalls: 1 };
  expect(listUncomparedWrites(service, once)).toHaveLength(count);
});

const tick = update("wallets", { id: 1, n: 5, ticks: 0 }, { ticks: 1 });
const run = (sql: string, effect = tick): CleanRun => ({ ...createRun(effect, 200), calls: [createQuery(sql)] });
const job = "update wallets set ticks = ticks + 1";
const withJob = {
  normalizer: new Normalizer([], { ...createNormalizer().hints, catalog }),
  background: { tables: new Set<string>(), columns: new Map([["wallets", ["ticks"]]]), polls: [createQuery(job)] },
  listOwnCalls: ({ calls }: CleanRun) => [...calls],
};
const listUnknown = (once: CleanRun, twice = once) => listUncomparedWrites(withJob, once, twice);

it.each([
  ["update split set n = 1", 0],
  ["insert into payments (n) values (1)", 0],
  ["update others set ticks = 1", 0],
  ["update split set Ticks = 1", 1],
  ["update renamed set n = 1", 1],
  ["insert into visits (n) values (1)", 1],
  ["insert into wallets values (1, 2)", 1],
  ["insert into wallets (select 1, 2)", 1],
  ["select run()", 1],
])("with a job on wallets.ticks, %s gives %i reasons for no verdict", (sql, count) => {
  expect(listUnknown(run(sql))).toHaveLength(count);
});

it("has no verdict if only the second of two copies writes a job's column", () => {
  const [once, twice] = [run("update wallets set n = 1"), run("update wallets set ticks = 2")];
  expect(listUnknown(once, run(job))).toEqual([]);
  expect(listUnknown(once, twice)).toEqual([expect.stringContaining("--ignore wallets.ticks")]);
});

it("has no verdict if a new row gets a default in a job's column", () => {
  const once = run("insert into wallets (id) values (2)", both(tick, add(["wallets", { id: 2, ticks: 1 }])));
  expect(listUnknown(once)).toHaveLength(1);
});

it("has a verdict if a write could have reached a job's table, but didn't change it", () => {
  expect(listUnknown(run("select run()", add(["others", { id: 1 }])))).toEqual([]);
});

it.each([
  ["updates one", both(tick, add(["others", { id: 2 }])), ["id"], ["ticks"]],
  ["also adds a row", both(tick, add(["wallets", { id: 2 }])), ["id"], []],
  ["replaces a row", update("wallets", { id: 1 }, { id: 2 }), ["id"], []],
  ["swaps two rows' values", both(tick, update("wallets", { id: 2, ticks: 1 }, { ticks: 0 })), ["id"], ["ticks"]],
  ["has no key to go by", tick, [], []],
])("lists a job's columns if it %s", (_name, effect, keys, columns) => {
  expect(listJobColumns(effect, "wallets", keys)).toEqual(columns);
});
