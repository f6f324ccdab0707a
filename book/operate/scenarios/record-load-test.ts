import type { ServedAttempt } from "@fieldbook/load";
import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** The scene draws one request in this many. */
const sampling = 20;

/** Records a load test's requests, which must be in order, and the stall. Times are in seconds, and `p99` in ms. */
export function recordLoadTest(record: Recorder, attempts: readonly ServedAttempt[], p99: number): void {
  const timeline = createTimeline(record);
  let slow = 0;
  timeline.value("service", 0, "running", "ok");
  for (const [index, { arrivedAt, startedAt = arrivedAt, endedAt }] of attempts.entries()) {
    const [at, end] = [arrivedAt / 1e6, endedAt / 1e6];
    const isSlow = end - at > 0.1;
    const isStall = endedAt - startedAt > 100_000;
    record({ kind: "attempt", at, end, outcome: "ok" });
    if (isSlow) {
      slow += 1;
      timeline.value("slow", end, slow, "bad");
    }
    if (isStall || index % sampling === 0) {
      const label = isStall ? `takes ${Math.round(end - at)} s` : "";
      timeline.arrow("tester", "service", [at, end], { label, tone: isSlow ? "bad" : "ok" });
    }
    if (!isStall) continue;
    timeline.mark("stall", at, end);
    timeline.mark("resume", end);
    timeline.value("service", at, "stalled", "bad");
    timeline.value("service", end, "running", "ok");
    const isWaiting = (attempts[index + 1]?.arrivedAt ?? Infinity) >= endedAt;
    const label = isWaiting ? "waits, and sends nothing else|sends nothing else" : "keeps sending";
    timeline.bar("tester", [at, end], label, isWaiting ? "abandoned" : "ok");
  }
  timeline.value("p99", 0, "–");
  timeline.value("p99", 52, `${Math.round(p99).toLocaleString("en-US")} ms`);
}
