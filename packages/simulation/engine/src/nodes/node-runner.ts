import type { Value } from "@fieldbook/check";
import { hashPlain, hashText } from "@fieldbook/kernel";
import type { Causes } from "../simulation/causes.ts";
import { NodeClock, trueClock } from "./clock.ts";
import type { PendingEvent } from "../simulation/event.ts";
import { EventKind, untracked } from "../simulation/event.ts";
import type { ArmedFault, FaultedNode, FaultedNodes } from "../faults/fault-driver.ts";
import { PoisonMessages } from "../faults/poison.ts";
import { DeterminismError } from "../determinism/guard.ts";
import type { Body } from "../network/message.ts";
import type { NodeCondition } from "./node-condition.ts";
import type { Cluster, Services } from "./simulated-host.ts";
import { SimulatedHost } from "./simulated-host.ts";
import { getDeclaredDurableFields, NodeProcess } from "./node-process.ts";
import type { HandledEvent, RunOptions } from "../simulation/run.ts";
import type { RunInput } from "../simulation/run-input.ts";
import { SimulationError } from "../simulation/simulation-error.ts";
import { TraceKind } from "../simulation/trace-kind.ts";
import { Watch } from "../simulation/watch.ts";
import { handlerErrorWording } from "../shrink/former-wordings.ts";
import { hashViolation } from "../properties/hash-violation.ts";
import { toFinding } from "../properties/violation.ts";
import type { Violation } from "../properties/violation.ts";

const defaultDiskLatency = 100;

type Process<State extends object, Requests extends Body, Replies extends Body, Config> = NodeProcess<
  State,
  Requests,
  Replies,
  Config
>;

/** Dispatches events to a run's nodes and applies faults to them. */
export class NodeRunner<
  State extends object,
  Requests extends Body,
  Replies extends Body,
  Config,
