/** Metrics for the impact on clients that run transactions. */
import type { SystemMetric, TimedOperation } from "@fieldbook/engine";
import { createNodeTimeMetric } from "../shared/metrics.ts";
import {
  findLostUpdates,
  findMissingWrite,
  collectRows,
  collectClientResults,
  collectVersions,
} from "./snapshot-properties.ts";
import type { SnapshotState } from "./snapshot-state.ts";

type Metric = SystemMetric<SnapshotState>;

/** Returns the unique value that a transaction writes. */
const getValue = ({ input }: TimedOperation): unknown => (input as readonly unknown[])[2];

const lostUpdates: Metric = {
  label: "lost updates",
  count(run) {
    const overwritten = new Set<unknown>(findLostUpdates(collectVersions(run)).map(({ earlier }) => earlier.value));
    return run.history.filter((operation) => operation.outcome === "ok" && overwritten.has(getValue(operation)));
  },
};

const lostTransactions: Metric = {
  label: "acknowledged transactions with a lost write",
  count(run) {
    const rows = collectRows(run);
    return collectClientResults(run)
      .filter((transaction) => findMissingWrite(rows, transaction) !== undefined)
      .map(({ index }) => run.history[index]!);
  },
};

/** Berenson et al., A5B: each read what the other wrote, and neither saw the other's write. */
const writeSkews: Metric = {
  label: "write skews",
  count(run) {
    const results = collectClientResults(run).toSorted((a, b) => a.commit - b.commit);
    const missesWrite = (a: (typeof results)[number], b: (typeof results)[number]): boolean =>
      a.start < b.commit && a.reads.some((key) => b.writes.includes(key));
    const skewed = results.filter((result, position) => {
      for (let before = position - 1; before >= 0 && results[before]!.commit > result.start; before -= 1) {
        const other = results[before]!;
        const isLostUpdate = result.writes.some((key) => other.writes.includes(key));
        if (!isLostUpdate && missesWrite(result, other) && missesWrite(other, result)) return true;
      }
      return false;
    });
    return skewed.map(({ index }) => run.history[index]!);
  },
};

const locked: Metric = createNodeTimeMetric("time with locked keys", ({ state }) => {
  for (const { lock } of state.rows.values()) if (lock !== null) return true;
  return false;
});

export const snapshotIsolationMetrics = { lostUpdates, lostTransactions, writeSkews, locked };
