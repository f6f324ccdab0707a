import type { Call } from "../calls.ts";
import { differ, listTables, subtract, tableOf } from "../data/effects.ts";
import type { Change, Effect } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import type { Step } from "../types.ts";
import { contrast, raise } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import type { CleanRun } from "./runs.ts";

export interface Delivery {
  readonly event: Step;
  /** The two requests in the file's order. */
  readonly usual: CleanRun;
  /** The outside call that may cause the event. */
  readonly cause: Call | undefined;
}

/** Lists the tables that the event usually changes after the request has, and that it left as they were. */
export function listUntouched(normalizer: Normalizer, once: CleanRun, usual: CleanRun, effect: Effect): string[] {
  const alone = normalizer.apply(once.effect);
  const touched = listTables(differ(alone, normalizer.apply(effect)));
  const changed = listTables(differ(alone, normalizer.apply(usual.effect)));
  const updated = listTables(subtract(alone, normalizer.apply(usual.effect)));
  // If it only adds rows, any new row may be the same work in another form.
  if (updated.length === 0 && touched.some((table) => !changed.includes(table))) return [];
  return (updated.length > 0 ? updated : changed).filter((table) => !touched.includes(table));
}

/** An early event was acknowledged and dropped. Example: "paid" gets 200 before its order exists, which stays unpaid. */
export function checkEarlyEvent(normalizer: Normalizer, once: CleanRun, delivery: Delivery, effect: Effect): Alarm[] {
  const { event, usual } = delivery;
  const tables = listUntouched(normalizer, once, usual, effect).filter((table) => !event.bestEffort?.includes(table));
  const expected = normalizer.apply(usual.effect);
  const actual = normalizer.apply(effect);
  const isUntouched = (change: Change): boolean => tables.includes(tableOf(change));
  // An event that only deletes has nothing to do before its record exists.
  const lost = subtract(expected, actual).filter(isUntouched);
  if (lost.length === 0) return [];
  return [
    {
      ...raise("lost", "succeeds when it arrives early, but its work isn't done", lost),
      ...contrast(["In the file's order", expected], ["When it arrives early", actual]),
      // Only the user knows whether the sender can be this early. "Paid" can overtake a checkout, but "delivered" can't
      // overtake "ship," and both leave the same rows.
      needsReview: true,
      fix: "Reject an event whose record doesn't exist yet, so that its sender retries, or store it and apply it later.",
    },
  ];
}
