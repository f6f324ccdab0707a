import { listCallSites } from "../topology.ts";
import type { SteadyResult } from "./steady-run.ts";
import { surgeSeconds } from "./steady-run.ts";
import type { Task, Version } from "./task.ts";
import { all, requestSteadyRun } from "./task.ts";

/** The unchanged graph on a normal day. */
export interface Baseline {
  readonly version: Version;
  /** Requests per second. */
  readonly rate: number;
  readonly normal: SteadyResult;
  /** The error rate that doesn't depend on load. */
  readonly baselineErrorRate: number;
}

export const maxLoad = 64;

/** Returns how many seconds it takes to measure an error rate at this many requests per second. */
export const getSampleDuration = (rate: number): number => Math.round(Math.max(10, Math.min(60, 15_000 / rate)));

export const keepsUp = ({ errorRate, usage, isFallingBehind }: SteadyResult, baselineErrorRate: number): boolean =>
  !isFallingBehind && errorRate <= baselineErrorRate + 0.01 && usage.every(({ utilization }) => utilization < 0.98);

export const probe = ({ rate, baselineErrorRate }: Baseline, version: Version, load: number): Task<SteadyResult> =>
  requestSteadyRun(version, { load, duration: getSampleDuration(rate * load), stopAbove: baselineErrorRate + 0.1 });

/** Multiples of today's load: the highest that a graph keeps up with, and the lowest that it doesn't. */
export interface Bracket {
  readonly low: number;
  readonly high: number;
}

/** Narrows a bracket until its ends are within `precision`, probing two loads at a time. */
export function* narrow(
  baseline: Baseline,
  version: Version,
  start: Bracket,
  guess: number,
  precision: number,
): Task<Bracket> {
  let { low, high } = start;
  let loads = [guess, 1.12 * guess];
  while (low < maxLoad && high > 1 / maxLoad && low < (1 - precision) * high) {
    loads = loads.map((load) => Math.min(maxLoad, load));
    const results = yield* all(loads.map((load) => probe(baseline, version, load)));
    for (const [index, load] of loads.entries()) {
      if (load >= high) break;
      if (keepsUp(results[index]!, baseline.baselineErrorRate)) low = Math.max(low, load);
      else high = load;
    }
    const step = Math.min((high - low) / 3, 0.2 * high);
    loads = high === Infinity ? [1.2 * low, 1.6 * low] : [high - 2 * step, high - step];
  }
  return { low, high };
}

/** Estimates the limit of a changed graph, given its result at 1.3× the unchanged graph's limit. */
export function* estimateNewLimit(
  baseline: Baseline,
  version: Version,
  { low, high }: Bracket,
  result: SteadyResult,
): Task<number> {
  const passes = keepsUp(result, baseline.baselineErrorRate);
  const busiest = Math.max(...result.usage.map(({ utilization }) => utilization));
  const start = passes ? { low: 1.3 * high, high: Infinity } : { low, high: 1.3 * high };
  const guess = passes ? 1.3 * high * Math.max(1.02, 0.85 / busiest) : 1.11 * low;
  return (yield* narrow(baseline, version, start, guess, 0.12)).low;
}

/**
 * Lowers a limit until the graph is stable at 90% of it. With unlimited retries or hedges, a system can keep up for
 * minutes and then tip over permanently. Waiting for that would take too long, so the runs include the rare surges.
 */
export function* findSustainableLoad({ version, rate, baselineErrorRate }: Baseline, limit: number): Task<number> {
  const canTipOver = listCallSites(version.graph).some(
    ({ call: { retry, hedge } }) =>
      (retry !== undefined && retry.budget === undefined) || (hedge !== undefined && hedge.limit === undefined),
  );
  if (!canTipOver) return limit;
  const stopAbove = baselineErrorRate + 0.1;
  let load = limit;
  for (; load > limit / 2; load *= 0.93) {
    // Six standard deviations of Poisson arrivals, which leaves room for unlucky service times too.
    const surge = 1 + 6 / Math.sqrt(surgeSeconds * rate * load);
    const options = { load: 0.9 * load, duration: getSampleDuration(rate * load) + 10, surge, stopAbove };
    const results = yield* all([2, 3].map((seed) => requestSteadyRun(version, { ...options, seed })));
    if (results.every(({ errorRate }) => errorRate <= stopAbove)) break;
  }
  return load;
}
