import { readServiceGraph } from "../declare/read-service-graph.ts";
import type { ServiceGraph } from "../graph/declaration.ts";
import type { Baseline, Clients } from "./fit-clients.ts";
import { computeBaseline, fitClients, findStrainedLevels } from "./fit-clients.ts";
import type { DependencyFit } from "./fit-dependency.ts";
import {
  describeDependency,
  countUnconstrainedServers,
  fitDependency,
  formatRange,
  subtractCallTime,
} from "./fit-dependency.ts";
import type { FittedServers, LoadedLevel } from "./fit-servers.ts";
import { fitServers } from "./fit-servers.ts";
import { computeLatencyTail, meanWork, fitServiceTime } from "./queue-latency.ts";
import type { KnownFacts } from "./known-facts.ts";
import type { Level } from "./traffic.ts";
import type { FittedService } from "./format-graph.ts";
import { formatFittedGraph } from "./format-graph.ts";

/** A service graph fitted to recorded traffic. */
export interface Calibrated {
  readonly text: string;
  readonly graph: ServiceGraph;
  /** The best-fitting total concurrency, and the range that also fits. */
  readonly servers: FittedServers;
  /** The client timeout in µs. Undefined if it wasn't given and failures don't increase with load. */
  readonly timeout: number | undefined;
  readonly attempts: number;
  /** The fraction of requests that fail at any load and aren't retried. The graph doesn't model these. */
  readonly lostAnyway: number;
  /** Undefined if the graph has no dependency. */
  readonly dependency: FittedServers | undefined;
}

/** If the error rate rises by more than this, the successful requests no longer represent overall latency. */
const maxErrorRateIncrease = 0.05;

/** Returns the levels to fit latency on, corrected for failed requests and for a dependency that slows down. */
function selectLoadedLevels(
  levels: readonly Level[],
  baseline: Baseline,
  dependencyFit: DependencyFit | undefined,
): readonly LoadedLevel[] {
  const steady = levels.filter(
    ({ failures, requests }) => failures / requests < baseline.failed + maxErrorRateIncrease,
  );
  const mean = meanWork(fitServiceTime(levels[0]!.points)!);
  return (steady.length >= 3 ? steady : levels).map((level) => {
    const successRate = 1 - Math.max(0, level.failures / level.requests - baseline.failed);
    const extraTime =
      dependencyFit === undefined ? 0 : dependencyFit.means[levels.indexOf(level)]! - dependencyFit.means[0]!;
    const points = level.points.map(({ time, share: fraction }) => ({ time, share: fraction * successRate }));
    return { ...level, points, slowness: Math.max(0.5, 1 + extraTime / mean) };
  });
}

interface FitResults {
  readonly levels: readonly Level[];
  readonly baseline: Baseline;
  readonly known: KnownFacts;
  readonly servers: FittedServers;
  readonly dependencyFit: DependencyFit | undefined;
}

/** Returns the error rate at low load, excluding requests whose service time alone exceeds the timeout. */
function computeBaseErrorRate({ levels, baseline, servers }: FitResults, { timeout, attempts }: Clients): number {
  const failed = attempts === 1 ? baseline.failed : Math.max(0, baseline.attempts - 1);
  if (timeout === undefined) return failed;
  const lowLoadLevel = levels[Math.floor(levels.length / 4)]!;
  return Math.max(
    0,
    failed - computeLatencyTail(servers.work, servers.servers, lowLoadLevel.rate, servers.dealing)(timeout),
  );
}

function describeService(results: FitResults, clients: Clients): FittedService {
  const { levels, known, servers, dependencyFit } = results;
  const { timeout, attempts } = clients;
  const busiest = levels.at(-1)!;
  const instances = known.instances ?? 1;
  const load = (busiest.rate * busiest.attempts * meanWork(servers.work)) / 1_000_000;
  const totalServers = servers.servers === Infinity ? countUnconstrainedServers(load) : servers.servers;
  const localWork = dependencyFit === undefined ? undefined : subtractCallTime(servers.work, dependencyFit.fitted.work);
  const describeOrigin = (value: number | undefined, estimated: string): string =>
    value === undefined ? estimated : "given";
  return {
    name: known.name,
    summary: "One service, fitted to its recorded traffic. Shared resources and changes over time aren't modeled.",
    rate: {
      value: busiest.rate,
      from: `the busiest ${Math.round(busiest.seconds / 60)} minutes of the fitted data`,
    },
    timeout:
      timeout === undefined
        ? undefined
        : { value: timeout, from: describeOrigin(known.timeout, "estimated from how failures grow with load") },
    attempts: {
      value: attempts,
      from: describeOrigin(known.attempts, "estimated from recorded attempts and failures"),
    },
    instances: {
      value: instances,
      from: known.instances === undefined ? "not recorded; modeled as one instance" : "given or recorded",
    },
    servers: {
      value: Math.max(1, Math.round(totalServers / instances)),
      from: describeOrigin(
        known.servers,
        `per instance, estimated from how latency grows with load; ${totalServers} in total${formatRange(servers)}`,
      ),
    },
    balance: servers.dealing.balance,
    work: { value: localWork ?? servers.work, from: "recorded latencies, minus queueing" },
    errorShare: {
      value: computeBaseErrorRate(results, clients),
      from: "the error rate at low load",
    },
    dependency:
      localWork === undefined ? undefined : describeDependency(dependencyFit!, known.dependency, busiest.rate),
  };
}

const parseGraph = (text: string): ServiceGraph => readServiceGraph(text, "the fitted graph");

/**
 * Fits a service graph to the recorded load levels.
 *
 * @returns Undefined if there's too little data on the latency distribution.
 */
export function calibrate(levels: readonly Level[], known: KnownFacts): Calibrated | undefined {
  if (fitServiceTime(levels[0]!.points) === undefined) return undefined;
  const baseline = computeBaseline(levels);
  const dependencyFit = fitDependency(levels);
  const servers = fitServers(selectLoadedLevels(levels, baseline, dependencyFit), known.instances ?? 1, known.servers);
  if (servers === undefined) return undefined;
  const results = { levels, baseline, known, servers, dependencyFit };
  const strained = findStrainedLevels(levels, baseline);
  const clients: Clients =
    strained.length === 0
      ? { timeout: known.timeout, attempts: known.attempts ?? 1 }
      : fitClients(
          parseGraph(formatFittedGraph(describeService(results, { timeout: undefined, attempts: 1 }))),
          servers,
          levels,
          strained,
          known,
        );
  const service = describeService(results, clients);
  const text = formatFittedGraph(service);
  const failsAllAttempts = service.errorShare.value ** clients.attempts;
  return {
    text,
    graph: parseGraph(text),
    servers,
    timeout: clients.timeout,
    attempts: clients.attempts,
    lostAnyway: clients.attempts > 1 ? Math.max(0, baseline.failed - failsAllAttempts) : 0,
    dependency: service.dependency === undefined ? undefined : dependencyFit!.fitted,
  };
}
