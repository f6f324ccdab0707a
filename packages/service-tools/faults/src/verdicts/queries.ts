import { pluralize } from "@fieldbook/kernel/internal";
import type { Verdict } from "../finding.ts";
import { formatOutcome, formatTime } from "../format.ts";
import type { RequestRecord } from "../records.ts";
import { getLatency } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { createCrashVerdict, createInconclusiveVerdict, discardIfStalled } from "./conditions.ts";

/** The delay per round trip, as a fraction of the deadline. Three round trips fit, and four clearly don't. */
export const delayShare = 0.3;
/** The sum of a request's shorter delays, as a fraction of the deadline. */
export const totalDelayShare = 1.3;

export interface SlowQueryObservation {
  readonly request: RequestRecord;
  /** The time added to each round trip. */
  readonly delay: number;
  /** The round trips that finished before the request did. */
  readonly roundTrips: number;
}

/** Checks for a limit on the whole request, which a timeout on each query doesn't give. */
export function checkSlowQueries(
  { request, delay, roundTrips }: SlowQueryObservation,
  conditions: Conditions,
): Verdict[] {
  const [check, when] = ["slow-query", `When each round trip takes ${formatTime(delay)} longer`] as const;
  const { exit, stall, deadline = Infinity } = conditions;
  if (exit !== undefined) return [createCrashVerdict(check, when, exit)];
  const summary = `${when}: ${formatOutcome(request)} (${pluralize(roundTrips, "round trip")}).`;
  const facts = { responseMs: request.outcome === "timeout" ? undefined : getLatency(request) };
  const excess = getLatency(request) - deadline;
  if (excess > 0) {
    const late = `${summary} Callers only wait ${formatTime(deadline)}.`;
    // If the injected delays alone miss the deadline, the machine's speed doesn't matter.
    const isCertain = roundTrips * delay > deadline || excess > (stall + 20) * (roundTrips + 1) + conditions.baseline;
    return [isCertain ? { check, result: "failed", summary: late, facts } : createInconclusiveVerdict(check, late)];
  }
  if (typeof request.outcome !== "number")
    return [{ check, result: "unknown", summary, hint: "Check the service's log.", facts }];
  if (request.ok) return [{ check, result: "noted", summary: `${summary} That's still in time.`, facts }];
  // A stall can trip a timeout on one query that the delay alone wouldn't.
  return [discardIfStalled({ check, result: "passed", summary, facts }, conditions, (delayShare * deadline) / 10)];
}

export interface LostCommitObservation {
  readonly request: RequestRecord;
  /** The transactions that committed after the one whose reply was lost. */
  readonly laterCommits: number;
}

export function checkLostCommit({ request, laterCommits }: LostCommitObservation, conditions: Conditions): Verdict[] {
  const [check, when] = ["lost-commit", "When the reply to COMMIT is lost"] as const;
  if (conditions.exit !== undefined) return [createCrashVerdict(check, when, conditions.exit)];
  const facts = { attempts: laterCommits + 1 };
  const outcome = formatOutcome(request);
  if (laterCommits > 0) {
    // Not a failure: the proxy can't tell a duplicate from an idempotent retry or an error log.
    const summary = `${when}, the service commits ${pluralize(laterCommits, "more transaction")}: ${outcome}.`;
    const hint = "The first one took effect. If this is a retry, check that a unique key stops it from writing twice.";
    return [{ check, result: "noted", summary, hint, facts }];
  }
  if (typeof request.outcome === "number")
    return [{ check, result: "passed", summary: `${when}, the transaction isn't committed again: ${outcome}.`, facts }];
  const summary = `${when}: ${outcome}, so a retry may still follow.`;
  return [{ check, result: "unknown", summary, hint: "Check the service's log, or raise --wait." }];
}
