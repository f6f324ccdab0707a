import type { Microseconds } from "@fieldbook/kernel";
import type { CapacityStep } from "../../capacity.ts";
import type { RetryLimit } from "../clients/retry-limit.ts";
import type { Autoscaling, Service as ServiceDeclaration } from "../declaration.ts";
import type { InstanceRecord } from "../graph-run.ts";
import { InstanceStats } from "../observation/instance-stats.ts";
import { RequestStats } from "../observation/request-stats.ts";
import { UtilizationStats } from "../observation/utilization-stats.ts";
import type { FieldCondition, RequestFields } from "../request-fields.ts";
import { matchesCondition } from "../request-fields.ts";
import type { AttemptQueue } from "./queue-disciplines.ts";
import { createQueue } from "./queue-disciplines.ts";

/** A service's runtime state. */
export class Service {
  readonly index: number;
  readonly name: string;
  readonly declaration: ServiceDeclaration;
  readonly stats: RequestStats;
  readonly use: UtilizationStats;
  readonly instances: Instance[] = [];
  readonly shedding: ServiceDeclaration["shedding"];
  readonly isSharing: boolean;
  /** The number of clients that have been created for this service, across all call sites. */
  clientCount = 0;
  /** Per instance. */
  readonly concurrency: number;
  /** The queue limit per instance. */
  bound: number;
  readonly holdsServer: boolean;
  readonly dropsExpired: boolean;
  readonly errorShare: number;
  /** Speed changes for all instances, in time order. */
  readonly speeds: readonly CapacityStep[];
  /** The indexes of the zones that instances are spread across. */
  readonly #zones: readonly number[];
  readonly #newStats: () => InstanceStats | undefined;
  #closedSlices = 0;
  /** Faults that apply to all instances, including any that an operator adds. */
  readonly onAdded = new Set<(instance: Instance) => void>();
  readonly onRotationChanged: (() => void)[] = [];
  /** The number of active incidents that disable retries to this service. */
  retryBlockCount = 0;
  /** An operator's limit on retries to this service. */
  retryLimit: RetryLimit | undefined = undefined;
  /** The fraction of attempts that an operator is shedding. */
  shed: { readonly share: number } | undefined = undefined;
  /** The metric that its autoscaler tracks, if it has one. */
  scalingMetric: NonNullable<Autoscaling["metric"]>;
  #rotation: readonly Instance[] = [];
  readonly #rotationByZone = new Map<number, readonly Instance[]>();
  /** The mean work per request in µs, excluding calls. */
  meanWork = 0;

  constructor(options: {
    readonly index: number;
    readonly name: string;
    readonly declaration: ServiceDeclaration;
    readonly zones: readonly number[];
    readonly speeds: readonly CapacityStep[];
    readonly slices: number;
    readonly perInstance: boolean;
  }) {
    const { declaration } = options;
    this.#newStats = () => {
      if (!options.perInstance) return undefined;
      const stats = new InstanceStats(options.slices);
      for (let slice = 0; slice < this.#closedSlices; slice += 1) stats.closeSlice();
      return stats;
    };
    this.index = options.index;
    this.name = options.name;
    this.declaration = declaration;
    this.stats = new RequestStats(options.slices);
    this.use = new UtilizationStats(options.slices);
    this.shedding = declaration.shedding;
    this.isSharing = declaration.concurrency === "processor-sharing";
    this.concurrency = declaration.concurrency === "processor-sharing" ? Infinity : declaration.concurrency;
    this.bound = declaration.queue?.bound ?? Infinity;
    this.holdsServer = declaration.holdsServer ?? true;
    this.dropsExpired = declaration.dropsExpired ?? false;
    this.speeds = options.speeds;
    this.scalingMetric = declaration.autoscaling?.metric ?? "workers";
    this.errorShare = declaration.errorShare ?? 0;
    this.#zones = options.zones;
    for (let number = 0; number < declaration.instances; number += 1) this.addInstance();
  }

  /** The number of servers per instance, for computing utilization. */
  get serversPerInstance(): number {
    return this.isSharing ? 1 : this.concurrency;
  }

