// Differences that a correct service leaves behind after a failed or overtaken attempt.
import { listUnmatchedRows } from "../data/columns.ts";
import type { Comparison } from "../data/columns.ts";
import { differ, listChangedColumns, listRows, listTables, readChange, subtract, toNumber } from "../data/effects.ts";
import type { Change, Effect } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";

/** Only the user knows whether the numbers may have gaps. Invoice numbers often mustn't. */
export const skippedNumber = {
  needsReview: true,
  fix: "It only skips a number, as a sequence does. If there mustn't be gaps, take the number in the insert's transaction.",
};

/** The only difference is that a new row took a later key from a counter. Example: invoice 9 follows invoice 7. */
export function onlySkipsNumber(comparison: Comparison, { hints }: Normalizer): boolean {
  const [expected, actual] = comparison;
  const rows = listTables(differ(expected, actual)).map(
    (table) => [table, ...listUnmatchedRows(comparison, table)] as const,
  );
  if (rows.some(([, wanted, found]) => wanted.length !== 1 || found.length !== 1)) return false;
  const fields = rows.flatMap(([table, [wanted], [found]]) =>
    listChangedColumns(wanted!, found!).map((column) => ({
      table,
      column,
      from: toNumber(wanted![column]),
      to: toNumber(found![column]),
      isNew: listRows(actual, "-", table).length === 0,
    })),
  );
  const id = fields.find(({ table, column, isNew }) => isNew && hints.keyColumns.get(table)?.includes(column));
  if (id === undefined || !(id.to > id.from)) return false;
  const others = fields.filter(({ isNew, from, to }) => !isNew || from !== id.from || to !== id.to);
  return listTables(actual).some((table) => {
    const [[old], [last = {}]] = [listRows(actual, "-", table), listRows(actual, "+", table)];
    // A counter holds either the last number or the next one.
    const isCounter = (column: string, offset: number): boolean =>
      toNumber(old![column]) + 1 - offset === id.from &&
      toNumber(last[column]) - offset === id.to &&
      others.every((field) => field.table === table && field.column === column && field.to > field.from);
    return Object.keys(old ?? {}).some((column) => isCounter(column, 0) || isCounter(column, 1));
  });
}

/**
 * Leaves out the extra Redis keys from attempts that failed without changing any data, if they expire and have generated
 * names, as sessions do. No data refers to them.
 */
export function dropOrphanedKeys([expected, retried]: Comparison, failed: Effect, normalizer: Normalizer): Change[] {
  if (normalizer.apply(failed).length > 0) return [...retried];
  const left = normalizer.apply(failed, "with-expiring");
  const isOrphan = (change: Change): boolean =>
    left.includes(change) && expected.includes(change) && readChange(change)[2]["key"] === "*";
  return subtract(retried, subtract(retried, expected).filter(isOrphan));
}
