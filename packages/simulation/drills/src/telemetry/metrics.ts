import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import type { CallTelemetry, GraphRun, InstanceTelemetry, Series, ServiceGraph } from "@fieldbook/load";
import { listServiceCalls } from "@fieldbook/load/declare";
import { minute } from "../clock.ts";

/** A metric per time slice since the run started, and over the last minute. NaN means no data. */
export interface Metric {
  readonly series: readonly number[];
  readonly current: number;
}

/** RED metrics. */
export interface RequestMetrics {
  /** Requests per second. */
  readonly rate: Metric;
  /** The fraction of responses that are failures. */
  readonly errorRate: Metric;
  /** In µs, including failures. */
  readonly p50: Metric;
  readonly p99: Metric;
}

export interface ServiceMetrics extends RequestMetrics {
  readonly name: string;
  /** The fraction of workers in use. */
  readonly utilization: Metric;
  /** The fraction of workers that are blocked on a dependency. They count as in use. */
  readonly blocked: Metric;
  readonly queued: Metric;
  /** Includes instances that have been removed. */
  readonly instances: readonly InstanceMetrics[];
  /** Only present if the service has an autoscaler. */
  readonly autoscaling?: {
    /** The fraction of workers that are running rather than blocked. */
    readonly cpu: Metric;
    /** The number of instances that are up. */
    readonly up: Metric;
    readonly target: number;
    readonly max: number;
  };
}

/** One instance over the last minute. */
export interface InstanceMetrics extends Pick<InstanceTelemetry, "name" | "state" | "inFlight"> {
  readonly zone: string | undefined;
  /** Responses per second. */
  readonly rate: number;
  readonly errorRate: number;
  readonly p50: number;
  readonly p99: number;
}

/** One call in the graph over the last minute, as the caller sees it. */
export interface CallMetrics {
  readonly from: string;
  readonly to: string;
  /** Whether it renews a credential. If several callers hold the credential, `from` describes them all. */
  readonly isRenewal: boolean;
  /** Attempts per second, including retries. */
  readonly rate: number;
  readonly retryRate: number;
  readonly timeoutRate: number;
  /** The fraction of calls that failed after all of their attempts. */
  readonly errorRate: number;
  readonly p99: number;
  /** Only present if the call has a cache. */
  readonly cacheHitRate?: Metric;
}

export interface SourceMetrics extends RequestMetrics {
  readonly name: string;
}

/** Lists the sources and services whose calls present a credential. */
const listCredentialHolders = ({ sources, services }: ServiceGraph, name: string): readonly string[] => [
  ...Object.keys(sources).filter((source) => sources[source]!.calls.credential === name),
  ...Object.keys(services).filter((service) =>
    listServiceCalls(services[service]!, service).some(([, { credential }]) => credential === name),
  ),
];

/** Reads a run's series up to a point in time. */
export class MetricReader {
  readonly #run: GraphRun;
  readonly #end: number;
  /** The number of complete slices. A paused run never closes its final slice, so some of its counters stay 0. */
  readonly #closed: number;
  /** The first slice of the last minute. */
  readonly #recent: number;

  constructor(run: GraphRun, now: Microseconds, duration: Microseconds) {
    this.#run = run;
    this.#end = Math.floor(now / run.slice);
    this.#closed = Math.min(this.#end, Math.ceil(duration / run.slice) - 1);
    this.#recent = Math.max(0, this.#closed - minute / run.slice);
  }

  /** Divides one series by another. The current value divides their sums, so that it weights slices correctly. */
  #ratio(numerator: ArrayLike<number>, denominator: (slice: number) => number): Metric {
    let numeratorSum = 0;
    let denominatorSum = 0;
    const series = Array.from({ length: this.#end }, (_, slice) => {
      if (slice >= this.#closed) return NaN;
      if (slice >= this.#recent)
        [numeratorSum, denominatorSum] = [numeratorSum + numerator[slice]!, denominatorSum + denominator(slice)];
      return denominator(slice) === 0 ? NaN : numerator[slice]! / denominator(slice);
    });
    return { series, current: denominatorSum === 0 ? NaN : numeratorSum / denominatorSum };
  }

  #perSecond(counts: Series): Metric {
    return this.#ratio(counts, () => this.#run.slice / seconds(1));
  }

