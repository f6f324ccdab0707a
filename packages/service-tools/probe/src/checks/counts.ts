// After a fault, a row may rightly record that there was another attempt. A repeated increment looks much the same.
import { listChangedColumns, listRows, readChange, subtract, toNumber } from "../data/effects.ts";
import type { Change, Row } from "../data/effects.ts";

/** Whether a row may have a higher count, or a value in place of a null, as a record of attempts does. */
export type Leeway = "none" | "counts";

/** A row that's right, except for columns that counted further or are no longer null. */
export interface Recount {
  readonly actual: Change;
  readonly expected: Change;
  /** Whether a clean run changes nothing in the row but these numbers. */
  readonly isTotal: boolean;
}

/** Finds the row that an expected one replaces. */
export const findOldRow = (expected: readonly Change[], table: string, row: Row[1]): Row[1] | undefined =>
  listRows(expected, "-", table).toSorted(
    (a, b) => listChangedColumns(a, row).length - listChangedColumns(b, row).length,
  )[0];

/** A count goes up in ones, so a balance that's credited twice isn't one. */
function countsFurther(old: unknown, wanted: unknown, value: unknown): boolean {
  const usual = toNumber(wanted) - toNumber(old ?? 0);
  const excess = toNumber(value) - toNumber(wanted);
  return Number.isInteger(excess) && excess > 0 && usual >= 0 && (usual <= 1 || excess === 1);
}

export function listRecounts(expected: readonly Change[], actual: readonly Change[]): Recount[] {
  const missing = subtract(expected, actual).map((change) => [change, ...readChange(change)] as const);
  return subtract(actual, expected).flatMap((change): Recount[] => {
    const [sign, table, row] = readChange(change);
    for (const [index, [wanted, wantedSign, wantedTable, target]] of missing.entries()) {
      if (sign !== "+" || wantedSign !== "+" || table !== wantedTable) continue;
      const numbers = listChangedColumns(target, row).filter((key) => target[key] !== null);
      if (!numbers.every((key) => toNumber(row[key]) > toNumber(target[key]))) continue;
      const old = findOldRow(expected, table, target);
      if (!numbers.every((key) => countsFurther(old?.[key], target[key], row[key]))) continue;
      missing.splice(index, 1);
      const isTotal = old !== undefined && listChangedColumns(old, target).every((key) => numbers.includes(key));
      return [{ actual: change, expected: wanted, isTotal }];
    }
    return [];
  });
}

/** Replaces the recounted rows with the expected ones. */
export function forgive(actual: readonly Change[], recounts: readonly Recount[]): Change[] {
  const changes = [...actual];
  for (const recount of recounts) changes[changes.indexOf(recount.actual)] = recount.expected;
  return changes;
}
