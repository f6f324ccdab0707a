import { formatPercent } from "@fieldbook/kernel/internal";
import type { ServiceGraph } from "@fieldbook/load";
import { formatCount, formatNumber, rankBy } from "../numbers.ts";
import type { CallSite } from "../topology.ts";
import { listCalls } from "../topology.ts";
import type { Assessment, Context } from "./assess.ts";
import type { Mechanism } from "./mechanisms.ts";
import {
  explainBackgroundJob,
  explainFailingCall,
  explainHotKeys,
  explainOpenBreaker,
  explainPool,
  findAmplification,
  findCacheMisses,
  findCpuScaling,
  findFanOuts,
  findLongWait,
  findSlowHealthCheck,
  findUnboundedQueue,
  isRoutedByKey,
} from "./mechanisms.ts";
import type { RootCause } from "./root-cause.ts";
import { isStranded } from "./root-cause.ts";
import type { Usage } from "./usage.ts";

const getUsage = ({ usage }: Pick<Assessment, "usage">, service: string): Usage =>
  usage.find(({ name }) => name === service)!;

function explainBlockedWorkers(
  { version: { graph }, limiter }: Context,
  result: Assessment,
  site: CallSite,
): Mechanism[] {
  const connections = (site.call.pool?.size ?? Infinity) * graph.services[site.from]!.instances;
  const callee = getUsage(result, site.call.to);
  // A queue at a service with idle workers means that the load is uneven.
  const isUneven =
    isRoutedByKey(graph, site) && callee.utilization < 0.8 && callee.queued > result.inProgress[site.path]! / 2;
  const isLimitedByKeys =
    limiter?.kind === "hot-key" && limiter.service === callee.name && result.fault.kind === "traffic";
  return [
    ...(result.inProgress[site.path]! > 1.2 * connections ? [explainPool(site)] : []),
    ...(isUneven || isLimitedByKeys ? [explainHotKeys(site)] : []),
    // A long timeout only matters if the callee is what's slow.
    ...(["slow", "unresponsive", "incident"].includes(result.fault.kind) && result.fault.target !== site.from
      ? findLongWait(graph, site)
      : []),
  ];
}

function explainCongestion(context: Context, result: Assessment, root: RootCause): Mechanism[] {
  const { graph } = context.version;
  const { service, site, saturated, blockedOn, concentration, chain } = root;
  const isConcentrated =
    concentration > Math.min(0.9, 2 / graph.services[service]!.instances) && graph.services[service]!.instances > 1;
  return [
    ...(saturated === undefined && isRoutedByKey(graph, site) && isConcentrated ? [explainHotKeys(site)] : []),
    ...findCacheMisses(graph, service, result.calls, context.normal.calls),
    ...(blockedOn === undefined ? [] : explainBlockedWorkers(context, result, blockedOn)),
    ...findAmplification(graph, service, result.calls),
    ...findCpuScaling(graph, getUsage(result, service)),
    ...chain
      .filter((name) => name === site.call.to)
      .flatMap((name) => findUnboundedQueue(graph, getUsage(result, name))),
  ];
}

function explainOutage(
  graph: ServiceGraph,
  { fault, isSlowToRecover }: Assessment,
  { service, site }: RootCause,
): Mechanism[] {
  if (fault.kind === "zone-down" && isStranded(graph, service, fault.target)) {
    return [
      { kind: "one-zone", sites: [], service, explanation: `All ${service} instances are in zone ${fault.target}.` },
    ];
  }
  const { instances, shards = 1 } = graph.services[service]!;
  return [
    ...(instances > shards || isSlowToRecover ? findSlowHealthCheck(graph, site, isSlowToRecover) : []),
    ...findFanOuts(graph, service),
  ];
}

/** Lists the mechanisms that are at work where the requests failed. */
export function findMechanisms(context: Context, result: Assessment, root: RootCause): Mechanism[] {
  const { graph } = context.version;
  const { fault, calls } = result;
  const { site, service } = root;
  const bySymptom: Partial<Record<RootCause["symptom"], () => Mechanism[]>> = {
    congested: () => explainCongestion(context, result, root),
    slow: () => (fault.kind === "none" ? findFanOuts(graph, service) : findLongWait(graph, site)),
    pool: () => [explainPool(site)],
    breaker: () => [explainOpenBreaker(site)],
    down: () => explainOutage(graph, result, root),
    errors: () => findFanOuts(graph, service),
    full: () => [explainBacklog(context, site)],
  };
  return [
    ...(fault.kind === "job" ? [explainBackgroundJob(graph, fault.target)] : []),
    ...(fault.kind === "none" ? [explainFailingCall(site, calls)] : []),
    ...(bySymptom[root.symptom]?.() ?? []),
  ];
}

