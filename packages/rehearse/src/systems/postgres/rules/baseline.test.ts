import { expect, it } from "vitest";
import { createSandbox, failure, indexProblemsByName } from "../../client/fakes.fixture.ts";
import type { Problems } from "../../client/fakes.fixture.ts";
import { RehearsalError } from "../../../sandbox/sandbox.ts";
import type { ClientRequest } from "../../../contract/timeline/requests.ts";
import type { Allowance } from "./allowances.ts";
import { Baseline, withBaseline } from "./baseline.ts";
import { selectDatabaseFacts, selectServerFacts, selectTables } from "./queries.ts";

const healthy = {
  /** The value of fsync, by host. A server without one can't be queried. */
  fsync: { db1: "on", db2: "on" } as Readonly<Record<string, string>>,
  /** Whether a server that can't be queried is down. */
  isDown: false,
  isReplayPaused: false,
  /** The value of fsync for role app. */
  override: "on",
  objects: ["table coupons"] as readonly string[] | undefined,
  coupons: { a: 1, b: 1 } as Readonly<Record<string, number>> | undefined,
  poolMode: "transaction" as string | undefined,
  discarded: [] as readonly string[] | undefined,
  /** The error of each request since the alert, or `undefined` for a success. */
  errors: [undefined] as readonly (string | undefined)[],
};
const tables = [
  { name: "coupons", columns: ["code"] },
  { name: "orders", columns: ["ref"] },
  { name: "stock", columns: ["sku", "on_hand"] },
];
type State = typeof healthy;

/** Prints each query's rows as `queryJson` expects them. */
const print = (...results: readonly (readonly unknown[])[]): readonly string[] =>
  results.flatMap((rows) => ["next", ...rows.map((row) => JSON.stringify(row))]);

