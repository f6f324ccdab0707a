import type { EventQueue, KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { copyPlain, hashText } from "@fieldbook/kernel";
import { assertPlainData } from "../determinism/plain-data.ts";
import type { Body } from "../network/message.ts";
import type { Transport } from "../network/transport.ts";
import type { Causes } from "../simulation/causes.ts";
import type { PendingEvent } from "../simulation/event.ts";
import { EventKind } from "../simulation/event.ts";
import type { Recorder } from "../simulation/recorder.ts";
import type { Scheduler } from "../simulation/scheduler.ts";
import { TraceKind } from "../simulation/trace-kind.ts";
import type { Tracer } from "../simulation/tracer.ts";
import type { Watch } from "../simulation/watch.ts";
import type { NodeClock } from "./clock.ts";
import { NodeCondition } from "./node-condition.ts";
import type { NodeHost } from "./node-context.ts";

/** The simulation services that nodes depend on. */
export interface Services<State> {
  readonly random: KeyedRandom;
  readonly endpoints: readonly string[];
  readonly queue: EventQueue<PendingEvent>;
  readonly scheduler: Scheduler;
  readonly tracer: Tracer;
  readonly recorder: Recorder<State>;
  readonly causes: Causes | undefined;
  readonly transport: Transport;
}

/** The settings that all of a run's nodes share. */
export interface Cluster<State> {
  readonly nodes: readonly string[];
  readonly watch: Watch<State>;
  readonly diskLatency: Microseconds;
  /** Whether to validate each message in full, for better errors. */
  readonly isChecked: boolean;
  assertKnownType(type: string): void;
}

/** One node's machine in a simulation. A class rather than an object of closures, so that sends are inlined. */
export class SimulatedHost<State> implements NodeHost {
  readonly index: number;
  readonly self: string;
  readonly nodes: readonly string[];
  readonly clock: NodeClock;
  readonly random: KeyedRandom;
  readonly condition = new NodeCondition();
  readonly #cluster: Cluster<State>;
  readonly #services: Services<State>;

  constructor(index: number, clock: NodeClock, cluster: Cluster<State>, services: Services<State>) {
    this.index = index;
    this.self = cluster.nodes[index]!;
    this.nodes = cluster.nodes;
    this.clock = clock;
    this.random = services.random;
    this.#cluster = cluster;
    this.#services = services;
  }

  time(): Microseconds {
    return this.#services.queue.now;
  }

  send(dest: string, body: Body, isOwned: boolean): void {
    if (this.#cluster.isChecked) assertPlainData(body, body.type);
    const { outbox } = this.condition;
    if (outbox === undefined) this.post(dest, body, isOwned, 0);
    else outbox.push([dest, copyPlain(body, "A message")]);
  }

  /**
   * Sends a message without holding it in the outbox.
   *
   * @param delay The delay before the message leaves the node.
   */
  post(dest: string, body: Body, isOwned: boolean, delay: Microseconds): void {
    const { watch } = this.#cluster;
    const { condition } = this;
    if (watch.active) watch.event.sent.push({ src: this.self, dest, body });
    if (condition.isSlow) condition.addWork(body);
    this.#services.transport.send(this.index, dest, body, isOwned, condition.slowDisk + delay);
  }

  startTimer(id: number, delay: Microseconds): void {
    this.#services.scheduler.scheduleAfter(delay, EventKind.timer, this.index, id);
  }

  startDisk(id: number): void {
    this.#services.scheduler.scheduleAfter(
      this.#cluster.diskLatency + this.condition.slowDisk,
      EventKind.disk,
      this.index,
      id,
    );
  }

  log(text: string): void {
    this.#services.tracer.add(TraceKind.log, this.index, 0, 0, hashText(text), text);
    this.#services.causes?.log(text);
  }

  mark(label: string, reached: number, of: number): void {
    this.#services.recorder.mark(this.index, label, reached, of);
  }

  assertKnownType(type: string): void {
    this.#cluster.assertKnownType(type);
  }
}
