import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Step } from "../graph/declaration.ts";
import type { GraphRun } from "../graph/graph-run.ts";
import { simulateGraph } from "../graph/simulate-graph.ts";
import { solveLruCache, solveTtlCache, zipfRates } from "../testing/cache-hits.ts";
import { exponentialFanOutMean, exponentialFanOutQuantile } from "../testing/fan-out.ts";
import { uniformMaxQuantile, uniformOrderMean } from "../testing/order-statistics.ts";
import { sojournWithChoices } from "../testing/power-of-choices.ts";
import { renewalAvailability } from "../testing/renewal-availability.ts";
import {
  computeFinalFailureRate,
  countLayeredAttempts,
  meanAttempts,
  meanAttemptsWithBudget,
} from "../testing/retries.ts";
import { computeScaledThroughput } from "../testing/scalability.ts";
import { shardOverlap } from "../testing/sharding.ts";
import {
  constant,
  getCustomers,
  expectAgreement,
  expectNear,
  exponential,
  measure,
  measureAll,
  meanServiceTime,
  getMeanSojourn,
  buildQueueGraph,
} from "./queue.fixture.ts";

/** End to end, in units of the mean service time. */
const getMeanLatency = (run: GraphRun): number => getCustomers(run).totals.latency.mean / meanServiceTime;
const getFirstCall = (run: GraphRun): GraphRun["calls"][number] => run.calls[0]!;
/** Enough servers that nothing waits. */
const unbounded = 10_000;

describe("two choices", () => {
  it("keep queues as short as the many-server fixed point predicts", () => {
    for (const choices of [1, 2, 3]) {
      const graph = buildQueueGraph({
        utilization: 0.8,
        instances: 200,
        customers: 80_000,
        calls: { balance: { kind: "choices", choices } },
      });
      // With 200 servers, the result differs from the limit by about 1 part in 200.
      expectNear(measure(graph, getMeanSojourn, { runs: 6 }), sojournWithChoices(0.8, choices), 0.01, 0.12);
    }
  });
});

describe("a fan-out", () => {
  const buildFanOutGraph = (count: number, needed?: number): ReturnType<typeof buildQueueGraph> => {
    const step: Step = { kind: "fan-out", call: { to: "leaf" }, count, ...(needed === undefined ? {} : { needed }) };
    const graph = buildQueueGraph({
      utilization: 0.5,
      customers: 1_500,
      service: { concurrency: unbounded, steps: [step] },
    });
    const leaf = { instances: 1, concurrency: unbounded, steps: [{ kind: "work", time: exponential }] } as const;
    return { ...graph, services: { ...graph.services, leaf } };
  };

  it("takes as long as the slowest call, or the slowest one that's needed", () => {
    const { mean, median } = measureAll(buildFanOutGraph(20), {
      mean: getMeanLatency,
      median: (run) => getCustomers(run).totals.latency.p50 / meanServiceTime,
    });
    expectAgreement(mean, exponentialFanOutMean(1, 20), 0.02);
    expectNear(median, exponentialFanOutQuantile(1, 20, 0.5), 1 / 256, 0.02);
    expectAgreement(measure(buildFanOutGraph(20, 15), getMeanLatency), exponentialFanOutMean(1, 20, 15), 0.02);
  });
});

describe("hedging", () => {
  it("takes the faster of two attempts, with the second one delayed", () => {
    // P(T > t) = e^(−t) up to a, then e^(−t) e^(−(t − a)); so the mean is 1 − e^(−a) / 2.
    const graph = buildQueueGraph({
      utilization: 0.5,
      service: { concurrency: unbounded },
      calls: { hedge: { after: meanServiceTime } },
    });
    const { latency, hedged } = measureAll(graph, {
      latency: getMeanLatency,
      hedged: (run) => getFirstCall(run).hedges / getFirstCall(run).calls,
    });
    expectAgreement(latency, 1 - Math.exp(-1) / 2, 0.02);
    expectAgreement(hedged, Math.exp(-1), 0.02);
  });
});

