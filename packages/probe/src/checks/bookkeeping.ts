// Tells data from a log by what the service does with it, and never by its name or shape.
import { listChangedColumns, listLeaves, listRows, listTables, readChange, toNumber } from "../data/effects.ts";
import type { Change, Row } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { listValues } from "../requests/values.ts";
import { findOldRow } from "./counts.ts";
import type { Baseline, CleanRun } from "./runs.ts";

/** Whether a row is an expected one with an amount negated, as a refund is. */
export function isReversal(change: Change, expected: readonly Change[]): boolean {
  const [sign, table, fields] = readChange(change);
  const negates = (row: Row[1]): boolean =>
    listChangedColumns(row, fields).some((key) => toNumber(row[key]) === -toNumber(fields[key]));
  return sign === "+" && listRows(expected, "+", table).some(negates);
}

/** Whether a row is an expected update that went further in the same direction, as a count of duplicated rows does. */
export function overshoots(change: Change, wanted: Change, expected: readonly Change[]): boolean {
  const [[sign, table, fields], [wantedSign, wantedTable, target]] = [readChange(change), readChange(wanted)];
  if (sign !== "+" || wantedSign !== "+" || table !== wantedTable) return false;
  const old = findOldRow(expected, table, target);
  return listChangedColumns(target, fields).every(
    (key) => (toNumber(fields[key]) - toNumber(target[key])) * (toNumber(target[key]) - toNumber(old?.[key] ?? 0)) > 0,
  );
}

/** Collects the values in every other table's rows. */
const collectElsewhere = (table: string, rows: readonly Row[]): Set<string> =>
  new Set(rows.flatMap(([name, row]) => (name === table ? [] : listLeaves(row).map(([, leaf]) => String(leaf)))));

/** Whether the generated key of a new row shows up in another table or in the response. */
function isReferenced(table: string, { varied }: CleanRun, normalizer: Normalizer): boolean {
  if (varied === undefined) return false;
  const columns = normalizer.hints.keyColumns.get(table) ?? [];
  if (columns.length !== 1 || !normalizer.maskedPaths.has(`${table}.${columns[0]}`)) return false;
  const { added } = varied.effect;
  const values = collectElsewhere(table, [...added, ["", { body: varied.responses[0]!.body }]]);
  return added.some(([name, fields]) => name === table && values.has(String(fields[columns[0]!])));
}

/** Lists the tables where there's evidence that a second copy of a row is harmful. For a log, there's none. */
export function listDataTables({ once, twice }: Baseline, normalizer: Normalizer): string[] {
  const expected = normalizer.apply(once.effect, "with-expiring");
  const repeated = twice && normalizer.apply(twice.effect, "with-expiring");
  return listTables(expected).filter(
    (table) =>
      normalizer.hints.outsideHosts.has(table) ||
      listTables(normalizer.apply(once.effect)).length === 1 ||
      (repeated && listRows(repeated, "+", table).length === listRows(expected, "+", table).length) ||
      isReferenced(table, once, normalizer),
  );
}

/** Whether there's evidence that the data is wrong without a change. For a log entry or a session, there's none. */
export function isNeeded(change: Change, { step, once }: Baseline, normalizer: Normalizer): boolean {
  const [sign, table, fields] = readChange(change);
  const expected = normalizer.apply(once.effect);
  // An update that only sets a time is bookkeeping.
  if (sign === "-") {
    const updated = listRows(expected, "+", table);
    return (
      updated.length > 0 && updated.every((row) => listChangedColumns(fields, row).some((key) => row[key] !== "*"))
    );
  }
  if (listRows(expected, "-", table).length > 0) return false;
  // A row whose primary key comes from another row, as a wallet's or a membership's does, is part of that record.
  const { added } = (once.varied ?? once).effect;
  const keys = normalizer.hints.keyColumns.get(table) ?? [];
  const elsewhere = collectElsewhere(table, added);
  const sharesKey = added.some(([name, row]) => name === table && keys.some((key) => elsewhere.has(String(row[key]))));
  // So is the only row that stores one of the request's values.
  const stored = collectElsewhere(table, [...(once.effect.existing ?? []), ...once.effect.added]);
  const own = new Set(Object.values(fields).map(String)).difference(stored);
  return sharesKey || listValues(step).some(({ part, text }) => part === "body" && own.has(text));
}
