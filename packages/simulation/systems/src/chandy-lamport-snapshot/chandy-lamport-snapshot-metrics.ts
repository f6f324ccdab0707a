/** Metrics for how a bug affects the bank. */
import type { SystemMetric } from "@fieldbook/engine";
import { areIdle } from "../lamport-mutual-exclusion/reliable-links.ts";
import type { SnapshotState } from "./snapshot-state.ts";

type Metric = SystemMetric<SnapshotState>;

const inconsistentSnapshots: Metric = {
  label: "snapshots with a wrong total",
  count: ({ history, nodes }) =>
    history.filter(({ f, output }) => {
      if (f !== "snapshot" || !Array.isArray(output)) return false;
      const [balances, inTransit] = output as readonly number[];
      return balances! + inTransit! !== nodes.length * nodes[0]!.state.config.opening;
    }),
};

const moneyDiscrepancy: Metric = {
  label: "money lost or created",
  count({ nodes }) {
    // Money in transit isn't lost.
    if (!nodes.every(({ state }) => areIdle(state.process.links))) return 0;
    return Math.abs(nodes.reduce((sum, { state: { process, config } }) => sum + process.balance - config.opening, 0));
  },
};

export const chandyLamportSnapshotMetrics = { wrongSnapshots: inconsistentSnapshots, wrongMoney: moneyDiscrepancy };
