import { buildFrame, decodeCall } from "@fieldbook/harness/traffic";
import { expect, it } from "vitest";
import { CallLog } from "../calls.ts";
import { createNormalizer, createRun, update } from "../checks/runs.fixture.ts";
import { Normalizer } from "../data/normalizer.ts";
import { listUncomparedWrites } from "./uncompared-writes.ts";

const catalog = [
  { name: "split", target: "wallets" },
  { name: "run()", body: "begin execute format('update %I set n = 1', t); end" },
];

it.each([
  ["update Wallets set n = 1", "wallets", 1],
  ["update split set n = 1", "wallets", 1],
  ["update split set n = 1", "another_partition", 0],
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
  const references = { normalizer, backgroundTables: new Set(["wallets"]), listOwnCalls: () => calls };
  const once = { ...createRun(update(changed, { n: 0 }, { n: 1 }), 200), calls, foregroundCalls: 1 };
  expect(listUncomparedWrites(references, once)).toHaveLength(count);
});
