import type { System, SystemRun } from "@fieldbook/engine";
import type { TimeSeriesChart } from "../visualization.ts";
import { describeFault } from "../timeline/describe-fault.ts";
import type { Leadership } from "./system-metrics.ts";
import { countResponsesBySlot } from "./system-metrics.ts";

/** Plots replies per second and the current leader, for runs with too many messages to draw. */
export function drawRunSeries(
  system: System,
  { run, plan, verdict, message }: SystemRun,
  leaderships: readonly Leadership[],
  slot: number,
): TimeSeriesChart {
  const responses = countResponsesBySlot(run, slot);
  const seconds = slot / 1_000_000;
  const title = plan.mutant === undefined ? system.title : `${system.title}, mutant ${plan.mutant}`;
  const downtimeSeconds = responses.filter((count) => count === 0).length * seconds;
  const violation = verdict === "violated" ? ` ${message}` : "";
  return {
    kind: "time-series",
    x: responses.map((_, index) => index * seconds),
    panels: [
      {
        title: "Responses",
        unit: "responses/s",
        series: [{ label: "responses", role: "run", values: responses.map((count) => count / seconds) }],
      },
      ...(system.measures.leads === undefined
        ? []
        : [
            {
              title: "Leader",
              unit: "node number",
              series: [
                {
                  label: "leader",
                  role: "run" as const,
                  values: listLeadersBySlot(leaderships, responses.length, slot),
                },
              ],
            },
          ]),
    ],
    spans: run.faults
      .filter(({ at }) => at < run.endedAt)
      .map((fault) => ({
        from: fault.at / 1_000_000,
        to: Math.min(fault.until, run.endedAt) / 1_000_000,
        label: describeFault(fault).replace(/ (from|at) [\d.]+ ms( to [\d.]+ ms)?$/, ""),
      })),
    description: `${title}: ${run.history.length} operations in ${(run.endedAt / 1_000_000).toFixed(0)} s; no client got a response for ${downtimeSeconds.toFixed(0)} s.${violation}`,
  };
}

/** Returns the leader's node number at the end of each time bucket, or null if there's no leader. */
function listLeadersBySlot(leaderships: readonly Leadership[], slots: number, slot: number): (number | null)[] {
  let next = 0;
  return Array.from({ length: slots }, (_, index) => {
    while ((leaderships[next + 1]?.at ?? Infinity) < (index + 1) * slot) next += 1;
    const { node } = leaderships[next]!;
    return node < 0 ? null : node + 1;
  });
}
