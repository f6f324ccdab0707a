import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** One server's shutdown. Times are in seconds. */
interface Shutdown {
  readonly sigterm: number;
  readonly closesAt: number;
  readonly removedAt: number;
  readonly arrivals: readonly number[];
}

export function recordShutdown(record: Recorder, { sigterm, closesAt, removedAt, arrivals }: Shutdown): void {
  const timeline = createTimeline(record);
  timeline.value("balancer", 0, "sends requests to this server|sends requests", "ok");
  timeline.value("balancer", removedAt, "stops sending|stops", "abandoned");
  timeline.value("server", 0, "port open|open", "ok");
  timeline.value("server", closesAt, "port closed|closed", closesAt < removedAt ? "bad" : "abandoned");
  timeline.moment("signal", sigterm, "SIGTERM", "retry");
  timeline.mark("sigterm", sigterm);
  timeline.mark("removed", removedAt);
  if (closesAt < removedAt) timeline.mark("gap", closesAt, removedAt);
  const totals = { accepted: 0, refused: 0 };
  for (const at of arrivals) {
    const isRejected = at >= closesAt;
    const outcome = isRejected ? "refused" : "accepted";
    totals[outcome] += 1;
    timeline.arrow("balancer", "server", [at, at], { label: "", tone: isRejected ? "bad" : "ok", isRejected });
    timeline.value(outcome, at, totals[outcome], isRejected ? "bad" : undefined);
  }
}
