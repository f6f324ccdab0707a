import type { Value } from "@fieldbook/check";
import type { HistoryEvent, TimelineStep } from "./report/report.ts";

/** The database reported that a request had no effect. After any other error, the outcome is unknown. */
export class Rejected extends Error {}

export type CallOutcome = Exclude<HistoryEvent["type"], "invoke">;

export const getErrorMessage = (error: unknown): string => {
  // Node reports a failed connection to a hostname with several addresses this way, with an empty message.
  if (error instanceof AggregateError) return error.errors.map(getErrorMessage).join("; ");
  return error instanceof Error ? error.message : String(error);
};

/** Records what clients observed, both as a history for the checker and as a readable timeline. */
export class Recorder {
  readonly events: HistoryEvent[] = [];
  readonly timeline: TimelineStep[] = [];
  #calls = 0;

  /** Records an invocation and returns a function that records its completion. */
  invoke(f: string, value: Value): (type: CallOutcome, result?: Value) => void {
    // Each call gets its own process, because a process whose call never returned can't make another.
    const process = this.#calls++;
    this.events.push({ process, type: "invoke", f, value });
    return (type, result = value) => void this.events.push({ process, type, f, value: result });
  }
}
