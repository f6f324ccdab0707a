// Finds access logs and rate limits by experiment: a request for a path that doesn't exist writes them too.
import { findOldRow } from "../checks/counts.ts";
import type { Run } from "../checks/runs.ts";
import { listChangedColumns, listRows, listTables, overlook } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import type { Subject } from "./case.ts";

/** Describes which rows and columns of a table change, without their values. */
function describeWrites(changes: readonly Change[], table: string): string {
  const columns = listRows(changes, "+", table).map((row) =>
    listChangedColumns(findOldRow(changes, table, row) ?? {}, row).join(),
  );
  return JSON.stringify([listRows(changes, "-", table).length, columns.sort()]);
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
