// Decides whether service is back, and whether a fault has caused a lasting outage, from the requests in a ledger.
import type { Entry } from "./ledger.ts";

export const hasError = ({ error }: Entry): boolean => error !== undefined;

/** A fault may only fail some requests, so it takes this many in a row, or over five seconds, to show that it's gone. */
export const requestsInRow = 20;

/** The time that an outage has to last. Without it, a fast machine would confirm a brief one before it ended. */
const minOutageSeconds = 3;

/** The number of requests that may still succeed after the fault, as they use up the last connections or disk space. */
const maxRequestsBeforeOutage = 100;

/** Counts the successes since the last failure, up to the first request that's still waiting to be stored. */
export function countStreak(entries: readonly Entry[]): number {
  const sinceFailure = entries.slice(entries.findLastIndex(hasError) + 1);
  const firstWaiting = sinceFailure.findIndex(({ state }) => state === "waiting");
  return firstWaiting === -1 ? sinceFailure.length : firstWaiting;
}

/** Counts the requests that still succeeded after a fault, such as a leak, before its first failure. */
export const countBeforeOnset = (entries: readonly Entry[], faultEndedAt: number): number =>
  entries.filter(({ startedAt }) => startedAt >= faultEndedAt).findIndex(hasError);

/** The size of the backlog at a time from `readClock`. */
export interface BacklogSample {
  readonly at: number;
  readonly size: number;
}

/** Whether the backlog is smaller than it was this many seconds ago. It's `true` until there's that much history. */
export function isShrinking(samples: readonly BacklogSample[], seconds: number): boolean {
  const latest = samples.at(-1)!;
  const earlier = samples.findLast(({ at }) => at <= latest.at - seconds);
  return earlier === undefined || latest.size < earlier.size;
}

/**
 * Judges the requests that ended after a fault began. Returns `undefined` if it's too soon to tell.
 *
 * @param faultEndedAt An outage that's over by the end of the fault's own script doesn't count.
 */
export function judgeOutage(
  entries: readonly Entry[],
  faultEndedAt: number,
): "lasting" | "no effect" | "healed" | undefined {
  let onset: Entry | undefined;
  let streak = 0;
  let successes = 0;
  for (const entry of entries.filter(({ startedAt }) => startedAt >= faultEndedAt)) {
    if (hasError(entry)) {
      // A streak this long would pass the grade, so the failures before it weren't part of a lasting outage.
      if (onset === undefined || streak >= requestsInRow) onset = entry;
      if (entry.startedAt >= onset.startedAt + minOutageSeconds) return "lasting";
      streak = 0;
    } else if (entry.state === "ok") {
      streak += 1;
      successes += 1;
    }
  }
  // An outage that has only just begun still gets its time.
  if (successes < maxRequestsBeforeOutage || streak < requestsInRow) return undefined;
  return entries.some(hasError) ? "healed" : "no effect";
}
