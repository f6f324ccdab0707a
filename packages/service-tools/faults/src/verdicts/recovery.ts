import { pluralize } from "@fieldbook/kernel/internal";
import type { CheckName } from "../catalog.ts";
import type { Verdict } from "../finding.ts";
import { formatTime } from "../format.ts";
import type { CallRecord, RequestRecord } from "../records.ts";
import { countFailed, countOk } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { createCrashVerdict, createInconclusiveVerdict, discardIfStalled } from "./conditions.ts";

/** Steady traffic after a fault. */
export interface PostFaultTraffic {
  /** In the order they were sent. */
  readonly requests: readonly RequestRecord[];
  readonly calls: readonly CallRecord[];
  readonly perSecond: number;
  /** How long the traffic would have lasted without a recovery. */
  readonly window: number;
  /** Whether the user had to log in again. */
  readonly loggedInAgain: boolean;
  /** How long the traffic lasted, if it ended early because the service was stuck. */
  readonly stuckFor?: number | undefined;
}

/** How long after a response a call still counts as part of the request. */
const grace = 100;

/**
 * Finds the first request of a two-second streak in which every request succeeds and the dependency serves calls.
 * Successful responses alone prove nothing, because a cache or a fallback can produce them.
 */
export function findRecovery({
  requests,
  calls,
  perSecond,
}: Pick<PostFaultTraffic, "requests" | "calls" | "perSecond">): RequestRecord | undefined {
  const length = 2 * perSecond;
  const served = calls.filter(({ outcome }) => outcome === "served");
  const countServed = (from: RequestRecord, to: RequestRecord): number =>
    served.filter(({ start }) => start >= from.start && start <= to.end + grace).length;
  let streak = 0;
  for (const [index, last] of requests.entries()) {
    streak = last.ok ? streak + 1 : 0;
    if (streak < length) continue;
    const first = requests[index - length + 1]!;
    if (countServed(first, first) > 0 && countServed(first, last) >= 0.8 * length) return first;
  }
  return undefined;
}

/**
 * Returns whether every request has missed its deadline without a response, including a second's worth that were sent
 * after the last call. A pool that's still working through its dead connections keeps making calls.
 */
export function isStuck({
  requests,
  calls,
  perSecond,
}: Pick<PostFaultTraffic, "requests" | "calls" | "perSecond">): boolean {
  const lastCall = calls.at(-1)?.start ?? -Infinity;
  return (
    requests.every(({ outcome }) => outcome === "timeout") &&
    calls.every(({ outcome }) => outcome !== "served") &&
    requests.filter(({ start }) => start > lastCall).length >= perSecond
  );
}

function checkPostFault(
  check: CheckName,
  scenarioText: string,
  postFault: PostFaultTraffic,
  conditions: Conditions,
): Verdict {
  if (conditions.exit !== undefined) return createCrashVerdict(check, scenarioText, conditions.exit);
  const { requests, calls, window, perSecond, loggedInAgain, stuckFor } = postFault;
  const recovery = findRecovery(postFault);
  const failedRequests = countFailed(requests);
  if (stuckFor !== undefined) {
    const callers = `Callers only wait ${formatTime(conditions.callerTimeout)}.`;
    const summary = `${scenarioText}, every request hangs, and no call gets through for ${formatTime(stuckFor)}. ${callers}`;
    const verdict: Verdict = { check, result: "failed", summary, facts: { failedRequests } };
    return discardIfStalled(verdict, conditions, (stuckFor - conditions.callerTimeout) / 2);
  }
  if (recovery === undefined) {
    const time = formatTime(window);
    const summary =
      countFailed(requests.slice(-2 * perSecond)) === 0
        ? `${scenarioText}, requests succeed, but calls don't resume within ${time}. A cache or fallback is responding.`
        : `${scenarioText}, the service doesn't recover within ${time} (${failedRequests} of ${requests.length} requests fail).`;
    const verdict: Verdict = { check, result: "failed", summary, facts: { failedRequests } };
    // A stall only explains the requests around it, not a whole window of failures.
    const downtime = (1000 * failedRequests) / perSecond;
    return discardIfStalled(verdict, conditions, Math.max(conditions.callerTimeout / 2, downtime / 10));
  }
  // The request may have waited inside the service, for example behind a lock, long before its call was sent.
  const { start: calledAt } = calls.find(({ outcome, start }) => outcome === "served" && start >= recovery.start)!;
  const waited = calledAt - recovery.start > conditions.baseline + conditions.stall + grace;
  const recoveredAfterMs = (waited ? calledAt : recovery.start) - requests[0]!.start;
  const time = recoveredAfterMs === 0 ? "immediately" : `after ${formatTime(recoveredAfterMs)}`;
  const cost = failedRequests === 0 ? "" : ` (${pluralize(failedRequests, "failed request")})`;
  const summary = `${scenarioText}, calls resume ${time}${cost}.${loggedInAgain ? " The test user logged in again." : ""}`;
  const verdict: Verdict = { check, result: "passed", summary, facts: { recoveredAfterMs, failedRequests } };
  // Other instances can delay a recovery by using up a shared database's connections.
  return conditions.protocol === "tcp" && recoveredAfterMs > 3000 ? { ...verdict, rerun: true } : verdict;
}

export interface OutageObservation {
  /** How long the dependency refused connections. */
  readonly duration: number;
  readonly during: readonly RequestRecord[];
  /** Liveness checks during the outage. Empty if there's no liveness path. */
  readonly probes: readonly RequestRecord[];
  readonly postFault: PostFaultTraffic;
}

