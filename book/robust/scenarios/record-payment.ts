import type { Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";

/** One customer's payment. Times are in ms. */
interface Payment {
  readonly timeout: number;
  readonly keys: boolean;
  readonly latency: number;
  readonly retryLatency: number;
  /** The one-way network delay. */
  readonly wire: number;
}

const price = 20;

export function recordPayment(record: Recorder, { timeout, keys, latency, retryLatency, wire }: Payment): void {
  const timeline = createTimeline(record);
  const isLate = latency > timeout;
  const pay = keys ? `pay $${price}, key 7|pay, key 7` : `pay $${price}|pay`;
  const firstDone = latency - wire;
  // A retry with a known key waits for the first attempt's result.
  const retryDone = keys ? Math.max(firstDone, timeout + wire) + wire : timeout + retryLatency - wire;
  const charges = [{ lane: "first", at: firstDone }, ...(isLate && !keys ? [{ lane: "retry", at: retryDone }] : [])];
  timeline.value("card", -1_000, "$0");
  timeline.value("orders", 0, 1);
  timeline.bar("shop", [0, Math.min(latency, timeout)], `waits up to ${timeout} ms|waits`);
  timeline.arrow("shop", "first", [0, wire], { label: pay });
  timeline.bar("first", [wire, firstDone], `takes ${Math.round(firstDone - wire)} ms|works`);
  timeline.arrow(
    "first",
    "shop",
    [firstDone, latency],
    isLate ? { label: "too late|late", tone: "abandoned" } : { label: "OK" },
  );
  for (const [index, { lane, at }] of charges.toSorted((a, b) => a.at - b.at).entries()) {
    const tone = index === 0 ? undefined : "bad";
    timeline.arrow(lane, "card", [at, at], {
      label: index === 0 ? "charge" : "charge again|again",
      tone: tone ?? "ok",
    });
    timeline.value("card", at, `$${price * (index + 1)}`, tone);
    timeline.value("charges", at, index + 1, tone);
    timeline.mark(index === 0 ? "charge" : "second-charge", at);
  }
  timeline.moment("shop", isLate ? retryDone + wire : latency, "paid");
  if (!isLate) return;
  timeline.mark("timeout", timeout, firstDone);
  timeline.bar("shop", [timeout, retryDone + wire], "times out, retries|retries", "retry");
  timeline.arrow("shop", "retry", [timeout, timeout + wire], { label: keys ? "key 7" : "pay", tone: "retry" });
  timeline.bar(
    "retry",
    [timeout + wire, retryDone],
    keys ? "seen key 7|seen" : "treats it as a new payment|treats it as new|seems new",
    "retry",
  );
  timeline.arrow("retry", "shop", [retryDone, retryDone + wire], {
    label: keys ? "same result|OK" : "OK",
    tone: "retry",
  });
}
