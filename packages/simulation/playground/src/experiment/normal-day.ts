import { microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { Arrivals, AttemptObserver, Call, LiveRun, Service, ServiceGraph, Source, Step } from "@fieldbook/load";
import { startCheckedGraph } from "@fieldbook/load";
import { sum } from "../numbers.ts";
import type { CallSite } from "../topology.ts";
import { listCallSites, listInnerCalls, listUserSources } from "../topology.ts";
import type { Fault } from "./fault.ts";
import { timeline } from "./fault.ts";
import { isAsync } from "@fieldbook/load/internal";

/** How long users wait if their call has no timeout or deadline. */
const defaultUserTimeout = seconds(10);

const duration = seconds(timeline.end + 1);

export const mapValues = <From, To>(
  record: Readonly<Record<string, From>>,
  transform: (value: From, key: string) => To,
): Record<string, To> => Object.fromEntries(Object.entries(record).map(([key, value]) => [key, transform(value, key)]));

/** Returns the sustained peak in requests per second, or NaN if the rate depends on response times. */
export function computePeakRate(arrivals: Arrivals, graph: ServiceGraph): number {
  switch (arrivals.kind) {
    case "poisson":
    case "constant":
      return arrivals.rate;
    case "daily":
      return arrivals.mean * (1 + arrivals.swing);
    case "trace":
      return (arrivals.times.length * microsecondsPerSecond) / graph.duration;
    case "bursts":
      return arrivals.rate + (arrivals.burstRate - arrivals.rate) * Math.min(1, arrivals.length / arrivals.period);
    default:
      return Number.NaN;
  }
}

/** Returns all users' requests per second on a normal day, or NaN if a source is closed-loop. */
export const computeTotalRate = (graph: ServiceGraph): number =>
  sum(listUserSources(graph).map((name) => computePeakRate(graph.sources[name]!.arrivals, graph)));

/** Returns the shortest time in µs that any caller waits for a service. */
export function computeCallerTimeout(graph: ServiceGraph, service: string): number {
  const sites = listCallSites(graph);
  const cache = new Map<string, number>();
  const getTimeout = (callee: string): number => {
    if (!cache.has(callee)) {
      const timeouts = sites
        .filter(({ call }) => call.to === callee)
        .map(({ from, call }) => call.timeout ?? getTimeout(from));
      cache.set(
        callee,
        timeouts.length > 0 ? Math.min(...timeouts) : (graph.sources[callee]?.deadline ?? defaultUserTimeout),
      );
    }
    return cache.get(callee)!;
  };
  return getTimeout(service);
}

/**
 * Returns how long anyone still waits for each call's result in µs, by path, ignoring the call's own timeout. Requests
 * with a deadline are left out, because the deadline ends their inner calls too.
 */
export function computeOuterTimeouts(graph: ServiceGraph): ReadonlyMap<string, number> {
  const sites = listCallSites(graph);
  const outer = new Map<string, number>();
  const visit = ({ call }: CallSite, limit: number): void => {
    const timeout = Math.min(limit, call.timeout ?? Infinity);
    for (const inner of listInnerCalls(sites, call)) {
      if (isAsync(inner.call) || timeout >= (outer.get(inner.path) ?? Infinity)) continue;
      outer.set(inner.path, timeout);
      visit(inner, timeout);
    }
  };
  for (const site of sites.filter(({ path }) => path.startsWith("sources."))) {
    if (graph.sources[site.from]!.deadline === undefined) visit(site, site.call.timeout ?? defaultUserTimeout);
  }
  return outer;
}

const warmCall = (call: Call): Call =>
  call.cache === undefined ? call : { ...call, cache: { ...call.cache, warm: 1 } };

function warmStep(step: Step): Step {
  if (step.kind === "work") return step;
  return "calls" in step ? { ...step, calls: step.calls.map(warmCall) } : { ...step, call: warmCall(step.call) };
}

export interface Conditions {
  readonly faults: readonly Fault[];
  readonly seed: number;
  /** A multiple of today's load. Default: 1. */
  readonly load?: number;
  /** Disables autoscaling, to measure the capacity of the declared instances. */
  readonly isFixedSize?: boolean;
  readonly failureOrigins?: boolean;
  readonly onServed?: AttemptObserver;
}

/** Starts a graph on a normal day: steady peak load, warm caches, and no faults other than the given ones. */
export function startNormalDay(
  graph: ServiceGraph,
  { faults, seed, load = 1, isFixedSize, ...observers }: Conditions,
): LiveRun {
  const toSteadyArrivals = (arrivals: Arrivals, name: string): Arrivals => {
    if (arrivals.kind === "closed") return { ...arrivals, users: Math.ceil(arrivals.users * load) };
    if (arrivals.kind !== "job") {
      return {
        kind: arrivals.kind === "constant" ? "constant" : "poisson",
        rate: computePeakRate(arrivals, graph) * load,
      };
    }
    const isJobEnabled = faults.some(({ kind, target }) => kind === "job" && target === name);
    return { ...arrivals, startsAt: isJobEnabled ? seconds(timeline.faultStart) : duration };
  };
  const sources = mapValues(graph.sources, (source, name): Source => {
    const timeout = source.calls.timeout ?? source.deadline ?? defaultUserTimeout;
    return {
      ...source,
      arrivals: toSteadyArrivals(source.arrivals, name),
      calls: { ...warmCall(source.calls), timeout },
    };
  });
  const services = mapValues(graph.services, (service): Service => ({
    ...service,
    steps: service.steps.map(warmStep),
    requests: service.requests && mapValues(service.requests, (steps) => steps.map(warmStep)),
    failure: undefined,
    autoscaling: isFixedSize === true ? undefined : service.autoscaling,
  }));
  const incidents = faults.flatMap((fault) => fault.incidents);
  const day = { ...graph, sources, services, incidents, rollouts: [], warmUp: 0, duration };
  return startCheckedGraph(day, seed, { slice: seconds(1), ...observers });
}
