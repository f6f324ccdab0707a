import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Step } from "./declaration.ts";
import { makeGraph, poisson, constantWork, work } from "./graph.fixture.ts";
import { RecordLimitError, RecordPool } from "./records.ts";
import { simulateGraph } from "./simulate-graph.ts";

const callTo = (to: string, overrides: object = {}): Step => ({ kind: "call", call: { to, ...overrides } });
const arrivalsAt = (...at: readonly number[]): { readonly kind: "trace"; readonly times: readonly number[] } => ({
  kind: "trace",
  times: at.map(milliseconds),
});

describe("a run", () => {
  const graph = makeGraph({ queue: { bound: 5 } }, { calls: { timeout: milliseconds(50) } });

  it("is deterministic for a seed and differs between seeds", () => {
    expect(simulateGraph(graph, 3)).toEqual(simulateGraph(graph, 3));
    expect(simulateGraph(graph, 3).traceHash).not.toBe(simulateGraph(graph, 4).traceHash);
  });

  it("doesn't depend on what's observed", () => {
    const run = simulateGraph(graph, 3);
    const observed = simulateGraph(graph, 3, { traceEvery: 1 });
    expect(observed.sources).toEqual(run.sources);
    expect(observed.spans.length).toBeGreaterThan(run.sources["users"]!.totals.requests);
  });

  it("has the same arrivals and service times with or without a policy", () => {
    const retrying = makeGraph(
      { queue: { bound: 5 } },
      { calls: { timeout: milliseconds(50), retry: { attempts: 3, backoff: { kind: "fixed", delay: 1_000 } } } },
    );
    const baseline = simulateGraph(graph, 3);
    const withRetries = simulateGraph(retrying, 3);
    expect(withRetries.sources["users"]!.series.requests).toEqual(baseline.sources["users"]!.series.requests);
    expect(withRetries.services["shop"]!.totals.requests).toBeGreaterThan(baseline.services["shop"]!.totals.requests);
  });

  it("measures latency from a request's scheduled start, including its wait", () => {
    // Three at once, 10 ms each: 10, 20, and 30 ms.
    const run = simulateGraph(
      makeGraph({ steps: [constantWork(10)] }, { users: { arrivals: arrivalsAt(0, 0, 0) } }),
      1,
    );
    expect(run.sources["users"]!.totals.latency).toMatchObject({ count: 3, mean: 20_000, max: 30_000 });
    expect(run.services["shop"]!.means).toMatchObject({ wait: 10_000, sojourn: 20_000 });
  });

  it("closes a slice before any event at its boundary, whenever that event was scheduled", () => {
    const run = simulateGraph(makeGraph({}, { users: { arrivals: arrivalsAt(0, 2_000) } }), 1, { slice: seconds(1) });
    expect([...run.sources["users"]!.series.requests.subarray(0, 4)]).toEqual([1, 0, 1, 0]);
  });

  it("excludes the warm-up from totals but not from series", () => {
    const arrivals = arrivalsAt(100, 1_500, 1_600);
    const warmUp = seconds(1);
    const run = simulateGraph(makeGraph({}, { users: { arrivals }, warmUp }), 1, { slice: milliseconds(500) });
    expect(run.warmUp).toBe(warmUp);
    expect(run.sources["users"]!.totals.requests).toBe(2);
    expect(run.sources["users"]!.series.requests[0]).toBe(1);
  });

  it("can detect the end of the warm-up with MSER-5", () => {
    // The first 20 s have 60% more traffic.
    const incidents = [{ kind: "traffic", source: "users", factor: 1.6, at: 0, until: seconds(20) }] as const;
    const run = simulateGraph(makeGraph({}, { warmUp: "mser-5", incidents, duration: seconds(200) }), 1);
    expect(run.warmUp).toBeGreaterThan(seconds(10));
    expect(run.warmUp).toBeLessThan(seconds(100));
  });

  it("warns that there's no steady state if an unbounded queue is overloaded", () => {
    const run = simulateGraph(makeGraph({}, { users: { arrivals: poisson(125) }, duration: seconds(10) }), 1);
    expect(run.warnings).toEqual([
      "shop: its load is 125% of the capacity of its 1 server, and its queue is unbounded: there's no steady state, so the means depend on the run length.",
    ]);
    expect(simulateGraph(makeGraph({}, { duration: seconds(10) }), 1).warnings).toEqual([]);
  });

  it("detects the lack of a steady state when retries or blocked servers cause the load", () => {
    const slowStore = { services: { store: { concurrency: 1_000, steps: [constantWork(20)] } } };
    const steps = [constantWork(5), { kind: "call", call: { to: "store" } } as const];
    const held = simulateGraph(makeGraph({ steps }, slowStore), 1);
    const growthWarning =
      "shop: the queue grows throughout the run: there's no steady state, so the means depend on the run length.";
    expect(held.warnings).toEqual([growthWarning]);
    expect(simulateGraph(makeGraph({ steps, holdsServer: false }, slowStore), 1).warnings).toEqual([]);
    const retry = { attempts: 4, backoff: { kind: "fixed", delay: 0 } } as const;
    const users = { arrivals: poisson(90) };
    const retried = simulateGraph(makeGraph({}, { calls: { timeout: milliseconds(100), retry }, users }), 1);
    expect(retried.warnings).toEqual([growthWarning]);
  });

  it("warns about declared parts that are never used", () => {
    const late = { kind: "cache-flush", service: "shop", at: seconds(200), until: seconds(200) } as const;
    const arrivals = { kind: "trace", times: [0, seconds(99), seconds(100), seconds(101)] } as const;
    const idle = makeGraph({}, { users: { arrivals }, services: { ghost: {} }, incidents: [late] });
    expect(simulateGraph(idle, 1).warnings).toEqual([
      "incidents[0] (cache-flush) starts after the end of the run: increase `duration`, or start it earlier.",
      "ghost: nothing calls it.",
      "users: 2 of its arrival times are after the end of the run.",
    ]);
  });

  it("allows a million requests in progress", () => {
    const record = { id: 0, generation: 0, nextFree: undefined };
    const pool = new RecordPool(() => record);
    for (let taken = 0; taken < 1_000_000; taken += 1) pool.take();
    expect(() => pool.take()).toThrow(RecordLimitError);
  });

  it("stops and names the longest queue when too many requests are in progress", () => {
    // Hit the limit after a thousand records, instead of queuing a million requests.
    const take = Reflect.get(RecordPool.prototype, "take");
    const spy = vi.spyOn(RecordPool.prototype, "take").mockImplementation(function (this: typeof RecordPool.prototype) {
      const record: unknown = take.call(this);
      if ((record as { id: number }).id === 1_000) throw new RecordLimitError();
      return record;
    });
    onTestFinished(() => spy.mockRestore());
    const flood = makeGraph({}, { users: { arrivals: poisson(1_000) } });
    expect(() => simulateGraph(flood, 1)).toThrow(
      /^services\.shop\.queue\.bound: After 1\.\d s, 1000000 requests are in progress, and 99\d of them are queued at shop\. Limit/,
    );
  });

  it("rejects a run that would take more than a day", () => {
    expect(() => simulateGraph(makeGraph({}, { users: { arrivals: poisson(1e9) } }), 1)).toThrow(/1\.0e\+11 requests/);
  });

  it("has one request in progress per user of a closed source", () => {
    const arrivals = { kind: "closed", users: 4, think: { kind: "constant", value: milliseconds(30) } } as const;
    const run = simulateGraph(makeGraph({ steps: [constantWork(10)], concurrency: 4 }, { users: { arrivals } }), 1);
    // Each user sends every 40 ms.
    expect(run.sources["users"]!.totals.requests).toBe(4 * (100_000 / 40));
    expect(run.services["shop"]!.means.inside).toBeCloseTo(1, 2);
  });
});

