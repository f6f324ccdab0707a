import { keyedRandom, milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { simulateGraph } from "../graph/simulate-graph.ts";
import { batchMeans } from "../testing/batch-means.ts";
import { measureCoverage } from "../testing/coverage.ts";
import { contains, estimateMean } from "../statistics/estimate.ts";
import type { Estimate } from "../statistics/estimate.ts";
import { estimateRatio } from "../testing/regenerative.ts";
import { solveBatchArrivals } from "../testing/batch-arrivals.ts";
import { solveMmcQueue } from "../testing/many-servers.ts";
import {
  getCustomers,
  measure,
  meanServiceTime,
  getMeanSojourn,
  getMeanWait,
  buildQueueGraph,
  getQueue,
  runGraph,
} from "./queue.fixture.ts";

const halfLoad = solveMmcQueue({ arrivalRate: 0.5, meanServiceTime: 1 });

const shortQueue = buildQueueGraph({ utilization: 0.5, customers: 1_000 });
const replicated: Estimate[] = [];

/** Estimates the mean wait from eight runs. Two tests share the results. */
const replicate = (experiment: number): Estimate =>
  (replicated[experiment] ??= estimateMean(
    Array.from({ length: 8 }, (_, run) => getMeanWait(runGraph(shortQueue, 10 * experiment + run))),
  ));

describe("95% intervals contain the true value in 90 to 99 of 100 experiments", () => {
  it("using batch means from a single run", () => {
    const graph = buildQueueGraph({ utilization: 0.5, customers: 8_000 });
    const slice = Math.ceil(graph.duration / 200);
    const { rate, halfWidth } = measureCoverage(halfLoad.meanQueueLength, 200, (run) => {
      const { waiting } = getQueue(simulateGraph(graph, 1_000 + run, { slice })).use;
      return batchMeans([...waiting].slice(20));
    });
    expect(rate).toBeGreaterThanOrEqual(0.9);
    expect(rate).toBeLessThanOrEqual(0.99);
    expect(halfWidth / halfLoad.meanQueueLength).toBeLessThan(0.2);
  });

  it("using replications", () => {
    const { rate, halfWidth } = measureCoverage(halfLoad.meanWait, 200, replicate);
    expect(rate).toBeGreaterThanOrEqual(0.9);
    expect(rate).toBeLessThanOrEqual(0.99);
    expect(halfWidth / halfLoad.meanWait).toBeLessThan(0.25);
  });

  it("using ratio estimates for a low loss rate", () => {
    // M/M/1/4 at 50%: 1/31 is lost.
    const graph = buildQueueGraph({ utilization: 0.5, customers: 1_000, service: { queue: { bound: 3 } } });
    const { rate } = measureCoverage(1 / 31, 200, (experiment) =>
      estimateRatio(
        Array.from({ length: 8 }, (_, run) => {
          const { totals } = getQueue(runGraph(graph, 50_000 + 10 * experiment + run));
          return { sum: totals.failures.rejected, length: totals.requests };
        }),
      ),
    );
    expect(rate).toBeGreaterThanOrEqual(0.9);
    expect(rate).toBeLessThanOrEqual(0.99);
  });

  it("and don't contain a wrong value", () => {
    const { rate } = measureCoverage(1.3 * halfLoad.meanWait, 40, replicate);
    expect(rate).toBeLessThan(0.3);
  });
});

describe("a warm-up found by MSER-5", () => {
  it("removes the bias from an initial flood", () => {
    const graph = buildQueueGraph({ utilization: 0.5, customers: 20_000 });
    const flood = { kind: "traffic", source: "customers", factor: 4, at: 0, until: graph.duration / 50 } as const;
    const biased = measure({ ...graph, warmUp: 0, incidents: [flood] }, getMeanWait, { runs: 10 });
    const corrected = measure({ ...graph, warmUp: "mser-5", incidents: [flood] }, getMeanWait, {
      runs: 10,
      run: simulateGraph,
    });
    expect(biased.mean).toBeGreaterThan(3 * halfLoad.meanWait);
    expect(contains(corrected, halfLoad.meanWait)).toBe(true);
    expect(corrected.halfWidth / halfLoad.meanWait).toBeLessThan(0.15);
  });
});

describe("Little's law", () => {
  it("holds exactly for a run that ends with an empty system, under any policy", () => {
    const random = keyedRandom(5);
    let arrivalTime = 0;
    const times = Array.from({ length: 3_000 }, (_, k) => (arrivalTime += Math.floor(15_000 * random.unit(1, k))));
    for (const service of [
      {},
      { queue: { order: { kind: "lifo" } } },
      { queue: { bound: 3 } },
      { concurrency: "processor-sharing" },
      { errorShare: 0.2 },
    ] as const) {
      const graph = buildQueueGraph({
        utilization: 0.5,
        service,
        source: { arrivals: { kind: "trace", times } },
        calls: {
          timeout: milliseconds(80),
          retry: { attempts: 3, backoff: { kind: "full-jitter", base: milliseconds(50), cap: seconds(1) } },
        },
      });
      const duration = arrivalTime + seconds(1_000);
      const { means, totals } = getQueue(simulateGraph({ ...graph, duration, warmUp: 0 }, 3));
      const admitted = totals.requests - totals.failures.rejected;
      expect((means.inside * duration) / (means.sojourn * admitted)).toBeCloseTo(1, 9);
    }
  });

  it("holds for long runs, end to end", () => {
    const run = simulateGraph(buildQueueGraph({ utilization: 0.8, customers: 100_000 }), 4);
    const { means, totals } = getQueue(run);
    const rate = totals.requests / (run.duration - run.warmUp);
    expect(Math.abs((rate * means.sojourn) / means.inside - 1)).toBeLessThan(0.002);
  });
});

describe("requests", () => {
  it("are conserved: each has succeeded, failed, or is in progress", () => {
    for (const timeout of [milliseconds(5), milliseconds(50), Infinity]) {
      const graph = buildQueueGraph({
        utilization: 1.3,
        customers: 5_000,
        service: { queue: { bound: 20 }, errorShare: 0.1 },
        calls: {
          ...(timeout === Infinity ? {} : { timeout }),
          retry: { attempts: 2, backoff: { kind: "fixed", delay: milliseconds(20) } },
        },
      });
      const { totals, pending } = getCustomers(simulateGraph({ ...graph, warmUp: 0 }, 2));
      const failed = Object.values(totals.failures).reduce((sum, count) => sum + count, 0);
      expect(totals.successes + failed + pending).toBe(totals.requests);
      expect(failed).toBeGreaterThan(0);
    }
  });
});

describe("metamorphic relations", () => {
  it("scaling all times changes only the unit of each metric", () => {
    const fast = buildQueueGraph({ utilization: 0.8 });
    const slow = buildQueueGraph({ utilization: 0.8, time: { kind: "exponential", mean: 10 * meanServiceTime } });
    const wait = getMeanWait(simulateGraph(fast, 6));
    const slowed = {
      ...slow,
      duration: 10 * slow.duration,
      warmUp: slow.duration,
      sources: { customers: { ...slow.sources["customers"]!, arrivals: { kind: "poisson", rate: 8 } } },
    } as const;
    expect(getMeanWait(simulateGraph(slowed, 6)) / 10 / wait).toBeCloseTo(1, 3);
  });

  it("two sources at half the rate equal one at the full rate", () => {
    const graph = buildQueueGraph({ utilization: 0.8, customers: 30_000 });
    const source = { ...graph.sources["customers"]!, arrivals: { kind: "poisson", rate: 40 } } as const;
    const split = { ...graph, sources: { customers: source, others: source } };
    const expected = solveMmcQueue({ arrivalRate: 0.8, meanServiceTime: 1 }).meanWait;
    const estimate = measure(split, getMeanWait);
    expect(contains(estimate, expected)).toBe(true);
    expect(estimate.halfWidth / expected).toBeLessThan(0.12);
  });

  it("batch arrivals wait as M^[X]/M/1 predicts", () => {
    // Batches of one to four, equally likely: mean 2.5, second moment 7.5.
    const values = Array.from({ length: 20 }, (_, run) => {
      const random = keyedRandom(run);
      const times: number[] = [];
      let arrivalTime = 0;
      for (let batch = 0; batch < 10_000; batch += 1) {
        arrivalTime += Math.round((-Math.log(1 - random.unit(1, batch)) * meanServiceTime) / 0.24);
        for (let member = 0; member <= Math.floor(4 * random.unit(2, batch)); member += 1) times.push(arrivalTime);
      }
      const graph = buildQueueGraph({ utilization: 0.6, source: { arrivals: { kind: "trace", times } } });
      return getMeanSojourn(runGraph({ ...graph, duration: arrivalTime, warmUp: Math.round(arrivalTime / 10) }, run));
    });
    const estimate = estimateMean(values, 0.999);
    const queue = { batchRate: 0.24, meanSize: 2.5, secondMomentOfSize: 7.5, meanServiceTime: 1 };
    const expected = solveBatchArrivals(queue).meanSojourn;
    expect(contains(estimate, expected), `${estimate.mean} ± ${estimate.halfWidth} contains ${expected}`).toBe(true);
    expect(estimate.halfWidth / expected).toBeLessThan(0.06);
  });
});
