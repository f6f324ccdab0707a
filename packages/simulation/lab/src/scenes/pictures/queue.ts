/**
 * Clients, a queue, and workers, above a chart. The clock is in ms. It reads attempts, the states `capacity` (per
 * second) and `cache`, and the mark `danger`.
 */
export interface QueuePicture {
  readonly kind: "queue";
  /** How many requests the queue is drawn to hold. */
  readonly room: number;
  /** A lower limit than `room`, which shortens the queue. */
  readonly limit?: number;
  /** The number of queued requests that one dot stands for. Default: 1. */
  readonly perDot?: number;
  readonly workers: number;
  /** When clients give up. Default: never. */
  readonly timeout?: number;
  /** Whether to draw the loop that retries take. */
  readonly hasRetries?: boolean;
  /** Whether workers take the newest request, which is then drawn at the front. */
  readonly isLifo?: boolean;
  /** Whether a request that's rejected after it waited had expired. It's drawn as abandoned. */
  readonly dropsExpired?: boolean;
  /** Whether to draw a lower queue and no chart, for a phone's dock. */
  readonly isCompact?: boolean;
  /** Whether the success rate covers only the requests that the queue accepted. */
  readonly ignoresRejections?: boolean;
  /** Two groups to report separately. The second is drawn as gray squares. */
  readonly groups?: readonly [string, string];
  /** Groups whose requests are labeled with the group's name, because they hold up the others. */
  readonly blockers?: readonly string[];
  /** The time to compare with the timeout. Default: `wait`. */
  readonly compares?: "wait" | "work";
  readonly labels: {
    readonly clients: string;
    readonly load: string;
    readonly queue: string;
    readonly workers: string;
    /** The workers' label during `danger`. */
    readonly impaired?: string;
    /** The line under the queue, where `#` is the compared time. */
    readonly comparison: string;
  };
  /** Arrivals per second, or the mean compared time, in one bar per `step`. */
  readonly chart: {
    readonly shows: "arrivals" | "time";
    readonly from: number;
    readonly until: number;
    readonly step: number;
    readonly max: number;
    /** The number of recent bars that a success rate covers. Default: 2, or all of them with `groups`. */
    readonly recent?: number;
    /** When the run has settled. Later success and rejection rates cover all the time since, so they're less noisy. */
    readonly settledAt?: number | undefined;
  };
}