describe("steps", () => {
  it("hold a server during a call, unless holdsServer is false", () => {
    const services = { database: { steps: [constantWork(90)], concurrency: 100 } };
    const steps = [constantWork(10), callTo("database")];
    const users = { arrivals: arrivalsAt(0, 0) };
    const holding = simulateGraph(makeGraph({ steps }, { services, users }), 1);
    const free = simulateGraph(makeGraph({ steps, holdsServer: false }, { services, users }), 1);
    expect(holding.sources["users"]!.totals.latency.max).toBe(200_000);
    expect(free.sources["users"]!.totals.latency.max).toBe(110_000);
  });

  it("that fan out finish with the slowest call, or once enough have responded", () => {
    const services = { leaf: { concurrency: 1, steps: [constantWork(10)] } };
    const fanOut = (needed?: number): Step => ({
      kind: "fan-out",
      call: { to: "leaf" },
      count: 5,
      ...(needed === undefined ? {} : { needed }),
    });
    const users = { arrivals: arrivalsAt(0) };
    const measureLatency = (step: Step): number =>
      simulateGraph(makeGraph({ steps: [step] }, { services, users }), 1).sources["users"]!.totals.latency.max;
    expect(measureLatency(fanOut())).toBe(50_000);
    expect(measureLatency(fanOut(2))).toBe(20_000);
  });

  it("fail with a hard dependency, and continue degraded without a soft one", () => {
    const services = { extras: { steps: [constantWork(1)], errorShare: 1 } };
    const hard = simulateGraph(makeGraph({ steps: [callTo("extras")] }, { services }), 1);
    const soft = simulateGraph(makeGraph({ steps: [callTo("extras", { optional: true })] }, { services }), 1);
    const { totals } = hard.sources["users"]!;
    expect(totals.failures.dependency).toBe(totals.requests);
    expect(soft.sources["users"]!.totals).toMatchObject({ successes: totals.requests, degraded: totals.requests });
  });

  it("cross the network twice", () => {
    const calls = { network: { kind: "constant", value: milliseconds(7) } } as const;
    const run = simulateGraph(
      makeGraph({ steps: [constantWork(10)] }, { calls, users: { arrivals: arrivalsAt(0) } }),
      1,
    );
    expect(run.sources["users"]!.totals.latency.max).toBe(24_000);
  });

  it("that share a processor take twice as long when two run at once", () => {
    const users = { arrivals: arrivalsAt(0, 0, 40) };
    const run = simulateGraph(makeGraph({ concurrency: "processor-sharing", steps: [constantWork(20)] }, { users }), 1);
    expect(run.sources["users"]!.totals.latency).toMatchObject({
      p50: expect.closeTo(40_000, -3) as number,
      max: 40_000,
    });
    expect(run.services["shop"]!.means.utilisation).toBeCloseTo(0.06 / 100, 6);
  });
});

describe("spans", () => {
  it("follow a request from its source through calls to instances, nested in their parents", () => {
    const services = { database: {} };
    const graph = makeGraph({ steps: [work(5), callTo("database")] }, { services, users: { arrivals: arrivalsAt(0) } });
    const { spans } = simulateGraph(graph, 1, { traceEvery: 1 });
    expect(spans.map(({ kind, place: location }) => `${kind} ${location}`).toSorted()).toEqual([
      "call shop",
      "request users",
      "serve database-1",
      "serve shop-1",
    ]);
    for (const { parent, start, end } of spans) {
      const parentSpan = spans.find(({ span }) => span === parent);
      if (parentSpan === undefined) continue;
      expect(start).toBeGreaterThanOrEqual(parentSpan.start);
      expect(end).toBeLessThanOrEqual(parentSpan.end);
    }
    expect(spans.filter(({ parent }) => parent === undefined)).toHaveLength(1);
  });
});
