import { naturalLogarithm } from "@fieldbook/kernel";
import type { FittedServers, LoadedLevel } from "./fit-servers.ts";
import { fitServers } from "./fit-servers.ts";
import type { Work } from "./queue-latency.ts";
import { meanWork, workSquaredCv, fitServiceTime } from "./queue-latency.ts";
import type { Level } from "./traffic.ts";
import type { FittedDependency } from "./format-graph.ts";

/** A dependency that's called once per request. */
export interface DependencyFit {
  readonly fitted: FittedServers;
  /** The mean call latency at each level, in µs. */
  readonly means: readonly number[];
}

/** Fits a dependency to its latencies. Returns undefined unless it's called about once per request. */
export function fitDependency(levels: readonly Level[]): DependencyFit | undefined {
  // The call rate already includes retries, so each call counts as one attempt.
  const dependencyLevels = levels.flatMap(({ dependency, ...level }): LoadedLevel[] =>
    dependency === undefined ||
    dependency.rate < 0.8 * level.rate ||
    dependency.rate > 1.25 * level.rate * level.attempts
      ? []
      : [{ ...level, ...dependency, attempts: 1, slowness: 1, dependency: undefined }],
  );
  if (dependencyLevels.length < levels.length) return undefined;
  const serviceTimes = dependencyLevels.map(({ points }) => fitServiceTime(points));
  const fitted = fitServers(dependencyLevels, 1);
  return fitted === undefined || serviceTimes.includes(undefined)
    ? undefined
    : { fitted, means: serviceTimes.map((work) => meanWork(work!)) };
}

const variance = (work: Work): number => meanWork(work) ** 2 * workSquaredCv(work);

/**
 * Subtracts the dependency's time from the service time. Means and variances of sequential steps add up.
 *
 * @returns Undefined if the calls account for all of the time.
 */
export function subtractCallTime(total: Work, calls: Work): Work | undefined {
  const mean = meanWork(total) - meanWork(calls);
  if (mean < 0.02 * meanWork(total)) return undefined;
  const squaredCv = Math.max(0.01, (variance(total) - variance(calls)) / mean ** 2);
  return {
    median: mean / Math.sqrt(1 + squaredCv),
    sigma: Math.sqrt(naturalLogarithm(1 + squaredCv)),
    shape: "log-normal",
  };
}

/** Formats a range: "; 10 to 12 fit". */
export const formatRange = ({ least: min, most: max }: FittedServers): string =>
  min === max ? "" : max === Infinity ? `; at least ${min}` : `; ${min} to ${max} fit`;

/** Returns a concurrency high enough that nothing queues. */
export const countUnconstrainedServers = (load: number): number => Math.max(100, Math.ceil(20 * load));

/** @param rate Calls per second at peak load. */
export function describeDependency({ fitted }: DependencyFit, name: string, rate: number): FittedDependency {
  const isLimited = fitted.most !== Infinity;
  return {
    name,
    servers: {
      value: isLimited ? fitted.servers : countUnconstrainedServers((rate * meanWork(fitted.work)) / 1_000_000),
      from: isLimited
        ? `estimated from how its latency grows with load${formatRange(fitted)}`
        : "never busy in the history, so its capacity is unknown",
    },
    work: { value: fitted.work, from: "its recorded latencies, minus queueing" },
  };
}