  #percentiles({ p50, p99, recent }: CallTelemetry["latency"]): Pick<RequestMetrics, "p50" | "p99"> {
    return {
      p50: { series: Array.from(p50.slice(0, this.#end)), current: recent.p50 },
      p99: { series: Array.from(p99.slice(0, this.#end)), current: recent.p99 },
    };
  }

  #requests({
    requests,
    successes,
    failures,
  }: GraphRun["sources"][string]["series"]): Omit<RequestMetrics, "p50" | "p99"> {
    return {
      rate: this.#perSecond(requests),
      errorRate: this.#ratio(failures, (slice) => successes[slice]! + failures[slice]!),
    };
  }

  source(name: string): SourceMetrics {
    const { sources, calls, telemetry } = this.#run;
    const call = telemetry!.calls[calls.findIndex(({ path }) => path === `sources.${name}.calls`)]!;
    return { name, ...this.#requests(sources[name]!.series), ...this.#percentiles(call.latency) };
  }

  service(name: string, graph: ServiceGraph): ServiceMetrics {
    const { series, use } = this.#run.services[name]!;
    const { latency, instances } = this.#run.telemetry!.services[name]!;
    const zones = Object.keys(graph.zones ?? {});
    const { autoscaling } = graph.services[name]!;
    const running = Array.from(use.busy, (busy, slice) => busy - use.calling[slice]!);
    return {
      name,
      ...this.#requests(series),
      ...this.#percentiles(latency),
      utilization: this.#ratio(use.busy, (slice) => use.servers[slice]!),
      blocked: this.#ratio(use.calling, (slice) => use.servers[slice]!),
      queued: this.#ratio(use.waiting, () => 1),
      instances: instances.map((instance) => this.#instance(instance, zones)),
      ...(autoscaling !== undefined && {
        autoscaling: {
          cpu: this.#ratio(running, (slice) => use.servers[slice]!),
          up: this.#ratio(use.instances, () => 1),
          target: autoscaling.target,
          max: autoscaling.max,
        },
      }),
    };
  }

  #instance(instance: InstanceTelemetry, zones: readonly string[]): InstanceMetrics {
    const { name, state, inFlight, zone, completed, failed, latency } = instance;
    const errorRate = this.#ratio(failed, (slice) => completed[slice]!).current;
    const rate = this.#perSecond(completed).current;
    return { name, state, inFlight, zone: zones[zone], rate, errorRate, ...latency.recent };
  }

  calls(graph: ServiceGraph): readonly CallMetrics[] {
    return this.#run.telemetry!.calls.map((call, index) => {
      const { from, to, attempts, retries, timeouts, completed, failed, cacheHits, latency } = call;
      const totals = this.#run.calls[index]!;
      const hasCache = totals.cacheHits + totals.cacheMisses > 0;
      const credential = /^credentials\.(.+)\.issuer$/.exec(totals.path)?.[1];
      const holders = credential === undefined ? [] : listCredentialHolders(graph, credential);
      const rate = this.#perSecond(attempts).current;
      return {
        from: holders.length === 1 ? holders[0]! : from,
        isRenewal: credential !== undefined,
        to,
        rate,
        // A retry is counted before its backoff, so the last minute can include some that haven't been sent yet.
        retryRate: Math.min(rate, this.#perSecond(retries).current),
        timeoutRate: this.#perSecond(timeouts).current,
        errorRate: this.#ratio(failed, (slice) => completed[slice]!).current,
        p99: latency.recent.p99,
        ...(hasCache ? { cacheHitRate: this.#ratio(cacheHits, (slice) => completed[slice]!) } : {}),
      };
    });
  }
}
