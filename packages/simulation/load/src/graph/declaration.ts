import type { Microseconds } from "@fieldbook/kernel";
import type { DurationDistribution } from "./durations/duration-distribution.ts";
import type { Cohort, FieldCondition } from "./request-fields.ts";

/**
 * A service graph as plain data: the traffic sources, the services, how they call each other, and what goes wrong. YAML
 * uses the same keys, with units such as "250 ms", "40/s", and "2%".
 *
 * Durations are integer microseconds, rates are per second, and shares are fractions from 0 to 1, unless a field says
 * otherwise.
 */
export interface ServiceGraph {
  readonly name: string;
  /** One or two sentences on what's modeled and what's left out. */
  readonly summary?: string;
  readonly duration: Microseconds;
  /** The initial period to exclude from means and percentiles, or "mser-5" to detect it. Time series include it. */
  readonly warmUp?: Microseconds | "mser-5";
  readonly sources: Readonly<Record<string, Source>>;
  readonly services: Readonly<Record<string, Service>>;
  /** Failure domains. Instances are spread across them round robin. */
  readonly zones?: Readonly<Record<string, Zone>>;
  /** One-way latency between zones. Other calls use their own `network`. */
  readonly links?: readonly ZoneLink[];
  readonly credentials?: Readonly<Record<string, Credential>>;
  readonly incidents?: readonly Incident[];
  readonly rollouts?: readonly Rollout[];
}

export interface Zone {
  readonly region?: string;
}

export interface ZoneLink {
  readonly from: string;
  readonly to: string;
  readonly latency: DurationDistribution;
}

/** External clients that send requests. */
export interface Source {
  readonly arrivals: Arrivals;
  readonly calls: Call;
  /** Measured from the first attempt, and propagated to all downstream calls. */
  readonly deadline?: Microseconds;
  /** The request keys, for caches and consistent hashing. */
  readonly keys?: KeySpace;
  /** The number of equally likely tenants, for fair queuing and shuffle sharding. */
  readonly tenants?: number;
  /** Tenants whose requests crash an instance (`poison`) or take `weight` times as long. */
  readonly unusualTenants?: readonly { readonly tenant: number; readonly weight?: number; readonly poison?: boolean }[];
  /** 0 is served first. Shares sum to 1. */
  readonly priorities?: readonly { readonly priority: number; readonly share: number }[];
  /** If set, clients prefer instances in this zone. */
  readonly zone?: string;
  /** The clients whose fields its requests carry. Each request comes from a random client. */
  readonly population?: readonly Cohort[];
}

export type Arrivals =
  | { readonly kind: "poisson"; readonly rate: number }
  | { readonly kind: "constant"; readonly rate: number }
  /** Arrival times in µs from the start, ascending. */
  | { readonly kind: "trace"; readonly times: readonly Microseconds[] }
  /** Poisson at `rate`, rising to `burstRate` for `length` at the start of each `period`. */
  | {
      readonly kind: "bursts";
      readonly rate: number;
      readonly burstRate: number;
      readonly period: Microseconds;
      readonly length: Microseconds;
    }
  /** Poisson with rate mean × (1 + swing × cos(2π (t − peakAt) / period)); swing from 0 to 1. */
  | {
      readonly kind: "daily";
      readonly mean: number;
      readonly swing: number;
      readonly period: Microseconds;
      readonly peakAt: Microseconds;
    }
  /** A closed system, in which each user sends a request, waits for it to end, thinks, and repeats. */
  | { readonly kind: "closed"; readonly users: number; readonly think: DurationDistribution }
  /** Background work, such as moving data: a fixed number of requests from `startsAt`, `together` at a time. */
  | {
      readonly kind: "job";
      readonly requests: number;
      readonly together: number;
      readonly startsAt: Microseconds;
      /** Whether each successful request opens a session, which reconnects if its instance stops. */
      readonly reconnects?: boolean;
    };

/** `skew` is the Zipf exponent. 0 makes all keys equally likely. */
export interface KeySpace {
  readonly count: number;
  readonly skew: number;
}

