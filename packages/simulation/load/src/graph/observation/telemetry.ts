import type { Microseconds } from "@fieldbook/kernel";
import { percentile } from "@fieldbook/kernel/internal";
import type { CallSite } from "../clients/call-site.ts";
import type { Instance, Service } from "../services/service.ts";
import { starting } from "../services/service.ts";
import { noFailure } from "./request-stats.ts";
import type { CallTelemetry, InstanceTelemetry, Percentiles, RunTelemetry } from "./telemetry-record.ts";
import { recentSlices } from "./telemetry-record.ts";

/** Returns the nearest-rank p50 and p99. */
function computePercentiles(samples: readonly number[]): Percentiles["recent"] {
  const sorted = new Float64Array(samples).toSorted();
  return { p50: percentile(sorted, 50) ?? NaN, p99: percentile(sorted, 99) ?? NaN };
}

/** Responses per slice. Latency samples are only retained for the recent slices. */
class Responses {
  readonly completed: Float64Array;
  readonly failed: Float64Array;
  readonly #p50: Float64Array;
  readonly #p99: Float64Array;
  readonly #recent: (readonly number[])[] = [];
  #samples: number[] = [];

  constructor(slices: number) {
    this.completed = new Float64Array(slices);
    this.failed = new Float64Array(slices);
    this.#p50 = new Float64Array(slices).fill(NaN);
    this.#p99 = new Float64Array(slices).fill(NaN);
  }

  count(slice: number, failure: number): void {
    this.completed[slice]! += 1;
    if (failure !== noFailure) this.failed[slice]! += 1;
  }

  recordLatency(latency: Microseconds): void {
    this.#samples.push(latency);
  }

  closeSlice(slice: number): void {
    ({ p50: this.#p50[slice], p99: this.#p99[slice] } = computePercentiles(this.#samples));
    this.#recent.push(this.#samples);
    if (this.#recent.length > recentSlices) this.#recent.shift();
    this.#samples = [];
  }

  latency(): Percentiles {
    return { p50: this.#p50, p99: this.#p99, recent: computePercentiles(([] as number[]).concat(...this.#recent)) };
  }
}

/** A call site's responses, attempts, and cache hits per slice. */
class Calls extends Responses {
  readonly timeouts: Float64Array;
  readonly attempts: Float64Array;
  readonly retries: Float64Array;
  readonly cacheHits: Float64Array;
  #previous = { attempts: 0, retries: 0, cacheHits: 0 };

  constructor(slices: number) {
    super(slices);
    this.timeouts = new Float64Array(slices);
    this.attempts = new Float64Array(slices);
    this.retries = new Float64Array(slices);
    this.cacheHits = new Float64Array(slices);
  }

  /** Records how much the site's own counters grew in a slice. */
  readCounters(slice: number, { attempts, retries, cacheStats }: Readonly<CallSite>): void {
    const now = { attempts, retries, cacheHits: cacheStats.hits + cacheStats.staleHits };
    for (const name of ["attempts", "retries", "cacheHits"] as const)
      this[name][slice] = now[name] - this.#previous[name];
    this.#previous = now;
  }

  resetBaseline(): void {
    this.#previous = { attempts: 0, retries: 0, cacheHits: 0 };
  }
}

function getInstanceState({ isRetired, isUp, isDraining, downFor }: Readonly<Instance>): InstanceTelemetry["state"] {
  if (isRetired) return "removed";
  if (!isUp) return downFor.has(starting) ? "starting" : "down";
  return isDraining ? "draining" : "up";
}

/** Collects the metrics that an operator's dashboard needs. It only observes, so it can't change a run. */
export class Telemetry {
  readonly #slices: number;
  readonly #services: Responses[] = [];
  /** Indexed by service and instance. */
  readonly #instances: Responses[][] = [];
  readonly #calls: Calls[] = [];
  #slice = 0;

  constructor(slices: number) {
    this.#slices = slices;
  }

  #serviceStats({ index }: Readonly<Service>): Responses {
    return (this.#services[index] ??= new Responses(this.#slices));
  }

  #instanceStats({ service, number }: Readonly<Instance>): Responses {
    return ((this.#instances[service.index] ??= [])[number] ??= new Responses(this.#slices));
  }

  #siteStats({ index }: Readonly<CallSite>): Calls {
    return (this.#calls[index] ??= new Calls(this.#slices));
  }

  responded(instance: Readonly<Instance>, latency: Microseconds, failure: number): void {
    const responses = this.#instanceStats(instance);
    responses.count(this.#slice, failure);
    // Instant rejections would make an overloaded service look fast.
    if (latency === 0 && failure !== noFailure) return;
    responses.recordLatency(latency);
    this.#serviceStats(instance.service).recordLatency(latency);
  }

  callEnded(site: Readonly<CallSite>, latency: Microseconds, failure: number): void {
    const calls = this.#siteStats(site);
    calls.count(this.#slice, failure);
    calls.recordLatency(latency);
  }

  attemptTimedOut(site: Readonly<CallSite>): void {
    this.#siteStats(site).timeouts[this.#slice]! += 1;
  }

  closeSlice(services: readonly Service[], sites: readonly CallSite[]): void {
    const slice = this.#slice;
    for (const service of services) {
      this.#serviceStats(service).closeSlice(slice);
      for (const instance of service.instances) this.#instanceStats(instance).closeSlice(slice);
    }
    for (const site of sites) {
      this.#siteStats(site).closeSlice(slice);
      this.#siteStats(site).readCounters(slice, site);
    }
    this.#slice += 1;
  }

  /** Call this when the sites reset their counters at the end of the warm-up. */
  restart(): void {
    for (const calls of this.#calls) calls.resetBaseline();
  }

  record(services: readonly Service[], sites: readonly CallSite[]): RunTelemetry {
    return {
      services: Object.fromEntries(
        services.map((service) => [
          service.name,
          {
            latency: this.#serviceStats(service).latency(),
            instances: service.instances.map((instance) => this.#instanceRecord(instance)),
          },
        ]),
      ),
      calls: sites.map((site) => this.#callRecord(site)),
    };
  }

  #instanceRecord(instance: Readonly<Instance>): InstanceTelemetry {
    const responses = this.#instanceStats(instance);
    const { completed, failed } = responses;
    const { name, zone, inFlight } = instance;
    return { name, zone, state: getInstanceState(instance), inFlight, completed, failed, latency: responses.latency() };
  }

  #callRecord(site: Readonly<CallSite>): CallTelemetry {
    const calls = this.#siteStats(site);
    const { completed, failed, attempts, retries, timeouts, cacheHits } = calls;
    const endpoints = { from: site.from.name, to: site.to.name };
    return { ...endpoints, completed, failed, attempts, retries, timeouts, cacheHits, latency: calls.latency() };
  }
}