describe("retries", () => {
  const retry = { attempts: 3, backoff: { kind: "fixed", delay: milliseconds(1) } } as const;

  it("are a geometric series", () => {
    const graph = buildQueueGraph({
      utilization: 0.3,
      service: { errorShare: 0.4, concurrency: unbounded },
      calls: { retry },
    });
    const { attempts, failed } = measureAll(graph, {
      attempts: (run) => getFirstCall(run).attempts / getFirstCall(run).calls,
      failed: (run) => 1 - getFirstCall(run).successes / getFirstCall(run).calls,
    });
    expectAgreement(attempts, meanAttempts(0.4, 3), 0.01);
    expectAgreement(failed, computeFinalFailureRate(0.4, 3), 0.05);
  });

  it("multiply over layers to attempts^layers, exactly", () => {
    const call = { kind: "call", call: { to: "middle", retry } } as const;
    const graph = buildQueueGraph({
      utilization: 0.01,
      customers: 50,
      service: { steps: [call], concurrency: unbounded },
      calls: { retry },
    });
    const services = {
      ...graph.services,
      middle: {
        instances: 1,
        concurrency: unbounded,
        steps: [{ kind: "call", call: { to: "lowest", retry } }] as const,
      },
      lowest: {
        instances: 1,
        concurrency: unbounded,
        steps: [{ kind: "work", time: constant }] as const,
        errorShare: 1,
      },
    };
    const arrivalTimes = [0, seconds(10), seconds(20)];
    const sources = {
      customers: { arrivals: { kind: "trace", times: arrivalTimes } as const, calls: { to: "queue", retry } },
    };
    const run = simulateGraph({ ...graph, services, sources, duration: seconds(100), warmUp: 0 }, 1);
    expect(run.services["lowest"]!.totals.requests).toBe(arrivalTimes.length * countLayeredAttempts(3, 3));
  });

  it("are limited to their budget", () => {
    const graph = buildQueueGraph({
      utilization: 0.3,
      service: { errorShare: 1, concurrency: unbounded },
      calls: { retry: { ...retry, budget: { share: 0.1, burst: 10 } } },
    });
    // A bucket that starts full adds its ten tokens.
    expectNear(
      measure(graph, (run) => getFirstCall(run).attempts / getFirstCall(run).calls, { runs: 5 }),
      meanAttemptsWithBudget(1, 3, 0.1),
      0.001,
      0.001,
    );
  });
});

describe("full jitter", () => {
  it("spreads clients as uniform order statistics predict", () => {
    // All clients arrive during a brief outage, and retry within ten seconds.
    const clients = 200;
    const width = seconds(10);
    const backoff = { kind: "full-jitter", base: width, cap: width } as const;
    const graph = buildQueueGraph({
      utilization: 0.1,
      service: { concurrency: unbounded, steps: [{ kind: "work", time: { kind: "constant", value: 0 } }] },
      source: { arrivals: { kind: "trace", times: Array.from({ length: clients }, () => 0) } },
      calls: { retry: { attempts: 2, backoff } },
    });
    const down = { kind: "down", service: "queue", at: 0, until: 1 } as const;
    const withOutage = { ...graph, duration: seconds(20), warmUp: 0, incidents: [down] };
    const medianOfLast = uniformMaxQuantile(width, clients, 0.5);
    const { last, mean, isLate } = measureAll(
      withOutage,
      {
        last: (run) => getCustomers(run).totals.latency.max / width,
        mean: (run) => getCustomers(run).totals.latency.mean / width,
        isLate: (run) => (getCustomers(run).totals.latency.max > medianOfLast ? 1 : 0),
      },
      { runs: 100 },
    );
    expectAgreement(last, uniformOrderMean(1, clients, clients), 0.01);
    expectAgreement(mean, 1 / 2, 0.03);
    expectAgreement(isLate, 0.5, 0.4);
  });
});

