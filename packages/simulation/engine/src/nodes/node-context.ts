import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { hashPlain } from "@fieldbook/kernel";
import type { NodeClock } from "./clock.ts";
import type { Disk, DiskData } from "./disk.ts";
import type { Body, ErrorBody, Message } from "../network/message.ts";
import type { Context } from "./node.ts";
import type { NodeDisk } from "./node-disk.ts";
import { toNodeStream } from "../determinism/random-streams.ts";

/** The simulation services that a node process depends on. */
export interface NodeHost {
  readonly index: number;
  readonly self: string;
  readonly nodes: readonly string[];
  readonly clock: NodeClock;
  readonly random: KeyedRandom;
  time(): Microseconds;
  /** @param isOwned Whether the caller owns the top-level body object exclusively, which saves a copy. */
  send(dest: string, body: Body, isOwned: boolean): void;
  /** Schedules `takeTimer(id)` after `delay` of true time. */
  startTimer(id: number, delay: Microseconds): void;
  /** Schedules `takeDisk(id)` for when the disk operation completes. */
  startDisk(id: number): void;
  log(text: string): void;
  mark(label: string, reached: number, of: number): void;
  /** @throws If no node in the system handles this message type. */
  assertKnownType(type: string): void;
}

export interface PendingTimer {
  readonly name: string;
  readonly data: number;
}

export interface PendingCall {
  readonly continuation: string;
  readonly data: number;
}

export interface PendingDisk extends PendingCall {
  /** The file to read; undefined for a sync, which covers the first `written` writes. */
  readonly file: string | undefined;
  readonly written: number;
}

/** The maximum number of pending calls per node. Older calls are dropped. */
const maxCalls = 10_000;

/** A node's pending timers, calls, and disk operations. */
export class Bookkeeping {
  readonly timers = new Map<number, PendingTimer>();
  readonly calls = new Map<number, PendingCall>();
  readonly disk = new Map<number, PendingDisk>();
  readonly draws = new Map<string, number>();
  timersStarted = 0;
  diskOperations = 0;
  // Not reset by a crash, so that a reply to an old call can't match a new one.
  requestsSent = 0;
  lost: readonly string[] = [];

  /** Clears everything that a crash loses. */
  clear(): void {
    this.timers.clear();
    this.calls.clear();
    this.disk.clear();
  }
}

/** The real handler context, as opposed to a dry run. */
export class NodeContext<Requests extends Body, Replies extends Body> implements Context<Requests, Replies>, Disk {
  readonly self: string;
  readonly nodes: readonly string[];
  readonly peers: readonly string[];
  readonly #host: NodeHost;
  readonly #bookkeeping: Bookkeeping;
  readonly #disk: NodeDisk;

  constructor(host: NodeHost, bookkeeping: Bookkeeping, disk: NodeDisk) {
    this.self = host.self;
    this.nodes = host.nodes;
    this.peers = host.nodes.filter((name) => name !== host.self);
    this.#host = host;
    this.#bookkeeping = bookkeeping;
    this.#disk = disk;
  }

  get disk(): Disk {
    return this;
  }

  get lost(): readonly string[] {
    return this.#bookkeeping.lost;
  }

  send(dest: string, body: Requests): void {
    this.#host.send(dest, body, false);
  }

  broadcast(body: Requests): void {
    for (const peer of this.peers) this.#host.send(peer, body, false);
  }

  reply(request: Message, body: Replies | ErrorBody): void {
    const { msg_id: id } = request.body;
    if (body.type === "error" && typeof (body as Partial<ErrorBody>).code !== "number") {
      throw new TypeError(
        "an error reply needs a Maelstrom `code`, such as 11 (temporarily unavailable) or 22 (precondition failed)",
      );
    }
    if (id !== undefined) this.#host.send(request.src, { ...body, in_reply_to: id }, true);
  }

  call(dest: string, body: Requests, continuation: string, data = 0): void {
    const bookkeeping = this.#bookkeeping;
    bookkeeping.requestsSent += 1;
    bookkeeping.calls.set(bookkeeping.requestsSent, { continuation, data });
    // Otherwise, calls whose replies were lost would accumulate until the next crash.
    if (bookkeeping.calls.size > maxCalls) bookkeeping.calls.delete(bookkeeping.calls.keys().next().value!);
    this.#host.send(dest, { ...body, msg_id: bookkeeping.requestsSent }, true);
  }

  timer(name: string, delay: Microseconds, data = 0): number {
    if (!(delay >= 0)) throw new RangeError(`the timer "${name}" needs a delay in µs; got ${delay}`);
    const bookkeeping = this.#bookkeeping;
    bookkeeping.timersStarted += 1;
    bookkeeping.timers.set(bookkeeping.timersStarted, { name, data });
    this.#host.startTimer(bookkeeping.timersStarted, this.#host.clock.trueDelay(delay));
    return bookkeeping.timersStarted;
  }

  cancel(timer: number): void {
    this.#bookkeeping.timers.delete(timer);
  }

  now(): Microseconds {
    return this.#host.clock.timeOfDay(this.#host.time());
  }

  monotonic(): Microseconds {
    return this.#host.clock.monotonic(this.#host.time());
  }

  random(bound: number, label: string): number {
    const count = this.#bookkeeping.draws.get(label) ?? 0;
    this.#bookkeeping.draws.set(label, count + 1);
    return this.#host.random.below(bound, toNodeStream(label), this.#host.index, count);
  }

  choose<Option>(options: readonly Option[], label: string): Option {
    return getOption(options, label, this.random(options.length, label));
  }

  checksum(data: unknown): number {
    return hashPlain(data);
  }

  log(text: string): void {
    this.#host.log(text);
  }

  assert(condition: boolean, message: string): void {
    check(condition, message);
  }

  mark(label: string, reached = 1, of = 1): void {
    this.#host.mark(label, reached, of);
  }

  append(file: string, data: DiskData): void {
    this.#disk.append(file, data);
  }

  write(file: string, index: number, data: DiskData): void {
    this.#disk.write(file, index, data);
  }

  truncate(file: string, length: number): void {
    this.#disk.truncate(file, length);
  }

  read(file: string, continuation: string, data = 0): void {
    this.#submit({ continuation, data, file, written: 0 });
  }

  fsync(continuation: string, data = 0): void {
    this.#submit({ continuation, data, file: undefined, written: this.#disk.written });
  }

  #submit(operation: PendingDisk): void {
    this.#bookkeeping.diskOperations += 1;
    this.#bookkeeping.disk.set(this.#bookkeeping.diskOperations, operation);
    this.#host.startDisk(this.#bookkeeping.diskOperations);
  }
}

export function check(condition: boolean, message: string): void {
  if (!condition) throw new Error(`assertion failed: ${message}`);
}

export function getOption<Option>(options: readonly Option[], label: string, index: number): Option {
  const option = options[index];
  if (option === undefined) throw new RangeError(`choose("${label}") was given no options`);
  return option;
}
