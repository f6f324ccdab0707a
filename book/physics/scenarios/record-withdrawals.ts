import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** One request. Times are in ms. */
interface Withdrawal {
  readonly readAt: number;
  readonly balance: number;
  /** Undefined if it was declined. */
  readonly paidAt: number | undefined;
}

/** Gives each request a lane, in the order they read the balance. */
export function recordWithdrawals(record: Recorder, requests: readonly Withdrawal[]): void {
  const timeline = createTimeline(record);
  const payments = requests.flatMap(({ paidAt }) => paidAt ?? []).toSorted((a, b) => a - b);
  const firstWrite = payments[0]!;
  timeline.value("balance", -100, 100);
  timeline.value("held", -100, 100);
  timeline.value("balance", firstWrite, 0);
  timeline.mark("write", firstWrite);
  for (const [index, { readAt, balance, paidAt }] of requests.toSorted((a, b) => a.readAt - b.readAt).entries()) {
    const lane = `request-${index}`;
    if (paidAt === undefined) {
      timeline.moment(lane, readAt, `reads ${balance}, declines|declines`, "idle");
      continue;
    }
    const tone = paidAt === firstWrite ? "ok" : "bad";
    if (index === 0 && payments.length > 1) timeline.mark("gap", readAt, firstWrite);
    if (index === 1) timeline.mark("second-read", readAt);
    if (paidAt > readAt) timeline.bar(lane, [readAt, paidAt], `reads ${balance}|${balance}`, tone);
    if (paidAt === firstWrite) timeline.arrow(lane, "balance", [paidAt, paidAt], { label: "write 0" });
    timeline.moment(lane, paidAt, "pays 100|pays", tone);
  }
  for (const [index, at] of payments.entries())
    timeline.value("paid", at, 100 * (index + 1), index > 0 ? "bad" : undefined);
}
