import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** Times are in ms. */
export interface StampedWrite {
  readonly now: number;
  readonly timestamp: number;
  readonly isKept: boolean;
}

const toSeconds = (time: number): number => Math.floor(time / 1_000);

/** Records the first write, which is stamped `ahead` ms in the future, and the writes that follow it. */
export function recordTimestamps(record: Recorder, ahead: number, writes: readonly StampedWrite[]): void {
  const timeline = createTimeline(record);
  timeline.arrow("fast", "stored", [0, 0], {
    label: ahead > 0 ? `fast clock: stamped ${toSeconds(ahead)} s` : "stamped 0 s",
    tone: ahead > 0 ? "retry" : "ok",
  });
  timeline.value(
    "stored",
    0,
    `keeps the write stamped ${toSeconds(ahead)} s|${toSeconds(ahead)} s`,
    ahead > 0 ? "retry" : "ok",
  );
  if (ahead > 0) timeline.mark("future", 0, ahead);
  let lost = 0;
  for (const [index, { now, timestamp, isKept }] of writes.entries()) {
    // A hybrid clock counts up from the latest timestamp that it has seen.
    const stamp = timestamp > now ? `+${timestamp - ahead}` : String(toSeconds(timestamp));
    const label = timestamp > now ? stamp : `${stamp} s|${stamp}`;
    timeline.arrow("others", "stored", [now, now], { label, tone: isKept ? "ok" : "bad", isRejected: !isKept });
    timeline.mark(isKept ? "kept" : "lost", now);
    timeline.value("acknowledged", now, index + 1);
    if (isKept) timeline.value("stored", now, timestamp > now ? `${stamp} ms|${stamp}` : `${stamp} s|${stamp}`, "ok");
    else timeline.value("lost", now, (lost += 1), "bad");
  }
}
