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

/** Whether the generated key of a new row shows up in another table or in the response. */
function isReferenced(table: string, { varied }: CleanRun, normalizer: Normalizer): boolean {
  if (varied === undefined) return false;
  const columns = normalizer.hints.keyColumns.get(table) ?? [];
  if (columns.length !== 1 || !normalizer.maskedPaths.has(`${table}.${columns[0]}`)) return false;
  const { added } = varied.effect;
  const elsewhere = [added.filter(([name]) => name !== table), varied.responses[0]!.body];
  const values = new Set(listLeaves(elsewhere).map(([, leaf]) => String(leaf)));
  return added.some(([name, fields]) => name === table && values.has(String(fields[columns[0]!])));
}

/** Whether there's evidence that a second copy of an expected change is harmful. For a log entry, there's none. */
export function isData(change: Change, { once, twice }: Baseline, normalizer: Normalizer): boolean {
  const [, table] = readChange(change);
  const expected = normalizer.apply(once.effect);
  const count = (changes: readonly Change[]): number => listRows(changes, "+", table).length;
  const isGuarded = twice !== undefined && count(normalizer.apply(twice.effect)) === count(expected);
  return (
    normalizer.hints.outsideHosts.has(table) ||
    listTables(expected).length === 1 ||
    isGuarded ||
    isReferenced(table, once, normalizer)
  );
}

const collectValues = (value: unknown): Set<string> => new Set(listLeaves(value).map(([, leaf]) => String(leaf)));

/** Lists a row's values that no other table has. A log only repeats what's stored elsewhere. */
function listOwnValues(change: Change, { added, existing = [] }: CleanRun["effect"]): unknown[] {
  const [, table, fields] = readChange(change);
  const elsewhere = collectValues([...existing, ...added].flatMap(([name, row]) => (name === table ? [] : [row])));
  return Object.values(fields).filter((value) => !elsewhere.has(String(value)));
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
  const elsewhere = collectValues(added.flatMap(([name, row]) => (name === table ? [] : [row])));
  const sharesKey = added.some(([name, row]) => name === table && keys.some((key) => elsewhere.has(String(row[key]))));
  const inputs = new Set(listValues(step).flatMap(({ part, text }) => (part === "body" ? [text] : [])));
  return sharesKey || listOwnValues(change, once.effect).some((value) => inputs.has(String(value)));
}
