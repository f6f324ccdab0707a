import type { Microseconds, TraceEntry } from "@fieldbook/kernel";
import { EventQueue, hashPlain, keyedRandom, milliseconds, Trace } from "@fieldbook/kernel";
import { Causes } from "./causes.ts";
import { Clients } from "../clients/clients.ts";
import type { PendingEvent } from "./event.ts";
import { EventKind } from "./event.ts";
import { findLeader } from "../faults/targets.ts";
import { Partitions } from "../faults/partitions.ts";
import { FaultDriver } from "../faults/fault-driver.ts";
import { validateFault } from "../faults/fault-problem.ts";
import { Transport } from "../network/transport.ts";
import { assertPlainData } from "../determinism/plain-data.ts";
import type { Body } from "../network/message.ts";
import { NodeRunner } from "../nodes/node-runner.ts";
import { Recorder } from "./recorder.ts";
import type { Run, RunOptions } from "./run.ts";
import type { RunInput } from "./run-input.ts";
import { SimulationError } from "./simulation-error.ts";
import { mostAtOnce, createLivelockError } from "./livelock.ts";
import { TraceKind } from "./trace-kind.ts";
import { Tracer } from "./tracer.ts";
import { Scheduler } from "./scheduler.ts";
import { NetworkConditions } from "../network/network-conditions.ts";
import { describeDivergence, describeStall } from "./recovery-failure.ts";

const defaultMaxEvents = 1_000_000;

/** The time limit for draining in-flight messages, and any they trigger, at the end of a run. */
const maxDrainTime = milliseconds(2_000);

/** The event loop for one run. */
export class Simulation<State extends object, Requests extends Body, Replies extends Body, Config> {
  readonly #input: RunInput<State, Requests, Replies, Config>;
  readonly #queue = new EventQueue<PendingEvent>();
  readonly #trace: Trace;
  readonly #tracer: Tracer;
  readonly #scheduler: Scheduler;
  readonly #transport: Transport;
  readonly #partitions: Partitions;
  readonly #faults: FaultDriver;
  readonly #endpoints: readonly string[];
  readonly #nodes: NodeRunner<State, Requests, Replies, Config>;
  readonly #clients: Clients<Requests, Replies>;
  readonly #recorder: Recorder<State>;
  readonly #causes: Causes | undefined;
  #events = 0;
  /** The time of the last livelock check, and the event count at which the next one is due. */
  #lastCheckAt: Microseconds = -1;
  #nextCheck = mostAtOnce;
  #recoveredAt: Microseconds = -1;
  /** The trace position before the end-of-run entries. */
  #beforeEnd: Trace["mark"] = [0, 0, 0];
  #recovered: Run["recovered"];
  #isDraining = false;
  #undelivered: readonly PendingEvent[] = [];

