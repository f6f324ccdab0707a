import type { Microseconds } from "@fieldbook/kernel";

/** Per-second counts. Entry i covers i s to i + 1 s. */
export interface ServiceSeries {
  /** Requests sent for the first time. */
  readonly offered: Float64Array;
  /** First attempts and retries. */
  readonly attempts: Float64Array;
  /** Requests that got a response before their client gave up, each counted once. */
  readonly goodput: Float64Array;
  /** Attempts served after their client had given up. */
  readonly wasted: Float64Array;
  /** Attempts rejected because the queue was full. */
  readonly rejected: Float64Array;
  /** Attempts waiting at the end of the second. */
  readonly queueLength: Float64Array;
}

/** A run's totals. Their conservation laws are asserted at the end of the run. */
export interface ServiceTotals {
  readonly requests: number;
  readonly succeeded: number;
  readonly failed: number;
  /** Requests that had an attempt or retry outstanding when the run ended. */
  readonly pending: number;
  readonly attempts: number;
  /** Attempts served, including late ones. */
  readonly served: number;
  readonly wasted: number;
  readonly rejected: number;
  /** Attempts dropped because their deadline had passed. */
  readonly expired: number;
  /** Attempts that were queued or in service when the run ended. */
  readonly inStation: number;
  /** Attempts that started service, and the sum of their waits. */
  readonly started: number;
  readonly waited: Microseconds;
  /** The integral over time of the number of attempts in the station, in attempt-microseconds. */
  readonly stationArea: number;
}

export interface ServiceRun {
  readonly series: ServiceSeries;
  readonly totals: ServiceTotals;
  /** Latencies of successful requests from their first attempt, in µs, sorted ascending. */
  readonly latencies: Float64Array;
  /** A 16-digit hex hash of all events. */
  readonly traceHash: string;
  /** The number of events handled. */
  readonly events: number;
}
