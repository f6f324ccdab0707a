import { describe, expect, it } from "vitest";
import type { Source } from "../graph/declaration.ts";
import type { DurationDistribution } from "../graph/durations/duration-distribution.ts";
import type { GraphRun } from "../graph/graph-run.ts";
import { contains } from "../statistics/estimate.ts";
import { solveBoundedQueue, solveFiniteSource } from "../testing/bounded-queue.ts";
import { constantServiceWaitQuantile } from "../testing/constant-service.ts";
import { solveDropOnExpiry } from "../testing/deadlines.ts";
import { erlangB } from "../theory/erlang.ts";
import { solveMmcQueue, sojournQuantile } from "../testing/many-servers.ts";
import { processorSharingSojourn, solveSingleServer, meanWaitsByPriority } from "../testing/single-server.ts";
import {
  constant,
  getCustomers,
  expectAgreement,
  expectNear,
  measure,
  measureAll,
  meanServiceTime,
  getMeanSojourn,
  getMeanWait,
  buildQueueGraph,
  getQueue,
} from "./queue.fixture.ts";

/** Two exponentials with balanced means: the squared coefficient of variation is 4. */
const highVariance: DurationDistribution = {
  kind: "hyperexponential",
  shares: [0.887_298_334_620_741_7, 0.112_701_665_379_258_3],
  means: [
    Math.round(meanServiceTime / 2 / 0.887_298_334_620_741_7),
    Math.round(meanServiceTime / 2 / 0.112_701_665_379_258_3),
  ],
};

/** In units of the mean service time. */
const getP99Latency = (run: GraphRun): number => getCustomers(run).totals.latency.p99 / meanServiceTime;

describe("M/M/c", () => {
  it("matches the wait from the Erlang C formula", () => {
    for (const [servers, utilization] of [
      [1, 0.5],
      [1, 0.8],
      [2, 0.8],
      [10, 0.8],
    ] as const) {
      const expected = solveMmcQueue({ arrivalRate: servers * utilization, meanServiceTime: 1, servers });
      const { wait, inside, busy } = measureAll(buildQueueGraph({ utilization, servers, customers: 30_000 }), {
        wait: getMeanWait,
        inside: (run) => getQueue(run).means.inside,
        busy: (run) => getQueue(run).means.utilisation,
      });
      expectAgreement(wait, expected.meanWait, 0.12);
      expectAgreement(inside, expected.meanInSystem, 0.12);
      expectAgreement(busy, utilization, 0.01);
    }
  });

  it("matches the closed-form p99", () => {
    for (const servers of [1, 10]) {
      const expected = sojournQuantile({ arrivalRate: 0.6 * servers, meanServiceTime: 1, servers }, 0.99);
      const graph = buildQueueGraph({ utilization: 0.6, servers, customers: 30_000 });
      // Percentiles are read from buckets, within 1/256.
      expectNear(measure(graph, getP99Latency), expected, 1 / 256, 0.06);
    }
  });
});

describe("M/G/1", () => {
  it("matches the Pollaczek-Khinchine wait for any distribution", () => {
    const cases: readonly (readonly [time: DurationDistribution, squaredCv: number])[] = [
      [constant, 0],
      [{ kind: "erlang", mean: meanServiceTime, stages: 4 }, 1 / 4],
      [{ kind: "uniform", min: 0, max: 2 * meanServiceTime }, 1 / 3],
      [highVariance, 4],
    ];
    for (const [time, squaredCv] of cases) {
      const expected = solveSingleServer({ arrivalRate: 0.7, meanServiceTime: 1, squaredCv }).meanWait;
      expectAgreement(
        measure(buildQueueGraph({ utilization: 0.7, time, customers: 25_000 }), getMeanWait),
        expected,
        0.12,
      );
    }
  });

  it("matches the percentiles from Erlang and Franx with constant service times", () => {
    const expected = 1 + constantServiceWaitQuantile(0.7, 1, 0.99);
    const graph = buildQueueGraph({ utilization: 0.7, time: constant, customers: 30_000 });
    expectNear(measure(graph, getP99Latency), expected, 1 / 256, 0.06);
  });

  it("doesn't match the wait for a different distribution", () => {
    const estimate = measure(buildQueueGraph({ utilization: 0.7, time: constant }), getMeanWait);
    expect(contains(estimate, solveSingleServer({ arrivalRate: 0.7, meanServiceTime: 1, squaredCv: 1 }).meanWait)).toBe(
      false,
    );
  });

  it("has the same mean wait with LIFO", () => {
    const graph = buildQueueGraph({
      utilization: 0.7,
      customers: 25_000,
      service: { queue: { order: { kind: "lifo" } } },
    });
    expectAgreement(
      measure(graph, getMeanWait),
      solveMmcQueue({ arrivalRate: 0.7, meanServiceTime: 1 }).meanWait,
      0.12,
    );
  });

  it("matches Cobham's waits with priorities", () => {
    const service = { queue: { order: { kind: "priority" } } } as const;
    const graph = buildQueueGraph({ utilization: 0.8, customers: 25_000, service });
    const makeSource = (priority: number, rate: number): Source => ({
      arrivals: { kind: "poisson", rate },
      calls: { to: "queue" },
      priorities: [{ priority, share: 1 }],
    });
    const sources = { urgent: makeSource(0, 20), ordinary: makeSource(1, 60) };
    const waits = meanWaitsByPriority([
      { arrivalRate: 0.2, meanServiceTime: 1, secondMoment: 2 },
      { arrivalRate: 0.6, meanServiceTime: 1, secondMoment: 2 },
    ]);
    const makeSojournMetric = (name: string) => (run: GraphRun) =>
      run.sources[name]!.totals.latency.mean / meanServiceTime;
    const metrics = { urgent: makeSojournMetric("urgent"), ordinary: makeSojournMetric("ordinary") };
    const { urgent, ordinary } = measureAll({ ...graph, sources }, metrics);
    expectAgreement(urgent, 1 + waits[0]!, 0.12);
    expectAgreement(ordinary, 1 + waits[1]!, 0.12);
  });
});

