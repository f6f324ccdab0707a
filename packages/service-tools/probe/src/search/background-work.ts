// Learns what the service does with no request. A job that only updates some columns leaves the rest of its table to compare.
import type { Call } from "../calls.ts";
import { mayReach } from "../catalog.ts";
import type { Run } from "../checks/runs.ts";
import { differ } from "../data/effects.ts";
import type { Effect, Row } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";

/** Lists the columns that the idle service updates. It's empty if rows come or go, or if no primary key can tell. */
export function listJobColumns({ added, removed }: Effect, table: string, keys: readonly string[]): string[] {
  const select = (rows: readonly Row[]) => rows.flatMap(([name, row]) => (name === table ? [row] : []));
  const project = (rows: readonly Row[], columns: readonly string[]): string[] =>
    select(rows).map((row) => JSON.stringify(columns.map((column) => row[column])));
  const differs = (...columns: string[]) => differ(project(added, columns), project(removed, columns)).length > 0;
  if (keys.length === 0 || differs(...keys)) return [];
  return Object.keys(select(added)[0] ?? {}).filter((column) => differs(...keys, column));
}

export class BackgroundWork {
  /** The tables that it changes. */
  readonly tables = new Set<string>();
  /** The columns that it changes, in tables that the request writes and that are otherwise compared. */
  readonly columns = new Map<string, string[]>();
  readonly labels = new Set<string>();
  /** One of each call that it makes. */
  polls: readonly Call[] = [];

  /** Records an idle period, and has the normalizer ignore what changed in it. */
  learn(
    idle: Pick<Run, "calls" | "effect">,
    request: Run,
    normalizer: Normalizer,
    userIgnored: readonly string[],
  ): void {
    this.polls = [...new Map(idle.calls.map((call) => [call.label, call])).values()];
    for (const { label } of idle.calls) this.labels.add(label);
    const { catalog = [], keyColumns } = normalizer.hints;
    for (const table of normalizer.listTouchedTables(idle.effect)) {
      const isWritten = request.calls.some((call) => !this.labels.has(call.label) && mayReach(call, table, catalog));
      const changed = isWritten ? listJobColumns(idle.effect, table, keyColumns.get(table) ?? []) : [];
      const columns = changed.filter((column) => !userIgnored.includes(`${table}.${column}`));
      if (columns.length === 0) this.tables.add(table);
      else this.columns.set(table, [...(this.columns.get(table) ?? []), ...columns]);
    }
    for (const name of this.listNames()) normalizer.ignored.add(name);
  }

  listNames(): string[] {
    return [...this.tables, ...[...this.columns].flatMap(([table, names]) => names.map((name) => `${table}.${name}`))];
  }
}
