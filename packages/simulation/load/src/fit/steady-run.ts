import type { ServiceGraph } from "../graph/declaration.ts";
import { simulateGraph } from "../graph/simulate-graph.ts";
import type { Point } from "./points.ts";

/** The result of simulating a constant load. */
export interface SteadyRun {
  /** The error rate. */
  readonly failed: number;
  /** Attempts per request. */
  readonly attempts: number;
  readonly points: readonly Point[];
}

/** Enough requests to estimate p99, and enough timeout periods for a queue to fill or drain. */
const targetRequests = 12_000;
const minTimeoutPeriods = 30;
const maxRequests = 60_000;

/**
 * Simulates a graph's only source at a given rate, for long enough to reach a steady state.
 *
 * @param rate Requests per second.
 * @param lengthFactor A multiplier for the run's length.
 */
export function simulateAtRate(graph: ServiceGraph, rate: number, seed: number, lengthFactor = 1): SteadyRun {
  const [[name, source] = []] = Object.entries(graph.sources);
  if (name === undefined || source === undefined) throw new Error("The graph has no source.");
  const timeout = (source.calls.timeout ?? 0) / 1_000_000;
  const seconds = Math.min(
    Math.max((lengthFactor * targetRequests) / rate, minTimeoutPeriods * timeout),
    maxRequests / rate,
  );
  const duration = Math.ceil(seconds * 1_000_000);
  const warmUp = Math.floor(duration / 4);
  const run = simulateGraph(
    { ...graph, duration, warmUp, sources: { [name]: { ...source, arrivals: { kind: "poisson", rate } } } },
    seed,
    { slice: warmUp },
  );
  const { totals } = run.sources[name]!;
  const failures = Object.values(totals.failures).reduce((sum, count) => sum + count, 0);
  const call = run.calls.find(({ path }) => path === `sources.${name}.calls`)!;
  const { p50, p90, p99, p999 } = totals.latency;
  return {
    failed: failures / Math.max(1, failures + totals.successes),
    attempts: call.attempts / Math.max(1, call.calls),
    points: [
      { share: 0.5, time: p50 },
      { share: 0.9, time: p90 },
      { share: 0.99, time: p99 },
      { share: 0.999, time: p999 },
    ].filter(({ time }) => time > 0),
  };
}
