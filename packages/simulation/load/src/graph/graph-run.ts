import type { Microseconds } from "@fieldbook/kernel";
import type { RequestFields } from "./request-fields.ts";
import type { RunTelemetry } from "./observation/telemetry-record.ts";

/**
 * The ways that a request, call, or attempt can fail.
 *
 * At the caller: `timeout` (one attempt timed out), `deadline` (the request's deadline passed), `breaker-open`,
 * `throttled`, `pool-timeout` (no connection in time), and `credential-expired`.
 *
 * At the service: `rejected` (the queue was full), `shed`, `expired` (dropped after its deadline), `unavailable` (no
 * instance was up, or it went down), `error` (served with an error response), and `dependency` (a required call
 * failed).
 */
export const failures = [
  "timeout",
  "deadline",
  "breaker-open",
  "throttled",
  "pool-timeout",
  "credential-expired",
  "rejected",
  "shed",
  "expired",
  "unavailable",
  "error",
  "dependency",
] as const;
export type Failure = (typeof failures)[number];

/** One value per time slice. */
export type Series = Readonly<Float64Array>;

/** Latency statistics in µs, all NaN if there were no samples. Percentiles are accurate to 0.8%. */
export interface LatencySummary {
  readonly count: number;
  readonly mean: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
}

/** Latencies per time slice. */
export interface LatencySeries {
  /** In µs, or NaN if no request ended. */
  readonly mean: Series;
  readonly p50: Series;
  readonly p90: Series;
  readonly p99: Series;
  readonly p999: Series;
  /** Counts per slice and heat map row, at `heat[slice * heatRows.length + row]`. */
  readonly heat: Readonly<Uint32Array>;
}

/** RED metrics: requests, errors, and duration. */
export interface RequestsRecord {
  readonly series: {
    readonly requests: Series;
    readonly successes: Series;
    readonly failures: Series;
    /** Failures by reason. Reasons that never occurred are omitted. */
    readonly reasons: Readonly<Partial<Record<Failure, Series>>>;
    readonly latency: LatencySeries;
  };
  /** Excludes the warm-up. */
  readonly totals: {
    readonly requests: number;
    readonly successes: number;
    /** Successes that were missing a soft dependency. */
    readonly degraded: number;
    readonly failures: Readonly<Record<Failure, number>>;
    /** Latency of successful requests, from their scheduled start to their response. */
    readonly latency: LatencySummary;
  };
}

/** End-to-end metrics for a source. */
export interface SourceRecord extends RequestsRecord {
  /** Requests still in progress at the end. */
  readonly pending: number;
}

/** One service's metrics: RED for the attempts that reached it, and USE for its servers. */
export interface ServiceRecord extends RequestsRecord {
  readonly use: {
    /** The mean queue length in each slice. */
    readonly waiting: Series;
    /** Mean number of busy servers. */
    readonly busy: Series;
    /** The mean number of busy servers that are blocked on another service. Always 0 with processor sharing. */
    readonly calling: Series;
    /** The mean number of servers on instances that are up. */
    readonly servers: Series;
    /** The fraction of servers that are busy, or 0 if there are none. */
    readonly utilisation: Series;
    /** Mean number of instances that are up. */
    readonly instances: Series;
    /** Requests served after their caller had given up. */
    readonly wasted: Series;
    /** Requests dropped because their deadline had passed. */
    readonly expired: Series;
  };
  /** Per-instance metrics, if the run was started with `perInstance`. */
  readonly instances?: readonly InstanceRecord[];
  /** Excludes the warm-up. */
  readonly means: {
    /** L, the mean number of requests in the service. */
    readonly inside: number;
    /** Lq, the mean queue length. */
    readonly waiting: number;
    readonly busy: number;
    readonly utilisation: number;
    /** Wq, the mean queueing time of requests that started service, in µs. */
    readonly wait: number;
    /** W, the mean total time of requests that left the service, in µs. */
    readonly sojourn: number;
    readonly wasted: number;
    /** In the graph's currency. */
    readonly cost: number;
  };
}

/** One instance's metrics per time slice. */
export interface InstanceRecord {
  /** For example, "shop-2". */
  readonly name: string;
  readonly requests: Series;
  readonly failures: Series;
  /** The mean latency of finished requests, including failures, in µs. NaN if there were none. */
  readonly sojourn: Series;
  /** Whether it's currently taking requests. */
  readonly isInRotation: boolean;
}

