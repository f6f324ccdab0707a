import { groupBy } from "@fieldbook/kernel";
import type { FailureOrigin, ServiceGraph } from "@fieldbook/load";
import { rankBy, ratio, sum } from "../numbers.ts";
import type { CallSite } from "../topology.ts";
import { listBlockingCalls, listCallSites } from "../topology.ts";
import type { Assessment } from "./assess.ts";
import type { Usage } from "./usage.ts";

type Symptom = "congested" | "slow" | "pool" | "breaker" | "throttle" | "down" | "errors" | "credential" | "full";

const symptoms: Readonly<Record<FailureOrigin["reason"], Symptom>> = {
  queued: "congested",
  rejected: "congested",
  shed: "congested",
  expired: "congested",
  working: "slow",
  "no-response": "slow",
  timeout: "slow",
  deadline: "slow",
  "pool-timeout": "pool",
  "breaker-open": "breaker",
  throttled: "throttle",
  unavailable: "down",
  error: "errors",
  dependency: "errors",
  "credential-expired": "credential",
  full: "full",
};

/** The place that a fault's failed requests lead to. */
export interface RootCause {
  readonly symptom: Symptom;
  readonly service: string;
  /** The call where most of the failures began. */
  readonly site: CallSite;
  /** The fraction of that call's failures that began at its worst instance. */
  readonly concentration: number;
  /** The service's usage, if all of its workers were in use. */
  readonly saturated?: Usage;
  /** The call that held most of those workers, if they were blocked. */
  readonly blockedOn?: CallSite;
  /** The services in which requests queued on their way to this one, and this one. */
  readonly chain: readonly string[];
}

const countAll = (origins: readonly FailureOrigin[]): number => sum(origins.map(({ count }) => count));

/** Reports whether a service has all of its instances in one zone. */
export function isStranded(graph: ServiceGraph, name: string, zone: string): boolean {
  const { zones = Object.keys(graph.zones ?? {}), instances } = graph.services[name]!;
  return zones.slice(0, instances).every((candidate) => candidate === zone);
}

/** Returns the call that holds most of a service's workers, if they spend more time blocked than working. */
function findBlockingCall(
  graph: ServiceGraph,
  { inProgress }: Pick<Assessment, "inProgress">,
  usage: Usage,
): CallSite | undefined {
  if (usage.working >= usage.utilization / 2) return undefined;
  // A cached call is also in progress during its lookup.
  const countHeld = ({ path }: CallSite): number => inProgress[path]! - (inProgress[`${path}.cache.store`] ?? 0);
  return rankBy(
    listBlockingCalls(graph).filter(({ from }) => from === usage.name),
    countHeld,
  )[0];
}

/** Follows blocked workers downstream from a service, and lists the saturated services along the way. */
function followBlockedWorkers(graph: ServiceGraph, assessment: Assessment, name: string): Usage[] {
  const { usage, fault, isSlowToRecover } = assessment;
  const current = usage.find((item) => item.name === name)!;
  const next = findBlockingCall(graph, assessment, current)?.call.to;
  // A service that the fault slows down is bound to be busy, so the weakness is in how its caller waits for it.
  const isExpected = !isSlowToRecover && fault.kind === "slow" && next === fault.target;
  const downstream = next === undefined || isExpected ? [] : followBlockedWorkers(graph, assessment, next);
  return current.utilization > 0.9 ? [current, ...downstream] : downstream;
}

/** Returns the call to the faulty service that tied up its caller's workers, for a fault with a slow recovery. */
export function findTrigger(graph: ServiceGraph, { during, fault }: Assessment): CallSite | undefined {
  if (during === undefined) return undefined;
  return rankBy(during.usage, ({ queued }) => queued)
    .filter(({ utilization }) => utilization > 0.9)
    .map((usage) => findBlockingCall(graph, during, usage))
    .find((site) => site?.call.to === fault.target);
}

/** Traces the worst-hit source's failed requests. */
export function findRootCause(graph: ServiceGraph, assessment: Assessment): RootCause {
  const { origins, worstSource, fault, isSlowToRecover } = assessment;
  const sites = new Map(listCallSites(graph).map((site) => [site.path, site]));
  const own = origins.filter(({ source }) => source === worstSource);
  const groups = [...groupBy(own, ({ path, reason }) => `${path} ${symptoms[reason]}`).values()].map((group) => ({
    site: sites.get(group[0]!.path)!,
    symptom: symptoms[group[0]!.reason],
    count: countAll(group),
    concentration: ratio(
      Math.max(...[...groupBy(group, ({ instance }) => instance).values()].map(countAll)),
      countAll(group),
    ),
  }));
  // Requests that time out on their way to a service with no instances left would have failed there anyway.
  const stranded = assessment.refused
    .map((path) => sites.get(path)!)
    .find(({ call }) => fault.kind === "zone-down" && isStranded(graph, call.to, fault.target));
  if (stranded !== undefined)
    return { symptom: "down", service: stranded.call.to, site: stranded, concentration: 0, chain: [] };
  // Requests can also stall without failing, if their timeout is long.
  const stalled = { site: sites.get(`sources.${worstSource}.calls`)!, symptom: "congested", concentration: 0 } as const;
  // Calls to a slow or silent service fail in any design, so they only count if nothing else explains the excess.
  const isUnavoidable = ({ site, symptom }: (typeof groups)[number]): boolean =>
    !isSlowToRecover &&
    ["slow", "unresponsive"].includes(fault.kind) &&
    site.call.to === fault.target &&
    ["slow", "congested"].includes(symptom);
  const { site, symptom, concentration } =
    rankBy(groups, (group) => group.count * (isUnavoidable(group) ? 0.1 : 1))[0] ?? stalled;
  const isWaiting = symptom === "congested" || symptom === "slow" || symptom === "pool";
  const chain = isWaiting ? followBlockedWorkers(graph, assessment, site.call.to) : [];
  const saturated = chain.at(-1);
  if (saturated === undefined) {
    const service = symptom === "pool" && site.path.startsWith("services.") ? site.from : site.call.to;
    return { symptom, service, site, concentration, chain: [service] };
  }
  const blockedOn = findBlockingCall(graph, assessment, saturated);
  return {
    symptom: "congested",
    service: saturated.name,
    site,
    concentration,
    saturated,
    blockedOn,
    chain: chain.map(({ name }) => name),
  };
}
