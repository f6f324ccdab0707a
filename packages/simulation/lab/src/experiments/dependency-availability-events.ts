import type { DependenciesRun } from "@fieldbook/load";
import type { Recorder } from "../scenes/recording.ts";
import { getRole, toHours } from "./dependency-availability-model.ts";
import type { DependencyAvailabilityValues } from "./dependency-availability-parameters.ts";

const toDays = (time: number): number => toHours(time) / 24;

/** Records every outage, in days. A hard dependency's outage also drops into the service's lane. */
export function recordOutages(values: DependencyAvailabilityValues, run: DependenciesRun, record: Recorder): void {
  for (const [index, outages] of run.outages.entries()) {
    const lane = `dependency-${index}`;
    const isHard = getRole(values, index) !== "soft";
    for (const { from, to } of outages) {
      const at = toDays(from);
      record({ kind: "mark", name: "outage", of: lane, at, until: toDays(to), tone: isHard ? "bad" : "idle" });
      if (isHard) record({ kind: "message", from: lane, to: "service", at, end: at, label: "", tone: "abandoned" });
    }
  }
  let downtime = 0;
  for (const [index, { from, to }] of run.down.entries()) {
    const [at, until] = [toDays(from), toDays(to)];
    downtime += toHours(to - from);
    record({ kind: "mark", name: "down", of: "service", at, until, tone: "bad" });
    record({ kind: "state", of: "outages", at, value: index + 1 });
    record({ kind: "state", of: "downtime", at: until, value: `${downtime.toFixed(1)} h`, tone: "bad" });
  }
}
