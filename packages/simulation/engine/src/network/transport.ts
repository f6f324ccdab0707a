import type { EventQueue, KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { copyPlain, hashText } from "@fieldbook/kernel";
import type { Causes } from "../simulation/causes.ts";
import type { Origin, PendingEvent } from "../simulation/event.ts";
import { EventKind, createLocalEvent, untracked } from "../simulation/event.ts";
import type { CopyLatencies, DeliverySchedule, Router } from "./delivery-schedule.ts";
import { endpointCode, toDeliveryKey } from "./delivery-schedule.ts";
import type { Partitions } from "../faults/partitions.ts";
import type { Body } from "./message.ts";
import type { Link, NetworkModel } from "./network.ts";
import { Network } from "./network.ts";
import type { PrioritySchedule } from "../simulation/priority-schedule.ts";
import { PriorityQueue } from "../simulation/priority-schedule.ts";
import type { MessageType } from "./message-type.ts";
import { MessageTypes } from "./message-type.ts";
import { SimulationError } from "../simulation/simulation-error.ts";
import { TraceKind } from "../simulation/trace-kind.ts";
import type { Tracer } from "../simulation/tracer.ts";
import type { NetworkConditions } from "./network-conditions.ts";

/** The character code of "1". */
const firstDigit = 49;

interface TransportHost {
  readonly queue: EventQueue<PendingEvent>;
  readonly partitions: Partitions;
  readonly conditions: NetworkConditions;
  readonly tracer: Tracer;
  readonly recording: boolean;
  describe(body: Body): string;
  /** The event being handled, if causes are tracked. */
  readonly causes: Causes | undefined;
  readonly recordsDeliveries: boolean;
}

function createMessageEvent(
  from: number,
  to: number,
  id: number,
  body: Body,
  messageType: number,
  origin: Origin,
): PendingEvent {
  return { kind: EventKind.deliver, a: from, b: to, id, body, messageType, origin };
}

/** Sends, schedules, delivers, and drops messages. */
export class Transport {
  readonly #host: TransportHost;
  readonly #nodes: number;
  readonly #endpoints: readonly string[];
  readonly #indexes: ReadonlyMap<string, number>;
  readonly #network: Network;
  readonly #fixedSchedule: DeliverySchedule | undefined;
  readonly #router: Router | undefined;
  readonly #isScripted: boolean;
  readonly #hasDeliverySchedule: boolean;
  /** Whether messages carry their origin. If not, they take the fast path while no link fault is active. */
  readonly #isTracked: boolean;
  /** After this time, scripted messages are no longer delayed or lost, because the network has healed. */
  readonly #faultFreeFrom: Microseconds;
  readonly #types = new MessageTypes();
  readonly #ordered: boolean;
  readonly #latest = new Map<number, Microseconds>();
  readonly #schedule: PrioritySchedule | undefined;
  readonly #waiting: PriorityQueue<PendingEvent> | undefined;
  readonly #recordedSchedule = new Map<number, Microseconds[]>();
  #isStepScheduled = false;
  #messages = 0;

  constructor(
    random: KeyedRandom,
    input: {
      readonly network: NetworkModel;
      readonly deliverySchedule?: DeliverySchedule;
      readonly route?: Router;
      readonly schedule?: PrioritySchedule;
      readonly recovery?: { readonly from: Microseconds };
    },
    nodes: number,
    endpoints: readonly string[],
    host: TransportHost,
  ) {
    this.#host = host;
    this.#nodes = nodes;
    this.#endpoints = endpoints;
    this.#indexes = new Map(endpoints.map((name, index) => [name, index]));
    this.#network = new Network(random, input.network, endpoints);
    this.#ordered = input.network.ordered;
    this.#fixedSchedule = input.deliverySchedule;
    this.#faultFreeFrom = input.recovery?.from ?? Infinity;
    this.#router = input.route;
    this.#isScripted = input.deliverySchedule !== undefined || input.route !== undefined;
    this.#hasDeliverySchedule = this.#isScripted || host.recordsDeliveries;
    this.#isTracked = this.#hasDeliverySchedule || input.schedule !== undefined;
    this.#schedule = input.schedule;
    this.#waiting = input.schedule === undefined ? undefined : new PriorityQueue(random, input.schedule);
  }

  /** The delivery schedule, if it's recorded. It doesn't include losses from partitions or crashes. */
  get deliverySchedule(): DeliverySchedule {
    return this.#recordedSchedule;
  }

  /** The number of messages sent, including duplicates. This is also the next message ID. */
  get sent(): number {
    return this.#messages;
  }

  /** The messages in flight, in the order they were sent. */
  get inFlight(): readonly PendingEvent[] {
    const pending = this.#host.queue.pending.filter(({ kind }) => kind === EventKind.deliver);
    return [...pending, ...(this.#waiting?.items ?? [])].toSorted((a, b) => a.id - b.id);
  }

  isPartitioned(from: number, to: number): boolean {
    return this.#host.partitions.isPartitioned(from, to);
  }

  #indexOf(name: string): number | undefined {
    // Most messages go to "n1" through "n9", and reading the digit is faster than a lookup.
    const digit = name.charCodeAt(1) - firstDigit;
    return this.#endpoints[digit] === name ? digit : this.#indexes.get(name);
  }

  /**
   * @param isOwned Whether the caller owns the top-level body object exclusively.
   * @param delay The delay before the message leaves the sender.
   */
  send(from: number, dest: string, body: Body, isOwned: boolean, delay: Microseconds): void {
    const host = this.#host;
    const to = this.#indexOf(dest);
    if (to === undefined) throw this.#unknownRecipient(from, dest, body);
    const id = this.#messages++;
    const messageType = this.#types.get(body.type);
    const content = isOwned ? body : messageType.copy(body);
    const hash = this.#seal(messageType, from, content);
    host.tracer.add(TraceKind.send, from, to, id, hash, host.recording ? host.describe(content) : "");
    if (this.#isTracked || from === to || !host.conditions.isFaultFree)
      this.#route(from, to, id, content, messageType.number, delay);
    else this.#routeDirectly(from, to, id, content, messageType.number, delay);
  }

  #unknownRecipient(from: number, dest: string, { type }: Body): SimulationError {
    return new SimulationError(`${this.#endpoints[from]!} sent "${type}" to "${dest}", which doesn't exist.`);
  }

  #route(from: number, to: number, id: number, body: Body, messageType: number, delay: Microseconds): void {
    const host = this.#host;
    const time = host.queue.now;
    // A node's message to itself arrives immediately and is never lost.
    if (from === to)
      return host.queue.push(time, createMessageEvent(from, to, id, body, messageType, this.#origin(-1, 0)));
    const link = this.#network.link(from, to);
    const k = link.count();
    const key = this.#hasDeliverySchedule
      ? toDeliveryKey(endpointCode(from, this.#nodes), endpointCode(to, this.#nodes), k)
      : -1;
    const event = createMessageEvent(from, to, id, body, messageType, this.#origin(key, 0));
    // Decide even if the link is partitioned, so that a partition doesn't change later messages' latencies.
    const arrivals = this.#arrivals(link, k, time + delay, event);
    if (host.recordsDeliveries)
      this.#recordedSchedule.set(key, this.#isScheduled() ? [] : arrivals.map((at) => at - time));
    if (host.partitions.isPartitioned(from, to)) return this.drop(from, to, id, "partition");
    if (arrivals.length === 0) return this.drop(from, to, id, "loss");
    this.#enqueue(arrivals[0]!, event);
    for (let copy = 1; copy < arrivals.length; copy += 1) this.#duplicate(arrivals[copy]!, copy, event);
  }

  /** The fast path of `#route`, which most messages take. It avoids allocating a list of arrivals. */
  #routeDirectly(from: number, to: number, id: number, body: Body, messageType: number, delay: Microseconds): void {
    const { queue, partitions } = this.#host;
    const link = this.#network.link(from, to);
    const k = link.count();
    const first = link.first(k, queue.now + delay);
    const second = first < 0 ? -1 : link.second(k, first);
    if (partitions.isPartitioned(from, to)) return this.drop(from, to, id, "partition");
    if (first < 0) return this.drop(from, to, id, "loss");
    const event = createMessageEvent(from, to, id, body, messageType, untracked);
    queue.push(first, event);
    if (second >= 0) this.#duplicate(second, 1, event);
  }

  /** Deep-copies the message's contents and returns their hash. */
  #seal(messageType: MessageType, from: number, body: Body): number {
    try {
      return messageType.seal(body);
    } catch (error) {
      const isCircular = error instanceof RangeError;
      const reason = isCircular ? "it contains itself, or is nested too deep" : (error as Error).message;
      throw new TypeError(`The message "${body.type}" of ${this.#endpoints[from]!}: ${reason}`, { cause: error });
    }
  }

  #duplicate(
    arrival: Microseconds,
    copy: number,
    { a: from, b: to, id: original, body, messageType, origin }: PendingEvent,
  ): void {
    const id = this.#messages++;
    const label = this.#host.recording ? this.#host.describe(body!) : "";
    this.#host.tracer.add(TraceKind.duplicate, from, to, id, original, label);
    const content = copyPlain(body!, body!.type);
    this.#enqueue(arrival, createMessageEvent(from, to, id, content, messageType, this.#origin(origin.key, copy)));
  }

  /** Returns the arrival times of a link's k-th message, which departs at `departure`. */
  #arrivals(link: Link, k: number, departure: Microseconds, event: PendingEvent): readonly Microseconds[] {
    const { a: from, b: to, body } = event;
    const { sentAt } = event.origin;
    const { conditions } = this.#host;
    const delays = sentAt < this.#faultFreeFrom ? this.#findScriptedLatencies(event) : undefined;
    const baseArrivals = delays === undefined ? link.decide(k, departure) : delays.map((delay) => sentAt + delay);
    // The link doesn't know about scripted arrival times, so it can't enforce ordering alone.
    const arrivals =
      delays === undefined && this.#isScripted ? this.#enforceOrder(from, to, baseArrivals) : baseArrivals;
    if (conditions.isFaultFree) return arrivals;
    const changed = conditions.apply(from, to, k, departure, arrivals, () => JSON.stringify(body).length);
    return conditions.reorders ? changed : this.#enforceOrder(from, to, changed);
  }

  #findScriptedLatencies({ a, b, body, origin: { key, sentAt } }: PendingEvent): CopyLatencies | undefined {
    return (
      this.#fixedSchedule?.get(key) ??
      this.#router?.({ key, from: this.#endpoints[a]!, to: this.#endpoints[b]!, body: body!, sentAt })
    );
  }

  /** On ordered links, only a reordering fault lets a message overtake another. */
  #enforceOrder(from: number, to: number, arrivals: readonly Microseconds[]): readonly Microseconds[] {
    if (!this.#ordered) return arrivals;
    const link = from * this.#endpoints.length + to;
    let latest = this.#latest.get(link) ?? 0;
    const result = arrivals.map((at) => {
      latest = Math.max(latest, at);
      return latest;
    });
    this.#latest.set(link, latest);
    return result;
  }

  #origin(key: number, copy: number): Origin {
    const { queue, causes } = this.#host;
    return this.#isTracked ? { key, copy, sentAt: queue.now, cause: causes?.current ?? -1 } : untracked;
  }

  /** Whether a priority schedule currently orders deliveries. */
  #isScheduled(): boolean {
    return this.#schedule !== undefined && this.#host.queue.now < this.#schedule.until;
  }

  #enqueue(arrival: Microseconds, event: PendingEvent): void {
    if (!this.#isScheduled()) {
      this.#host.queue.push(arrival, event);
      return;
    }
    this.#waiting!.push(event.a * this.#endpoints.length + event.b, event);
    this.#scheduleStep();
  }

  drop(from: number, to: number, id: number, reason: string): void {
    this.#host.tracer.add(TraceKind.drop, from, to, id, hashText(reason), reason);
  }

  /** Takes the highest-priority message and records its delivery time. */
  #next(accepts?: (message: PendingEvent) => boolean): PendingEvent | undefined {
    const event = this.#waiting!.pop(accepts);
    if (event !== undefined)
      this.#recordedSchedule.get(event.origin.key)?.push(this.#host.queue.now - event.origin.sentAt);
    return event;
  }

  /** Schedules the end of the priority schedule. */
  planSchedule(): void {
    if (this.#schedule !== undefined) this.#scheduleEvent(this.#schedule.until, EventKind.drain);
  }

  #scheduleStep(): void {
    if (this.#isStepScheduled || this.#waiting!.size === 0) return;
    this.#isStepScheduled = true;
    this.#scheduleEvent(this.#host.queue.now + this.#schedule!.step, EventKind.step);
  }

  #scheduleEvent(time: Microseconds, kind: EventKind): void {
    this.#host.queue.push(time, createLocalEvent(kind, 0, 0, untracked));
  }

  /** Delivers the highest-priority message, and any that would otherwise exceed the maximum delay. */
  step(deliver: (event: PendingEvent) => void): void {
    this.#isStepScheduled = false;
    const { step, within } = this.#schedule!;
    const latest = this.#host.queue.now + step - (within ?? Infinity);
    const isDue = ({ origin }: PendingEvent): boolean => origin.sentAt < latest;
    let event = this.#next();
    while (event !== undefined) {
      deliver(event);
      event = within === undefined ? undefined : this.#next(isDue);
    }
    this.#scheduleStep();
  }

  /** Ends the priority schedule by delivering all queued messages in priority order. */
  drain(): void {
    for (let event = this.#next(); event !== undefined; event = this.#next()) {
      this.#host.queue.push(this.#host.queue.now, event);
    }
  }
}