  constructor(input: RunInput<State, Requests, Replies, Config>, seed: number, options: RunOptions) {
    const random = keyedRandom(seed);
    const names = Array.from({ length: input.nodes }, (_, index) => `n${index + 1}`);
    const clients = Array.from({ length: input.workload.clients }, (_, index) => `c${index + 1}`);
    this.#input = input;
    this.#trace = new Trace({ recorded: options.record ?? false });
    this.#endpoints = [...names, ...clients];
    this.#causes = options.causes === true ? new Causes(options.changesUntil) : undefined;
    const tracer = new Tracer(this.#trace, this.#queue);
    const scheduler = new Scheduler(this.#queue, this.#causes);
    this.#tracer = tracer;
    this.#scheduler = scheduler;
    this.#recorder = new Recorder<State>(input.node.view, options, tracer);
    const partitions = new Partitions(names, this.#endpoints);
    this.#partitions = partitions;
    const conditions = new NetworkConditions(random, this.#endpoints);
    this.#transport = new Transport(random, input, names.length, this.#endpoints, {
      queue: this.#queue,
      partitions,
      conditions,
      tracer,
      recording: this.#recorder.recording,
      describe: options.look?.message ?? ((body) => this.#label(body)),
      causes: this.#causes,
      recordsDeliveries: options.deliverySchedule === true || options.causes === true,
    });
    this.#nodes = new NodeRunner(
      input,
      names,
      {
        random,
        endpoints: this.#endpoints,
        queue: this.#queue,
        recorder: this.#recorder,
        causes: this.#causes,
        transport: this.#transport,
        scheduler,
        tracer,
      },
      options,
    );
    this.#clients = new Clients(input, random, {
      names: clients,
      time: () => this.#queue.now,
      scheduleCall: (client, at, failedCall = 0) =>
        scheduler.scheduleAfter(at - this.#queue.now, EventKind.call, client, failedCall),
      timeout: (client, operation) =>
        scheduler.scheduleAfter(input.workload.timeout, EventKind.timeout, client, operation),
      send: (client, node, body) =>
        this.#transport.send(names.length + client, names[node] ?? `n${node + 1}`, body, true, 0),
      trace: (kind, client, operation, content) => tracer.add(kind, names.length + client, 0, operation, content, ""),
    });
    this.#faults = new FaultDriver(input.faults, this.#nodes, {
      partitions,
      conditions,
      time: () => this.#queue.now,
      leader: () => findLeader(this.#nodes.nodes, input.leads ?? (() => 0)),
      at: (time, fault, step) => scheduler.scheduleAfter(time - this.#queue.now, EventKind.fault, fault, step),
    });
  }

  run(): Run {
    const { faults, until, maxEvents = defaultMaxEvents } = this.#input;
    const names = this.#nodes.nodes.map(({ self }) => self);
    for (const [index, fault] of faults.entries()) {
      const problem = validateFault(fault, names, this.#endpoints, this.#input.leads !== undefined);
      if (problem !== undefined) throw new SimulationError(`Fault ${index} (${fault.kind}): ${problem}`);
    }
    return this.#finish(() => {
      this.#start();
      return this.#runUntil(Math.min(until, Number.MAX_SAFE_INTEGER), maxEvents);
    });
  }

