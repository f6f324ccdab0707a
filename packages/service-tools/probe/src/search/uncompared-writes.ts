// Reports a request's writes to data that's left out of the comparison, because they could hide any bug.
import { listWrittenKeys, writesTo } from "../calls.ts";
import type { Call } from "../calls.ts";
import { mayReach, maySet } from "../catalog.ts";
import type { CleanRun } from "../checks/runs.ts";
import { listTouchedRows, tableOfKey } from "../data/effects.ts";
import type { Row } from "../data/effects.ts";
import { hasWorkerName } from "../servers/redis-rows.ts";
import type { BackgroundWork } from "./background-work.ts";
import type { Service } from "./service.ts";

type ObservedService = Pick<Service, "normalizer" | "listOwnCalls"> & {
  readonly background: Pick<BackgroundWork, "tables" | "columns" | "polls">;
};

/** Finds the tables and columns that both a request and a background job write to. */
function findSharedData(service: ObservedService, once: CleanRun, twice: CleanRun) {
  const { hints } = service.normalizer;
  const { catalog = [] } = hints;
  const listWrites = (run: CleanRun, table: string): Call[] => {
    // The catalog only says what may happen, such as a write to any partition, so the table has to have changed too.
    const hasChanged =
      !table.startsWith("redis:") &&
      !hints.outsideHosts.has(table) &&
      listTouchedRows(run.effect).some(([name]) => name === table);
    return service
      .listOwnCalls(run)
      .filter((call) => writesTo(call, table) || (hasChanged && mayReach(call, table, catalog)));
  };
  const tables = [...service.background.tables].filter((table) => listWrites(once, table).length > 0);
  const columns = [...service.background.columns].flatMap(([table, names]) => {
    // A second copy may take another branch. The job also runs between the two.
    const later = listWrites(twice, table).filter(
      ({ label }) => !service.background.polls.some((poll) => poll.label === label),
    );
    const writes = [...listWrites(once, table), ...later];
    // A new row sets every column, if only to its default.
    const count = (list: readonly Row[]): number => list.filter(([name]) => name === table).length;
    const inserts = count(once.effect.added) > count(once.effect.removed);
    return names
      .filter((name) => inserts || writes.some((call) => maySet(call, name, catalog)))
      .map((name) => `${table}.${name}`);
  });
  return { tables, columns };
}

/** Lists the Redis keys that a request writes to and that were taken for a queue worker's. */
function listWorkerKeys({ normalizer }: ObservedService, once: CleanRun): string[] {
  const rows = listTouchedRows(once.effect);
  const foreground = once.calls.slice(0, once.foregroundCalls).filter(({ isFromWorker }) => !isFromWorker);
  return listWrittenKeys(foreground).filter(
    (key) =>
      hasWorkerName(key) && !normalizer.ignored.has(tableOfKey(key)) && !rows.some(([, row]) => row["key"] === key),
  );
}

/** Returns a reason for no verdict for each table, column, or key that a request writes to and that isn't compared. */
export function listUncomparedWrites(service: ObservedService, once: CleanRun, twice = once): string[] {
  const { tables, columns } = findSharedData(service, once, twice);
  const calls = service.listOwnCalls(once);
  return [
    ...tables.map((table) =>
      calls.some((call) => writesTo(call, table))
        ? `it writes to ${table}, which also changes with no request. Disable that job, or add --ignore ${table}.COLUMN for each column it updates. Ignoring the whole table hides its bugs too.`
        : `it may write to ${table} indirectly, as through a trigger or cascade. That table also changes with no request, so it isn't compared. Disable that job, or add --ignore ${table}.`,
    ),
    ...columns.map(
      (column) =>
        `it may write to ${column}, which also changes with no request, so it isn't compared. Disable that job, or add --ignore ${column} if a wrong value there is harmless.`,
    ),
    ...listWorkerKeys(service, once).map(
      (key) =>
        `it writes to the Redis key ${key}, which isn't compared because queue workers use that name. Rename the key, or add --ignore ${tableOfKey(key)}.`,
    ),
  ];
}
