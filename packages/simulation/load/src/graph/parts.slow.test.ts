import { describe, expect, it } from "vitest";
import { readServiceGraph } from "../declare/read-service-graph.ts";
import type { GraphRun } from "./graph-run.ts";
import { replicatedChanges, replicateGraph } from "./report/replications.ts";
import { simulateGraph } from "./simulate-graph.ts";

const defaults = {
  users: "",
  entry: "",
  web: "instances: 4",
  step: "call: db",
  db: "instances: 2",
  work: "10 ms",
  incidents: "",
};

function parse(parts: Partial<typeof defaults>) {
  const { users, entry, web, step, db, work, incidents } = { ...defaults, ...parts };
  return readServiceGraph(
    `name: Test
duration: 60 s
sources:
  users: { arrivals: constant 50/s, calls: { to: web, timeout: 1 s, ${entry} }, ${users} }
services:
  web: { ${web}, concurrency: 50, steps: [{ ${step} }] }
  db: { ${db}, concurrency: 2, steps: [{ work: ${work} }] }
  redis: { instances: 1, concurrency: 50, steps: [{ work: 1 ms }] }
incidents: [{ traffic: users, factor: 1, at: 0 s, for: 1 s }, ${incidents}]`,
    "test.yaml",
  );
}

const run = (parts: Partial<typeof defaults>, seed = 1): GraphRun =>
  simulateGraph(parse(parts), seed, { failureOrigins: true });
const countFailed = ({ sources }: GraphRun): number =>
  Object.values(sources["users"]!.totals.failures).reduce((sum, count) => sum + count);
const countMisses = (parts: Partial<typeof defaults>): number =>
  run({ users: "keys: { count: 20, skew: 0 }", ...parts }).services["db"]!.totals.requests;
const cached = (settings: string): string => `call: { to: db, cache: { timeToLive: 1 h, ${settings} } }`;
const outage = (target: string): string => `{ down: ${target}, at: 10 s, for: 20 s }`;

describe("a per-instance cache", () => {
  const step = cached("perInstance: true");
  const entry = "balance: consistent-hash";

  it("misses once per key and instance, unless requests are routed by key", () => {
    expect(countMisses({ step })).toBe(80);
    expect(countMisses({ step, entry })).toBe(20);
  });

  it("is lost in a restart", () => {
    expect(
      countMisses({ step: cached("perInstance: true, warm: 100%"), incidents: outage("web, instance: 1") }),
    ).toBeOneOf([20, 21, 22, 23]);
  });

  it("evicts beyond its capacity, and is warmed with its own keys", () => {
    const small = cached("perInstance: true, capacity: 10, warm: 100%");
    expect(countMisses({ step: small }) / 3_000).toBeCloseTo(0.5, 1);
    expect(countMisses({ step: small, entry })).toBeLessThan(3);
  });
});

describe("a cache server", () => {
  it("passes every call through while it's down, and comes back empty", () => {
    expect(countMisses({ step: cached("store: redis") })).toBe(20);
    expect(countMisses({ step: cached("store: redis"), incidents: outage("redis") })).toBe(20 + 1_000 + 20);
  });

  it("fails requests when it's slow, unless the lookup times out", () => {
    const incidents = "{ latency: redis, added: 1 s, at: 10 s, for: 20 s }";
    expect(countFailed(run({ step: cached("store: redis"), incidents }))).toBeGreaterThan(900);
    expect(countFailed(run({ step: cached("store: { to: redis, timeout: 20 ms }"), incidents }))).toBe(0);
  });

  it("can be a hard dependency", () => {
    expect(
      countFailed(run({ step: cached("store: { to: redis, optional: false }"), incidents: outage("redis") })),
    ).toBe(1_000);
  });
});

