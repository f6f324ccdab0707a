// A job that only updates some columns leaves the rest of its table to compare.
import { differ } from "../data/effects.ts";
import type { Effect, Row } from "../data/effects.ts";

/** Lists the columns that the idle service updates. It's empty if rows come or go, or if no primary key can tell. */
export function listJobColumns({ added, removed }: Effect, table: string, keys: readonly string[]): string[] {
  const select = (rows: readonly Row[]) => rows.flatMap(([name, row]) => (name === table ? [row] : []));
  const project = (rows: readonly Row[], columns: readonly string[]): string[] =>
    select(rows).map((row) => JSON.stringify(columns.map((column) => row[column])));
  const differs = (...columns: string[]) => differ(project(added, columns), project(removed, columns)).length > 0;
  if (keys.length === 0 || differs(...keys)) return [];
  return Object.keys(select(added)[0] ?? {}).filter((column) => differs(...keys, column));
}
