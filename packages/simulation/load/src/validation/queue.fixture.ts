import { expect, vi } from "vitest";
import type { Call, Service, ServiceGraph, Source } from "../graph/declaration.ts";
import type { DurationDistribution } from "../graph/durations/duration-distribution.ts";
import type { GraphRun } from "../graph/graph-run.ts";
import { simulateGraph } from "../graph/simulate-graph.ts";
import type { Estimate } from "../statistics/estimate.ts";
import { contains, estimateMean } from "../statistics/estimate.ts";

// Half a second of work can take ten on a busy machine.
vi.setConfig({ testTimeout: 60_000 });

/** The mean service time of all models below, in µs. It's long enough that rounding doesn't matter. */
export const meanServiceTime = 10_000;

export const exponential: DurationDistribution = { kind: "exponential", mean: meanServiceTime };
export const constant: DurationDistribution = { kind: "constant", value: meanServiceTime };

export interface Queue {
  /** The offered load as a fraction of capacity. */
  readonly utilization: number;
  readonly servers?: number;
  readonly instances?: number;
  readonly time?: DurationDistribution;
  readonly service?: Partial<Service>;
  readonly calls?: Partial<Call>;
  readonly source?: Partial<Source>;
  /** The number of requests per run. The first tenth is the warm-up. */
  readonly customers?: number;
}

/** Builds a graph with Poisson arrivals and one service. */
export function buildQueueGraph(queue: Queue): ServiceGraph {
  const { utilization, servers = 1, instances = 1, time = exponential, customers = 20_000 } = queue;
  const perSecond = (utilization * servers * instances * 1_000_000) / meanServiceTime;
  const duration = Math.round((customers / perSecond) * 1_000_000);
  return {
    name: "Queue",
    duration,
    warmUp: Math.round(duration / 10),
    sources: {
      customers: {
        arrivals: { kind: "poisson", rate: perSecond },
        calls: { to: "queue", ...queue.calls },
        ...queue.source,
      },
    },
    services: { queue: { instances, concurrency: servers, steps: [{ kind: "work", time }], ...queue.service } },
  };
}

export const getQueue = (run: GraphRun): GraphRun["services"][string] => run.services["queue"]!;
export const getCustomers = (run: GraphRun): GraphRun["sources"][string] => run.sources["customers"]!;

/** In units of the mean service time. */
export const getMeanWait = (run: GraphRun): number => getQueue(run).means.wait / meanServiceTime;
export const getMeanSojourn = (run: GraphRun): number => getQueue(run).means.sojourn / meanServiceTime;

/** Runs a graph in ten slices, the first of which is the warm-up. Short series keep short runs cheap. */
export const runGraph = (graph: ServiceGraph, seed: number): GraphRun =>
  simulateGraph(graph, seed, { slice: Math.ceil(graph.duration / 10) });

/** Options for the runs. */
interface MeasureOptions {
  readonly runs?: number;
  readonly run?: typeof runGraph;
}

/**
 * Estimates metrics over independent runs. The intervals are 99.9%, because with fixed seeds all of the few dozen
 * intervals in these tests must contain the true value.
 */
export function measureAll<Metric extends string>(
  graph: ServiceGraph,
  metrics: Readonly<Record<Metric, (run: GraphRun) => number>>,
  { runs = 20, run = runGraph }: MeasureOptions = {},
): Readonly<Record<Metric, Estimate>> {
  const results = Array.from({ length: runs }, (_, k) => run(graph, k + 1));
  const names = Object.keys(metrics) as Metric[];
  return Object.fromEntries(
    names.map((name) => [
      name,
      estimateMean(
        results.map((result) => metrics[name](result)),
        0.999,
      ),
    ]),
  ) as Record<Metric, Estimate>;
}

/** Estimates one metric over independent runs. */
export const measure = (
  graph: ServiceGraph,
  metric: (run: GraphRun) => number,
  options: MeasureOptions = {},
): Estimate => measureAll(graph, { metric }, options).metric;

/** Asserts that the interval contains the true value and is narrow enough to exclude nearby ones. */
export function expectAgreement(estimate: Estimate, expected: number, precision = 0.05): void {
  expect(contains(estimate, expected), `${estimate.mean} ± ${estimate.halfWidth} contains ${expected}`).toBe(true);
  expect(estimate.halfWidth / Math.abs(expected)).toBeLessThan(precision);
}

/** Like `expectAgreement`, but allows a relative error of `bias`. Callers should explain why. */
export function expectNear({ mean, halfWidth }: Estimate, expected: number, bias: number, precision: number): void {
  expect(Math.abs(mean - expected), `${mean} ± ${halfWidth} is near ${expected}`).toBeLessThan(
    halfWidth + bias * expected,
  );
  expect(halfWidth / expected).toBeLessThan(precision);
}
