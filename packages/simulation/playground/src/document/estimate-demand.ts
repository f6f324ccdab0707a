import { microsecondsPerSecond, power } from "@fieldbook/kernel";
import type { Cache, Call, KeySpace, ServiceGraph, Step } from "@fieldbook/load";
import { isAsync, listCallFrequencies, meanDuration } from "@fieldbook/load/internal";
import { computePeakRate } from "../experiment/normal-day.ts";
import { sum } from "../numbers.ts";

/** The mean number of a service's workers that are working, and that are working or blocked on a call. */
export interface Demand {
  working: number;
  held: number;
}

/** One request type of one service. */
interface Flow {
  readonly service: string;
  readonly steps: readonly Step[];
  rate: number;
  /** In seconds, without queueing. */
  latency: number;
}

/** A key misses once per TTL, or whenever LRU has evicted it, if that's more often. */
function estimateMissRate({ capacity = Infinity, timeToLive }: Cache, { count, skew }: KeySpace, rate: number): number {
  const buckets: { size: number; weight: number }[] = [];
  for (let rank = 1; rank <= count; rank += buckets.at(-1)!.size) {
    const size = Math.min(Math.ceil(rank / 20), count + 1 - rank);
    buckets.push({ size, weight: power(rank + (size - 1) / 2, -skew) });
  }
  const total = sum(buckets.map(({ size, weight }) => size * weight));
  const requestsPerTtl = (rate * timeToLive) / microsecondsPerSecond;
  // Che's approximation: an entry is evicted after as many requests as it takes to fill the cache.
  let requestsToFill = capacity;
  const getEvictionRate = (weight: number): number =>
    capacity >= count ? 0 : power(Math.E, -Math.min(50, (requestsToFill * weight) / total));
  for (let round = 0; round < 20; round += 1) {
    requestsToFill *= capacity / sum(buckets.map(({ size, weight }) => size * (1 - getEvictionRate(weight))));
  }
  const getMissRate = (weight: number): number =>
    Math.max(getEvictionRate(weight), total / (total + requestsPerTtl * weight));
  return sum(buckets.map(({ size, weight }) => size * weight * getMissRate(weight))) / total;
}

const listCalls = (step: Step): readonly Call[] => listCallFrequencies(step).map(([call]) => call);

/** Estimates each service's demand by Little's law, at a multiple of the declared load. */
export function estimateDemand(graph: ServiceGraph, load: number): Map<string, Demand> {
  const keys = Object.values(graph.sources).find((source) => source.keys)?.keys ?? { count: 1, skew: 0 };
  // Callees come before their callers.
  const flows = new Map<readonly Step[], Flow>();
  const getFlow = ({ to, request }: Call): Flow => {
    const steps = request === undefined ? graph.services[to]!.steps : graph.services[to]!.requests![request]!;
    if (!flows.has(steps)) {
      for (const call of steps.flatMap(listCalls))
        for (const callee of [call, call.cache?.store ?? call]) getFlow(callee);
      flows.set(steps, { service: to, steps, rate: 0, latency: 0 });
    }
    return flows.get(steps)!;
  };
  const passRates = new Map<Call, number>();
  const send = (call: Call, callerRate: number, callers: number, share = 1): void => {
    const { cache } = call;
    const rate = callerRate * share;
    const missRate =
      cache === undefined ? 1 : estimateMissRate(cache, keys, cache.perInstance === true ? rate / callers : rate);
    passRates.set(call, share * missRate);
    getFlow(call).rate += rate * missRate;
    if (cache?.store !== undefined) getFlow(cache.store).rate += rate;
  };
  for (const { arrivals, calls } of Object.values(graph.sources))
    send(calls, load * computePeakRate(arrivals, graph) || 0, 1);
  for (const { service, steps, rate } of [...flows.values()].toReversed()) {
    for (const step of steps) {
      const count = step.kind === "fan-out" ? step.count : 1;
      for (const [call, frequency] of listCallFrequencies(step))
        send(call, rate * count, graph.services[service]!.instances, frequency / count);
    }
  }
  const demands = new Map<string, Demand>();
  for (const flow of flows.values()) {
    const work =
      sum(flow.steps.map((step) => (step.kind === "work" ? meanDuration(step.time) : 0))) / microsecondsPerSecond;
    const getWait = (call: Call): number => (isAsync(call) ? 0 : passRates.get(call)! * getFlow(call).latency);
    // The slowest of several calls takes longer than the mean. This errs high, so that callers get enough workers.
    flow.latency =
      work +
      sum(
        flow.steps.map(
          (step) => sum(listCalls(step).map(getWait)) * (step.kind === "fan-out" ? Math.sqrt(step.count) : 1),
        ),
      );
    const { working = 0, held = 0 } = demands.get(flow.service) ?? {};
    const time = graph.services[flow.service]!.holdsServer === false ? work : flow.latency;
    demands.set(flow.service, { working: working + flow.rate * work, held: held + flow.rate * time });
  }
  return demands;
}
