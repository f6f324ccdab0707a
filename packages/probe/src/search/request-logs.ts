// Finds access logs and rate limits by experiment: a request for a path that doesn't exist writes them too.
import { findOldRow } from "../checks/counts.ts";
import type { Run } from "../checks/runs.ts";
import { differ, listChangedColumns, listRows, listTables, overlook } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import type { Subject } from "./case.ts";

const listWrittenColumns = (changes: readonly Change[], table: string): string[][] =>
  listRows(changes, "+", table).map((row) => listChangedColumns(findOldRow(changes, table, row) ?? {}, row));

/** Describes which rows and columns of a table change, without their values. */
function describeWrites(changes: readonly Change[], table: string): string {
  const columns = listWrittenColumns(changes, table).map((names) => names.join());
  return JSON.stringify([listRows(changes, "-", table).length, columns.sort()]);
}

/** Whether a run changed more of a table's existing data than a clean run does. A request count may share a user's row. */
export function goesBeyondLog(expected: readonly Change[], actual: readonly Change[], table: string): boolean {
  const replaced = listRows(actual, "-", table).length;
  const usual = listWrittenColumns(expected, table).flat();
  const hasOtherColumn = listWrittenColumns(actual, table)
    .flat()
    .some((name) => !usual.includes(name));
  return replaced > listRows(expected, "-", table).length || (replaced > 0 && hasOtherColumn);
}

/** Whether two runs log the same requests. A new entry may record another status, but an existing row has to match. */
export function logsAlike(expected: readonly Change[], actual: readonly Change[], table: string): boolean {
  if (listRows([...expected, ...actual], "-", table).length > 0)
    return !listTables(differ(expected, actual)).includes(table);
  return listRows(expected, "+", table).length === listRows(actual, "+", table).length;
}

async function find({ references, step, once }: Subject): Promise<string[]> {
  const path = step.path.replace(/\/?(?=\?|$)/, "/fieldbook/not-found");
  const { value: run } = await references.attempt(references.createScript([{ ...step, path }]), true);
  if (run?.responses[0]!.status !== 404) {
    await references.close();
    return [];
  }
  const usual = references.normalizer.apply(once.effect, "with-expiring");
  const rejected = references.normalizer.apply(run.effect, "with-expiring");
  return listTables(rejected).filter((table) => describeWrites(rejected, table) === describeWrites(usual, table));
}

const found = new WeakMap<Subject["once"], string[]>();

/** Lists the tables that record every request, so that a client's retry rightly adds to them. It takes one run. */
export async function listRequestLogs(subject: Subject): Promise<string[]> {
  if (!found.has(subject.once)) found.set(subject.once, await find(subject));
  return found.get(subject.once)!;
}

export const omitTables = <Given extends Run>(run: Given, tables: readonly string[]): Given => ({
  ...run,
  effect: overlook(run.effect, { added: [], removed: [] }, tables),
});
