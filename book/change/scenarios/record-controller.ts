import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** One pass of a controller, at a time in seconds. */
interface Pass {
  readonly now: number;
  readonly desired: number;
  readonly cached: number;
  /** The number of servers before and after the pass. */
  readonly before: number;
  readonly after: number;
}

export function recordPass(record: Recorder, { now, desired, cached, before, after }: Pass, lag: number): void {
  const timeline = createTimeline(record);
  if (now === 0) {
    for (const lane of ["cache", "servers"]) timeline.value(lane, -1, 0);
    timeline.value("desired", -1, desired);
    if (lag > 1) timeline.mark("stale", 0, lag);
  }
  const missing = desired - cached;
  timeline.arrow("cache", "controller", [now, now], { label: `sees ${cached}|${cached}`, tone: "idle" });
  timeline.moment("controller", now, "");
  if (missing <= 0) return timeline.mark("caught-up", now);
  const isRepeat = before >= desired;
  const isRejected = after === before;
  const label = isRejected ? "exists" : `+${missing}`;
  timeline.arrow("controller", "servers", [now, now], { label, tone: isRepeat ? "bad" : "ok", isRejected });
  if (isRepeat) timeline.mark("repeat", now);
  if (isRejected) return;
  timeline.value("servers", now, after, isRepeat ? "bad" : undefined);
  timeline.value("cache", now + lag, after);
}
