// Combines a check's results in each view of the data into a verdict.
import { listWrongColumns } from "../data/columns.ts";
import { listTables } from "../data/effects.ts";
import type { View } from "../data/normalizer.ts";
import { inheritKeys } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";

/** Whether a row may have a higher count, or a value in place of a null, as a record of attempts does. */
export type Leeway = "none" | "counts";

function adviseOnCounts({ changes = [], compared }: Alarm): string {
  const columns = listTables(changes).flatMap((table) => (compared ? listWrongColumns(compared, table) : table));
  const flags = columns.map((column) => `--ignore ${column}`).join(" ");
  return `If the difference only records attempts, add ${flags}. Otherwise, make the retry idempotent.`;
}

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
  if (exact.length > 0)
    return inheritKeys(exact, former).map((alarm) => ({ ...alarm, needsReview: true, fix: adviseOnCounts(alarm) }));
  const fix = "Unless these Redis keys may be wrong until they expire, keep them in step with the database.";
  return expiring.map((alarm) => ({ ...alarm, needsReview: true, fix }));
}
