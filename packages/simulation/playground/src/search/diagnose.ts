import { rankBy } from "../numbers.ts";
import type { CallSite } from "../topology.ts";
import { isLookup, listCallSites } from "../topology.ts";
import type { Assessment, Context } from "./assess.ts";
import { assess, testsRedundancy } from "./assess.ts";
import { addTriggers, describeCause, explainBacklog, findMechanisms, findUpstreamBacklog } from "./explain.ts";
import type { Mechanism } from "./mechanisms.ts";
import type { WeakSpot } from "./report.ts";
import type { RootCause } from "./root-cause.ts";
import { findRootCause, findTrigger } from "./root-cause.ts";
import type { Task } from "./task.ts";

/** Faults with a common cause. */
export interface Diagnosis {
  readonly spot: WeakSpot;
  /** The full run of the worst fault. */
  readonly worst: Assessment;
  readonly mechanisms: readonly Mechanism[];
  /** Undefined for a backlog, which fails no requests. */
  readonly root?: RootCause;
  /** The calls that blocked workers during the faults that it's slow to recover from, worst fault first. */
  readonly triggers: readonly CallSite[];
}

interface Cause extends Pick<WeakSpot, "kind" | "service" | "cause">, Pick<Diagnosis, "mechanisms" | "root"> {
  /** Faults form one weak spot only if this is the same. */
  readonly signature: string;
}

function classify(context: Context, result: Assessment, { service, symptom, blockedOn }: RootCause): WeakSpot["kind"] {
  const { fault, isSlowToRecover, isPartialDependency } = result;
  const inbound = listCallSites(context.version.graph).filter(
    ({ call }) => fault.kind !== "zone-down" && call.to === fault.target,
  );
  const isElsewhere = service !== fault.target;
  const losesCache =
    inbound.some(isLookup) &&
    (fault.kind === "instance-down" || !isSlowToRecover) &&
    isElsewhere &&
    blockedOn?.call.to !== fault.target;
  if (fault.kind === "none") return "fault-free";
  if (fault.kind === "cache-flush" || losesCache) return "cold-cache";
  if (testsRedundancy(context, fault)) return "no-headroom";
  if (fault.kind === "job") return "job";
  if (fault.kind === "instance-errors" && !(isSlowToRecover && symptom === "congested")) return "bad-instance";
  if (isSlowToRecover) return "slow-recovery";
  if (fault.kind === "burst") return "burst";
  if (fault.kind === "instance-down" && symptom === "down") return "bad-instance";
  return inbound.length > 0 && isPartialDependency && (isElsewhere || symptom === "slow") ? "cascade" : "overload";
}

/** Derives a fault's cause from the paths of the requests that it failed. */
export function findCause(context: Context, result: Assessment): Cause {
  const { graph } = context.version;
  if (!result.failsUsers) {
    const { path, consumer } = result.outcome.backlog!;
    const mechanism = explainBacklog(
      context,
      listCallSites(graph).find((site) => site.path === path)!,
    );
    return {
      kind: "backlog",
      service: consumer,
      cause: mechanism.explanation,
      mechanisms: [mechanism],
      signature: path,
    };
  }
  const root = findRootCause(graph, result);
  const kind = classify(context, result, root);
  const mechanisms = findMechanisms(context, result, root);
  // A caller that waits too long for a faulty service is the one to change.
  const isCallerAtFault =
    kind === "cascade" && root.service === result.fault.target && root.site.from in graph.services;
  const service = isCallerAtFault ? root.site.from : root.service;
  const place =
    kind === "cascade"
      ? [(root.blockedOn ?? root.site).path]
      : [root.symptom === "down" && kind === "bad-instance" ? "errors" : root.symptom, root.blockedOn?.path];
  const cause = describeCause(context, result, root, mechanisms);
  return { kind, service, cause, mechanisms, root, signature: [kind, service, ...place].join(" ") };
}

