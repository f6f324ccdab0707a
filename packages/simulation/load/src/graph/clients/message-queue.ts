import type { Microseconds } from "@fieldbook/kernel";
import { avalanche } from "@fieldbook/kernel";
import { GraphError } from "../check/graph-error.ts";
import type { MessageQueue as QueueDeclaration } from "../declaration.ts";
import type { QueueRecord } from "../graph-run.ts";
import { noFailure } from "../observation/request-stats.ts";
import type { Call } from "../records.ts";
import { origins } from "../records.ts";
import type { RequestContext } from "../request-context.ts";
import { copyContext } from "../request-context.ts";
import type { World } from "../world.ts";
import type { CallSite } from "./call-site.ts";

interface Message extends RequestContext {
  readonly key: number;
  readonly branch: number;
  readonly publishedAt: Microseconds;
  deliveries: number;
  next: Message | undefined;
}

/** A message takes about 200 bytes. */
const maxBacklog = 1_000_000;

const createTotals = () => ({
  published: 0,
  processed: 0,
  redelivered: 0,
  deadLettered: 0,
  rejected: 0,
  maxBacklog: 0,
  maxLag: 0,
});

/** The queue behind an async call. A message stays in the backlog until it's processed or dead-lettered. */
export class MessageQueue {
  readonly #world: World;
  readonly #site: CallSite;
  readonly #config: QueueDeclaration;
  readonly #send: (call: Call, branch: number) => void;
  /** Oldest first. */
  readonly #backlog = new Set<Message>();
  readonly #inFlight = new Map<Call, Message>();
  /** The linked list of messages that are ready for delivery. */
  #first: Message | undefined = undefined;
  #last: Message | undefined = undefined;
  #isDeliveryDue = false;
  #totals = createTotals();
  readonly #series: { readonly backlog: Float64Array; readonly lag: Float64Array };

  constructor(world: World, site: CallSite, slices: number, send: (call: Call, branch: number) => void) {
    this.#world = world;
    this.#site = site;
    this.#config = typeof site.config.async === "object" ? site.config.async : {};
    this.#send = send;
    this.#series = { backlog: new Float64Array(slices), lag: new Float64Array(slices) };
    site.to.onRotationChanged.push(() => this.#scheduleDelivery());
  }

  /** Adds a message, and returns false if the queue is full. */
  publish({ tenant, priority, item, shardKey, routeKey, weight, fields, key, branch }: Readonly<Call>): boolean {
    const totals = this.#totals;
    if (this.#backlog.size >= (this.#config.bound ?? Infinity)) {
      totals.rejected += 1;
      return false;
    }
    if (this.#backlog.size >= maxBacklog) {
      const text = `The backlog for ${this.#site.to.name} reached the limit of ${maxBacklog} messages.`;
      throw new GraphError([
        { path: `${this.#site.path}.async`, message: text, hint: "Add consumers, set `bound`, or shorten `duration`." },
      ]);
    }
    // The request's deadline doesn't apply, because its sender isn't waiting.
    const message: Message = {
      tenant,
      priority,
      item,
      shardKey,
      routeKey,
      weight,
      deadline: Infinity,
      isPoison: false,
      trace: 0,
      fields,
      key,
      branch,
      publishedAt: this.#world.now,
      deliveries: 0,
      next: undefined,
    };
    this.#backlog.add(message);
    totals.published += 1;
    totals.maxBacklog = Math.max(totals.maxBacklog, this.#backlog.size);
    this.#enqueue(message);
    return true;
  }

  #enqueue(message: Message): void {
    message.next = undefined;
    if (this.#first === undefined) this.#first = message;
    else this.#last!.next = message;
    this.#last = message;
    this.#scheduleDelivery();
  }

  get #canDeliver(): boolean {
    const { to } = this.#site;
    const limit = Math.min(this.#config.maxInFlight ?? Infinity, to.candidates(-1).length * to.serversPerInstance);
    return this.#first !== undefined && this.#inFlight.size < limit;
  }

  /** Delivers in a separate event, so that a consumer never runs in the middle of another state change. */
  #scheduleDelivery(): void {
    if (this.#isDeliveryDue || !this.#canDeliver) return;
    this.#isDeliveryDue = true;
    this.#world.scheduleCallback(this.#world.now, () => {
      while (this.#canDeliver) this.#deliver(this.#first!);
      this.#isDeliveryDue = false;
    });
  }

  #deliver(message: Message): void {
    this.#first = message.next;
    if (message.deliveries > 0) this.#totals.redelivered += 1;
    message.deliveries += 1;
    const call = this.#world.calls.take();
    copyContext(message, call);
    call.isPoison = false;
    call.origin = origins.delivery;
    call.source = undefined;
    call.parent = undefined;
    call.fromZone = -1;
    call.key = avalanche(message.key + message.deliveries);
    this.#inFlight.set(call, message);
    this.#send(call, message.branch);
  }

  deliveryEnded(call: Call, failure: number): void {
    const message = this.#inFlight.get(call)!;
    this.#inFlight.delete(call);
    const { redeliverAfter = 1_000_000, maxDeliveries = Infinity } = this.#config;
    if (failure !== noFailure && message.deliveries < maxDeliveries) {
      this.#world.scheduleCallback(this.#world.now + redeliverAfter, () => this.#enqueue(message));
    } else {
      this.#backlog.delete(message);
      this.#totals[failure === noFailure ? "processed" : "deadLettered"] += 1;
      this.#measureLag(message);
    }
    this.#scheduleDelivery();
  }

  #measureLag({ publishedAt }: Message): Microseconds {
    const lag = this.#world.now - publishedAt;
    this.#totals.maxLag = Math.max(this.#totals.maxLag, lag);
    return lag;
  }

  closeSlice(slice: number): void {
    const [oldest] = this.#backlog;
    this.#series.backlog[slice] = this.#backlog.size;
    this.#series.lag[slice] = oldest === undefined ? 0 : this.#measureLag(oldest);
  }

  /** Resets the totals at the end of the warm-up. */
  resetTotals(): void {
    this.#totals = { ...createTotals(), maxBacklog: this.#backlog.size };
  }

  record(): QueueRecord {
    const { path, from, to } = this.#site;
    return { path, from: from.name, to: to.name, ...this.#totals, backlog: this.#backlog.size, series: this.#series };
  }
}
