import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";
import type { Write } from "./log-shipping-run.ts";

/** The scene draws one write in this many. */
const sampling = 10;

/** Records the writes on both sides of a partition. Times are in seconds. */
export function recordFailover(record: Recorder, writes: readonly Write[], from: number, until: number): void {
  const timeline = createTimeline(record);
  const sorted = writes.toSorted((a, b) => a.at - b.at);
  const lost = sorted.filter(({ isAcknowledged, survives }) => isAcknowledged && !survives).length;
  const takeover = sorted.find(({ side, isAcknowledged }) => side === 1 && isAcknowledged)?.at;
  timeline.bar("link", [from, until], "partition: nothing replicates|partition", "abandoned");
  timeline.value("east", 0, "primary", "ok");
  timeline.value("west", 0, "standby", "abandoned");
  timeline.mark("heal", until);
  if (takeover !== undefined) {
    timeline.value("west", takeover, "promoted to primary|primary", "ok");
    timeline.mark("takeover", takeover, until);
    timeline.value("east", until, lost > 0 ? "writes erased|erased" : "standby", lost > 0 ? "bad" : "abandoned");
  }
  if (lost > 0) timeline.value("lost", until, lost, "bad");
  for (const [side, site] of ["east", "west"].entries()) {
    for (const [index, { at, isAcknowledged, survives }] of sorted.filter((write) => write.side === side).entries()) {
      const isLost = isAcknowledged && !survives;
      if (isLost) timeline.mark("lost-write", at);
      if (index % sampling !== 0) continue;
      const style = { label: "", tone: isAcknowledged ? "ok" : "abandoned" } as const;
      timeline.arrow(`${site}-users`, site, [at, at], { ...style, ...(isLost && { undoneAt: until }) });
    }
  }
  for (const [index, { at }] of sorted.filter(({ isAcknowledged }) => !isAcknowledged).entries()) {
    timeline.value("failed", at, index + 1);
  }
}
