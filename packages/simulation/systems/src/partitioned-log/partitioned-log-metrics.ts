/** Metrics for the impact on producers and consumers. */
import type { Observed, SystemMetric } from "@fieldbook/engine";
import { getController, findReplica } from "./log-state.ts";
import type { LogState } from "./log-state.ts";
import { listPartitions } from "./log-types.ts";

type Metric = SystemMetric<LogState>;

/** Counts how many times each record was processed, keyed by its unique value. */
function countTimesProcessed(nodes: readonly Observed<LogState>[]): ReadonlyMap<unknown, number> {
  const counts = new Map<unknown, number>();
  for (const { state } of nodes) {
    if (state.role !== "application") continue;
    for (const [, , value] of state.processed) counts.set(value, (counts.get(value) ?? 0) + 1);
  }
  return counts;
}

const lostRecords: Metric = {
  label: "lost acknowledged records",
  count({ history, nodes }) {
    const stored = new Set<unknown>();
    for (const [partition, { leader }] of getController(nodes).cluster.partitions) {
      for (const { value } of findReplica(nodes, leader, partition)?.log ?? []) stored.add(value);
    }
    return history.filter(({ outcome, input }) => outcome === "ok" && !stored.has(input));
  },
};

const unprocessed: Metric = {
  label: "acknowledged records never processed",
  count({ history, nodes }) {
    const counts = countTimesProcessed(nodes);
    return history.filter(({ outcome, input }) => outcome === "ok" && !counts.has(input));
  },
};

const reprocessed: Metric = {
  label: "records processed more than once",
  count({ history, nodes }) {
    const counts = countTimesProcessed(nodes);
    return history.filter(({ input }) => (counts.get(input) ?? 0) > 1);
  },
};

const partitionDown: Metric = {
  label: "time a partition has no leader",
  duration: () => (_node, nodes) => {
    const hasLeader = (partition: number): boolean =>
      nodes.some(({ name, up, state }) => up && state.role === "broker" && state.known.get(partition)?.leader === name);
    return listPartitions(getController(nodes)).some((partition) => !hasLeader(partition));
  },
};

export const partitionedLogMetrics = { lostRecords, unprocessed, processedAgain: reprocessed, partitionDown };