describe("a message queue", () => {
  it("holds messages while its consumers are down, and the producer doesn't notice", () => {
    const result = run({ step: "call: { to: db, async: true }", incidents: outage("db") });
    const { maxBacklog, maxLag, backlog } = result.queues![0]!;
    expect([countFailed(result), result.sources["users"]!.totals.latency.max, backlog]).toEqual([0, 0, 0]);
    expect(maxBacklog).toBeCloseTo(1_000, -1);
    expect(maxLag / 1e6).toBeCloseTo(20, 1);
  });

  it("falls behind if it has too few partitions", () => {
    const { queues, warnings } = run({ step: "call: { to: db, async: { maxInFlight: 1 } }", work: "40 ms" });
    expect(queues![0]!.backlog).toBeCloseTo(1_500, -1);
    expect(warnings.join()).toContain("the backlog grows");
  });

  it.each([1, 2, 3])("accounts for every message with seed %i", (seed) => {
    const step = "call: { to: db, timeout: 50 ms, async: { bound: 200, maxDeliveries: 2 } }";
    const result = run(
      { step, db: "instances: 2, errorShare: 20%", work: "exponential 20 ms", incidents: outage("db") },
      seed,
    );
    const { published, processed, deadLettered, backlog, rejected, maxBacklog } = result.queues![0]!;
    expect(published).toBe(processed + deadLettered + backlog);
    expect([rejected, maxBacklog]).toEqual([countFailed(result), 200]);
    expect(deadLettered).toBeGreaterThan(50);
  });
});

it("sends requests to a dead instance until a health check notices", () => {
  const incidents = outage("db, instance: 1");
  expect(countFailed(run({ db: "instances: 2, healthCheck: 8 s", incidents }))).toBeCloseTo(200, -1);
  expect(countFailed(run({ db: "instances: 2, healthCheck: 40 s", incidents }))).toBeCloseTo(500, -1);
  expect(
    countFailed(run({ db: "instances: 1, healthCheck: { unhealthyAfter: 1 s, healthyAfter: 10 s }", incidents })),
  ).toBeCloseTo(1_500, -1);
});

it("serves a shard's requests only from its own replicas", () => {
  const parts = { db: "instances: 4, shards: 4", incidents: outage("db, instance: 1") };
  const step = "call: { to: db, retry: { attempts: 3, backoff: fixed 1 ms } }";
  expect(countFailed(run({ ...parts, step }))).toBeCloseTo(250, -2);
  expect(countFailed(run({ ...parts, step, db: "instances: 8, shards: 4" }))).toBe(0);
  expect(countFailed(run({ ...parts, step: "fan-out: db, count: 4" }))).toBe(1_000);
  expect(countFailed(run({ ...parts, step: "fan-out: db, count: 4, needed: 3" }))).toBe(0);
});

it.each([
  ["unavailable", { incidents: outage("db") }],
  ["queued", { work: "100 ms" }],
  ["pool-timeout", { step: "call: { to: db, pool: 1 }", db: "instances: 9", work: "90 ms" }],
  ["no-response", { incidents: "{ partition: [web, db], at: 10 s, for: 2 s }" }],
  ["error", { step: "fan-out: db, count: 3", db: "instances: 2, errorShare: 10%" }],
])("traces every failure to its origin without changing the run: %s", (reason, parts) => {
  const result = run(parts);
  expect(result.failureOrigins![0]).toMatchObject({ path: "services.web.steps[0].call", reason });
  expect(result.failureOrigins!.reduce((sum, { count }) => sum + count, 0)).toBe(countFailed(result));
  expect(result.traceHash).toBe(simulateGraph(parse(parts), 1).traceHash);
});

it("calls no latency better when every request fails", () => {
  const measure = (parts: Partial<typeof defaults>) => replicateGraph(parse(parts), 1, 2).figures;
  const broken = { web: "instances: 4, errorShare: 100%" };
  for (const control of [{}, broken]) {
    const latencies = replicatedChanges(measure({ ...broken, work: "1 ms" }), measure(control)).filter(
      ({ figure }) => figure.unit === "µs",
    );
    expect(new Set(latencies.map(({ figure }) => figure.better))).toEqual(new Set(["neither"]));
  }
});

it.each([
  [{ entry: "async: true" }, "A source waits"],
  [{ step: cached("store: redis, perInstance: true") }, "Remove `perInstance` or `store`"],
  [{ step: cached("store: web") }, "cycle"],
  [{ db: "instances: 3, shards: 2" }, "multiple of 2"],
])("rejects a combination that it can't simulate (%#)", (parts, message) => {
  expect(() => parse(parts)).toThrow(message);
});
