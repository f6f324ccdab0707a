import type { Arrivals, Call, ServiceGraph, Step } from "./declaration.ts";
import { meanDuration } from "./durations/mean-duration.ts";
import { listCallFrequencies, getRequestIndex, listStepsByRequest } from "./steps.ts";

const second = 1_000_000;

/** Returns the mean request rate per second, or `undefined` for a closed source. */
function computeMeanArrivalRate(arrivals: Arrivals, duration: number): number | undefined {
  switch (arrivals.kind) {
    case "poisson":
    case "constant":
      return arrivals.rate;
    case "daily":
      return arrivals.mean;
    case "bursts": {
      const burstFraction = Math.min(1, arrivals.length / arrivals.period);
      return arrivals.burstRate * burstFraction + arrivals.rate * (1 - burstFraction);
    }
    case "trace":
      return arrivals.times.length / (duration / second);
    case "closed":
    case "job":
      return undefined;
  }
}

/** Returns the steps' mean work in µs, excluding calls and steps that only some requests take. */
const computeMeanWorkTime = (steps: readonly Step[]): number =>
  steps.reduce((sum, step) => sum + (step.kind === "work" && step.when === undefined ? meanDuration(step.time) : 0), 0);

interface Flow {
  /** Per second. */
  requests: number;
  /** In servers: requests per second × mean work. */
  work: number;
}

/** Returns a lower bound on each service's offered load. Cached calls, retries, and conditional steps are excluded. */
function computeOfferedLoad(graph: ServiceGraph): ReadonlyMap<string, Flow> {
  const load = new Map(Object.keys(graph.services).map((name) => [name, { requests: 0, work: 0 }]));
  const visit = (call: Call, rate: number, depth: number): void => {
    const service = graph.services[call.to];
    if (service === undefined || call.cache !== undefined || depth > 50) return;
    const steps = listStepsByRequest(service)[getRequestIndex(service, call.request)]![1];
    const flow = load.get(call.to)!;
    flow.requests += rate;
    flow.work += (rate * computeMeanWorkTime(steps)) / second;
    for (const [next, frequency] of steps.filter(({ when }) => when === undefined).flatMap(listCallFrequencies)) {
      if (next.cache?.store !== undefined) visit(next.cache.store, rate * frequency, depth + 1);
      visit(next, rate * frequency, depth + 1);
    }
  };
  for (const source of Object.values(graph.sources)) {
    const rate = computeMeanArrivalRate(source.arrivals, graph.duration);
    if (rate !== undefined) visit(source.calls, rate, 0);
  }
  return load;
}

/** Returns a service's mean work per request in µs, weighted by the mix of request types. */
export function createMeanWorkLookup(graph: ServiceGraph): (service: string) => number {
  const hasRequestTypes = Object.values(graph.services).some(({ requests }) => requests !== undefined);
  const load = hasRequestTypes ? computeOfferedLoad(graph) : undefined;
  return (name) => {
    const { steps, requests = {} } = graph.services[name]!;
    const { requests: rate = 0, work = 0 } = load?.get(name) ?? {};
    const workByType = [...(steps.length === 0 ? [] : [steps]), ...Object.values(requests)].map(computeMeanWorkTime);
    if (workByType.length === 1) return workByType[0]!;
    return rate > 0 ? (work / rate) * second : workByType.reduce((sum, value) => sum + value, 0) / workByType.length;
  };
}

/** Returns the expected number of requests in the whole run, excluding closed sources. */
export const estimateRequestCount = (graph: ServiceGraph): number =>
  Object.values(graph.sources).reduce(
    (sum, { arrivals }) => sum + ((computeMeanArrivalRate(arrivals, graph.duration) ?? 0) * graph.duration) / second,
    0,
  );

/**
 * Returns warnings about overload.
 *
 * @param growing The services whose queues grew throughout the run.
 */
export function collectLoadWarnings(graph: ServiceGraph, growing: readonly string[]): readonly string[] {
  const loads = computeOfferedLoad(graph);
  return Object.entries(graph.services).flatMap(([name, service]) => {
    const perInstance = service.concurrency === "processor-sharing" ? 1 : service.concurrency;
    const servers = (service.autoscaling?.max ?? service.instances) * perInstance;
    const utilization = loads.get(name)!.work / servers;
    const noSteadyState = "there's no steady state, so the means depend on the run length";
    if (utilization < 1) {
      return growing.includes(name) ? [`${name}: the queue grows throughout the run: ${noSteadyState}.`] : [];
    }
    const prefix =
      utilization === Infinity
        ? `${name}: its mean load is infinite`
        : `${name}: its load is ${Math.round(utilization * 100)}% of the capacity of its ${servers} ${servers === 1 ? "server" : "servers"}`;
    const isBounded =
      service.queue?.bound !== undefined || service.shedding !== undefined || service.dropsExpired === true;
    return isBounded
      ? [`${prefix}; the excess is rejected.`]
      : [`${prefix}, and its queue is unbounded: ${noSteadyState}.`];
  });
}
