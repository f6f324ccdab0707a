import { formatPercent } from "@fieldbook/kernel/internal";
import type { ServiceGraph } from "@fieldbook/load";
import { durationText } from "@fieldbook/load";
import type { CallSite } from "../topology.ts";
import { countShards, findFanOut, listBlockingCalls, listCallSites, listCalls, findUpstream } from "../topology.ts";
import type { CallStats } from "./call-stats.ts";
import { computeOuterTimeouts } from "../experiment/normal-day.ts";
import type { Usage } from "./usage.ts";

/** A measured reason for a weak spot, and the calls that it involves. */
export interface Mechanism {
  readonly kind:
    | "amplification"
    | "waiting"
    | "breaker"
    | "pool"
    | "hot-key"
    | "errors"
    | "job"
    | "fan-out"
    | "unbounded-queue"
    | "cpu-scaling"
    | "health-check"
    | "cache-misses"
    | "one-zone"
    | "backlog";
  readonly sites: readonly CallSite[];
  readonly explanation: string;
  /** The service that it's in, if it isn't a property of the calls. */
  readonly service?: string;
}

type Calls = Readonly<Record<string, CallStats>>;

/** Finds the retries and hedges that add to a service's load. */
export function findAmplification(graph: ServiceGraph, service: string, calls: Calls): Mechanism[] {
  const allSites = listBlockingCalls(graph);
  const upstream = findUpstream(allSites, [service]);
  const sites = allSites.filter(({ path, call }) => upstream.has(call.to) && calls[path]!.extraAttempts > 0.3);
  if (sites.length === 0) return [];
  const causes = [
    ...(sites.some(({ call }) => call.retry !== undefined) ? ["retries"] : []),
    ...(sites.some(({ call }) => call.hedge !== undefined) ? ["hedges"] : []),
  ];
  return [
    {
      kind: "amplification",
      sites,
      explanation: `The load is amplified by ${causes.join(" and ")} (${listCalls(sites)}).`,
    },
  ];
}

/** Explains a call that doesn't time out before the requests that make it do. */
export function findLongWait(graph: ServiceGraph, site: CallSite): Mechanism[] {
  const { timeout = Infinity } = site.call;
  const outer = computeOuterTimeouts(graph).get(site.path);
  if (outer === undefined || timeout < outer) return [];
  const wait =
    timeout === Infinity
      ? "has no timeout"
      : `has a timeout of ${durationText(timeout)}, ${timeout === outer ? "as long as" : "longer than"} the ${durationText(outer)} that its own callers wait`;
  return [{ kind: "waiting", sites: [site], explanation: `The ${listCalls([site])} call ${wait}.` }];
}

export function explainOpenBreaker(site: CallSite): Mechanism {
  const explanation = `A circuit breaker (${listCalls([site])}) opens and rejects every call for ${durationText(site.call.breaker!.openFor)}.`;
  return { kind: "breaker", sites: [site], explanation };
}

export const explainPool = (site: CallSite): Mechanism => ({
  kind: "pool",
  sites: [site],
  explanation: `Calls are limited by a connection pool of ${site.call.pool!.size} (${listCalls([site])}).`,
});

export const isRoutedByKey = ({ services }: ServiceGraph, { call }: CallSite): boolean =>
  call.balance?.kind === "consistent-hash" || (services[call.to]!.shards ?? 1) > 1;

export const explainHotKeys = (site: CallSite): Mechanism => ({
  kind: "hot-key",
  sites: [site],
  explanation: `Hot keys overload part of ${site.call.to} while the rest has idle workers.`,
});

export function explainFailingCall(site: CallSite, calls: Calls): Mechanism {
  const { errorRate, timeoutRate } = calls[site.path]!;
  const verb = timeoutRate > errorRate / 2 ? "time out" : "fail";
  const explanation =
    errorRate === 0
      ? `Requests time out while they wait for ${listCalls([site])}.`
      : `${formatPercent(errorRate)} of ${listCalls([site])} calls ${verb}.`;
  return { kind: "errors", sites: [site], explanation };
}

