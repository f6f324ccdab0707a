// Tells data from a log by what the service does with it, and never by its name or shape.
import { listChangedColumns, listLeaves, listRows, listTables, readChange, toNumber } from "../data/effects.ts";
import type { Change, Row } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { findOldRow } from "./counts.ts";
import type { Baseline, CleanRun } from "./runs.ts";

/** Whether a row is an expected update that went further in the same direction, as a count of duplicated rows does. */
export function overshoots(change: Change, wanted: Change, expected: readonly Change[]): boolean {
  const [[sign, table, fields], [wantedSign, wantedTable, target]] = [readChange(change), readChange(wanted)];
  if (sign !== "+" || wantedSign !== "+" || table !== wantedTable) return false;
  const old = findOldRow(expected, table, target);
  return listChangedColumns(target, fields).every(
    (key) => (toNumber(fields[key]) - toNumber(target[key])) * (toNumber(target[key]) - toNumber(old?.[key] ?? 0)) > 0,
  );
}

/** Whether a row in this table has a primary key value that a row in another table has too. */
export function sharesKey(table: string, rows: readonly Row[], { hints }: Normalizer): boolean {
  const others = rows.filter(([name]) => name !== table).map(([, row]) => row);
  const values = new Set(listLeaves(others).map(([, leaf]) => String(leaf)));
  const columns = hints.keyColumns.get(table) ?? [];
  return rows.some(([name, row]) => name === table && columns.some((column) => values.has(String(row[column]))));
}

/** Whether the generated key of a new row shows up in another table or in the response. */
function isReferenced(table: string, { varied }: CleanRun, normalizer: Normalizer): boolean {
  const columns = normalizer.hints.keyColumns.get(table) ?? [];
  if (!varied || columns.length !== 1 || !normalizer.maskedPaths.has(`${table}.${columns[0]}`)) return false;
  return sharesKey(table, [...varied.effect.added, ["", { body: varied.responses[0]!.body }]], normalizer);
}

/** Lists the tables where there's evidence that a second copy of a row is harmful. For a log, there's none. */
export function listDataTables({ once, twice }: Baseline, normalizer: Normalizer): string[] {
  const expected = normalizer.apply(once.effect, "with-expiring");
  const repeated = twice && normalizer.apply(twice.effect, "with-expiring");
  return listTables(expected).filter(
    (table) =>
      normalizer.hints.outsideHosts.has(table) ||
      normalizer.listChangedTables(once.effect).length === 1 ||
      (repeated && listRows(repeated, "+", table).length === listRows(expected, "+", table).length) ||
      isReferenced(table, once, normalizer),
  );
}