  addInstance(): Instance {
    const number = this.instances.length;
    const zone = this.#zones.length === 0 ? -1 : this.#zones[number % this.#zones.length]!;
    const instance = new Instance(this, number, zone, this.#newStats());
    this.instances.push(instance);
    this.rotationChanged();
    return instance;
  }

  closeSlice(now: Microseconds): void {
    this.stats.closeSlice();
    this.use.closeSlice(now);
    this.#closedSlices += 1;
    for (const { stats } of this.instances) stats?.closeSlice();
  }

  /** Returns per-instance metrics, or `undefined` if they weren't requested. */
  instanceRecords(): readonly InstanceRecord[] | undefined {
    const records = this.instances.flatMap(({ stats, name, isInRotation }) =>
      stats === undefined ? [] : [{ name, ...stats.record(), isInRotation }],
    );
    return records.length === 0 ? undefined : records;
  }

  /** Rebuilds the rotation after an instance change. The utilization stats must already be at the current time. */
  rotationChanged(): void {
    this.#rotation = this.instances.filter((instance) => instance.isInRotation);
    this.#rotationByZone.clear();
    const up = this.instances.filter((instance) => instance.isUp).length;
    this.use.setCapacity(up, up * this.serversPerInstance);
    for (const listener of this.onRotationChanged) listener();
  }

  /** Returns the eligible instances for a caller in a zone (−1 for none), or all of them if none is up in that zone. */
  candidates(zone: number): readonly Instance[] {
    if (zone < 0) return this.#rotation;
    let local = this.#rotationByZone.get(zone);
    if (local === undefined) {
      local = this.#rotation.filter((instance) => instance.zone === zone);
      if (local.length === 0) local = this.#rotation;
      this.#rotationByZone.set(zone, local);
    }
    return local;
  }
}

/** The reason that an instance is down between a scale-out and its first request. */
export const starting = "starting";

/** A fault that only affects requests with certain field values. */
export interface ConditionalFault {
  readonly when: FieldCondition;
  readonly slowness: number;
  readonly errorRate: number;
}

/** One instance of a service. */
export class Instance {
  readonly service: Service;
  readonly queue: AttemptQueue;
  /** Only present if per-instance metrics were requested. */
  readonly stats: InstanceStats | undefined;
  /** Its zero-based index in the service. */
  readonly number: number;
  /** Its zone index, or −1 for none. */
  readonly zone: number;
  /** The version of the pending processor-sharing event. A newer one invalidates it. */
  sharingEvent = 0;

  /** The reasons that it's down. It's up if there are none. */
  readonly downFor = new Set<string>();
  /** Its health as load balancers see it, until a health check notices the latest change. */
  staleHealth: { readonly isUp: boolean } | undefined = undefined;
  /** Whether it's finishing its requests without taking new ones. */
  isDraining = false;
  /** Whether the autoscaler has removed it. */
  isRetired = false;

  busy = 0;
  waiting = 0;
  inFlight = 0;
  /** The multiplier on work times. */
  slowness = 1;
  /** Error rates from incidents and bugs, each applied independently. */
  errorRates: readonly number[] = [];
  conditionalFaults: readonly ConditionalFault[] = [];
  /** Whether it runs a rollout's new version, and its request and error counts since then. */
  isNew = false;
  newServed = 0;
  newErrors = 0;

  constructor(service: Service, number: number, zone: number, stats: InstanceStats | undefined) {
    this.stats = stats;
    this.service = service;
    this.queue = createQueue(service.declaration.queue?.order);
    this.number = number;
    this.zone = zone;
  }

  /** Returns the multiplier on a request's work times. */
  slownessFor(fields: RequestFields | undefined): number {
    let { slowness } = this;
    if (fields === undefined) return slowness;
    for (const fault of this.conditionalFaults) if (matchesCondition(fields, fault.when)) slowness *= fault.slowness;
    return slowness;
  }

  /** Returns the probability that a request escapes every injected error. */
  successRateFor(fields: RequestFields | undefined): number {
    let rate = 1 - this.service.errorShare;
    for (let index = 0; index < this.errorRates.length; index += 1) rate *= 1 - this.errorRates[index]!;
    if (fields === undefined) return rate;
    for (const fault of this.conditionalFaults) if (matchesCondition(fields, fault.when)) rate *= 1 - fault.errorRate;
    return rate;
  }

  get isUp(): boolean {
    return this.downFor.size === 0 && !this.isRetired;
  }

  /** Whether an attempt that arrives now would be served immediately. */
  get isFree(): boolean {
    return this.busy < this.service.concurrency && this.waiting === 0;
  }

  get isInRotation(): boolean {
    return (this.staleHealth?.isUp ?? this.isUp) && !this.isDraining && !this.isRetired;
  }

  /** A name such as "shop-2", numbered from 1. */
  get name(): string {
    return `${this.service.name}-${this.number + 1}`;
  }
}
