import type { Split } from "./split.ts";

/** A summary of the recorded traffic. */
export interface RecordingSummary {
  readonly minutes: number;
  readonly heldBackMinutes: number;
  readonly heldBackBy: Split["by"];
  /** The lowest and highest load, in requests per second. */
  readonly quietest: number;
  readonly busiest: number;
  readonly success: number;
  /** The reported quantile, and its value at peak load in µs. */
  readonly share: number;
  readonly slow: number;
}
