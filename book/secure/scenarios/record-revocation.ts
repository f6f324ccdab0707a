import type { Recorder, Tone } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** A refund request and its outcome. */
export interface Refund {
  readonly second: number;
  readonly server: "A" | "B";
  readonly isDana: boolean;
  /** `late` is an approval after the user's removal, and `failed` means that the server couldn't check. */
  readonly result: "approved" | "late" | "denied" | "failed";
}

const bars: Readonly<Record<Refund["result"], readonly [label: string, tone: Tone]>> = {
  approved: ["approved|yes", "ok"],
  late: ["still approved|yes", "bad"],
  denied: ["denied|no", "abandoned"],
  failed: ["can’t check: error|error", "retry"],
};

/** Draws each stretch of equal outcomes as one bar. Times are in seconds from the start of the run. */
export function recordRevocation(record: Recorder, refunds: readonly Refund[], removedAt: number, cut: number): void {
  const timeline = createTimeline(record);
  timeline.value("permissions", 0, "allowed|yes", "ok");
  timeline.value("permissions", removedAt, "Dana is removed", "abandoned");
  timeline.mark("removed", removedAt);
  if (cut > 0) timeline.mark("cut", removedAt, removedAt + cut);
  const lanes = {
    "dana-a": refunds.filter(({ isDana, server }) => isDana && server === "A"),
    "dana-b": refunds.filter(({ isDana, server }) => isDana && server === "B"),
    "others-b": refunds.filter(({ isDana, server }) => !isDana && server === "B"),
  };
  for (const [lane, requests] of Object.entries(lanes)) {
    const perSecond = [...new Map(requests.map((refund) => [refund.second, refund])).values()];
    const changes = perSecond.filter(({ result }, index) => result !== perSecond[index - 1]?.result);
    for (const [index, { second, result }] of changes.entries())
      timeline.bar(lane, [second, changes[index + 1]?.second ?? perSecond.length], ...bars[result]);
  }
  const totals = { late: 0, failed: 0 };
  for (const { second, isDana, result } of refunds) {
    if (result === "late") timeline.value("late", second, (totals.late += 1), "bad");
    if (result === "failed" && !isDana) timeline.value("failed", second, (totals.failed += 1), "retry");
  }
}