/** The settings for a call to one service. */
export interface Call {
  readonly to: string;
  /** The name of one of the service's `requests`. Default: its `steps`. */
  readonly request?: string;
  /** The fraction of requests that make this call. Default: all. */
  readonly share?: number;
  /** One-way network latency. Default: none. */
  readonly network?: DurationDistribution;
  /** The timeout for one attempt. Default: none. */
  readonly timeout?: Microseconds;
  /** Notifies the service when the caller gives up, so that a service with `dropsExpired` can skip the attempt. */
  readonly cancels?: boolean;
  readonly retry?: Retry;
  readonly breaker?: CircuitBreaker;
  readonly hedge?: Hedge;
  readonly throttle?: ClientThrottle;
  readonly pool?: ConnectionPool;
  /** Default: `round-robin`. */
  readonly balance?: Balance;
  /** Marks a soft dependency. If the call fails, the caller continues with a degraded response. */
  readonly optional?: boolean;
  readonly cache?: Cache;
  /** Puts a message queue in between. The caller doesn't wait, and the other settings apply to each delivery. */
  readonly async?: boolean | MessageQueue;
  /** The credential that the caller presents. Calls fail once it has expired. */
  readonly credential?: string;
}

/** A durable queue with at-least-once delivery. Consumers take a message whenever a worker is free. */
export interface MessageQueue {
  /** The maximum backlog. Publishing fails once it's reached. Default: unbounded. */
  readonly bound?: number;
  /** The maximum number of messages being processed at once, such as a topic's partitions. Default: one per worker. */
  readonly maxInFlight?: number;
  /** The delay before a failed message is delivered again. Default: 1 s. */
  readonly redeliverAfter?: Microseconds;
  /** The number of failed deliveries after which a message is dead-lettered. Default: unlimited. */
  readonly maxDeliveries?: number;
}

export interface Retry {
  /** Total attempts, including the first. At least 1. */
  readonly attempts: number;
  readonly backoff: Backoff;
  /** A token bucket. Each request earns `share` of a token, each retry spends one, and it holds at most `burst`. */
  readonly budget?: { readonly share: number; readonly burst: number };
}

export type Backoff =
  | { readonly kind: "fixed"; readonly delay: Microseconds }
  | { readonly kind: "exponential"; readonly base: Microseconds; readonly cap: Microseconds }
  /** Uniform from 0 to the exponential delay. */
  | { readonly kind: "full-jitter"; readonly base: Microseconds; readonly cap: Microseconds }
  /** min(cap, uniform from base to three times the last delay). */
  | { readonly kind: "decorrelated-jitter"; readonly base: Microseconds; readonly cap: Microseconds };

/**
 * Opens when at least `minimum` calls in `window` fail at a rate of `failureShare` or more. Allows a trial call after
 * `openFor`.
 */
export interface CircuitBreaker {
  readonly failureShare: number;
  readonly minimum: number;
  readonly window: Microseconds;
  readonly openFor: Microseconds;
}

/** Sends a second attempt if there's no response after `after`. The first response wins. */
export interface Hedge {
  readonly after: Microseconds;
  /** The maximum fraction of requests that are hedged. */
  readonly limit?: number;
  /** Removes the slower attempt from its queue if it's still waiting. */
  readonly cancels?: boolean;
}

/** Beyer et al., Site Reliability Engineering, chapter 21: rejects with max(0, (requests − k × accepts) / (requests + 1)). */
export interface ClientThrottle {
  readonly k: number;
  readonly window: Microseconds;
}

export interface ConnectionPool {
  readonly size: number;
  /** How long a request can wait for a connection. Default: forever. */
  readonly wait?: Microseconds;
}

export type Balance =
  | { readonly kind: "random" }
  | { readonly kind: "round-robin" }
  | { readonly kind: "least-requests" }
  /** The least loaded of `choices` random instances. See Mitzenmacher 2001 for two choices. */
  | { readonly kind: "choices"; readonly choices: number }
  | { readonly kind: "consistent-hash"; readonly virtualNodes: number }
  /** Each tenant is served by a fixed random set of `shard` instances. */
  | { readonly kind: "shuffle-sharding"; readonly shard: number };

/** A call to a cache server. If it's `optional`, a failed lookup counts as a miss. */
export type StoreCall = Pick<Call, "to" | "network" | "timeout" | "cancels" | "retry" | "breaker" | "pool"> &
  Required<Pick<Call, "balance" | "optional">>;