function checkFallback(during: readonly RequestRecord[], conditions: Conditions): Verdict {
  const check = "fallback";
  const succeeded = countOk(during);
  const soft = succeeded === during.length;
  const counts = `While it's down, ${succeeded} of ${during.length} requests succeed`;
  if (!soft && succeeded > during.length / 2) {
    return { ...createInconclusiveVerdict(check, `${counts}.`), ...(conditions.optional ? {} : { result: "noted" }) };
  }
  const summary = `${counts}, so it's a ${soft ? "soft" : "hard"} dependency.`;
  if (!conditions.optional) return { check, result: "noted", summary, facts: { soft } };
  if (soft) return { check, result: "passed", summary, facts: { soft } };
  if (conditions.deadline === undefined && during.every(({ ok, outcome }) => ok || outcome === "timeout")) {
    const hint = "The fallback may just be slow. Set deadline to how long your callers wait.";
    return { check, result: "unknown", summary: `${counts}, and the rest time out.`, hint };
  }
  const verdict: Verdict = {
    check,
    result: "failed",
    summary: `${counts}, even though it's optional.`,
    facts: { soft },
  };
  return discardIfStalled(verdict, conditions, conditions.callerTimeout / 2);
}

function checkLiveness(probes: readonly RequestRecord[], conditions: Conditions): Verdict {
  const check = "liveness";
  const failed = countFailed(probes);
  const summary = `While it's down, ${failed} of ${probes.length} liveness checks fail.`;
  if (failed === 0) return { check, result: "passed", summary };
  const errors = probes.filter(({ ok, outcome }) => !ok && typeof outcome === "number");
  if (errors.length >= 3) return { check, result: "failed", summary };
  if (failed < 0.8 * probes.length) return createInconclusiveVerdict(check, summary);
  return discardIfStalled({ check, result: "failed", summary }, conditions, conditions.callerTimeout / 2);
}

export function checkOutage(observation: OutageObservation, conditions: Conditions): Verdict[] {
  if (conditions.exit !== undefined) return [createCrashVerdict("reconnect", "When it goes down", conditions.exit)];
  return [
    checkFallback(observation.during, conditions),
    checkPostFault(
      "reconnect",
      `After a ${Math.round(observation.duration / 1000)} s outage`,
      observation.postFault,
      conditions,
    ),
    ...(observation.probes.length === 0 ? [] : [checkLiveness(observation.probes, conditions)]),
  ];
}

/** Undefined if the service had no open connections. */
export type HalfOpenObservation =
  | { readonly connections: number; readonly declinedHttp2?: boolean | undefined; readonly postFault: PostFaultTraffic }
  | undefined;

export function checkHalfOpen(observation: HalfOpenObservation, conditions: Conditions): Verdict[] {
  const check = "half-open";
  if (observation === undefined)
    return [{ check, result: "passed", summary: "The service keeps no idle connections to it." }];
  const scenarioText = `When ${pluralize(observation.connections, "open connection")} ${observation.connections === 1 ? "goes" : "go"} silent`;
  const verdict = checkPostFault(check, scenarioText, observation.postFault, conditions);
  if (verdict.result === "passed" && observation.declinedHttp2 === true) {
    const summary = `${verdict.summary} That's over HTTP/1.1, but the client asks for HTTP/2, which recovers differently.`;
    const hint =
      "If the dependency doesn't accept h2c upgrades, set http2: false. Otherwise, give its address as HOST:PORT.";
    return [{ check, result: "unknown", summary, hint }];
  }
  const failed = observation.postFault.requests.filter(({ ok }) => !ok);
  const mayBeStuck = failed.length > 0 && failed.every(({ outcome }) => outcome === "timeout");
  if (verdict.result !== "passed" || !mayBeStuck) return [verdict];
  const hint =
    "Those requests got no response. Their calls may still hold connections, or trip a circuit breaker later.";
  return [{ ...verdict, result: "noted", hint }];
}

/** The overload experiment: the dependency freezes under steady load, then drains its queue. */
export const overload = { perSecond: 20, capacity: 40, freeze: 10_000 } as const;

export interface OverloadObservation {
  /** The requests sent while the dependency was frozen. */
  readonly during: readonly RequestRecord[];
  readonly postFault: PostFaultTraffic;
  /** The work left in the dependency's queue at the end, in milliseconds. */
  readonly backlog: number;
}

export function checkOverload({ during, postFault, backlog }: OverloadObservation, conditions: Conditions): Verdict[] {
  const scenarioText = `After a ${formatTime(overload.freeze)} freeze at ${postFault.perSecond} requests per second`;
  const recovery = checkPostFault("recovery", scenarioText, postFault, conditions);
  if (recovery.facts === undefined) return [recovery];
  const failedRequests = countFailed(during) + countFailed(postFault.requests);
  const verdict = { ...recovery, facts: { ...recovery.facts, failedRequests, perSecond: postFault.perSecond } };
  // Without this margin, a recovery near the end of the window would pass in one run and fail in the next.
  if ((recovery.facts.recoveredAfterMs ?? 0) > 0.8 * postFault.window) {
    const summary = `${recovery.summary} That's too close to the ${formatTime(postFault.window)} limit to call.`;
    return [{ ...verdict, result: "unknown", summary, hint: "Raise --wait." }];
  }
  if (conditions.protocol === "http" && (recovery.facts.recoveredAfterMs ?? 0) > 0) {
    verdict.summary += " That includes waiting for the dependency to drain its queue.";
  }
  // If the dependency has caught up, a service that's CPU-starved looks the same as one that's stuck.
  const isUncertain = recovery.result === "failed" && backlog === 0 && conditions.lag > 10;
  return [
    discardIfStalled(isUncertain ? { ...verdict, rerun: true } : verdict, conditions, conditions.callerTimeout / 2),
  ];
}
