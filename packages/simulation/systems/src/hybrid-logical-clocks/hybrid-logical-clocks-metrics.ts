/** Metrics for the impact on clients that sort events by timestamp. */
import type { SystemMetric, TimedOperation } from "@fieldbook/engine";
import { causesComeFirst } from "./clock-properties.ts";
import { isBefore } from "./hybrid-logical-clock.ts";
import type { HybridLogicalClocksState, Timestamp } from "./hybrid-logical-clock.ts";

const getTimestamp = ({ output }: TimedOperation): Timestamp | undefined => {
  if (!Array.isArray(output)) return undefined;
  const [l, c] = output as readonly number[];
  return { l: l!, c: c! };
};

type Metric = SystemMetric<HybridLogicalClocksState>;

const effectsFirst: Metric = {
  label: "events timestamped before their cause",
  happens() {
    const watch = causesComeFirst.watch();
    return (node) => (watch(node) === undefined ? 0 : 1);
  },
};

/** Two nodes that haven't communicated can disagree by as much as their clock skew. */
const misordered: Metric = {
  label: "responses timestamped before an earlier one",
  count({ history }) {
    const completed = history.filter((operation) => getTimestamp(operation) !== undefined);
    const byReturnTime = completed.toSorted((a, b) => a.returned - b.returned);
    let next = 0;
    let latest: Timestamp = { l: -Infinity, c: 0 };
    return completed
      .toSorted((a, b) => a.called - b.called)
      .filter((operation) => {
        for (; byReturnTime[next]!.returned < operation.called; next += 1) {
          const timestamp = getTimestamp(byReturnTime[next]!)!;
          if (isBefore(latest, timestamp)) latest = timestamp;
        }
        return !isBefore(latest, getTimestamp(operation)!);
      });
  },
};

export const hybridLogicalClocksMetrics = { effectsFirst, misordered };
