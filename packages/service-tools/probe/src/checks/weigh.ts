// Combines a check's results in each view of the data into a verdict.
import { listWrongColumns } from "../data/columns.ts";
import { listTables } from "../data/effects.ts";
import type { View } from "../data/normalizer.ts";
import { inheritKeys } from "../report/former-keys.ts";
import { isFailure } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import type { Leeway } from "./counts.ts";

function adviseOnCounts({ changes = [], compared }: Alarm): string {
  const columns = listTables(changes).flatMap((table) => (compared ? listWrongColumns(compared, table) : table));
  const flags = columns.map((column) => `--ignore ${column}`).join(" ");
  return `If the difference only records attempts, add ${flags}. Otherwise, make the retry idempotent.`;
}

/**
 * Returns the alarms from the first of these that has any:
 *
 * 1. A failure in the data, with counts forgiven. Example: an order is missing.
 * 2. An alarm in expiring Redis keys that are known to be data. Example: a cart loses an update.
 * 3. An item for review in the data, with counts forgiven.
 * 4. A count, for review. Example: a job has `attempts=2` instead of 1.
 * 5. Any other expiring key, for review. Example: a cache entry is missing.
 *
 * @param isExpiringData Whether an alarm about keys that expire has evidence that they aren't a cache.
 */
export function weigh(
  check: (view: View, leeway: Leeway) => Alarm[],
  isExpiringData: (alarm: Alarm) => boolean = () => false,
): Alarm[] {
  const exact = check("data", "none");
  const certain = exact.length === 0 ? [] : check("data", "counts");
  const former = exact.length === 0 ? [] : [...exact, ...check("former-keys", "none")];
  if (certain.some(isFailure)) return inheritKeys(certain, former);
  const expiring = check("with-expiring", "counts");
  if (expiring.some(isExpiringData)) return inheritKeys(expiring, former);
  if (certain.length > 0) return inheritKeys(certain, former);
  if (exact.length > 0)
    return inheritKeys(exact, former).map((alarm) => ({ ...alarm, needsReview: true, fix: adviseOnCounts(alarm) }));
  const fix = "Unless these Redis keys may be wrong until they expire, keep them in step with the database.";
  return expiring.map((alarm) => ({ ...alarm, needsReview: true, fix }));
}
