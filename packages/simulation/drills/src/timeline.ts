import { formatPercent } from "@fieldbook/kernel/internal";
import type { Microseconds } from "@fieldbook/kernel";
import { formatClock, minute } from "./clock.ts";
import { getRateName } from "./debrief-text.ts";
import type { Drill } from "./drill.ts";
import type { Plan } from "./progress.ts";
import { computeIncidentEnd, computeRepairTime } from "./progress.ts";
import type { ScalingEvent } from "./telemetry/telemetry.ts";
import type { Traffic } from "./traffic.ts";
import { healthyRate, computeSuccessRate } from "./traffic.ts";

export interface TimelineEntry {
  readonly time: Microseconds;
  /** `time` as a time of day. */
  readonly at: string;
  readonly kind: "change" | "fault" | "page" | "action" | "effect" | "traffic";
  readonly text: string;
  /** The number of the player's action, starting at 1. */
  readonly step?: number;
}

type Entry = Omit<TimelineEntry, "at">;

/** Returns when an action's effect expires, unless it's permanent or a later action replaces it first. */
export function findExpiryTime(steps: Plan, index: number): Microseconds | undefined {
  const { at, action } = steps[index]!;
  const { ready, duration, choice } = action;
  if (duration === undefined) return undefined;
  const expiry = at + ready + duration;
  const isReplaced = steps
    .slice(index + 1)
    .some(
      ({ at: nextAt, action: next }) =>
        next.choice?.verb === choice?.verb && next.choice?.target === choice?.target && nextAt + next.ready <= expiry,
    );
  return isReplaced ? undefined : expiry;
}

const buildFaultEntries = (drill: Drill, steps: Plan): readonly Entry[] =>
  drill.faults.flatMap(({ incident, description }): readonly Entry[] => {
    const { at, kind } = drill.graph.incidents![incident]!;
    const end = computeIncidentEnd(drill, incident, steps);
    if (kind === "cache-flush") return [{ time: at, kind: "fault", text: `Fault: ${description}` }];
    if (end <= at) return [];
    const repair = computeRepairTime(drill, incident, steps);
    const bypass: Entry = { time: end, kind: "fault", text: `Fault bypassed: ${description}` };
    return [
      { time: at, kind: "fault", text: `Fault began: ${description}` },
      ...(end < repair ? [bypass] : []),
      { time: repair, kind: "fault", text: `Fault ended: ${description}` },
    ];
  });

const buildActionEntries = (steps: Plan): readonly Entry[] =>
  steps.flatMap(({ at, action: { name, done, ready, opens, noOp } }, index) => {
    const entries: Entry[] = [{ time: at, kind: "action", text: done, step: index + 1 }];
    const expiry = findExpiryTime(steps, index);
    if ((ready > minute || opens !== undefined) && noOp === undefined) {
      const text = opens === undefined ? `Took effect: ${name}` : opens.name;
      entries.push({ time: at + ready, kind: "effect", text });
    }
    if (expiry !== undefined) entries.push({ time: expiry, kind: "effect", text: `Expired: ${name}` });
    return entries;
  });

/** A change in the success rate that's worth an entry even if the service stays unhealthy. */
const largeChange = 0.25;

function buildTrafficEntries(drill: Drill, customers: Traffic): readonly Entry[] {
  const entries: Entry[] = [];
  const name = getRateName(drill).replace("the", "The");
  let reported = 1;
  for (let from = 0; from + minute <= drill.ends; from += minute) {
    const rate = computeSuccessRate(customers, from, from + minute);
    if (rate >= healthyRate === reported >= healthyRate && Math.abs(rate - reported) < largeChange) continue;
    const text = `${name} ${rate < reported ? "rose" : "fell"} to ${formatPercent(1 - rate)} (1-minute average)`;
    // List it last in its minute, after whatever caused it.
    entries.push({ time: from + minute - 1, kind: "traffic", text });
    reported = rate;
  }
  return entries;
}

/** Lists what happened in a run, in order, up to the handoff. */
export function buildTimeline(
  drill: Drill,
  steps: Plan,
  customers: Traffic,
  scaling: readonly ScalingEvent[],
): readonly TimelineEntry[] {
  const changes = drill.changes.flatMap(({ time = -1, service, what: description, who }): readonly Entry[] =>
    time < 0
      ? []
      : [{ time, kind: "change", text: `${service === undefined ? "" : `${service}: `}${description} (${who})` }],
  );
  const scaled = scaling.map(({ at, description }): Entry => ({
    time: at,
    kind: "change",
    text: `Autoscaler: ${description}`,
  }));
  const page: Entry = { time: drill.pagedAt, kind: "page", text: `Paged: ${drill.name}` };
  return [
    ...changes,
    ...scaled,
    ...buildFaultEntries(drill, steps),
    page,
    ...buildActionEntries(steps),
    ...buildTrafficEntries(drill, customers),
  ]
    .filter(({ time }) => time < drill.ends)
    .toSorted((a, b) => a.time - b.time)
    .map((entry) => ({ ...entry, at: formatClock(drill, entry.time) }));
}
