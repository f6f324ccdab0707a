import { microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import type { Fault, FaultKind } from "../experiment/fault.ts";
import { timeline } from "../experiment/fault.ts";
import { startNormalDay } from "../experiment/normal-day.ts";
import type { FaultOutcome, Period } from "../experiment/outcome.ts";
import { maxRecoverySeconds, measureOutcome } from "../experiment/outcome.ts";
import { getPeriod } from "../experiment/record-experiment.ts";
import { listCallSites, listUserSources } from "../topology.ts";
import type { CallStats } from "./call-stats.ts";
import { computeCallStats } from "./call-stats.ts";
import { findDisturbances, hasSettled, isBackToNormal, isStuck } from "./run-state.ts";
import type { Advance } from "./steady-run.ts";
import type { Usage } from "./usage.ts";
import { computeUsage } from "./usage.ts";
import type { FailureEvidence } from "./failure-evidence.ts";
import { collectEvidence } from "./failure-evidence.ts";

/**
 * How much of an experiment to run. All depths stop once the system is back to normal. `trial` also stops once it's
 * clearly stuck. `screen` does too, and it shortens the lead-in and ends the fault once the system has settled.
 */
export type Depth = "full" | "trial" | "screen";

export interface FaultJob {
  readonly kind: "fault";
  readonly graph: ServiceGraph;
  readonly fault: Fault;
  readonly seed: number;
  readonly depth: Depth;
  /** The measurement window in seconds, long enough for every source to complete enough requests. */
  readonly window: number;
  /** Whether to trace failures to their origins, which the trial of a fix doesn't need. */
  readonly isTraced?: boolean;
}

export interface FaultResult extends FailureEvidence {
  readonly outcome: FaultOutcome;
  /** Like the evidence, it's measured after the fault if recovery was slow, and otherwise during it. */
  readonly usage: readonly Usage[];
  /** The state during the fault, if recovery was slow. By the time it's over, the trigger is no longer visible. */
  readonly during?: Pick<FaultResult, "usage" | "inProgress">;
  /** The paths of calls that failed requests at any time because an instance was down. */
  readonly refused: readonly string[];
  /** The paths of calls that were still waiting for a response when a request timed out. */
  readonly stalled: readonly string[];
  /** By path, from the start of the fault. */
  readonly calls: Readonly<Record<string, CallStats>>;
  /** Congested services, and the paths of slow or failing calls. */
  readonly disturbed: readonly string[];
}

/** The other kinds either change over time or can't be ended early. */
const shortenable: readonly FaultKind[] = ["slow", "unresponsive", "instance-down", "instance-errors", "zone-down"];

/** Returns the fault-free seconds needed to fill every sliding window. */
function computeLeadIn(graph: ServiceGraph, window: number): number {
  const windows = listCallSites(graph).map(({ call }) =>
    Math.max(call.breaker?.window ?? 0, call.throttle?.window ?? 0),
  );
  return Math.min(timeline.faultStart, Math.max(window, Math.ceil(Math.max(...windows) / microsecondsPerSecond)));
}

export function runFault({ graph, fault, seed, depth, window, isTraced }: FaultJob, advance: Advance): FaultResult {
  // An autoscaler can change the outcome at any time.
  const isStatic = Object.values(graph.services).every(({ autoscaling }) => autoscaling === undefined);
  const isShortened = depth === "screen" && isStatic && shortenable.includes(fault.kind);
  let period: Period = getPeriod([fault], 0);
  let { incidents } = fault;
  if (isShortened) {
    const faultStart = computeLeadIn(graph, window);
    const faultEnd = faultStart + timeline.faultEnd - timeline.faultStart;
    period = { faultStart, faultEnd, recoveryStart: faultEnd, now: 0 };
    incidents = incidents.map((incident) => ({ ...incident, at: seconds(faultStart), until: seconds(faultEnd) }));
  }
  const live = startNormalDay(graph, { faults: [{ ...fault, incidents }], seed, failureOrigins: isTraced });
  const users = listUserSources(graph);
  const before = advance(live, period.faultStart);
  const snapshots = new Map([[period.faultStart, before]]);
  for (let now = period.faultStart + 1; ; now += 1) {
    // Reading the results takes time, so only check every 5 s until the run could end.
    const isDecisive = now >= period.faultEnd + 5 || (isShortened && now < period.faultEnd);
    if (!isDecisive && now % 5 !== 0) continue;
    const run = advance(live, now);
    snapshots.set(now, run);
    period = { ...period, now };
    if (isShortened && now < period.faultEnd && hasSettled(graph, run, period, window)) {
      for (const incident of incidents.keys()) live.act({ kind: "end-incident", at: seconds(now), incident });
      period = { ...period, faultEnd: now, recoveryStart: now };
    }
    if (now < period.faultEnd + 5) continue;
    const outcome = measureOutcome(run, users, period);
    const stopsEarly = depth !== "full" && isStatic && isStuck(run, outcome, period);
    if (now < timeline.end && !stopsEarly && !isBackToNormal(run, outcome, period)) continue;
    const { faultStart, recoveryStart } = period;
    const faultEnd = fault.kind === "burst" ? Math.ceil(incidents[0]!.until / microsecondsPerSecond) : period.faultEnd;
    const isSlow = outcome.recoverySeconds > maxRecoverySeconds;
    const settledAt = Math.min(faultStart + 5, faultEnd - 1);
    const [from, to] = isSlow
      ? [recoveryStart + 5, Math.min(now, recoveryStart + outcome.recoverySeconds)]
      : [settledAt, faultEnd];
    const during = isSlow && {
      usage: computeUsage(run, settledAt, faultEnd),
      inProgress: collectEvidence(snapshots, settledAt, faultEnd).inProgress,
    };
    const whole = collectEvidence(snapshots, faultStart, now).origins;
    const { inProgress, origins } = collectEvidence(snapshots, from, to);
    return {
      outcome,
      usage: computeUsage(run, from, to),
      inProgress,
      ...(during && { during }),
      origins: isSlow ? origins : whole,
      stalled: whole.filter(({ reason }) => reason === "no-response").map(({ path }) => path),
      refused: whole.filter(({ reason }) => reason === "unavailable").map(({ path }) => path),
      calls: computeCallStats(run.calls, before.calls),
      disturbed: findDisturbances(before, run, period),
    };
  }
}
