// Combines a check's results in each view of the data into a verdict.
import type { View } from "../data/normalizer.ts";
import { inheritKeys } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";

/** The counts that may be too high: none, those known to record a job's attempts, or all that might record attempts. */
export type Leeway = "none" | "jobs" | "counts";

/**
 * Returns the alarms in the data. Those that depend on a count or on a Redis key that expires are for review.
 *
 * @param isExpiringData Whether an alarm about keys that expire has evidence that they aren't a cache.
 */
export function weigh(
  check: (view: View, leeway: Leeway) => Alarm[],
  isExpiringData: (alarm: Alarm) => boolean = () => false,
): Alarm[] {
  const exact = check("data", "none");
  const certain = exact.length === 0 ? [] : check("data", "counts");
  const former = exact.length === 0 ? [] : [...exact, ...check("released", "none")];
  if (certain.some(({ needsReview }) => !needsReview)) return inheritKeys(certain, former);
  const expiring = check("with-expiring", "counts");
  if (expiring.some(isExpiringData)) return inheritKeys(expiring, former);
  if (certain.length > 0) return inheritKeys(certain, former);
  const counted = exact.length === 0 ? [] : check("data", "jobs");
  const [doubtful, fix] =
    counted.length > 0
      ? [counted, "Unless the difference only records attempts, make the retry idempotent."]
      : [expiring, "Unless these Redis keys may be wrong until they expire, keep them in step with the database."];
  return inheritKeys(doubtful, former).map((alarm) => ({ ...alarm, needsReview: true, fix }));
}
