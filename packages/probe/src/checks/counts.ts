// After a fault, a row may rightly record that there was another attempt. A repeated increment looks much the same.
import { blankQuoted } from "@fieldbook/harness/traffic";
import { readsFrom, writesTo } from "../calls.ts";
import type { Call } from "../calls.ts";
import { listChangedColumns, listRows, readChange, subtract, toNumber } from "../data/effects.ts";
import type { Change, Row } from "../data/effects.ts";
import type { CleanRun } from "./runs.ts";
import type { Leeway } from "./weigh.ts";

/** A row that's right, except for columns that counted further or are no longer null. */
export interface Recount {
  readonly table: string;
  readonly actual: Change;
  readonly expected: Change;
  /** Whether the request created the row. */
  readonly isNew: boolean;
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
      return [{ table, actual: change, expected: wanted, isNew: old === undefined, isTotal }];
    }
    return [];
  });
}

/** Whether the service polls a table and writes to it after the response, while the request itself only inserts. */
export function isJobTable(table: string, { calls, foregroundCalls }: CleanRun, polls: readonly Call[] = []): boolean {
  const isOwnUpdate = (call: Call): boolean =>
    writesTo(call, table) &&
    !polls.some(({ label }) => label === call.label) &&
    "statements" in call.decoded &&
    call.decoded.statements.some(({ sql }) => /\bupdate\b/i.test(blankQuoted(sql)));
  return (
    polls.some((call) => "statements" in call.decoded && (readsFrom(call, table) || writesTo(call, table))) &&
    calls.slice(foregroundCalls).some((call) => writesTo(call, table)) &&
    !calls.slice(0, foregroundCalls).some(isOwnUpdate)
  );
}

export function listAllowed(
  expected: readonly Change[],
  actual: Change[],
  leeway: Leeway,
  hasJobs: (table: string) => boolean,
): Recount[] {
  if (leeway === "none") return [];
  return listRecounts(expected, actual).filter(({ isNew, table }) => leeway === "counts" || (isNew && hasJobs(table)));
}

/** Replaces the recounted rows with the expected ones. */
export function forgive(actual: readonly Change[], recounts: readonly Recount[]): Change[] {
  const changes = [...actual];
  for (const recount of recounts) changes[changes.indexOf(recount.actual)] = recount.expected;
  return changes;
}