describe("a bounded queue", () => {
  const getLossRate = (run: GraphRun): number => getQueue(run).totals.failures.rejected / getQueue(run).totals.requests;

  it("has the loss rate that M/M/c/K predicts, under any load", () => {
    for (const [servers, bound, utilization] of [
      [1, 4, 0.8],
      [1, 9, 1.5],
      [3, 2, 1],
    ] as const) {
      const arrivalRate = servers * utilization;
      const expected = solveBoundedQueue({ arrivalRate, meanServiceTime: 1, servers, capacity: servers + bound });
      const graph = buildQueueGraph({ utilization, servers, service: { queue: { bound } } });
      const metrics = measureAll(graph, { lost: getLossRate, wait: getMeanWait });
      expectAgreement(metrics.lost, expected.lossRate, 0.06);
      expectAgreement(metrics.wait, expected.meanWait, 0.05);
    }
  });

  it("matches Erlang B for any distribution when its limit is 0", () => {
    for (const time of [constant, highVariance]) {
      const graph = buildQueueGraph({ utilization: 0.9, servers: 5, time, service: { queue: { bound: 0 } } });
      expectAgreement(measure(graph, getLossRate), erlangB(5, 4.5), 0.04);
    }
  });
});

describe("processor sharing", () => {
  it("has a mean sojourn time of size / (1 − ρ) for any job size distribution", () => {
    for (const time of [constant, highVariance] as const) {
      const graph = buildQueueGraph({
        utilization: 0.7,
        time,
        customers: 30_000,
        service: { concurrency: "processor-sharing" },
      });
      expectAgreement(measure(graph, getMeanSojourn), processorSharingSojourn(0.7, 1), 0.1);
    }
  });
});

describe("a closed system", () => {
  it("matches the machine repairman model", () => {
    for (const [users, servers] of [
      [8, 1],
      [12, 3],
    ] as const) {
      const expected = solveFiniteSource({ users, meanThink: 5, meanServiceTime: 1, servers });
      const graph = buildQueueGraph({
        utilization: 0.5,
        servers,
        source: { arrivals: { kind: "closed", users, think: { kind: "exponential", mean: 5 * meanServiceTime } } },
      });
      const serviceTimes = (0.9 * graph.duration) / meanServiceTime;
      const { sojourn, throughput } = measureAll(graph, {
        sojourn: getMeanSojourn,
        throughput: (run) => getQueue(run).totals.requests / serviceTimes,
      });
      expectAgreement(sojourn, expected.meanSojourn, 0.05);
      expectAgreement(throughput, expected.throughput, 0.02);
    }
  });
});

describe("a propagated deadline", () => {
  it("splits requests into on time, wasted, and dropped as M/M/1+D predicts", () => {
    for (const utilization of [0.8, 1.5]) {
      const expected = solveDropOnExpiry({ arrivalRate: utilization, meanServiceTime: 1, deadline: 5 });
      const graph = buildQueueGraph({
        utilization,
        service: { dropsExpired: true },
        source: { deadline: 5 * meanServiceTime },
      });
      const { inTime, wasted, dropped } = measureAll(graph, {
        inTime: (run) => getCustomers(run).totals.successes / getCustomers(run).totals.requests,
        wasted: (run) => getQueue(run).means.wasted / getQueue(run).totals.requests,
        dropped: (run) => getQueue(run).totals.failures.expired / getQueue(run).totals.requests,
      });
      expectAgreement(inTime, expected.inTime, 0.02);
      expectAgreement(wasted, expected.wasted, 0.08);
      expectAgreement(dropped, expected.dropped, 0.12);
    }
  });
});