> implements FaultedNodes {
  readonly nodes: readonly Process<State, Requests, Replies, Config>[];
  readonly watch: Watch<State>;
  readonly #input: RunInput<State, Requests, Replies, Config>;
  readonly #services: Services<State>;
  readonly #hosts: readonly SimulatedHost<State>[];
  readonly #conditions: readonly NodeCondition[];
  /** Each node's state hash after its last event, if causes are tracked. Cleared by a crash. */
  readonly #hashes: (number | undefined)[] = [];
  /** Armed faults that have triggered and stopped their node. */
  readonly #stopped = new Set<number>();
  readonly poisons = new PoisonMessages();
  /** The node whose handler is running, for error messages. */
  #current = -1;
  readonly #recordViolation = (node: number, watcher: number, found: Violation | string): void => {
    const wording = watcher < 0 ? handlerErrorWording : this.#input.formerWording?.[watcher];
    this.#services.tracer.add(TraceKind.alarm, node, 0, 0, hashViolation(found, wording), toFinding(found).message);
  };

  constructor(
    input: RunInput<State, Requests, Replies, Config>,
    names: readonly string[],
    services: Services<State>,
    options: RunOptions,
  ) {
    this.#input = input;
    this.#services = services;
    this.watch = new Watch(input.watchers, input.lenient);
    const { node, config, clocks, correct, diskLatency = defaultDiskLatency } = input;
    const checked = options.checked === true ? new Set<number>() : undefined;
    const cluster: Cluster<State> = {
      nodes: names,
      watch: this.watch,
      diskLatency,
      isChecked: checked !== undefined,
      assertKnownType: (type) => this.#assertKnownType(type),
    };
    this.#hosts = names.map(
      (_, index) => new SimulatedHost(index, new NodeClock(clocks?.[index] ?? trueClock), cluster, services),
    );
    this.#conditions = this.#hosts.map(({ condition }) => condition);
    const oracle = correct && { ...correct, watch: this.watch };
    this.nodes = this.#hosts.map((host) => new NodeProcess(node, config, host, checked, oracle));
    if (checked !== undefined) this.#assertDurableFieldsExist();
  }

  #assertDurableFieldsExist(): void {
    const { node, config } = this.#input;
    const unknown = getDeclaredDurableFields(node, config).find(
      (field) => !this.nodes.some(({ state }) => field in state),
    );
    if (unknown !== undefined) throw new Error(`\`durable\` lists "${unknown}", which \`init\` doesn't return.`);
  }

  /** A type may be unknown to one version during an upgrade, but a type that no version handles is a typo. */
  #assertKnownType(type: string): void {
    const { errorsAreAlarms, node, next } = this.#input;
    const allHandlers = { ...node.on, ...next?.on };
    if (errorsAreAlarms !== true || type in allHandlers) return;
    throw new Error(
      `message type "${type}" has no handler in \`on\` (defined: ${Object.keys(allHandlers).join(", ")})`,
    );
  }

  /** Starts all nodes except absent ones. */
  start(): void {
    for (const node of this.nodes) {
      if (this.#input.absent?.includes(node.self)) {
        node.crash();
        continue;
      }
      this.#services.tracer.add(TraceKind.start, node.index, 0, 0, 0, "");
      this.#handle(node, "start", "", () => node.start());
    }
  }

  /** Delivers a message that no partition has blocked. */
  deliver(event: PendingEvent): void {
    const { a: from, b: to, id } = event;
    const node = this.nodes[to]!;
    if (!node.up) return this.#services.transport.drop(from, to, id, "receiver down");
    const condition = this.#conditions[to]!;
    if (condition.busy && this.#defer(event)) return;
    this.#services.tracer.add(TraceKind.deliver, from, to, id, 0, "");
    if (this.poisons.size > 0 && this.#crashIfPoisoned(node, event.body!)) return;
    const before = this.#begin(node, "message", "", event);
    if (condition.isSlow) condition.addWork(event.body!);
    if (condition.armed.length === 0) this.#receive(node, event);
    else this.#receiveArmed(node, condition, event);
    this.#end(node, condition, before);
  }

  /** Returns whether the message crashed the node. */
  #crashIfPoisoned(node: Process<State, Requests, Replies, Config>, body: Body): boolean {
    const poison = this.poisons.match(body);
    if (poison === undefined) return false;
    this.crash(node);
    this.#services.scheduler.scheduleAfter(poison.downtime, EventKind.fault, poison.fault, 1 + node.index);
    return true;
  }

  #receive(node: Process<State, Requests, Replies, Config>, event: PendingEvent): void {
    const message = { src: this.#services.endpoints[event.a]!, dest: node.self, body: event.body! };
    const wasExpected = node.receive(message, event.messageType);
    if (!wasExpected) this.#services.tracer.add(TraceKind.stale, node.index, 0, event.id, 0, message.body.type);
    else if (this.watch.active) this.watch.message = message;
  }

  /** Separate from `deliver`, where the closure would cost an allocation for every message. */
  #receiveArmed(node: Process<State, Requests, Replies, Config>, condition: NodeCondition, event: PendingEvent): void {
    this.#handleArmed(node, condition, () => this.#receive(node, event));
  }

  /** Handles a timer, a disk completion, or output from an external process. */
  wake(event: PendingEvent): void {
    const node = this.nodes[event.a]!;
    if (this.#conditions[event.a]!.busy && this.#defer(event)) return;
    if (event.kind === EventKind.wake) return this.#handle(node, "timer", "wake", () => node.onWake(), event);
    if (event.kind === EventKind.timer) {
      const timer = node.takeTimer(event.b);
      if (timer === undefined) return;
      this.#services.tracer.add(TraceKind.timer, event.a, 0, event.b, hashText(timer.name), timer.name);
      this.watch.event.timer = timer.name;
      return this.#handle(node, "timer", timer.name, () => node.onTimer(timer), event);
    }
    const operation = node.takeDisk(event.b);
    if (operation === undefined) return;
    this.#services.tracer.add(
      TraceKind.disk,
      event.a,
      0,
      event.b,
      hashText(operation.continuation),
      operation.continuation,
    );
    this.#handle(node, "disk", operation.continuation, () => node.onDisk(operation), event);
  }

  /** Whether the event must wait because the node is paused or busy. */
  #defer(event: PendingEvent): boolean {
    const node = event.kind === EventKind.deliver ? event.b : event.a;
    const condition = this.#conditions[node]!;
    if (!this.nodes[node]!.up) return false;
    if (condition.paused > 0) {
      condition.backlog.push(() => (event.kind === EventKind.deliver ? this.deliver(event) : this.wake(event)));
      return true;
    }
    if (condition.busyUntil <= this.#services.queue.now) return false;
    this.#services.queue.push(condition.busyUntil, event);
    return true;
  }

  /** Runs a handler, along with its fault handling and recording. */
  #handle(
    node: Process<State, Requests, Replies, Config>,
    kind: "start" | "timer" | "disk" | "operator",
    label: string,
    handler: () => void,
    event?: PendingEvent,
  ): void {
    const condition = this.#conditions[node.index]!;
    const before = this.#begin(node, kind, label, event);
    if (condition.armed.length === 0) handler();
    else this.#handleArmed(node, condition, handler);
    this.#end(node, condition, before);
  }

  /** Returns a hash of the state, if causes are tracked. */
  #begin(
    node: Process<State, Requests, Replies, Config>,
    kind: HandledEvent["kind"],
    label: string,
    event: PendingEvent | undefined,
  ): number {
    this.#current = node.index;
    const { causes } = this.#services;
    return causes === undefined ? 0 : this.#recordCause(causes, node, kind, label, event);
  }

  #recordCause(
    causes: Causes,
    node: Process<State, Requests, Replies, Config>,
    kind: HandledEvent["kind"],
    label: string,
    event: PendingEvent | undefined,
  ): number {
    const delivered = event?.kind === EventKind.deliver ? event : undefined;
    const { body } = delivered ?? {};
    const inner = delivered !== undefined && delivered.a === delivered.b;
    const { cause, key, copy } = event?.origin ?? untracked;
    const eventKind = body?.in_reply_to === undefined ? kind : "answer";
    causes.begin(node.index, this.#services.queue.now, eventKind, body ?? label, cause, key, copy, inner);
    if (this.#services.queue.now > causes.until) return 0;
    return this.#hashes[node.index] ?? hashPlain(node.state);
  }

  #end(node: Process<State, Requests, Replies, Config>, condition: NodeCondition, before: number): void {
    const { queue, causes, recorder } = this.#services;
    if (condition.isSlow) condition.finishEvent(queue.now);
    const event = causes?.current ?? -1;
    if (causes !== undefined) this.#recordChange(causes, node, before);
    if (recorder.active) recorder.recordHandled(node, queue.now, event);
    // Don't blame the node for an error in a watcher.
    this.#current = -1;
    if (!this.watch.active) return;
    if (node.up) this.#runWatchers(node, event);
    this.watch.resetEvent();
  }

  #recordChange(causes: Causes, node: Process<State, Requests, Replies, Config>, before: number): void {
    if (this.#services.queue.now > causes.until) return causes.end(false);
    const after = hashPlain(node.state);
    this.#hashes[node.index] = after;
    causes.end(after !== before);
  }

  /** Runs a handler while a write fault is armed. */
  #handleArmed(node: Process<State, Requests, Replies, Config>, condition: NodeCondition, handler: () => void): void {
    const before = node.durable();
    condition.outbox = [];
    handler();
    const { outbox } = condition;
    condition.outbox = undefined;
    const after = node.durable();
    const write = hashPlain(before) === hashPlain(after) ? undefined : condition.findArmedWrite();
    if (write === undefined || write.kind === "misdirected-write") {
      if (write !== undefined) {
        const field = Object.keys(after).find((name) => hashPlain(before[name]) !== hashPlain(after[name]))!;
        node.disk.misdirect(field, before, after, write.pick);
        condition.disarm(write.fault);
      }
      const delay = this.#pauseBeforeSend(outbox, condition);
      for (const [dest, body] of outbox) this.#hosts[node.index]!.post(dest, body, true, delay);
      return;
    }
    condition.disarm(write.fault);
    this.#stopped.add(write.fault);
    this.crash(node, ...condition.stateAfterCrash(write, before, after));
  }

  /** Applies any pause that is armed for this send and returns how long the messages are delayed. */
  #pauseBeforeSend(outbox: NonNullable<NodeCondition["outbox"]>, condition: NodeCondition): number {
    const pause = condition.findArmedPause(outbox);
    if (pause === undefined) return 0;
    condition.disarm(pause.fault);
    condition.paused += 1;
    this.#stopped.add(pause.fault);
    return pause.until - this.#services.queue.now;
  }

  #runWatchers(node: Process<State, Requests, Replies, Config>, event: number): void {
    this.watch.event.handled = this.#services.causes?.handled[event];
    const { now } = this.#services.queue;
    this.watch.event.clock = node.host.clock.timeOfDay(now);
    this.watch.check(node, this.nodes, now, this.#recordViolation);
  }

  /** Adds the node and time to a handler's error. Other errors are unchanged. */
  addContext(error: unknown): unknown {
    const node = this.nodes[this.#current];
    if (error instanceof SimulationError || node === undefined) return error;
    const reason = error instanceof Error ? error.message : String(error);
    const seconds = (this.#services.queue.now / 1_000_000).toFixed(6);
    return new SimulationError(`${node.self} (${this.#input.node.name}) at ${seconds} s: ${reason}`, { cause: error });
  }

  /** Reports an error in node code as a violation. Returns false for any other error. */
  reportNodeError(error: unknown): boolean {
    const node = this.nodes[this.#current];
    if (!(error instanceof SimulationError) || node === undefined) return false;
    if (error.cause instanceof DeterminismError) return false;
    this.watch.alarm = { watcher: -1, message: error.message, node: node.index, error };
    this.#recordViolation(node.index, -1, error.message);
    return true;
  }

  node(name: string): Process<State, Requests, Replies, Config> {
    return this.nodes[this.#services.endpoints.indexOf(name)]!;
  }

  crash(faulted: FaultedNode, durable?: Record<string, unknown>, description = ""): void {
    const node = this.nodes[faulted.index]!;
    if (!node.crash(durable)) return;
    this.#conditions[node.index]!.backlog.length = 0;
    this.#hashes[node.index] = undefined;
    this.#services.tracer.add(TraceKind.crash, node.index, 0, 0, 0, "");
    this.#services.causes?.record(node.index, this.#services.queue.now, "crash", description);
    this.#services.recorder.recordDown(node.index, this.#services.queue.now);
  }

  restart(faulted: FaultedNode, { wiped, next }: { readonly wiped: boolean; readonly next: boolean }): void {
    const node = this.nodes[faulted.index]!;
    if (wiped) node.wipe();
    if (next && this.#input.next !== undefined) node.upgrade(this.#input.next);
    if (!node.restart()) return;
    this.#conditions[node.index]!.busyUntil = 0;
    this.#hashes[node.index] = undefined;
    this.#services.tracer.add(TraceKind.restart, node.index, 0, 0, 0, "");
    this.#handle(node, "start", "", () => node.start());
  }

  pause({ index }: FaultedNode, change: 1 | -1): void {
    const condition = this.#conditions[index]!;
    condition.paused += change;
    if (condition.paused > 0) return;
    // Handle queued events immediately and in order, ahead of any new ones.
    for (const handle of condition.backlog.splice(0)) handle();
  }

  slow({ index }: FaultedNode, by: number, listField?: string): void {
    this.#conditions[index]!.slow(by, listField);
  }

  slowDisk({ index }: FaultedNode, by: number): void {
    this.#conditions[index]!.slowDisk += by;
  }

  arm({ index }: FaultedNode, armed: ArmedFault): void {
    this.#conditions[index]!.armed.push(armed);
  }

  disarm({ index }: FaultedNode, fault: number): void {
    this.#conditions[index]!.disarm(fault);
  }

  takeStopped(fault: number): boolean {
    return this.#stopped.delete(fault);
  }

  operator(faulted: FaultedNode, command: string, data: Value): void {
    const node = this.nodes[faulted.index]!;
    if (!node.up) return;
    const { paused, backlog } = this.#conditions[node.index]!;
    if (paused > 0) return void backlog.push(() => this.operator(faulted, command, data));
    this.#services.tracer.add(TraceKind.operator, node.index, 0, 0, hashPlain([command, data]), command);
    this.watch.command(node.self, command, data);
    this.#handle(node, "operator", command, () => node.onOperator(command, data));
  }
}
