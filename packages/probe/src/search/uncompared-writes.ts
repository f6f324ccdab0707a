// A write to data that's left out of the comparison could hide any bug, so it blocks a pass.
import { listWrittenKeys, writesTo } from "../calls.ts";
import { mayReach, maySet } from "../catalog.ts";
import type { CleanRun } from "../checks/runs.ts";
import { listTouchedRows, tableOfKey } from "../data/effects.ts";
import { hasWorkerName } from "../servers/redis-rows.ts";
import type { References } from "./references.ts";

/** Returns a reason for no verdict for each such table, column, or key. */
export function listUncomparedWrites(
  references: Pick<References, "normalizer" | "backgroundTables" | "jobColumns" | "listOwnCalls">,
  once: CleanRun,
): string[] {
  const { hints, ignored } = references.normalizer;
  const { catalog = [] } = hints;
  const calls = references.listOwnCalls(once);
  const rows = listTouchedRows(once.effect);
  // The catalog only says what may happen, such as a write to any partition, so the table has to have changed too.
  const isReached = (table: string): boolean =>
    !table.startsWith("redis:") &&
    !hints.outsideHosts.has(table) &&
    rows.some(([name]) => name === table) &&
    calls.some((call) => mayReach(call, table, catalog));
  const tables = [...references.backgroundTables].filter(
    (table) => calls.some((call) => writesTo(call, table)) || isReached(table),
  );
  const columns = [...references.jobColumns].flatMap(([table, names]) =>
    names
      .filter((name) => calls.some((call) => mayReach(call, table, catalog) && maySet(call, name, catalog)))
      .map((name) => `${table}.${name}`),
  );
  const foreground = once.calls.slice(0, once.foregroundCalls).filter(({ isFromWorker }) => !isFromWorker);
  const keys = listWrittenKeys(foreground).filter(
    (key) => hasWorkerName(key) && !ignored.has(tableOfKey(key)) && !rows.some(([, row]) => row["key"] === key),
  );
  return [
    ...tables.map(
      (table) =>
        `it writes to ${table}, which also changes with no request. Disable that job, or add --ignore ${table}.COLUMN for each column it updates. Ignoring the whole table hides its bugs too.`,
    ),
    ...columns.map(
      (column) =>
        `it may write to ${column}, which also changes with no request. Disable that job, or add --ignore ${column} if a wrong value there is harmless.`,
    ),
    ...keys.map(
      (key) =>
        `it writes to the Redis key ${key}, which isn't compared because queue workers use that name. Rename the key, or add --ignore ${tableOfKey(key)}.`,
    ),
  ];
}
