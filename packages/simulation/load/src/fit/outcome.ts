import type { ServiceGraph } from "../graph/declaration.ts";
import type { Estimate } from "../statistics/estimate.ts";
import { estimateMean } from "../statistics/estimate.ts";
import type { Calibrated } from "./calibrate.ts";
import type { Point } from "./points.ts";
import { interpolateTime } from "./points.ts";
import type { Balancing, Work } from "./queue-latency.ts";
import { computeLatencyTail, meanWork } from "./queue-latency.ts";
import { simulateAtRate } from "./steady-run.ts";
import type { Level } from "./traffic.ts";

/** The predicted results over a period with several load levels. */
export interface PredictedOutcome {
  /** The success rate, with its confidence interval across seeds. */
  readonly success: Estimate;
  /** The latency at the requested quantile at peak load, in µs. NaN if no request succeeded. */
  readonly slow: Estimate;
  /** The number of runs with a metastable failure: retries kept the service down at a load it could handle. */
  readonly collapses: number;
  readonly runs: number;
  /** Each level's latencies, averaged across seeds. Empty for levels that weren't simulated. */
  readonly levels: readonly (readonly Point[])[];
}

export interface OutcomeOptions {
  /** The load multiplier. */
  readonly factor: number;
  readonly seeds: number;
  /** The latency quantile to report, such as 0.95. */
  readonly quantile: number;
  /** Whether to also simulate levels with no queueing, to get their latencies. */
  readonly simulateAll?: boolean;
}

/**
 * Calculates the fraction of attempts that fail at a level with almost no queueing.
 *
 * @returns Undefined if the level has to be simulated.
 */
function estimateUnloadedErrorRate(calibrated: Calibrated, graph: ServiceGraph, rate: number): number | undefined {
  const { timeout = Number.MAX_VALUE, dependency, servers: fitted } = calibrated;
  const balancing = { ...fitted.dealing, instances: Object.values(graph.services)[0]!.instances };
  const estimateQueueingTimeouts = (work: Work, count: number, policy?: Balancing): number =>
    computeLatencyTail(work, count, rate, policy)(timeout) - computeLatencyTail(work, Infinity, rate)(timeout);
  if (estimateQueueingTimeouts(fitted.work, countServers(graph), balancing) > 1e-6) return undefined;
  if (
    dependency !== undefined &&
    dependency.most !== Infinity &&
    estimateQueueingTimeouts(dependency.work, dependency.servers) > 1e-6
  ) {
    return undefined;
  }
  return computeLatencyTail(fitted.work, Infinity, rate)(timeout);
}

/** A retry storm needs a trigger, which may take a while to occur. */
const retryLengthFactor = 2;

const countServers = (graph: ServiceGraph): number => {
  const [service] = Object.values(graph.services);
  return typeof service!.concurrency === "number" ? service!.instances * service!.concurrency : 1;
};

/** Returns a graph's capacity in requests per second. */
const computeCapacity = ({ servers }: Calibrated, graph: ServiceGraph): number =>
  (1_000_000 * countServers(graph)) / meanWork(servers.work);

/** Whether a graph can keep up with a load. If it can't, its queue grows for as long as the load lasts. */
export const canServe = (calibrated: Calibrated, graph: ServiceGraph, rate: number): boolean =>
  rate < 0.98 * computeCapacity(calibrated, graph);

function averagePoints(runs: readonly (readonly Point[])[]): readonly Point[] {
  const complete = runs.filter(({ length }) => length === runs[0]!.length);
  return runs[0]!.map(({ share: quantile }, index) => ({
    share: quantile,
    time: complete.reduce((sum, points) => sum + points[index]!.time, 0) / complete.length,
  }));
}

/**
 * Simulates each level with several seeds, and weights the results by the level's requests.
 *
 * @param graph The calibrated graph, optionally with a change applied.
 */
export function predictOutcome(
  calibrated: Calibrated,
  graph: ServiceGraph,
  levels: readonly Level[],
  { factor, seeds, quantile, simulateAll = false }: OutcomeOptions,
): PredictedOutcome {
  const [service] = Object.values(graph.services);
  const requests = levels.reduce((sum, level) => sum + level.requests, 0);
  const capacity = computeCapacity(calibrated, graph);
  const getLengthFactor = (rate: number): number =>
    calibrated.attempts > 1 && !simulateAll && rate < capacity ? retryLengthFactor : 1;
  const runs = Array.from({ length: seeds }, (_, seed) =>
    levels.map((level, index) => {
      const rate = level.rate * factor;
      const isNeeded = simulateAll || index === levels.length - 1;
      const unloaded = isNeeded ? undefined : estimateUnloadedErrorRate(calibrated, graph, rate);
      if (unloaded !== undefined) {
        const attempt = Math.min(1, (service!.errorShare ?? 0) + unloaded);
        return { failed: attempt ** calibrated.attempts + calibrated.lostAnyway, points: [] };
      }
      const run = simulateAtRate(graph, rate, 1 + index + seed * levels.length, getLengthFactor(rate));
      return { failed: Math.min(1, run.failed + calibrated.lostAnyway), points: run.points };
    }),
  );
  const successes = runs.map(
    (run) => 1 - run.reduce((sum, { failed }, index) => sum + failed * levels[index]!.requests, 0) / requests,
  );
  const slow = runs.map((run) => interpolateTime(run.at(-1)!.points, quantile)).filter((time) => !Number.isNaN(time));
  const isCollapse = ({ failed }: { readonly failed: number }, index: number): boolean =>
    failed > 0.5 && canServe(calibrated, graph, levels[index]!.rate * factor);
  return {
    success: estimateMean(successes),
    collapses: runs.filter((run) => run.some(isCollapse)).length,
    runs: seeds,
    slow: estimateMean(slow),
    levels: levels.map((_, index) => averagePoints(runs.map((run) => run[index]!.points))),
  };
}
