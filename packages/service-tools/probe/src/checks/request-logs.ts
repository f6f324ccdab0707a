// An access log or a rate limit rightly records every request, including one that fails.
import { differ, listChangedColumns, listRows, listTables, overlook } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { inheritKeys } from "../report/former-keys.ts";
import { isFailure, isRace, toReview } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import { findOldRow } from "./counts.ts";
import { weighFault } from "./faults.ts";
import { weighRace } from "./races.ts";
import type { Overlap, Race } from "./races.ts";
import type { Baseline, FaultRun, Run } from "./runs.ts";

const listWrittenColumns = (changes: readonly Change[], table: string): string[][] =>
  listRows(changes, "+", table).map((row) => listChangedColumns(findOldRow(changes, table, row) ?? {}, row));

/** Describes which rows and columns of a table change, without their values. */
export function describeWrites(changes: readonly Change[], table: string): string {
  const columns = listWrittenColumns(changes, table).map((names) => names.join());
  return JSON.stringify([listRows(changes, "-", table).length, columns.sort()]);
}

/** Whether a run changed more of a table's existing data than a clean run does. A request count may share a user's row. */
function goesBeyondLog(expected: readonly Change[], actual: readonly Change[], table: string): boolean {
  const replaced = listRows(actual, "-", table).length;
  const usual = listWrittenColumns(expected, table).flat();
  const hasOtherColumn = listWrittenColumns(actual, table)
    .flat()
    .some((name) => !usual.includes(name));
  return replaced > listRows(expected, "-", table).length || (replaced > 0 && hasOtherColumn);
}

/** Whether two runs log the same requests. A new entry may record another status, but an existing row has to match. */
function logsAlike(expected: readonly Change[], actual: readonly Change[], table: string): boolean {
  if (listRows([...expected, ...actual], "-", table).length > 0)
    return !listTables(differ(expected, actual)).includes(table);
  return listRows(expected, "+", table).length === listRows(actual, "+", table).length;
}

const omitTables = <Given extends Run>(run: Given, tables: readonly string[]): Given => ({
  ...run,
  effect: overlook(run.effect, { added: [], removed: [] }, tables),
});

/** A failed request and its retry are two entries in a log. Example: one order and two rows in `access_log` pass. */
export function excuseLoggedRetry(normalizer: Normalizer, baseline: Baseline, run: FaultRun, logs: string[]): Alarm[] {
  const alarms = weighFault(normalizer, baseline, run);
  const retry = { ...run.retry!, effect: overlook(run.retry!.effect, baseline.once.effect, logs) };
  const rest = inheritKeys(weighFault(normalizer, baseline, { ...run, retry }), alarms);
  const expected = normalizer.apply(baseline.once.effect);
  const actual = normalizer.apply(run.retry!.effect);
  if (rest.length === 0 && logs.some((table) => goesBeyondLog(expected, actual, table))) return alarms.map(toReview);
  // Leaving out the logs can clear an alarm, but never makes it a failure.
  return alarms.some(isFailure) ? rest : rest.map(toReview);
}

/** A rejected rival may still be logged. Example: a 200 and a 409 leave one order, and a request count of two. */
export function excuseLoggedRival(normalizer: Normalizer, race: Race, run: Overlap, logs: string[]): Alarm[] {
  const alarms = weighRace(normalizer, race, run);
  if (logs.length === 0) return alarms;
  const alone = [omitTables(race.alone[0], logs), omitTables(race.alone[1], logs)] as const;
  const rest = weighRace(normalizer, { ...race, alone }, omitTables(run, logs));
  if (rest.some(isRace)) return alarms;
  const read = ({ effect }: Run) => normalizer.apply(effect, "with-expiring");
  const isUsual = (table: string) => race.orders.some((order) => logsAlike(read(order), read(run), table));
  return logs.every(isUsual) ? rest : alarms.map((alarm) => (isRace(alarm) ? toReview(alarm) : alarm));
}
