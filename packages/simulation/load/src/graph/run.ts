import type { Microseconds } from "@fieldbook/kernel";
import type { Action } from "./action.ts";
import type { BuiltGraph } from "./build-graph.ts";
import { buildGraph } from "./build-graph.ts";
import { GraphError } from "./check/graph-error.ts";
import type { CustomBackoff } from "./clients/custom-backoff.ts";
import type { ServiceGraph } from "./declaration.ts";
import type { GraphRun, ServiceRecord } from "./graph-run.ts";
import { findGrowingQueues, listBacklogWarnings } from "./growing-queues.ts";
import { listUnusedPartWarnings } from "./unused-parts.ts";
import { FailureTracer } from "./observation/failure-tracer.ts";
import { heatRows } from "./observation/latencies.ts";
import { noFailure } from "./observation/request-stats.ts";
import { Telemetry } from "./observation/telemetry.ts";
import { collectLoadWarnings } from "./offered-load.ts";
import { ScheduledActions } from "./scheduled-actions.ts";
import type { Service } from "./services/service.ts";
import { phases, RecordLimitError } from "./records.ts";
import type { Replay } from "./replay.ts";
import type { AttemptObserver } from "./served-attempt.ts";
import { Source } from "./sources/source.ts";
import { eventKinds, World } from "./world.ts";

export interface RunOptions {
  readonly slice: Microseconds;
  readonly actions?: readonly Action[] | undefined;
  readonly traceEvery: number;
  readonly warmUp?: Microseconds | undefined;
  readonly replay?: Replay;
  readonly ownBackoff?: CustomBackoff | undefined;
  readonly perInstance?: boolean | undefined;
  readonly telemetry?: boolean | undefined;
  readonly failureOrigins?: boolean | undefined;
  readonly onServed?: AttemptObserver | undefined;
}

/** A run of a validated graph that can be paused, acted on, and resumed. */
export class Run {
  readonly #graph: ServiceGraph;
  readonly #seed: number;
  readonly #slice: Microseconds;
  readonly #slices: number;
  readonly #warmUpSlices: number;
  readonly #world: World;
  readonly #built: BuiltGraph;
  readonly #scheduled: ScheduledActions;
  #closedSlices = 0;
  #sliceEndsAt: Microseconds = 0;
  #actionCount = 0;
  /** Whether an event has been dequeued and must be handled first when the run resumes. */
  #isStopped = false;

