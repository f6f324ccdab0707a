import type { ServedAttempt } from "@fieldbook/load";
import type { AttemptEvent } from "./recording.ts";

/** Converts a service graph's attempt into a scene's event, with times in ms. */
export function toAttemptEvent(attempt: ServedAttempt): AttemptEvent {
  const { arrivedAt, startedAt, endedAt, hasFailed, isAbandoned, instance, retry } = attempt;
  const failure = startedAt === undefined ? "rejected" : "error";
  return {
    kind: "attempt",
    at: arrivedAt / 1_000,
    start: (startedAt ?? endedAt) / 1_000,
    end: endedAt / 1_000,
    outcome: hasFailed ? failure : isAbandoned ? "late" : "ok",
    server: instance,
    retry,
  };
}