export interface Cache {
  /** The maximum number of entries, with LRU eviction. With `perInstance` or `store`, it's per instance. */
  readonly capacity?: number;
  /** Gives each caller instance its own entries, which it loses when it stops. By default, all instances share them. */
  readonly perInstance?: boolean;
  /** The call to a cache server, such as Redis, that precedes each lookup. Its instances hold the entries. */
  readonly store?: StoreCall;
  readonly timeToLive: Microseconds;
  readonly hitTime?: DurationDistribution;
  /** Coalesces concurrent misses for a key into one call. */
  readonly singleFlight?: boolean;
  /** How long an expired entry is served while one call refreshes it. */
  readonly staleWhileRevalidate?: Microseconds;
  /** How long an expired entry is served when the call fails. */
  readonly staleIfError?: Microseconds;
  /** Probabilistic early expiration (Vattani, Chierichetti, and Lowenstein 2015). The paper's default is 1. */
  readonly earlyExpiry?: number;
  /** The fraction of keys that are cached at the start, most popular first. 0 is a cold start. */
  readonly warm?: number;
}

/** A set of identical instances behind one name. */
export interface Service {
  readonly instances: number;
  /** Requests that one instance serves concurrently. With `processor-sharing`, all of them share one server. */
  readonly concurrency: number | "processor-sharing";
  readonly queue?: Queue;
  /** The steps to serve a request, in order. Empty if every call names one of `requests`. */
  readonly steps: readonly Step[];
  /** Additional request types, each with its own steps. They share the instances and queues. */
  readonly requests?: Readonly<Record<string, readonly Step[]>>;
  /** Whether a call blocks its server, like a thread. If false, the server handles other requests. Default: true. */
  readonly holdsServer?: boolean;
  /** Drops queued requests that are canceled or past their deadline, instead of serving them. */
  readonly dropsExpired?: boolean;
  readonly shedding?: Shedding;
  readonly autoscaling?: Autoscaling;
  /** How long load balancers take to notice that an instance went down or came back. Default: no delay. */
  readonly healthCheck?: { readonly unhealthyAfter: Microseconds; readonly healthyAfter?: Microseconds };
  /** Splits the instances evenly into shards. Only its own shard's instances can serve a request. */
  readonly shards?: number;
  /** Keeps the weak-spot search from suggesting more instances. It doesn't affect a run. Default: inferred by name. */
  readonly database?: boolean;
  /** Makes each instance fail and recover, losing its requests in progress. */
  readonly failure?: { readonly timeToFailure: DurationDistribution; readonly timeToRepair: DurationDistribution };
  /** The fraction of requests that fail after being processed. */
  readonly errorShare?: number;
  /** The zones to spread instances across, round robin. Default: all. */
  readonly zones?: readonly string[];
  /** The cost of one instance, in any currency. */
  readonly costPerHour?: number;
}

export interface Queue {
  /** The maximum queue length, excluding requests in service. Default: unbounded. */
  readonly bound?: number;
  readonly order?: QueueOrder;
}

export type QueueOrder =
  | { readonly kind: "fifo" }
  | { readonly kind: "lifo" }
  /** By request priority, then FIFO. */
  | { readonly kind: "priority" }
  /** Round robin between tenants, and FIFO within a tenant. */
  | { readonly kind: "fair" }
  /** Nichols and Jacobson, "Controlling Queue Delay", 2012. The paper uses 5 ms and 100 ms. */
  | { readonly kind: "codel"; readonly target: Microseconds; readonly interval: Microseconds };

/** Limits a step or incident to requests with these field values. Default: all requests. */
interface Conditional {
  readonly when?: FieldCondition;
}

export type Step = Conditional &
  (
    | { readonly kind: "work"; readonly time: DurationDistribution }
    | { readonly kind: "call"; readonly call: Call }
    /** Makes the calls in parallel and continues once `needed` of them have responded. Default: all. */
    | { readonly kind: "parallel"; readonly calls: readonly Call[]; readonly needed?: number }
    /**
     * Makes exactly one of the calls, and the same one when the request is retried. Calls without a `share` split the rest
     * evenly. `skip` is the fraction of requests that make none of them. Default: 0.
     */
    | { readonly kind: "one-of"; readonly calls: readonly Call[]; readonly skip?: number }
    /** Makes the same call `count` times in parallel. */
    | { readonly kind: "fan-out"; readonly call: Call; readonly count: number; readonly needed?: number }
  );

/** A policy for rejecting requests on arrival, before they're queued. */
export type Shedding =
  | { readonly kind: "queue-length"; readonly above: number }
  /** Sheds a request that couldn't meet its deadline, estimated from the queue length and mean service time. */
  | { readonly kind: "deadline" }
  /** Sheds the lowest priorities first. Priority p is shed when utilization exceeds thresholds[p]. */
  | { readonly kind: "priority"; readonly thresholds: readonly number[] };

