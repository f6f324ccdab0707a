// Tells data from bookkeeping, such as logs and attempt counters, by what the service does with it and never by its name.
import { readsFrom } from "../calls.ts";
import {
  listChangedColumns,
  listLeaves,
  listRows,
  listTables,
  readChange,
  tableOf,
  toNumber,
} from "../data/effects.ts";
import type { Change, Row } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { listValues } from "../requests/values.ts";
import type { Baseline, CleanRun } from "./runs.ts";

/** Decides whether a column's value may differ. The column is given as `table.column`. */
type Tolerance = (column: string, expected: unknown, actual: unknown) => boolean;

/** Replaces each added row with the expected row that it only differs from in tolerated ways. */
function tolerate(expected: readonly Change[], actual: readonly Change[], isTolerated: Tolerance): Change[] {
  const [wanted, present] = [new Set(expected), new Set(actual)];
  const missing = expected
    .filter((change) => !present.has(change))
    .map((change) => [change, readChange(change)] as const);
  return actual.map((change) => {
    if (wanted.has(change)) return change;
    const [sign, table, fields] = readChange(change);
    const match = missing.find(
      ([, other]) =>
        sign === "+" &&
        other[0] === "+" &&
        other[1] === table &&
        listChangedColumns(other[2], fields).every((key) => isTolerated(`${table}.${key}`, other[2][key], fields[key])),
    );
    return match?.[0] ?? change;
  });
}

/** Undoes higher values, and values in place of a null, in the given columns. */
export const forgive = (
  expected: readonly Change[],
  actual: readonly Change[],
  columns: ReadonlySet<string>,
): Change[] =>
  columns.size === 0
    ? [...actual]
    : tolerate(
        expected,
        actual,
        (column, old, value) => columns.has(column) && (old === null || toNumber(value) > toNumber(old)),
      );

/**
 * Lists the columns that look like a record of failed attempts: they're higher, or no longer null, in a row that's
 * otherwise right.
 */
export function listRaisedColumns(expected: readonly Change[], actual: readonly Change[], maxStep: number): string[] {
  const isRaised: Tolerance = (_column, old, value) => {
    const step = toNumber(value) - toNumber(old);
    return old === null || (Number.isInteger(step) && step > 0 && step <= maxStep);
  };
  const columns = tolerate(expected, actual, isRaised).flatMap((change, index) => {
    const [, table, fields] = readChange(change);
    return listChangedColumns(fields, readChange(actual[index]!)[2]).map((key) => `${table}.${key}`);
  });
  return [...new Set(columns)];
}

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
  const [old] = listRows(expected, "-", table).toSorted(
    (a, b) => listChangedColumns(a, target).length - listChangedColumns(b, target).length,
  );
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

/** Whether a new row holds the amount by which another row changed, as a ledger entry does. */
function holdsAmount(change: Change, expected: readonly Change[]): boolean {
  const amounts = new Set(Object.values(readChange(change)[2]).map((value) => Math.abs(toNumber(value))));
  return listTables(expected).some((table) => {
    const after = listRows(expected, "+", table);
    return listRows(expected, "-", table).some((old, index) =>
      Object.keys(old).some((key) => {
        const amount = Math.abs(toNumber(after[index]?.[key]) - toNumber(old[key]));
        // A 1 is too common to be evidence.
        return amount > 1 && amounts.has(amount);
      }),
    );
  });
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
    isReferenced(table, once, normalizer) ||
    holdsAmount(change, expected)
  );
}

const collectValues = (value: unknown): Set<string> => new Set(listLeaves(value).map(([, leaf]) => String(leaf)));

/** Lists a row's values that no other table has. A log only repeats what's stored elsewhere. */
function listOwnValues(change: Change, { added, existing = [] }: CleanRun["effect"]): unknown[] {
  const [, table, fields] = readChange(change);
  const elsewhere = collectValues([...existing, ...added].flatMap(([name, row]) => (name === table ? [] : [row])));
  return Object.values(fields).filter((value) => !elsewhere.has(String(value)));
}

/** Whether there's evidence that a row from the error path is more than a log entry. Its table gets rows in clean runs. */
export function isCompensation(change: Change, { once }: Baseline, expected: readonly Change[]): boolean {
  const table = tableOf(change);
  const usual = collectValues(listRows(expected, "+", table));
  const repeatsAmount = listOwnValues(change, once.effect).some(
    (value) => Math.abs(toNumber(value)) > 1 && usual.has(String(value)),
  );
  const isReadBack = once.calls.some((call) => readsFrom(call, table));
  return usual.size > 0 && (repeatsAmount || isReadBack);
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
  return (
    sharesKey ||
    holdsAmount(change, expected) ||
    listOwnValues(change, once.effect).some((value) => inputs.has(String(value)))
  );
}

/** Lists the columns that are running totals: their row already exists, and only its numbers change. A job's status would too. */
export function listTotals(expected: readonly Change[]): string[] {
  return listTables(expected).flatMap((table) => {
    const after = listRows(expected, "+", table);
    return listRows(expected, "-", table).flatMap((old, index) => {
      const columns = listChangedColumns(old, after[index] ?? {});
      return columns.every((key) => toNumber(after[index]?.[key]) > toNumber(old[key]))
        ? columns.map((key) => `${table}.${key}`)
        : [];
    });
  });
}