  #runUntil(until: Microseconds, maxEvents: number): Run["ended"] {
    const hasProcesses = this.#input.outside !== undefined;
    for (;;) {
      if (hasProcesses) this.#pollProcesses(until);
      const stop = this.#stopReason(until, maxEvents);
      if (stop !== undefined) return stop;
      this.#next();
    }
  }

  /**
   * Resumes a finished run until in-flight messages, and any they trigger, have arrived. Clients make no new calls.
   *
   * @returns The extended run, or undefined if nothing was in flight.
   */
  drain({ ended }: Run): Run | undefined {
    let undelivered = this.#transport.inFlight;
    if (undelivered.length === 0 || ended === "alarm" || ended === "events") return undefined;
    this.#trace.backTo(this.#beforeEnd);
    const latest = this.#queue.now + maxDrainTime;
    this.#isDraining = true;
    return this.#finish(() => {
      while (undelivered.length > 0 && this.#queue.nextTime <= latest && this.#nodes.watch.alarm === undefined) {
        const { sent } = this.#transport;
        this.#next();
        const inFlight = new Set(this.#transport.inFlight);
        const hasArrived = undelivered.some((message) => !inFlight.has(message));
        if (hasArrived)
          undelivered = [...inFlight].filter((message) => undelivered.includes(message) || message.id >= sent);
      }
      this.#undelivered = undelivered;
      return this.#nodes.watch.alarm === undefined ? ended : "alarm";
    });
  }

  /** Lets external processes send before the next event. */
  #pollProcesses(until: Microseconds): void {
    if (this.#clients.done || this.#nodes.watch.alarm !== undefined) return;
    const output = this.#input.outside!.next(this.#queue.now, Math.min(this.#queue.nextTime, until));
    if (output !== undefined)
      this.#scheduler.scheduleAfter(output.at - this.#queue.now, EventKind.wake, output.node, 0);
  }

  #next(): void {
    this.#events += 1;
    const event = this.#queue.pop()!;
    // Most events are messages, so keep the other kinds from using up the compiler's inlining budget.
    if (event.kind === EventKind.deliver) this.#deliver(event);
    else this.#dispatch(event);
    if (this.#events === this.#nextCheck) this.#assertTimeAdvances(event);
  }

  /** Stops livelocks early. A zero-delay timer loop would otherwise use up the event limit in every run. */
  #assertTimeAdvances(event: PendingEvent): void {
    const { now } = this.#queue;
    this.#nextCheck += mostAtOnce;
    if (now !== this.#lastCheckAt) {
      this.#lastCheckAt = now;
      return;
    }
    throw createLivelockError(now, event, this.#endpoints);
  }

  #start(): void {
    this.#faults.plan();
    this.#transport.planSchedule();
    this.#nodes.start();
    this.#clients.start();
  }

  /** Returns the reason to stop before the next event, or undefined to continue. */
  #stopReason(until: Microseconds, maxEvents: number): Run["ended"] | undefined {
    if (this.#nodes.watch.alarm !== undefined) return "alarm";
    const reason = this.#clients.done ? this.#stopAfterClients() : undefined;
    if (reason !== undefined) return reason;
    if (this.#queue.nextTime > until) return this.#queue.size === 0 ? "quiescent" : "until";
    return this.#events === maxEvents ? "events" : undefined;
  }

  #stopAfterClients(): Run["ended"] | undefined {
    const { recovery, outliveClients } = this.#input;
    if (recovery !== undefined) return this.#hasRecovered() ? "settled" : undefined;
    return outliveClients === true || this.#queue.size === 0 ? undefined : "clients-done";
  }

  /** Called once the clients are done. */
  #hasRecovered(): boolean {
    const { from, core, settled } = this.#input.recovery!;
    if (this.#recoveredAt >= 0) return true;
    // With no pending events, the nodes won't change before the faults end.
    if (this.#queue.now < from && this.#queue.size > 0) return false;
    const { nodes } = this.#nodes;
    const isCore = ({ self }: { readonly self: string }): boolean => core.includes(self);
    if (settled !== undefined && !settled(nodes.filter(isCore), nodes)) return false;
    this.#recoveredAt = Math.max(from, this.#queue.now);
    this.#tracer.add(TraceKind.settled, -1, 0, 0, 0, "");
    return true;
  }

  /** @param advance Advances the run and returns the reason it stopped. */
  #finish(advance: () => Run["ended"]): Run {
    const ended = this.#catchingErrors(advance);
    const endedAt = this.#queue.now;
    const { recovery } = this.#input;
    const { alarm, brokenStep } = this.#nodes.watch;
    // Converging after the deadline doesn't count as recovery.
    if (recovery !== undefined && ended !== "alarm") this.#recovered ??= this.#recovery(recovery.from);
    this.#beforeEnd = this.#trace.mark;
    for (const node of this.#nodes.nodes) this.#tracer.add(TraceKind.end, node.index, 0, 0, hashState(node), ended);
    const trace = this.#trace;
    let lines: readonly TraceEntry[] | undefined;
    return {
      history: this.#clients.history(),
      traceHash: this.#trace.digest(),
      events: this.#events,
      endedAt,
      ended,
      alarm,
      brokenStep,
      ...(this.#recovered === undefined || ended === "alarm" ? {} : { recovered: this.#recovered }),
      underWay: this.#undelivered.map(
        ({ a, b, body }) => `“${body!.type}” from ${this.#endpoints[a]} to ${this.#endpoints[b]}`,
      ),
      marks: this.#recorder.marks,
      endpoints: this.#endpoints,
      faults: this.#faults.faults,
      nodes: this.#nodes.nodes.map(({ self, up, state }) => ({ name: self, up, state })),
      // Built lazily, because creating the entry objects takes longer than the run itself.
      get trace() {
        lines ??= [...trace.entries()];
        return lines;
      },
      states: this.#recorder.states,
      deliverySchedule: this.#transport.deliverySchedule,
      handled: this.#causes?.handled ?? [],
      situations: this.#recorder.situations,
    };
  }

  #catchingErrors(advance: () => Run["ended"]): Run["ended"] {
    try {
      return advance();
    } catch (error) {
      const wrapped = this.#nodes.addContext(error);
      if (!this.#input.errorsAreAlarms || !this.#nodes.reportNodeError(wrapped)) throw wrapped;
      return "alarm";
    }
  }

  #recovery(from: Microseconds): NonNullable<Run["recovered"]> {
    if (this.#recoveredAt >= 0) return { reached: true, at: this.#recoveredAt - from, missing: "" };
    const waiting = this.#clients.listUnanswered();
    const { until } = this.#input;
    const violation =
      waiting.length > 0
        ? describeStall(
            until - Math.max(from, this.#clients.waitingSince()),
            waiting,
            this.#clients.lastErrors(),
            this.#listReachableNodes(),
          )
        : describeDivergence(until - from, this.#listViews());
    return { reached: false, at: Infinity, missing: violation.message, violation };
  }

  /** Lists the nodes that clients could have reached. */
  #listReachableNodes(): readonly string[] {
    const { core } = this.#input.recovery!;
    const up = this.#nodes.nodes.filter(({ self, up: isUp }) => isUp && core.includes(self));
    const allConnected = up.every((item) =>
      up.every((other) => !this.#partitions.isPartitioned(item.index, other.index)),
    );
    return allConnected ? up.map(({ self }) => self) : [];
  }

  /** Lists the views of the core nodes, if they have one. */
  #listViews(): readonly (readonly [node: string, view: string])[] {
    const { node, recovery } = this.#input;
    if (node.view === undefined) return [];
    const core = this.#nodes.nodes.filter(({ self }) => recovery!.core.includes(self));
    return core.map(({ self, state }) => [self, node.view!(state)]);
  }

  #dispatch(event: PendingEvent): void {
    switch (event.kind) {
      case EventKind.deliver:
        return this.#deliver(event);
      case EventKind.timer:
      case EventKind.disk:
      case EventKind.wake:
        return this.#nodes.wake(event);
      case EventKind.fault:
        return this.#fault(event.a, event.b);
      case EventKind.call:
        if (this.#isDraining) return;
        this.#causes?.begin(this.#nodes.nodes.length + event.a, this.#queue.now, "call", "", event.origin.cause, -1, 0);
        if (event.b === 0) this.#clients.call(event.a, this.#events);
        else this.#clients.retry(event.a, event.b);
        return this.#causes?.end(true);
      case EventKind.timeout:
        this.#causes?.begin(
          this.#nodes.nodes.length + event.a,
          this.#queue.now,
          "timeout",
          "",
          event.origin.cause,
          -1,
          0,
        );
        this.#clients.handleTimeout(event.a, event.b);
        return this.#causes?.end(true);
      case EventKind.step:
        this.#transport.step((next) => this.#deliver(next));
        return;
      case EventKind.drain:
        return this.#transport.drain();
    }
  }

  #fault(index: number, step: number): void {
    if (!this.#faults.isReady(index, step)) return;
    const fault = this.#faults.faults[index]!;
    const node = this.#faults.getNodeIndex(index);
    const content = step === 0 ? hashPlain(fault) : 0;
    if (fault.kind !== "crash" && fault.kind !== "wipe") {
      if (step === 0) this.#tracer.add(TraceKind.cut, index, node, 0, content, fault.kind);
      if (step < 0) this.#tracer.add(TraceKind.heal, index, node, 0, content, fault.kind);
    }
    this.#faults.step(index, step);
  }

  #label(body: Body): string {
    // Errors aren't among a node's message types, so never pass one to its `describe`.
    return body.type === "error" ? "error" : (this.#input.node.describe?.(body as Requests) ?? body.type);
  }

  #deliver(event: PendingEvent): void {
    const { a: from, b: to, id } = event;
    if (this.#transport.isPartitioned(from, to)) return this.#transport.drop(from, to, id, "partition");
    if (to < this.#nodes.nodes.length) this.#nodes.deliver(event);
    else this.#deliverToClient(event, event.body!);
  }

  #deliverToClient(event: PendingEvent, body: Body): void {
    const { a: from, b: to, id, origin } = event;
    this.#tracer.add(TraceKind.deliver, from, to, id, 0, "");
    this.#causes?.begin(to, this.#queue.now, "return", body, origin.cause, origin.key, origin.copy);
    const wasExpected = this.#clients.receive(to - this.#nodes.nodes.length, body, this.#events);
    if (!wasExpected) this.#tracer.add(TraceKind.stale, to, 0, id, 0, body.type);
    this.#causes?.end(wasExpected);
  }
}

function hashState({ self, state }: { readonly self: string; readonly state: object }): number {
  try {
    return hashPlain(state);
  } catch (error) {
    // Only search for the invalid value's path after a failure.
    assertPlainData(state, `${self}: state`);
    throw error;
  }
}
