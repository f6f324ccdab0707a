// The rules for work that may finish after the response: on a queue, after a lease, or after a restart.
import { NoVerdict } from "../backend.ts";
import type { Comparison } from "../data/columns.ts";
import { listTables, subtract, tableOf } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import type { Normalizer, DataHints } from "../data/normalizer.ts";
import { smtpHost } from "../outside/smtp.ts";
import { formatBestEffort } from "../requests/declarations.ts";
import { isDenied, isSuccess } from "../responses.ts";
import type { Response } from "../types.ts";
import { contrast, isFailure, raise, toReview } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import type { Baseline } from "./runs.ts";

/**
 * Rows that only go wrong during a long wait may be the service's own cleanup, so they're for review. An HTTP call
 * can't be taken back. Example: a swept reservation is for review, but a second charge after a lease expires fails.
 */
export function reviewIfOnlyAfterWait(alarm: Alarm, beforeWait: readonly Alarm[], { outsideHosts }: DataHints): Alarm {
  const isHttpCall = listTables(alarm.changes ?? []).some((table) => table !== smtpHost && outsideHosts.has(table));
  return alarm.check === "stuck" || isHttpCall || beforeWait.some(isFailure) ? alarm : toReview(alarm);
}

/** In real time, a queue's next attempt may be minutes away. Example: an email is missing, but `jobs` has a new row. */
export function reviewIfStillQueued(alarm: Alarm, [expected, actual]: Comparison): Alarm {
  const stored = listTables(subtract(actual, expected));
  const fix = `If a job in ${stored.join(", ")} finishes the work later, shorten its retry delay or raise --settle to see that.`;
  return alarm.check === "lost" && stored.length > 0 ? { ...toReview(alarm), fix } : alarm;
}

/** A killed process may hold a lock that outlasts the client's retries. Example: every retry gets 409 for an hour. */
export const reviewIfStillLocked = (alarm: Alarm): Alarm => (alarm.check === "stuck" ? toReview(alarm) : alarm);

/**
 * A kill after the response lost work. Example: a 201 with nothing stored fails, and a 202 is for review.
 *
 * @param hasStored Whether the response waited for a write, which may be a job in a table that isn't compared.
 */
export function checkKilledWork(
  normalizer: Normalizer,
  baseline: Baseline,
  effect: Effect,
  hasStored = false,
): Alarm[] {
  const expected = normalizer.apply(baseline.once.effect);
  const actual = normalizer.apply(effect);
  const lost = subtract(expected, actual).filter((change) => !baseline.step.bestEffort?.includes(tableOf(change)));
  if (lost.length === 0) return [];
  const rows = lost.filter((change) => !normalizer.hints.outsideHosts.has(tableOf(change)));
  // Only "201 Created" promises that something is stored.
  const wasPromised = rows.length > 0 && baseline.once.responses[0]!.status === 201;
  const hasLeftNothing = !hasStored && actual.length === 0;
  const isAltered = subtract(actual, expected).length > 0;
  const summary = isAltered ? "leaves different data after a restart" : "responds before its work is stored";
  return [
    {
      ...raise("lost", summary, lost),
      ...contrast(["Without the fault", expected], ["After the restart", actual]),
      needsReview: !(wasPromised && hasLeftNothing),
      fix: "Commit the work, or a job that does it, before you respond.",
      toPass: formatBestEffort(listTables(lost)),
    },
  ];
}

/** Work that only repeats after a restart may not be the request's. Example: a startup job changes the same table. */
export function reviewAfterRestart(alarms: readonly Alarm[], response: Response, beforeRestart: Response): Alarm[] {
  // A new kind of rejection may have come before the check for duplicates, and so may a rate limit.
  const isUsual = response.status === beforeRestart.status && response.status !== 429;
  if (isDenied(response) || (alarms.length === 0 && !isSuccess(response) && !isUsual))
    throw new NoVerdict(`it gets ${response.status} after a restart.`);
  return alarms.map(toReview);
}