function formatTitle({ kind, service, mechanisms, root }: Cause, worst: Assessment): string {
  const { fault, outcome } = worst;
  const { recoverySeconds, isDraining } = outcome;
  const staysDown = recoverySeconds === Infinity && !isDraining;
  if (kind === "slow-recovery") {
    const time = recoverySeconds === Infinity ? "minutes" : `${recoverySeconds} s`;
    const backlog = root && findUpstreamBacklog(worst, root);
    if (backlog !== undefined)
      return `A backlog in ${backlog.name} keeps ${service} overloaded ${staysDown ? "after a fault" : `for ${time}`}`;
    return staysDown ? `${service} stays down after a fault` : `${service} takes ${time} to recover`;
  }
  if (mechanisms[0]?.kind === "health-check") return `Health checks are slow to notice a change in ${service}`;
  const titles = {
    backlog: `${service} takes minutes to clear a backlog`,
    cascade: `Trouble in ${fault.target} spreads to ${service}`,
    overload: `${service} loses more requests than it has to under overload`,
    "bad-instance": `One bad ${fault.target} instance fails more than its share of requests`,
    "cold-cache": `${service} can't handle a cold cache`,
    burst: `${service} can't handle bursts from ${fault.target}`,
    "fault-free": `Calls to ${service} fail on a normal day`,
    job: `The ${fault.target} job crowds out users`,
    "no-headroom": `${service} can't afford to lose ${fault.kind === "zone-down" ? "a zone" : "an instance"}`,
  };
  return `${titles[kind]}${staysDown ? ", and stays down" : ""}`;
}

/** Explains why requests failed under a fault that exposed no weak spot. */
export function explainTolerated(context: Context, result: Assessment): string | undefined {
  if (result.origins.length === 0) return undefined;
  const [worst] = rankBy(result.origins, ({ count }) => count);
  const traced = { ...result, worstSource: worst!.source };
  const root = findRootCause(context.version.graph, traced);
  return describeCause(context, traced, root, findMechanisms(context, traced, root));
}

/** Reports whether the failures are only requests that the fault itself lost, which time out after it's over. */
export function isOnlyLateTimeouts({ version: { graph } }: Context, result: Assessment): boolean {
  if (result.fault.kind !== "unresponsive" || !result.failsUsers) return false;
  const { symptom, site } = findRootCause(graph, result);
  return symptom === "slow" && site.from === result.worstSource && site.call.to === result.fault.target;
}

/** Ranks a permanent outage above any temporary loss. */
export const scoreSeverity = ({ outcome, avoidable }: Assessment): number =>
  (outcome.recoverySeconds === Infinity ? 1e12 : 0) + avoidable + (outcome.backlog?.peakLagSeconds ?? 0);

/** Describes a group of related faults, or returns `undefined` if no other seed reproduces any of them. */
export function* confirm(context: Context, group: readonly Assessment[]): Task<Diagnosis | undefined> {
  const ranked = rankBy(group, scoreSeverity);
  for (const first of ranked) {
    const { fault } = first;
    const isReproduced =
      (yield* assess(context, context.version, fault, "trial", 2)).isWeak ||
      (yield* assess(context, context.version, fault, "trial", 3)).isWeak;
    if (!isReproduced) continue;
    const isTruncated = first.outcome.recoverySeconds === Infinity;
    const worst = isTruncated ? yield* assess(context, context.version, fault, "full") : first;
    const results = [first, ...ranked.filter((other) => other !== first)];
    const faults = results.map((result) => result.fault);
    const found = findCause(context, first);
    const { kind, service, mechanisms, root } = found;
    const { graph } = context.version;
    const triggers = results.map((result) => findTrigger(graph, result));
    const cause = addTriggers(graph, found.cause, triggers);
    const details = { title: formatTitle(found, worst), cause, outcome: worst.outcome };
    const spot = { kind, service, ...details, faults, fixes: [], otherFixes: [] };
    return { worst, mechanisms, root, triggers: triggers.filter((site) => site !== undefined), spot };
  }
  return undefined;
}
