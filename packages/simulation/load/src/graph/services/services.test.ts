import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Service, Source } from "../declaration.ts";
import type { GraphRun } from "../graph-run.ts";
import { makeGraph, poisson, constantWork, work } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";

const runOverloaded = (shop: Partial<Service>, users: Partial<Source> = {}): GraphRun =>
  simulateGraph(makeGraph(shop, { users: { arrivals: poisson(150), ...users } }), 1);

/** Returns the serve spans in order of completion. */
const listServed = (run: GraphRun): readonly number[] =>
  run.spans.filter(({ kind, failure }) => kind === "serve" && failure === undefined).map(({ trace }) => trace);

const recordServiceOrder = (
  order: NonNullable<Service["queue"]>["order"],
  users: Partial<Source> = {},
): readonly number[] => {
  const queue = order === undefined ? {} : { order };
  const arrivals = { kind: "trace", times: [0, 1, 2, 3].map(milliseconds) } as const;
  const graph = makeGraph({ steps: [constantWork(10)], queue }, { users: { arrivals, ...users } });
  return listServed(simulateGraph(graph, 1, { traceEvery: 1 }));
};

describe("a queue", () => {
  it("rejects requests when it's full", () => {
    const { shop } = runOverloaded({ queue: { bound: 3 } }).services;
    // M/M/1/4 with ρ = 1.5: p4 = ρ⁴ (1 − ρ) / (1 − ρ⁵) = 0.384.
    expect(shop!.totals.failures.rejected / shop!.totals.requests).toBeCloseTo(0.384, 1);
    expect(Math.max(...shop!.use.waiting)).toBeLessThanOrEqual(3);
  });

  it("serves in FIFO or LIFO order", () => {
    expect(recordServiceOrder({ kind: "fifo" })).toEqual([1, 2, 3, 4]);
    expect(recordServiceOrder({ kind: "lifo" })).toEqual([1, 4, 3, 2]);
  });

  it("serves the highest priority first", () => {
    const priorities = [
      { priority: 0, share: 0.5 },
      { priority: 1, share: 0.5 },
    ];
    const graph = makeGraph(
      { queue: { order: { kind: "priority" } } },
      { users: { priorities, arrivals: poisson(95) } },
    );
    const fifo = makeGraph({}, { users: { priorities, arrivals: poisson(95) } });
    // The order doesn't change the mean: work is conserved (Kleinrock 1965).
    const prioritized = simulateGraph(graph, 1);
    const baseline = simulateGraph(fifo, 1);
    expect(prioritized.services["shop"]!.means.wait / baseline.services["shop"]!.means.wait).toBeCloseTo(1, 1);
    expect(prioritized.services["shop"]!.totals.latency.p50).toBeLessThan(
      baseline.services["shop"]!.totals.latency.p50,
    );
  });

  it("serves every tenant with fair queuing, no matter how much another tenant sends", () => {
    const measureLatency = (order: "fifo" | "fair"): number => {
      const graph = makeGraph({ queue: { order: { kind: order } } }, { duration: seconds(20) });
      // Tenant 0 sends twice the capacity, and the other nine send very little.
      const flood: Source = { arrivals: poisson(200), calls: { to: "shop" } };
      const others: Source = { arrivals: poisson(5), calls: { to: "shop" }, tenants: 10 };
      return simulateGraph({ ...graph, sources: { flood, others } }, 1).sources["others"]!.totals.latency.p50;
    };
    expect(measureLatency("fair")).toBeLessThan(measureLatency("fifo") / 20);
  });

  it("drops requests with CoDel until the wait is short again", () => {
    const codel = runOverloaded({
      queue: { order: { kind: "codel", target: milliseconds(50), interval: milliseconds(500) } },
    });
    const fifo = runOverloaded({});
    expect(codel.services["shop"]!.means.wait).toBeLessThan(fifo.services["shop"]!.means.wait / 5);
    expect(codel.services["shop"]!.totals.failures.shed).toBeGreaterThan(1_000);
    const quiet = simulateGraph(
      makeGraph({ queue: { order: { kind: "codel", target: milliseconds(500), interval: seconds(1) } } }),
      1,
    );
    expect(quiet.services["shop"]!.totals.failures.shed).toBe(0);
  });
});

describe("a service that doesn't hold its server during calls", () => {
  // Jackson 1957: two M/M/1 queues in tandem each behave as if they were alone.
  const tandem = simulateGraph(
    makeGraph(
      { holdsServer: false, steps: [work(10), { kind: "call", call: { to: "store" } }] },
      { duration: seconds(2_000), warmUp: seconds(20), services: { store: { steps: [work(12)] } } },
    ),
    1,
  );

  it("doesn't need a server to respond after its last call", () => {
    const mm1Latency = (mean: number): number => 1_000 / (1_000 / mean - 50);
    const { mean } = tandem.sources["users"]!.totals.latency;
    expect(mean / 1_000 / (mm1Latency(10) + mm1Latency(12))).toBeCloseTo(1, 1);
  });

  it("queues again before later work and counts all of that as waiting", () => {
    const steps = [constantWork(6), { kind: "call", call: { to: "store" } }, constantWork(8)] as const;
    const { shop } = simulateGraph(
      makeGraph({ holdsServer: false, steps }, { duration: seconds(500), services: { store: { concurrency: 100 } } }),
      1,
    ).services;
    // Little's law: queue length = rate × wait.
    expect(shop!.means.waiting).toBeGreaterThan(0.5);
    expect(((shop!.means.wait / 1_000_000) * (shop!.totals.requests / 500)) / shop!.means.waiting).toBeCloseTo(1, 2);
  });
});

describe("shedding", () => {
  it("by queue length keeps the queue short", () => {
    const { shop } = runOverloaded({ shedding: { kind: "queue-length", above: 4 } }).services;
    expect(Math.max(...shop!.use.waiting)).toBeLessThanOrEqual(5);
    expect(shop!.totals.failures.shed).toBeGreaterThan(1_000);
  });

  it("by deadline rejects requests that would be too late", () => {
    const users = { deadline: milliseconds(100) };
    const shed = runOverloaded({ steps: [constantWork(10)], shedding: { kind: "deadline" } }, users);
    const unprotected = runOverloaded({ steps: [constantWork(10)] }, users);
    expect(shed.sources["users"]!.totals.successes).toBeGreaterThan(unprotected.sources["users"]!.totals.successes * 5);
    expect(shed.services["shop"]!.means.wasted).toBeLessThan(unprotected.services["shop"]!.means.wasted / 100);
  });

  it("by priority rejects the least important first", () => {
    const priorities = [
      { priority: 0, share: 0.5 },
      { priority: 1, share: 0.5 },
    ];
    const shop = { concurrency: 10, steps: [work(60)], shedding: { kind: "priority", thresholds: [1, 0.5] } } as const;
    const run = runOverloaded(shop, { priorities });
    const { requests, failures } = run.services["shop"]!.totals;
    // Half of the requests have priority 1. None with priority 0 are shed.
    expect(failures.shed / requests).toBeGreaterThan(0.2);
    expect(failures.shed / requests).toBeLessThan(0.5);
  });
});

describe("errors", () => {
  it("fail the given fraction of served requests", () => {
    const { totals } = runOverloaded({ concurrency: 10, errorShare: 0.2 }).services["shop"]!;
    expect(totals.failures.error / totals.requests).toBeCloseTo(0.2, 1);
  });
});