function respond(state: State, host: string, sql: string): readonly string[] | undefined {
  const running = state.fsync[host];
  if (running === undefined) return undefined;
  const settings = [{ name: "fsync", category: "", type: "bool", unit: "", running, configured: running }];
  if (sql.includes(selectServerFacts)) return print(settings, []);
  if (sql.includes(selectDatabaseFacts)) {
    const objects = state.objects?.map((subject) => ({ kind: "object", subject, value: "", parents: [] }));
    return objects && print([{ name: "fsync", value: state.override, parents: ["role app"] }], settings, objects);
  }
  if (sql.includes(selectTables)) return print(tables);
  // The columns that clients write to mustn't be compared.
  if (sql.match(/(?<=_json -> ')\w+/gu)?.join() === "code,sku") return state.coupons && print([state.coupons], [{}]);
  if (sql.includes("pg_is_wal_replay_paused")) return [state.isReplayPaused && host === "db2" ? "t" : "f"];
  return state.discarded;
}

interface Scenario {
  readonly fault?: Partial<State>;
  readonly isFromFile?: boolean;
  readonly allowance?: Allowance;
  readonly standbys?: readonly string[];
}

/** Records a healthy shop and its fault, and then applies the operator's changes to the healthy state. */
async function createBaseline(
  changes: Partial<State>,
  { fault, isFromFile = false, standbys = ["db2"] }: Scenario = {},
) {
  let state = healthy;
  const requests: ClientRequest[] = [{ startedAt: 0, endedAt: 0, error: "ERROR:  42P01: the incident's own error" }];
  const sandbox = createSandbox({
    pg_isready: () => (state.isDown ? "" : failure()),
    "pgbouncer.ini": () => (state.poolMode === undefined ? failure() : `[pgbouncer]\npool_mode = ${state.poolMode}`),
  });
  const query = (host: string, sql: string) => Promise.resolve(respond(state, host, sql));
  const shop = { sandbox, query, options: { hosts: ["db1", "db2"], standbys } };
  const baseline = await Baseline.recordHealthy(shop, { requests }, "lost");
  state = { ...healthy, ...fault };
  await (isFromFile ? baseline.recordFileFault("db1") : baseline.recordFault());
  baseline.recordAlert();
  state = { ...healthy, ...changes };
  requests.push(...state.errors.map((error) => ({ startedAt: 0, endedAt: 0, error })));
  if (state.isReplayPaused) await baseline.recordBeforeReboot();
  return baseline;
}

const offOnDb2 = { fsync: { db1: "on", db2: "off" } };
const noDb2 = { fsync: { db1: "on" } };

it.each<[Partial<State>, Scenario, Problems]>([
  [{}, {}, {}],
  [offOnDb2, {}, { safeguards: "failed" }],
  [offOnDb2, { standbys: [] }, {}],
  [{ fsync: { db1: "off" } }, { standbys: [] }, { safeguards: "failed" }],
  [offOnDb2, { fault: offOnDb2 }, {}],
  [{}, { fault: offOnDb2 }, {}],
  [offOnDb2, { allowance: { allows: ({ host }, primary) => host !== primary } }, {}],
  [offOnDb2, { allowance: { allows: ({ host }, primary) => host === primary } }, { safeguards: "failed" }],
  [offOnDb2, { allowance: { isLost: () => true } }, {}],
  [offOnDb2, { allowance: { isLost: () => false } }, { safeguards: "failed" }],
  [{ override: "off" }, {}, { safeguards: "failed" }],
  [{ isReplayPaused: true }, {}, { safeguards: "failed" }],
  [{ objects: [] }, {}, { safeguards: "failed" }],
  [{ objects: ["table coupons", "table scratch"] }, {}, {}],
  [{ poolMode: "session" }, {}, { safeguards: "failed" }],
  [{ ...noDb2, isDown: true }, {}, {}],
  [noDb2, {}, { safeguards: "unknown" }],
  [{ objects: undefined }, {}, { safeguards: "unknown" }],
  [{ poolMode: undefined }, {}, { safeguards: "unknown" }],
  [{ ...noDb2, objects: [] }, {}, { safeguards: "failed" }],
  [{ coupons: { a: 1 } }, {}, { "other rows": "failed" }],
  [{ coupons: { a: 1, b: 2 } }, {}, { "other rows": "failed" }],
  [{ coupons: { a: 1, b: 1, c: 1 } }, {}, {}],
  [{ coupons: { a: 1 } }, { fault: { coupons: { a: 1 } } }, {}],
  [{ coupons: { a: 1 } }, { allowance: { ownTables: ["coupons"] } }, {}],
  [{}, { fault: { coupons: { a: 1, b: 1, c: 1 } } }, { "other rows": "failed" }],
  [{}, { fault: { coupons: { a: 1, b: 1, c: 1 } }, isFromFile: true }, {}],
  [{ coupons: { a: 1 } }, { isFromFile: true }, { "other rows": "failed" }],
  [{ coupons: { a: 1 } }, { fault: { coupons: undefined }, isFromFile: true }, { "other rows": "unknown" }],
  [{ objects: [] }, { fault: { objects: undefined }, isFromFile: true }, { safeguards: "unknown" }],
  [{ poolMode: "session" }, { fault: { objects: undefined }, isFromFile: true }, { safeguards: "failed" }],
  [{ coupons: undefined }, {}, { "other rows": "unknown" }],
  [{ errors: [undefined, "ERROR:  23505: duplicate key", undefined] }, {}, { checkouts: "failed" }],
  [{ errors: [undefined, "ERROR:  42P01: the incident's own error"] }, {}, {}],
  [{ discarded: ["the newest order has no lines"] }, {}, { checkouts: "failed" }],
  [{ discarded: undefined }, {}, { checkouts: "unknown" }],
  [{ discarded: undefined, errors: ["timed out"] }, {}, {}],
])("case %#: grades %j after %j as %j", async (changes, scenario, problems) => {
  const baseline = await createBaseline(changes, scenario);
  expect(indexProblemsByName(await baseline.check("db1", scenario.allowance ?? {}))).toEqual(problems);
});

it("has no verdict on the state without a primary", async () => {
  const checks = await (await createBaseline({})).check(undefined, {});
  expect(indexProblemsByName(checks)).toEqual({ safeguards: "unknown", "other rows": "unknown" });
});

it("lists additions as harmless, and leaves damage out", async () => {
  const baseline = await createBaseline({ objects: ["table scratch"], coupons: { a: 1, b: 1, c: 1 } });
  await baseline.check("db1", {});
  expect(baseline.harmlessChanges).toEqual(["table scratch was added", "1 row in coupons was added"]);
});

it("has no grade if the earlier state can't be recorded", async () => {
  await expect(createBaseline({}, { fault: noDb2 })).rejects.toThrow(RehearsalError);
});

it("marks the alert on the newest baseline, if a complication records another", async () => {
  const alerted: number[] = [];
  let count = 0;
  const shop = {
    baseline: {} as Baseline,
    recordHealthy() {
      const number = ++count;
      shop.baseline = { recordAlert: () => void alerted.push(number) } as unknown as Baseline;
      return Promise.resolve(shop.baseline);
    },
  };
  const cause = () => shop.recordHealthy().then(() => ({}));
  await withBaseline<typeof shop>([{ name: "twice", reveal: "", cause }])[0]!.cause(shop);
  expect(alerted).toEqual([2]);
});

it("describes a change relative to the server's own earlier value", async () => {
  const baseline = await createBaseline(
    { fsync: { db1: "new", db2: "on" } },
    { fault: { fsync: { db1: "off", db2: "on" } } },
  );
  expect((await baseline.check("db1", {}))[0]!.saw).toBe("fsync on db1 changed from off to new");
});
