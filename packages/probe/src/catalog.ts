// Follows a write through partitions, views, triggers, and routines to the tables whose rows it may change.
import { blankQuoted, listCallees, listTargets, splitStatements } from "@fieldbook/harness/traffic";
import type { Dialect } from "@fieldbook/harness/traffic";
import type { Call } from "./calls.ts";

/** One consequence of using a name. Names have no schema. */
export interface CatalogEntry {
  /** A table or view that's written to, or a routine that's called, as in `pay()`. */
  readonly name: string;
  /** Another name that the write reaches, such as a partition or a trigger's function. */
  readonly target?: string | null;
  /** The code that runs, with standard quoting. */
  readonly body?: string | null;
}

/** Stands for the target of SQL that's built at run time, or that the probe never saw. */
export const anyTable = "*";

function listNames(sql: string, dialect: Dialect): string[] {
  return splitStatements(sql).flatMap((statement) => {
    if (dialect === "postgres" && /^\s*do\b/i.test(statement)) {
      const block = /(\$\w*\$)([^]*)\1/.exec(statement)?.[2];
      return block === undefined ? [anyTable] : listNames(block, dialect);
    }
    if (/(^|\b(begin|then|else|loop|query|in)\s)\s*execute\b/i.test(blankQuoted(statement))) return [anyTable];
    return [...listTargets(statement, dialect), ...listCallees(statement).map((name) => `${name}()`)];
  });
}

/** Whether a SQL call may change a table's rows, under any name. */
export function mayReach({ decoded }: Call, table: string, catalog: readonly CatalogEntry[]): boolean {
  if (!("statements" in decoded)) return false;
  const reached = new Set(decoded.statements.flatMap(({ sql }) => (sql ? listNames(sql, decoded.kind) : anyTable)));
  // A set's iterator also visits the names that are added on the way.
  for (const name of reached) {
    if (name === anyTable || table === name || table.endsWith(`.${name}`)) return true;
    for (const { target, body } of catalog.filter((entry) => entry.name === name))
      for (const next of target ? [target] : listNames(body ?? "", decoded.kind)) reached.add(next);
  }
  return false;
}
