import { listChangedColumns, listRows, subtract } from "./effects.ts";
import type { Change, Row } from "./effects.ts";

export type Comparison = readonly [expected: readonly Change[], actual: readonly Change[]];

/** Pairing is quadratic, so each row only looks this far ahead for its counterpart. */
const maxCandidates = 200;

/** Lists the rows that only the expected run ends with, and those that only the actual run ends with. */
export function listUnmatchedRows([expected, actual]: Comparison, table: string): [Row[1][], Row[1][]] {
  const [missing, extra] = [subtract(expected, actual).sort(), subtract(actual, expected).sort()];
  return [
    [...listRows(missing, "+", table), ...listRows(extra, "-", table)],
    [...listRows(extra, "+", table), ...listRows(missing, "-", table)],
  ];
}

/** Lists a table's wrong columns as `table.column`. The bare table stands for rows that are missing or extra. */
export function listWrongColumns(comparison: Comparison, table: string): string[] {
  const [fewer, more] = listUnmatchedRows(comparison, table).toSorted((a, b) => a.length - b.length);
  const columns = fewer!.flatMap((row) => {
    const candidates = more!.slice(0, maxCandidates).map((other) => listChangedColumns(row, other));
    const closest = candidates.toSorted((a, b) => a.length - b.length)[0]!;
    more!.splice(candidates.indexOf(closest), 1);
    return closest.map((column) => `${table}.${column}`);
  });
  return [...new Set(more!.length > 0 || columns.length === 0 ? [table, ...columns] : columns)].sort();
}
