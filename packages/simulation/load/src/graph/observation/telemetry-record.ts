/** One value per time slice. */
type Series = Readonly<Float64Array>;

/** The number of slices that `recent` percentiles cover. */
export const recentSlices = 6;

/** Exact latency percentiles in µs, including failures. NaN if no request finished. */
export interface Percentiles {
  readonly p50: Series;
  readonly p99: Series;
  /** Over the last six finished slices. */
  readonly recent: { readonly p50: number; readonly p99: number };
}

export interface InstanceTelemetry {
  /** For example, "shop-2". */
  readonly name: string;
  /** Its index in the graph's zones, or −1 for none. */
  readonly zone: number;
  readonly state: "starting" | "up" | "draining" | "down" | "removed";
  /** Requests being served or queued right now. */
  readonly inFlight: number;
  /** Responses per slice, including failures. */
  readonly completed: Series;
  readonly failed: Series;
  /** Excludes requests that were rejected on arrival. */
  readonly latency: Percentiles;
}

export interface ServiceTelemetry {
  /** Excludes requests that were rejected on arrival. */
  readonly latency: Percentiles;
  readonly instances: readonly InstanceTelemetry[];
}

/** One call site as its callers see it, per slice. */
export interface CallTelemetry {
  readonly from: string;
  readonly to: string;
  /** Calls that ended, including failures and cache hits. */
  readonly completed: Series;
  /** Calls that failed after all of their attempts. */
  readonly failed: Series;
  /** Attempts sent, including retries and hedges. */
  readonly attempts: Series;
  readonly retries: Series;
  /** Attempts that timed out. */
  readonly timeouts: Series;
  readonly cacheHits: Series;
  /** End-to-end call latency, including retries. */
  readonly latency: Percentiles;
}

/** The extra metrics of a run that was started with `telemetry`. They include the warm-up. */
export interface RunTelemetry {
  readonly services: Readonly<Record<string, ServiceTelemetry>>;
  /** In the same order as the run's `calls`. */
  readonly calls: readonly CallTelemetry[];
}
