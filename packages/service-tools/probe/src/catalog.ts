// Follows a write through partitions, views, triggers, routines, and cascades to the tables whose rows it may change.
import { blankQuoted, listCallees, listTargets, splitStatements } from "@fieldbook/processes/traffic";
import type { Dialect } from "@fieldbook/processes/traffic";
import type { Call } from "./calls.ts";

/** One consequence of using a name. Names have no schema. */
export interface CatalogEntry {
  /** A table or view that's written to, or a routine that's called, as in `pay()`. */
  readonly name: string;
  /** Another name that the write reaches, such as a partition or a trigger's function. */
  readonly target?: string | null;
  /** The code that runs, with standard quoting, or the definition that leads to the target. */
  readonly body?: string | null;
  /** Whether it's a foreign key that only a deletion follows. */
  readonly isCascade?: boolean | number;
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

/** Returns the names that a SQL call may write to, and all the SQL on the way. */
function follow({ decoded }: Call, catalog: readonly CatalogEntry[]): { names: Set<string>; code: string[] } {
  if (!("statements" in decoded)) return { names: new Set(), code: [] };
  const visit = (entries: readonly CatalogEntry[]) => {
    const code = decoded.statements.map(({ sql }) => sql);
    const names = new Set(code.flatMap((sql) => (sql ? listNames(sql, decoded.kind) : anyTable)));
    // A set's iterator also visits the names that are added on the way.
    for (const name of names)
      for (const { target, body } of entries.filter((entry) => entry.name === name)) {
        code.push(body ?? "");
        for (const next of target ? [target] : listNames(body ?? "", decoded.kind)) names.add(next);
      }
    return { names, code };
  };
  const direct = visit(catalog.filter(({ isCascade }) => !isCascade));
  // The code in a DO block is quoted.
  const unquoted = direct.code.map((sql) => (/^\s*do\b/i.test(sql) ? sql : blankQuoted(sql)));
  const mayDelete = unquoted.some((sql) => /\b(delete|truncate|replace)\b(?!\s*\()/i.test(sql));
  return mayDelete ? visit(catalog) : direct;
}

/** Whether a SQL call may change a table's rows, under any name. */
export const mayReach = (call: Call, table: string, catalog: readonly CatalogEntry[]): boolean =>
  follow(call, catalog)
    .names.values()
    .some((name) => name === anyTable || table === name || table.endsWith(`.${name}`));

/** Whether a SQL call may set a column: its code names the column, is unknown, or inserts without listing columns. */
export function maySet(call: Call, column: string, catalog: readonly CatalogEntry[]): boolean {
  const { names, code } = follow(call, catalog);
  const text = code.join(";").toLowerCase();
  const isPositional = /\b(insert|replace|copy)\s(?!\s*into\s+[^\s(]+\s*\((?!\s*select\b))/.test(text);
  const words = new Set(text.match(/\w+/g));
  const isNamed = (column.toLowerCase().match(/\w+/g) ?? []).every((word) => words.has(word));
  return names.has(anyTable) || isPositional || isNamed;
}