  constructor(graph: ServiceGraph, seed: number, options: RunOptions) {
    const { slice, traceEvery, warmUp = 0, replay, ownBackoff, actions = [], perInstance = false } = options;
    this.#graph = graph;
    this.#seed = seed;
    this.#slice = slice;
    this.#slices = Math.ceil(graph.duration / slice);
    this.#warmUpSlices = Math.ceil(warmUp / slice);
    this.#world = new World(seed, graph.duration, traceEvery, { replay, ownBackoff });
    if (options.telemetry === true) this.#world.telemetry = new Telemetry(this.#slices);
    if (options.failureOrigins === true) this.#world.failureTracer = new FailureTracer();
    this.#world.onServed = options.onServed;
    this.#scheduleSliceEnd();
    this.#scheduled = new ScheduledActions(this.#world);
    this.#built = buildGraph(graph, this.#world, this.#slices, perInstance);
    for (const source of this.#built.sources) source.start();
    for (const action of actions) this.act(action);
  }

  get now(): Microseconds {
    return this.#world.now;
  }

  /** Schedules an operator action, which must not be in the past. */
  act(action: Action): void {
    const id = (this.#graph.incidents ?? []).length + this.#actionCount;
    this.#actionCount += 1;
    this.#built.actions.schedule(action, id, (at, change) => this.#scheduled.schedule(at, change));
  }

  /** Runs up to a time, excluding events at exactly that time. */
  continueTo(until: Microseconds): void {
    const world = this.#world;
    this.#scheduled.schedule(until, () => undefined);
    try {
      while (this.#isStopped || world.advance()) {
        this.#isStopped = false;
        // Run these before anything else at this time, regardless of scheduling order.
        if (world.now === this.#sliceEndsAt) this.#endSlice();
        if (world.now >= until) {
          this.#isStopped = true;
          return;
        }
        if (world.now === this.#scheduled.next) this.#scheduled.run();
        this.#handle(world.code & 15, world.code >>> 4, world.data);
      }
    } catch (error) {
      throw error instanceof RecordLimitError ? this.#tooManyRequestsError(error) : error;
    }
  }

  /** Returns the results so far. Unfinished slices are empty, and the series fill in as the run continues. */
  snapshot(): GraphRun {
    return { ...this.#record(), warnings: [] };
  }

  run(warnings: readonly string[]): GraphRun {
    const world = this.#world;
    this.continueTo(Infinity);
    world.now = this.#graph.duration;
    this.#closeSlice();
    this.#checkTotals();
    const record = this.#record();
    return {
      ...record,
      warnings: [
        ...listUnusedPartWarnings(this.#graph),
        ...collectLoadWarnings(this.#graph, findGrowingQueues(record)),
        ...listBacklogWarnings(record),
        ...warnings,
      ],
    };
  }

  /** Builds the error for too many requests in progress, naming the service with the longest queue. */
  #tooManyRequestsError({ limit }: RecordLimitError): GraphError {
    const busiest = this.#built.services.toSorted((a, b) => b.use.waiting - a.use.waiting)[0]!;
    const at = (this.#world.now / 1_000_000).toFixed(1);
    return new GraphError([
      {
        path: `services.${busiest.name}.queue.bound`,
        message: `After ${at} s, ${limit} requests are in progress, and ${busiest.use.waiting} of them are queued at ${busiest.name}.`,
        hint: "Limit its queue, lower the load, or shorten `duration`.",
      },
    ]);
  }

  /** Dispatches an event. The most common kinds come first, which is measurably faster. */
  #handle(kind: number, generation: number, id: number): void {
    const { server, sources } = this.#built;
    if (kind === eventKinds.workEnds) {
      const attempt = this.#world.attempts.at(id);
      if (attempt.generation === generation) server.onWorkEnd(attempt);
    } else if (kind === eventKinds.requestIsDue) {
      sources[Source.indexFrom(id)]!.onRequestDue(id);
    } else if (kind <= eventKinds.attemptTimesOut) {
      this.#handleAttempt(kind, generation, id);
    } else if (kind <= eventKinds.waitTimesOut) {
      this.#handleCall(kind, generation, id);
    } else {
      this.#handleOther(kind, generation, id);
    }
  }

  #handleAttempt(kind: number, generation: number, id: number): void {
    const { caller, server } = this.#built;
    const attempt = this.#world.attempts.at(id);
    if (attempt.generation !== generation) return;
    if (kind === eventKinds.attemptArrives) server.arrive(attempt);
    else if (kind === eventKinds.responseArrives) caller.onResponse(attempt);
    else caller.onAttemptTimeout(attempt);
  }

  #handleCall(kind: number, generation: number, id: number): void {
    const { caller } = this.#built;
    const call = this.#world.calls.at(id);
    if (call.generation !== generation) return;
    if (kind === eventKinds.retryIsDue) caller.startAttempt(call);
    else if (kind === eventKinds.hedgeIsDue) caller.onHedgeDue(call);
    else if (kind === eventKinds.cacheResponds) caller.settle(call, noFailure);
    else caller.onWaitTimeout(call);
  }

  #handleOther(kind: number, generation: number, id: number): void {
    const { server, services, sources } = this.#built;
    if (kind === eventKinds.userReturns) return sources[id]!.onUserReturn(generation);
    if (kind === eventKinds.actionIsDue) return this.#world.runAction(id);
    if (kind === eventKinds.sliceEnds || kind === eventKinds.scheduledActionIsDue) return;
    const instance = services[Math.floor(id / 100_000)]!.instances[id % 100_000]!;
    if (instance.sharingEvent === generation) server.advanceSharing(instance);
  }

  #endSlice(): void {
    this.#closeSlice();
    this.#scheduleSliceEnd();
  }

  /** The last slice ends with the run. */
  #scheduleSliceEnd(): void {
    this.#sliceEndsAt = (this.#closedSlices + 1) * this.#slice;
    this.#world.schedule(this.#sliceEndsAt, eventKinds.sliceEnds, 0, 0);
  }

  #closeSlice(): void {
    const { now } = this.#world;
    for (const { stats } of this.#built.sources) stats.closeSlice();
    for (const service of this.#built.services) service.closeSlice(now);
    this.#world.telemetry?.closeSlice(this.#built.services, this.#built.sites);
    for (const queue of this.#built.caller.queues.values()) queue.closeSlice(this.#closedSlices);
    this.#closedSlices += 1;
    if (this.#closedSlices !== this.#warmUpSlices) return;
    for (const { stats } of this.#built.sources) stats.resetTotals();
    for (const { stats, use } of this.#built.services) {
      stats.resetTotals();
      use.resetTotals(now);
    }
    for (const site of this.#built.sites) site.resetStats();
    for (const queue of this.#built.caller.queues.values()) queue.resetTotals();
    this.#world.telemetry?.restart();
  }

  /**
   * Asserts that requests are conserved and that L = λW holds for each service as an identity of integrals (Little
   * 1961).
   */
  #checkTotals(): void {
    const { sources, services } = this.#built;
    const assertBalanced = (label: string, left: number, right: number): void => {
      // This is exact while the integrals are below 2^53. Above that, sums are rounded.
      if (Math.abs(left - right) > Math.max(0, 1e-12 * Math.abs(left) - 4)) {
        throw new Error(`The run's totals don't balance: ${label}: ${left} ≠ ${right}.`);
      }
    };
    const pending = this.#pendingBySource();
    for (const source of sources) {
      const counted = source.succeeded + source.failed + (pending.get(source) ?? 0);
      assertBalanced(`requests of ${source.name}`, source.requests, counted);
    }
    const inside = this.#insideByService();
    for (const service of services) {
      const { count, time } = inside.get(service) ?? { count: 0, time: 0 };
      const { use, name } = service;
      assertBalanced(`attempts in ${name}`, use.entered, use.left + count);
      assertBalanced(`attempts in ${name}, by its gauge`, use.inside, count);
      assertBalanced(`area = sum of times in ${name}`, use.insideArea, use.sojourns + time);
    }
  }

  #pendingBySource(): ReadonlyMap<unknown, number> {
    const pending = new Map<unknown, number>();
    for (const { source } of this.#world.calls.inUse()) {
      if (source !== undefined) pending.set(source, (pending.get(source) ?? 0) + 1);
    }
    return pending;
  }

  #insideByService(): ReadonlyMap<Service, { readonly count: number; readonly time: number }> {
    const inside = new Map<Service, { readonly count: number; readonly time: number }>();
    for (const { instance, phase, isCanceled, enteredAt } of this.#world.attempts.inUse()) {
      if (instance === undefined || isCanceled || phase === phases.inTransit || phase === phases.responded) continue;
      const { count, time } = inside.get(instance.service) ?? { count: 0, time: 0 };
      inside.set(instance.service, { count: count + 1, time: time + this.#graph.duration - enteredAt });
    }
    return inside;
  }

  #record(): Omit<GraphRun, "warnings"> {
    const { duration, name } = this.#graph;
    const world = this.#world;
    const { sources, services, sites, caller } = this.#built;
    return {
      name,
      seed: this.#seed,
      duration,
      slice: this.#slice,
      slices: this.#slices,
      warmUp: this.#warmUpSlices * this.#slice,
      heatRows,
      sources: Object.fromEntries(
        sources.map((source) => [
          source.name,
          { ...source.stats.record(), pending: source.requests - source.succeeded - source.failed },
        ]),
      ),
      services: Object.fromEntries(services.map((service) => [service.name, this.#buildServiceRecord(service)])),
      calls: sites.map((site) => site.record()),
      ...(caller.queues.size === 0 ? {} : { queues: [...caller.queues.values()].map((queue) => queue.record()) }),
      ...(world.failureTracer === undefined ? {} : { failureOrigins: world.failureTracer.record(sites) }),
      ...(world.telemetry === undefined ? {} : { telemetry: world.telemetry.record(services, sites) }),
      events: world.events,
      spans: world.tracing.spans,
      traceHash: world.traceHash(),
      handledEvents: world.handled,
    };
  }

  #buildServiceRecord(service: Service): ServiceRecord {
    const { stats, use, declaration } = service;
    const instances = service.instanceRecords();
    return {
      ...stats.record(),
      ...use.record(this.#graph.duration, declaration.costPerHour ?? 0),
      ...(instances === undefined ? {} : { instances }),
    };
  }
}