/** Finds the fan-outs on the way to a service that fail if any one of their calls does. */
export function findFanOuts(graph: ServiceGraph, service: string): Mechanism[] {
  const sites = listBlockingCalls(graph).filter(({ call }) => call.optional !== true);
  const upstream = findUpstream(sites, [service]);
  return sites.flatMap((site): Mechanism[] => {
    const { count = 1, needed = count } = findFanOut(graph, site) ?? {};
    if (count === 1 || needed < count || !upstream.has(site.call.to)) return [];
    const part = countShards(graph, site.call.to) > 1 ? "shard" : "instance";
    const explanation = `The fan-out ${listCalls([site])} needs all ${count} responses, so one slow or failing ${part} fails the whole request.`;
    return [{ kind: "fan-out", sites: [site], explanation }];
  });
}

/** Explains a queue that nothing keeps from filling up with abandoned requests. */
export function findUnboundedQueue({ services }: ServiceGraph, { name, queued, wasted }: Usage): Mechanism[] {
  const { queue, shedding, instances, concurrency } = services[name]!;
  const isManaged =
    queue?.bound !== undefined || shedding !== undefined || ["codel", "lifo"].includes(queue?.order?.kind ?? "");
  if (isManaged || concurrency === "processor-sharing" || queued < instances * concurrency) return [];
  if (services[name]!.dropsExpired === true && wasted < 0.05) return [];
  const explanation = `The ${name} queue is unbounded, so requests wait in it until they time out.`;
  return [{ kind: "unbounded-queue", sites: [], service: name, explanation }];
}

/** Explains an autoscaler that sees an idle CPU while every worker is in use. */
export function findCpuScaling({ services }: ServiceGraph, { name, utilization, working }: Usage): Mechanism[] {
  const { autoscaling } = services[name]!;
  if (autoscaling?.metric !== "cpu" || utilization <= 0.9 || working >= Math.min(autoscaling.target, 0.8 * utilization))
    return [];
  const explanation = `${name} autoscales on CPU, which blocked workers don't use, so it stays below its ${formatPercent(autoscaling.target)} target and adds no instances.`;
  return [{ kind: "cpu-scaling", sites: [], service: name, explanation }];
}

export function findSlowHealthCheck({ services }: ServiceGraph, site: CallSite, isSlowToRecover: boolean): Mechanism[] {
  const service = site.call.to;
  const { unhealthyAfter = 0, healthyAfter = 0 } = services[service]!.healthCheck ?? {};
  const [delay, change] = isSlowToRecover
    ? [healthyAfter, "is back"]
    : [unhealthyAfter, "is down, and it gets its share of requests until then"];
  const explanation = `Health checks take ${durationText(delay)} to notice that an instance of ${service} ${change}.`;
  return delay === 0 ? [] : [{ kind: "health-check", sites: [site], service, explanation }];
}

/** Finds the caches in front of a service that miss far more often than usual. */
export function findCacheMisses(graph: ServiceGraph, service: string, calls: Calls, usual: Calls): Mechanism[] {
  return listCallSites(graph).flatMap((site): Mechanism[] => {
    const [now, before] = [calls[site.path]!.missRate, usual[site.path]!.missRate];
    if (site.call.to !== service || now < 1.2 * before + 0.05) return [];
    const explanation = `${formatPercent(Math.min(1, now))} of ${listCalls([site])} calls miss the cache, up from ${formatPercent(before)}.`;
    return [{ kind: "cache-misses", sites: [site], explanation }];
  });
}

export function explainBackgroundJob(graph: ServiceGraph, source: string): Mechanism {
  const sites = listCallSites(graph).filter(({ from }) => from === source);
  return { kind: "job", sites, explanation: `The ${source} job competes with users for the same workers.` };
}