export function explainBacklog({ normal, limiter }: Context, site: CallSite): Mechanism {
  const service = site.call.to;
  if (limiter?.service === service && limiter.kind === "backlog") return limiter;
  const explanation = `${service} is ${formatPercent(getUsage(normal, service).utilization)} utilized on a normal day, and only its spare capacity clears a backlog.`;
  return { kind: "backlog", sites: [site], explanation };
}

function describeSaturation(
  { normal }: Context,
  { name, queued, rate, wasted }: Usage,
  blockedOn?: CallSite,
): string[] {
  const growth = rate / getUsage(normal, name).rate;
  return [
    `All ${name} workers are ${blockedOn === undefined ? "busy" : `in use, mostly blocked on calls to ${blockedOn.call.to}`}.`,
    ...(queued >= 5 ? [`${formatCount(queued)} requests are queued.`] : []),
    ...(wasted > 0.05 ? ["Much of its work is for callers that have already given up."] : []),
    ...(growth > 1.3 && growth < Infinity ? [`It gets ${formatNumber(growth)}× its usual load.`] : []),
  ];
}

function describeSymptom(
  { services }: ServiceGraph,
  { fault }: Assessment,
  { symptom, service, site }: RootCause,
): string {
  const call = listCalls([site]);
  const { instances, shards, autoscaling } = services[service]!;
  const scaleIn = autoscaling?.min === 1 ? " Its autoscaler can scale it in to one instance." : "";
  const isGreedy = ["least-requests", "choices"].includes(site.call.balance?.kind ?? "");
  const badInstance = isGreedy
    ? `The bad ${service} instance fails fast, so it looks idle, and the load balancer (${call}) sends it extra requests.`
    : `Callers keep using the bad ${service} instance (${call}).${scaleIn}`;
  const noReplica = `Each ${service} shard has one instance, so nothing else can serve its keys.`;
  return {
    congested: `Requests time out in the ${service} queue or are rejected by it.`,
    slow: `Requests time out while they wait for ${call}.`,
    pool: "",
    breaker: "",
    throttle: `The client throttle (${call}) keeps rejecting calls.`,
    down: instances === shards ? noReplica : `Calls to ${service} find no running instance.${scaleIn}`,
    errors:
      instances === shards
        ? noReplica
        : fault.kind === "instance-errors" && fault.target === service
          ? badInstance
          : `${service} returns errors.`,
    credential: `The credential for ${call} has expired.`,
    full: `The message queue (${call}) is full, so publishing fails.`,
  }[symptom];
}

/** Returns the caller whose queue feeds a saturated service, if that's where most requests are waiting. */
export function findUpstreamBacklog(result: Assessment, { chain, service }: RootCause): Usage | undefined {
  const [longest] = rankBy(
    chain.map((name) => getUsage(result, name)),
    ({ queued }) => queued,
  );
  return longest !== undefined && longest.name !== service && longest.queued >= 100 ? longest : undefined;
}

export function describeCause(
  context: Context,
  result: Assessment,
  root: RootCause,
  mechanisms: readonly Mechanism[],
): string {
  const explanations = [...new Set(mechanisms.map(({ explanation }) => explanation))];
  if (root.saturated !== undefined) {
    const backlog = findUpstreamBacklog(result, root);
    const upstream = backlog ? [`Another ${formatCount(backlog.queued)} requests are queued in ${backlog.name}.`] : [];
    return [...describeSaturation(context, root.saturated, root.blockedOn), ...upstream, ...explanations].join(" ");
  }
  const needsSymptom = explanations.length === 0 || root.symptom === "congested" || root.symptom === "full";
  return [...(needsSymptom ? [describeSymptom(context.version.graph, result, root)] : []), ...explanations].join(" ");
}

/**
 * Adds the calls that blocked workers during a weak spot's faults to its cause, which was measured afterward.
 *
 * @param triggers Each fault's blocking call, worst fault first.
 */
export function addTriggers(graph: ServiceGraph, cause: string, triggers: readonly (CallSite | undefined)[]): string {
  const [first] = triggers;
  const others = triggers
    .filter((site) => site !== undefined)
    .filter(({ from, call }) => from !== first?.from || call.to !== first.call.to);
  const also = others.length === 0 ? "" : ` In its other faults, workers are blocked on ${listCalls(others)}.`;
  if (first === undefined) return `${cause}${also}`;
  const blocked = `During the fault, ${first.from}'s workers are blocked on calls to ${first.call.to}.`;
  const wait = findLongWait(graph, first)
    .map(({ explanation }) => explanation)
    .filter((explanation) => !cause.includes(explanation));
  return `${[blocked, ...wait].join(" ")} After the fault: ${cause}${also}`;
}