describe("failure and repair", () => {
  it("keeps a service up for MTTF / (MTTF + MTTR), regardless of the distributions", () => {
    const part = { meanTimeToFailure: 90, meanTimeToRepair: 10 };
    for (const timeToRepair of [
      { kind: "exponential", mean: seconds(10) },
      { kind: "constant", value: seconds(10) },
    ] as const) {
      const graph = buildQueueGraph({
        utilization: 0.01,
        customers: 20_000,
        service: {
          concurrency: unbounded,
          failure: { timeToFailure: { kind: "exponential", mean: seconds(90) }, timeToRepair },
        },
      });
      const up = measure(graph, (run) => {
        const { requests, failures } = getCustomers(run).totals;
        return 1 - failures.unavailable / requests;
      });
      // A request in progress when the instance fails is lost too, which is one service time per 90 s.
      expectNear(up, renewalAvailability(part), 1 / 9_000, 0.02);
    }
  });
});

describe("a cache", () => {
  const keys = 100;
  const buildCacheGraph = (capacity: number, ttl: number): ReturnType<typeof buildQueueGraph> =>
    buildQueueGraph({
      utilization: 0.5,
      customers: 10_000,
      time: { kind: "constant", value: 1 },
      service: { concurrency: unbounded },
      source: { keys: { count: keys, skew: 0.8 } },
      calls: { cache: { capacity, timeToLive: ttl } },
    });
  const getHitRate = (run: GraphRun): number => getFirstCall(run).cacheHits / getFirstCall(run).calls;

  it("matches Che's approximation of the hit rate with LRU eviction", () => {
    const expected = solveLruCache(zipfRates(keys, 0.8), 10).hitRate;
    // It's an approximation.
    expectNear(measure(buildCacheGraph(10, seconds(1e6)), getHitRate), expected, 0.01, 0.03);
  });

  it("has a hit rate of λT / (1 + λT) with a TTL", () => {
    const perSecond = 50;
    const rates = zipfRates(keys, 0.8).map((rate) => rate * perSecond);
    expectAgreement(measure(buildCacheGraph(keys, seconds(2)), getHitRate), solveTtlCache(rates, 2).hitRate, 0.03);
  });
});

describe("shuffle sharding", () => {
  it("takes down the tenants whose whole shard is down, and no others", () => {
    const instances = 8;
    const shard = 2;
    const graph = buildQueueGraph({
      utilization: 0.1,
      instances,
      source: { tenants: 3_000 },
      calls: { balance: { kind: "shuffle-sharding", shard } },
    });
    const incidents = [{ kind: "down", service: "queue", instances: shard, at: 0, until: graph.duration }] as const;
    const down = measure({ ...graph, incidents }, (run) => {
      const { requests, failures } = getCustomers(run).totals;
      return failures.unavailable / requests;
    });
    expectAgreement(down, shardOverlap(instances, shard, shard), 0.12);
  });
});

describe("the Universal Scalability Law", () => {
  it("exactly matches the duration of a round in which all nodes contend for one lock", () => {
    // Of 10 ms of work, each node does 9.8 ms alone. It holds the lock for 0.2 ms, plus 5 µs per other node.
    const coefficients = { contention: 0.02, coherency: 0.0005 };
    const rounds = 20;
    for (const nodes of [1, 8, 44, 100]) {
      const locked = Math.round(meanServiceTime * (coefficients.contention + coefficients.coherency * (nodes - 1)));
      const work = (value: number): Step => ({ kind: "work", time: { kind: "constant", value } });
      const localWork = work(meanServiceTime * (1 - coefficients.contention));
      const graph = buildQueueGraph({
        utilization: 0.5,
        service: { steps: [{ kind: "fan-out", call: { to: "node" }, count: nodes }] },
        source: { arrivals: { kind: "closed", users: 1, think: { kind: "constant", value: 0 } } },
      });
      const services = {
        ...graph.services,
        node: { instances: 1, concurrency: nodes, steps: [localWork, { kind: "call", call: { to: "lock" } } as const] },
        lock: { instances: 1, concurrency: 1, steps: [work(locked)] },
      };
      const round = (meanServiceTime * nodes) / computeScaledThroughput(coefficients, nodes);
      const duration = Math.round(rounds * round) + 1;
      const { totals } = getCustomers(simulateGraph({ ...graph, services, duration, warmUp: 0 }, 1));
      expect(totals.successes).toBe(rounds);
      expect(totals.latency.mean).toBeCloseTo(round, 6);
    }
  });
});
