import type { Microseconds } from "@fieldbook/kernel";
import type { Cache } from "./clients/cache.ts";
import type { CallSite } from "./clients/call-site.ts";
import type { Client, WaitingCall } from "./clients/client.ts";
import { noFailure } from "./observation/request-stats.ts";
import type { QueuedAttempt } from "./services/queue-disciplines.ts";
import type { Instance } from "./services/service.ts";
import type { RequestContext } from "./request-context.ts";
import type { RequestFields } from "./request-fields.ts";

/** Sends requests and is notified of each result. */
interface Sender {
  onSettled(call: Readonly<Call>, failure: number): void;
}

/** The reason for a call. */
export const origins = { source: 0, step: 1, refresh: 2, renewal: 3, lookup: 4, delivery: 5 } as const;

/**
 * One logical call, including all of its attempts. Records are pooled to keep memory flat. Events and children refer to
 * a record by ID and generation, and anything addressed to an earlier generation is ignored.
 */
export class Call implements RequestContext {
  readonly id: number;
  generation = 0;
  nextFree: this | undefined = undefined;
  site!: CallSite;
  client!: Client;
  origin = 0;
  /** The key for its random draws. */
  key = 0;
  source: Sender | undefined = undefined;
  /** For a source's request, its zero-based index in that source. */
  request = 0;
  /** The user's index in a closed source. */
  user = 0;
  /** For a source's request, the sender's index in the source's population. */
  member = 0;
  /** The caller's zone index, or −1 for none. */
  fromZone = -1;
  parent: Attempt | undefined = undefined;
  parentGeneration = 0;
  parentStep = 0;
  /** The scheduled start. For a source's request, this applies even if it couldn't be sent then. */
  dueAt: Microseconds = 0;
  attempts = 0;
  /** The outstanding attempts. The second is a hedge. */
  first: Attempt | undefined = undefined;
  second: Attempt | undefined = undefined;
  holdsConnection = false;
  /** Whether it's waiting for a connection or for another call to fill the cache. */
  isWaiting = false;
  waitsUntil: Microseconds = Infinity;
  isHedged = false;
  isDegraded = false;
  lastFailure = noFailure;
  lastDelay: Microseconds = 0;
  /** Whether other calls are waiting for this one to fill a cache entry. */
  fills = false;
  /** The cache that stores its response. */
  cache: Cache | undefined = undefined;
  /** For a lookup on a cache server, the call that's waiting for it. */
  lookupFor: Call | undefined = undefined;
  /** Its index among the calls of a fan-out. */
  branch = 0;
  /** Where its last failure began, as encoded by `FailureTracer`, or −1. */
  blame = -1;
  next: WaitingCall | undefined = undefined;
  span = 0;

  tenant = 0;
  priority = 0;
  item = 0;
  shardKey = 0;
  routeKey = 0;
  deadline: Microseconds = Infinity;
  weight = 1;
  isPoison = false;
  trace = 0;
  fields: RequestFields | undefined = undefined;

  constructor(id: number) {
    this.id = id;
  }
}

export const phases = { inTransit: 0, waiting: 1, working: 2, calling: 3, responded: 4 } as const;

/** Reports whether an attempt is at its instance. */
export const isInside = (phase: number): boolean =>
  phase === phases.waiting || phase === phases.working || phase === phases.calling;

/** One attempt of a call, from when it's sent until it gets a response or is lost. */
export class Attempt implements RequestContext {
  readonly id: number;
  generation = 0;
  nextFree: this | undefined = undefined;
  site!: CallSite;
  /** Its call, or `undefined` once the caller has stopped waiting. */
  call: Call | undefined = undefined;
  request = 0;
  /** Its number within the call, starting at 1. */
  number = 0;
  key = 0;
  sentAt: Microseconds = 0;
  instance: Instance | undefined = undefined;
  /** The caller's zone index, or −1 for none. */
  fromZone = -1;
  isLost = false;

  phase = 0;
  enteredAt: Microseconds = 0;
  queuedAt: Microseconds = 0;
  startedAt: Microseconds = 0;
  step = 0;
  /** How many of the current step's calls are outstanding, and how many more responses are needed. */
  outstanding = 0;
  needed = 0;
  failure = noFailure;
  isDegraded = false;
  isCanceled = false;
  /** Where the failure of one of its calls began, and its calls in progress. Only `FailureTracer` sets them. */
  blame = -1;
  children: Call[] | undefined = undefined;
  next: QueuedAttempt | undefined = undefined;
  span = 0;
  /** The span of its call, which may end before the attempt does. */
  callSpan = 0;

  tenant = 0;
  priority = 0;
  item = 0;
  shardKey = 0;
  routeKey = 0;
  deadline: Microseconds = Infinity;
  weight = 1;
  isPoison = false;
  trace = 0;
  fields: RequestFields | undefined = undefined;

  constructor(id: number) {
    this.id = id;
  }
}

/** Generations use 27 bits, which leaves room for the event kind in an event code. */
const generationMask = 0x7ff_ffff;

/** The maximum number of live records of one kind. Each takes about 300 bytes. */
const maxRecords = 1_000_000;

/** Thrown when a pool reaches its limit. */
export class RecordLimitError extends Error {
  override readonly name = "RecordLimitError";
  readonly limit = maxRecords;
}

/** A pool of reusable records. */
export class RecordPool<Item extends { readonly id: number; generation: number; nextFree: Item | undefined }> {
  readonly #items: Item[] = [];
  /** The top of a stack that's linked through `nextFree`. */
  #free: Item | undefined = undefined;
  readonly #create: (id: number) => Item;

  constructor(create: (id: number) => Item) {
    this.#create = create;
  }

  take(): Item {
    const item = this.#free;
    if (item === undefined) return this.#add();
    this.#free = item.nextFree;
    return item;
  }

  #add(): Item {
    if (this.#items.length === maxRecords) throw new RecordLimitError();
    const created = this.#create(this.#items.length);
    this.#items.push(created);
    return created;
  }

  /** Returns a record to the pool, invalidating all references to it. */
  release(item: Item): void {
    item.generation = (item.generation + 1) & generationMask;
    item.nextFree = this.#free;
    this.#free = item;
  }

  at(id: number): Item {
    return this.#items[id]!;
  }

  /** Lists the live records in O(pool size). */
  inUse(): readonly Item[] {
    const free = new Set<Item>();
    for (let item = this.#free; item !== undefined; item = item.nextFree) free.add(item);
    return this.#items.filter((item) => !free.has(item));
  }
}