/** Tracks a target utilization. New instances start taking traffic after `startUp`. */
export interface Autoscaling {
  readonly min: number;
  readonly max: number;
  readonly target: number;
  /** `workers` counts every worker in use, and `cpu` excludes those blocked on a call. Default: `workers`. */
  readonly metric?: "workers" | "cpu";
  readonly every: Microseconds;
  readonly startUp: Microseconds;
  /** The minimum time between scale-ins. */
  readonly coolDown: Microseconds;
}

/** A certificate or token that each holder renews from an issuer. */
export interface Credential {
  readonly lifetime: Microseconds;
  /** The fraction of the lifetime after which renewal is due. */
  readonly renewAt: number;
  /** The maximum random delay of a renewal, as a fraction of the lifetime. */
  readonly jitter?: number;
  /** The delay before a failed renewal is retried. */
  readonly retryAfter: Microseconds;
  /** The issuing service. Without one, renewal always succeeds unless an incident stops it. */
  readonly issuer?: string;
  /** Whether credentials start out new or with ages spread over the lifetime. Default: `spread`. */
  readonly issued?: "together" | "spread";
}

/** Selects the first `instances` of a service, or only number `instance` (starting at 1). Default: all. */
interface InstanceSelector {
  readonly instances?: number;
  readonly instance?: number;
}

/** A fault from `at` until `until`. The kinds mirror the protocol simulator's faults where that makes sense. */
export type Incident = { readonly at: Microseconds; readonly until: Microseconds; readonly description?: string } & (
  | ({ readonly kind: "traffic"; readonly source: string; readonly factor: number } & Conditional)
  /** Work takes `factor` times as long. */
  | ({ readonly kind: "slow"; readonly service: string; readonly factor: number } & InstanceSelector & Conditional)
  /** Servers run at `factor` times their speed, including on work in progress. 0 pauses them. */
  | { readonly kind: "speed"; readonly service: string; readonly factor: number }
  | ({ readonly kind: "down"; readonly service: string } & InstanceSelector)
  | { readonly kind: "zone-down"; readonly zone: string }
  | ({ readonly kind: "errors"; readonly service: string; readonly share: number } & InstanceSelector & Conditional)
  /** Calls between two services or zones are lost in both directions. */
  | { readonly kind: "partition"; readonly between: readonly [string, string] }
  /** Adds this much one-way latency to calls to a service. */
  | { readonly kind: "latency"; readonly service: string; readonly added: DurationDistribution }
  /** Flushes the caches in front of the service at `at`. */
  | { readonly kind: "cache-flush"; readonly service: string }
  | { readonly kind: "issuer-down"; readonly credential: string }
  /** Callers of the service don't retry. */
  | { readonly kind: "no-retries"; readonly service: string }
  /** Adds instances beyond the declared count. */
  | { readonly kind: "add-instances"; readonly service: string; readonly instances: number }
  /** Changes each instance's queue limit. */
  | { readonly kind: "queue-bound"; readonly service: string; readonly bound: number }
  /** Rejects this fraction of a source's requests before they're sent. They count as `shed`. */
  | ({ readonly kind: "turn-away"; readonly source: string; readonly share: number } & Conditional)
  /** Gives `share` of a source's clients another value for a field, as a client rollout does. Default: all of them. */
  | ({
      readonly kind: "set-field";
      readonly source: string;
      readonly field: string;
      readonly value: string;
      readonly share?: number;
    } & Conditional)
);

/** A new version or config that reaches instances in waves. */
export interface Rollout {
  readonly service: string;
  /** A version, or a config change, which doesn't need a restart. */
  readonly what: "version" | "configuration";
  readonly at: Microseconds;
  /** The fraction of instances updated after each wave, ascending and ending in 1. */
  readonly waves: readonly number[];
  /** The bake time after each wave. */
  readonly bake: Microseconds;
  /** How long an instance is down for its restart. Zero for a config change. */
  readonly restart?: Microseconds;
  /** The bug in the new version, if any. */
  readonly defect?: {
    readonly errorShare?: number;
    readonly slowdown?: number;
    /** How long an instance runs the new version before the bug appears, as with a leak or an overflowing counter. */
    readonly after?: Microseconds;
  };
  /**
   * When the shared data format changes. Requests fail on new instances before then, and on old ones afterward. By
   * default, both versions read both formats.
   */
  readonly dataChangesAt?: Microseconds;
  /** Halts and rolls back if the new instances' error rate exceeds this during a wave, given enough requests. */
  readonly gate?: { readonly errorShare: number; readonly minimum: number; readonly rollBack: boolean };
}
