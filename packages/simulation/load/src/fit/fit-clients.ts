import { naturalLogarithm } from "@fieldbook/kernel";
import type { ServiceGraph } from "../graph/declaration.ts";
import type { FittedServers } from "./fit-servers.ts";
import type { KnownFacts } from "./known-facts.ts";
import { computeLatencyTail, meanWork, workQuantile } from "./queue-latency.ts";
import { simulateAtRate } from "./steady-run.ts";
import type { Level } from "./traffic.ts";

/** The clients' timeout and retry behavior. */
export interface Clients {
  /** In µs. Undefined if unknown. */
  readonly timeout: number | undefined;
  /** The maximum number of attempts, including the first. */
  readonly attempts: number;
}

const getErrorRate = ({ failures, requests }: Level): number => failures / requests;

/** The error rate and attempts per request at low load, where capacity isn't the cause. */
export interface Baseline {
  readonly failed: number;
  readonly attempts: number;
}

export function computeBaseline(levels: readonly Level[]): Baseline {
  const lowLoadLevels = levels.slice(0, Math.max(1, Math.floor(levels.length / 2)));
  const requests = lowLoadLevels.reduce((sum, level) => sum + level.requests, 0);
  return {
    failed: lowLoadLevels.reduce((sum, level) => sum + level.failures, 0) / requests,
    attempts: lowLoadLevels.reduce((sum, level) => sum + level.attempts * level.requests, 0) / requests,
  };
}

/** Requests in flight at a record boundary can skew the attempt count by this much. */
const inFlightTolerance = 20;

/** Returns the levels with significantly more failures or retries than the baseline. */
export const findStrainedLevels = (levels: readonly Level[], baseline: Baseline): readonly Level[] =>
  levels.filter((level) => {
    const expectedFailures = baseline.failed * level.requests;
    const extraAttempts = (level.attempts - baseline.attempts) * level.requests;
    const tolerance = 4 * Math.sqrt(expectedFailures + 1) + 5;
    return (
      level.failures - expectedFailures > tolerance ||
      extraAttempts > 4 * Math.sqrt(Math.max(0, baseline.attempts - 1) * level.requests) + inFlightTolerance
    );
  });

const withClients = (graph: ServiceGraph, timeout: number, attempts: number): ServiceGraph => {
  const sources = Object.entries(graph.sources).map(([name, source]) => {
    const { retry: _, ...calls } = source.calls;
    const backoff = { kind: "full-jitter", base: 50_000, cap: 1_000_000 } as const;
    const retry = attempts > 1 ? { retry: { attempts, backoff } } : {};
    return [name, { ...source, calls: { ...calls, timeout: Math.round(timeout), ...retry } }] as const;
  });
  return { ...graph, sources: Object.fromEntries(sources) };
};

/** Returns the fraction of attempts that fail, derived from retries or, if clients don't retry, from failures. */
const computeAttemptFailureRate = (level: Level, retries: boolean): number =>
  retries ? Math.max(0, 1 - 1 / level.attempts) : getErrorRate(level);

/** Above this utilization, the error rate depends on how long the load lasts. */
const maxSteadyUtilization = 0.97;

/**
 * Finds the maximum-likelihood timeout for the recorded failures. The variance allows for sampling error plus 30% of
 * the error rate, because failures come in bursts.
 */
function estimateTimeout(
  { work, servers, dealing }: FittedServers,
  levels: readonly Level[],
  baseline: number,
  retries: boolean,
): number {
  const steady = levels.filter(
    ({ rate, attempts }) => rate * attempts * meanWork(work) < maxSteadyUtilization * 1e6 * servers,
  );
  const samples = steady.map((level) => ({
    tail: computeLatencyTail(work, servers, level.rate * level.attempts, dealing),
    failed: computeAttemptFailureRate(level, retries),
    requests: level.requests,
  }));
  const lowLoadSample = samples[Math.floor(samples.length / 4)]!;
  let best = { timeout: NaN, loss: Infinity };
  for (let timeout = work.median; timeout < 100 * workQuantile(work, 0.99); timeout *= 1.02) {
    const baseErrorRate = Math.max(0, baseline - lowLoadSample.tail(timeout));
    const loss = samples.reduce((sum, { tail, failed, requests }) => {
      const expected = Math.min(1, baseErrorRate + tail(timeout));
      const variance = expected / requests + (0.3 * expected) ** 2 + 1 / requests ** 2;
      return sum + (failed - expected) ** 2 / variance + naturalLogarithm(variance);
    }, 0);
    if (loss < best.loss - 1e-6) best = { timeout, loss };
  }
  return best.timeout;
}

/**
 * Estimates the clients' timeout and maximum attempts from the failures and retries at high load.
 *
 * @param graph A graph whose only source is these clients.
 * @param strained The levels with load-related failures.
 * @param known Values that the user supplied.
 */
export function fitClients(
  graph: ServiceGraph,
  servers: FittedServers,
  levels: readonly Level[],
  strained: readonly Level[],
  known: Pick<KnownFacts, "timeout" | "attempts">,
): Clients {
  const worst = strained.toSorted((a, b) => b.failures - a.failures).slice(0, 3);
  // If clients retry, every request that timed out had at least two attempts.
  const sumMetric = (metric: (level: Level) => number): number => worst.reduce((sum, level) => sum + metric(level), 0);
  const recorded = sumMetric(({ failures }) => failures);
  const retries =
    sumMetric(({ attempts, requests }) => (attempts - 1) * requests) >
    0.5 * recorded + inFlightTolerance * worst.length;
  const baseline = computeBaseline(levels);
  const baselineRate = retries ? Math.max(0, 1 - 1 / baseline.attempts) : baseline.failed;
  const timeout = known.timeout ?? estimateTimeout(servers, levels, baselineRate, retries);
  if (known.attempts !== undefined || !retries) return { timeout, attempts: known.attempts ?? 1 };
  const distances = [2, 3, 4, 5].map((attempts) => {
    const candidate = withClients(graph, timeout, attempts);
    const failed = worst.reduce(
      (sum, { rate, requests }, index) => sum + requests * simulateAtRate(candidate, rate, 1 + index).failed,
      0,
    );
    return { attempts, distance: Math.abs(naturalLogarithm((failed + 1) / (recorded + 1))) };
  });
  return {
    timeout,
    attempts: distances.reduce((a, b) => (b.distance < a.distance ? b : a)).attempts,
  };
}
