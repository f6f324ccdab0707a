// The record of one rehearsal, which the debrief and the site both draw. Times are in seconds since the page.

export interface TimelineCommand {
  readonly at: number;
  /** The command as it was typed, or the title of a runbook's step. */
  readonly text: string;
  /** The end of its output, if that was captured. */
  readonly output?: string;
}

export interface Timeline {
  /** The start of the first bucket. It's negative, because the client starts before the page. */
  readonly start: number;
  readonly bucketSeconds: number;
  /** The requests in progress in each bucket, by how they ended. One that hangs counts in every bucket that it spans. */
  readonly buckets: readonly (readonly [succeeded: number, failed: number])[];
  /** The total, in which each request counts once. */
  readonly failedRequests: number;
  /** The time when requests stopped failing. It's absent if none failed, or if they were still failing at the end. */
  readonly recoveredAt?: number;
  readonly commands: readonly TimelineCommand[];
}

/** Formats seconds as "1:05". */
export function formatElapsed(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds));
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, "0")}`;
}
