import type { AttemptObserver } from "@fieldbook/load";
import { toAttemptEvent } from "../scenes/graph-events.ts";
import { markOnce } from "../scenes/mark-once.ts";
import type { Recorder } from "../scenes/recording.ts";
import type { RetryStormValues } from "./retry-storm-parameters.ts";

/** Failures are only recorded for this long after the dip, because a storm has hundreds per second. */
const detailedMs = 55_000;

/** Reports the dip, and returns an observer that reports the attempts. Times are in ms. */
export function observeRetryStorm(values: RetryStormValues, record: Recorder): AttemptObserver {
  const { capacity, dipCapacity, calmSeconds, dipSeconds, timeoutMs } = values;
  const [from, until] = [calmSeconds * 1_000, (calmSeconds + dipSeconds) * 1_000];
  for (const [at, value] of [
    [0, capacity],
    [from, dipCapacity],
    [until, capacity],
  ] as const) {
    record({ kind: "state", at, of: "capacity", value });
  }
  record({ kind: "mark", at: from, until, name: "danger", label: `${dipSeconds} slow seconds` });
  record({ kind: "mark", at: until, name: "restored" });
  const mark = markOnce(record);
  return (attempt) => {
    const event = toAttemptEvent(attempt);
    const { at, start = at, outcome } = event;
    if (outcome === "ok" || at < until + detailedMs) record(event);
    if (at > from && start > at + timeoutMs) mark("first-timeout", at + timeoutMs);
    if (outcome === "rejected") mark("full", at);
    if (at > until && outcome === "ok" && start === at) mark("drained", at);
  };
}
