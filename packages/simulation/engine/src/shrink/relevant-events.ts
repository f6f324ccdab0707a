import type { Microseconds } from "@fieldbook/kernel";
import type { SystemRun } from "../system/define-system.ts";
import { isAboutRecovery } from "../system/define-system.ts";
import { essentialEvents } from "./essential-events.ts";

/**
 * Returns a failing run's relevant events. For a recovery failure, they end with the last fault or client reply, after
 * which the system is stuck.
 */
export const eventsOf = (result: SystemRun, until = findRelevanceCutoff(result)): readonly number[] =>
  essentialEvents(result.run, until);

/** Returns the time after which events are irrelevant. */
export function findRelevanceCutoff(result: SystemRun): Microseconds {
  if (!isAboutRecovery(result)) return Infinity;
  const { run, plan } = result;
  const replyTimes = run.history.filter(({ outcome }) => outcome === "ok").map(({ returnedAt }) => returnedAt);
  return Math.max(plan.healedAt, ...replyTimes);
}

/** Returns the time of the last reply to a conflicting operation, or else the last reply overall. */
export function getLastResponseTime({ run: { history }, operations }: SystemRun): Microseconds {
  const relevant = operations.length > 0 ? operations.map((index) => history[index]!) : history;
  const ends = relevant.map(({ returnedAt, calledAt }) => (returnedAt === Infinity ? calledAt : returnedAt));
  return Math.max(...ends);
}

/** Includes the events that led the nodes to settle in a bad state. Requires a recorded run. */
export function findQuiescenceTime(result: SystemRun): Microseconds {
  const until = findRelevanceCutoff(result);
  const lastChangeAt = result.run.states.at(-1)?.at ?? 0;
  const isQuiescent = isAboutRecovery(result) && lastChangeAt < (until + result.run.endedAt) / 2;
  return isQuiescent ? Math.max(until, lastChangeAt) : until;
}