/** One call site's totals, excluding the warm-up. */
export interface CallRecord {
  /** A path such as "sources.users.calls" or "services.shop.steps[1].call". */
  readonly path: string;
  readonly from: string;
  readonly to: string;
  readonly calls: number;
  readonly successes: number;
  readonly failures: Readonly<Record<Failure, number>>;
  readonly attempts: number;
  readonly retries: number;
  readonly hedges: number;
  /** Retries that the budget denied. */
  readonly withoutBudget: number;
  readonly cacheHits: number;
  readonly staleHits: number;
  readonly cacheMisses: number;
  /** Cache misses that waited for another call's response. */
  readonly joined: number;
  readonly breakerOpened: number;
}

/** The message queue of one async call. Counts exclude the warm-up. */
export interface QueueRecord extends Pick<CallRecord, "path" | "from" | "to"> {
  readonly published: number;
  readonly processed: number;
  readonly redelivered: number;
  readonly deadLettered: number;
  /** Messages that didn't fit in the queue. */
  readonly rejected: number;
  /** Messages that were waiting or being processed at the end. */
  readonly backlog: number;
  readonly maxBacklog: number;
  readonly maxLag: Microseconds;
  /** The backlog at the end of each slice, and the lag, which is the age of its oldest message in µs. */
  readonly series: { readonly backlog: Series; readonly lag: Series };
}

/** The place where some of a source's failed requests went wrong. */
export interface FailureOrigin {
  readonly source: string;
  /** The path of the deepest call that failed or was stuck. */
  readonly path: string;
  /** A request that timed out was `queued`, `working`, or got `no-response`. A message queue can be `full`. */
  readonly reason: Failure | "queued" | "working" | "no-response" | "full";
  /** The callee's zero-based instance, or −1 if the call didn't reach one. */
  readonly instance: number;
  /** Includes the warm-up. */
  readonly count: number;
}

export interface GraphEvent {
  readonly at: Microseconds;
  readonly kind: "incident" | "recovery" | "failure" | "repair" | "scaling" | "rollout" | "breaker" | "credential";
  /** The name of a service, zone, source, or credential. */
  readonly about: string;
  readonly description: string;
}

/** One span of a sampled request. The root has no parent. IDs start at 1 in each run. */
export interface Span {
  readonly trace: number;
  readonly span: number;
  readonly parent: number | undefined;
  /** `request` at a source, `call` at a caller, `attempt` for each attempt of a retried call, or `serve` at an instance. */
  readonly kind: "request" | "call" | "attempt" | "serve";
  readonly name: string;
  /** For an instance, a name such as "shop-2". */
  readonly place: string;
  readonly start: Microseconds;
  readonly end: Microseconds;
  readonly failure: Failure | undefined;
  /** For a `request` from a population, its fields and its client's zero-based index. */
  readonly fields?: RequestFields;
  readonly client?: number;
  /** For `serve`, the time that it waited for a worker before its first step, if any. */
  readonly queued?: Microseconds;
  /** For an `attempt`, the ID of its `serve` span. Both are children of the call. A lost attempt's is never recorded. */
  readonly served?: number;
}

/** One run of a service graph. */
export interface GraphRun {
  readonly name: string;
  readonly seed: number;
  readonly duration: Microseconds;
  /** The length of a time slice. */
  readonly slice: Microseconds;
  readonly slices: number;
  /** The initial period that's excluded from totals and means. */
  readonly warmUp: Microseconds;
  /** The upper bounds of the heat map rows in µs, ascending and ending in Infinity. */
  readonly heatRows: readonly number[];
  readonly sources: Readonly<Record<string, SourceRecord>>;
  readonly services: Readonly<Record<string, ServiceRecord>>;
  readonly calls: readonly CallRecord[];
  /** Only present if the graph has async calls. */
  readonly queues?: readonly QueueRecord[];
  /** In order of first occurrence, if the run was started with `failureOrigins`. */
  readonly failureOrigins?: readonly FailureOrigin[];
  /** Latency including failures, and series per call and instance, if the run was started with `telemetry`. */
  readonly telemetry?: RunTelemetry;
  readonly events: readonly GraphEvent[];
  readonly spans: readonly Span[];
  /** Caveats for interpreting the metrics, such as the lack of a steady state. */
  readonly warnings: readonly string[];
  readonly traceHash: string;
  readonly handledEvents: number;
}
