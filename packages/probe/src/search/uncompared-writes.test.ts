import { buildFrame, decodeCall } from "@fieldbook/harness/traffic";
import { expect, it } from "vitest";
import { CallLog } from "../calls.ts";
import { add, both, createNormalizer, createQuery, createRun, update } from "../checks/runs.fixture.ts";
import { Normalizer } from "../data/normalizer.ts";
import { listJobColumns } from "./job-columns.ts";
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
  const references = {
    normalizer,
    backgroundTables: new Set(["wallets"]),
    jobColumns: new Map<string, string[]>(),
    listOwnCalls: () => calls,
  };
  const once = { ...createRun(update(changed, { n: 0 }, { n: 1 }), 200), calls, foregroundCalls: 1 };
  expect(listUncomparedWrites(references, once)).toHaveLength(count);
});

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
  const references = {
    normalizer: new Normalizer([], { ...createNormalizer().hints, catalog }),
    backgroundTables: new Set<string>(),
    jobColumns: new Map([["wallets", ["ticks"]]]),
    listOwnCalls: () => [createQuery(sql)],
  };
  expect(listUncomparedWrites(references, createRun(add(), 200))).toHaveLength(count);
});

const tick = update("wallets", { id: 1, n: 5, ticks: 0 }, { ticks: 1 });

it.each([
  ["updates one", both(tick, add(["others", { id: 2 }])), ["id"], ["ticks"]],
  ["also adds a row", both(tick, add(["wallets", { id: 2 }])), ["id"], []],
  ["replaces a row", update("wallets", { id: 1 }, { id: 2 }), ["id"], []],
  ["has no key to go by", tick, [], []],
])("lists a job's columns if it %s", (_name, effect, keys, columns) => {
  expect(listJobColumns(effect, "wallets", keys)).toEqual(columns);
});
