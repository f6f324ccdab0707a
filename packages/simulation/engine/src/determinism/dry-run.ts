import type { Value } from "@fieldbook/check";
import type { Microseconds } from "@fieldbook/kernel";
import { hashPlain, hashText, RunningHash } from "@fieldbook/kernel";
import { assertPlainData } from "./plain-data.ts";
import type { Disk, DiskData } from "../nodes/disk.ts";
import type { Body, ErrorBody, Message } from "../network/message.ts";
import type { Context } from "../nodes/node.ts";
import type { Bookkeeping, NodeHost } from "../nodes/node-context.ts";
import { check, getOption } from "../nodes/node-context.ts";
import { toNodeStream } from "./random-streams.ts";

/** A side effect that a handler requested, such as "send" or "timer". */
export type Effect = readonly [kind: string, content: unknown];

/**
 * A context that records a handler's side effects without performing them, so that two executions can be compared. It
 * returns the same values as the real context, including random ones.
 */
class DryRunContext implements Context<Body, Body>, Disk {
  readonly self: string;
  readonly nodes: readonly string[];
  readonly peers: readonly string[];
  readonly #host: NodeHost;
  readonly #bookkeeping: Bookkeeping;
  readonly #effects = new RunningHash();
  readonly #draws = new Map<string, number>();
  readonly #recorded: Effect[] | undefined;
  #timers = 0;
  #requests = 0;

  /** @param recorded Collects the effects, for callers that need more than their digest. */
  constructor(host: NodeHost, bookkeeping: Bookkeeping, recorded?: Effect[]) {
    this.#recorded = recorded;
    this.self = host.self;
    this.nodes = host.nodes;
    this.peers = host.nodes.filter((name) => name !== host.self);
    this.#host = host;
    this.#bookkeeping = bookkeeping;
  }

  get disk(): Disk {
    return this;
  }

  get lost(): readonly string[] {
    return this.#bookkeeping.lost;
  }

  /** A digest of all effects, in order. */
  effects(): string {
    return this.#effects.digest();
  }

  send(dest: string, body: Body): void {
    this.#recordMessage("send", body, [dest]);
  }

  broadcast(body: Body): void {
    for (const peer of this.peers) this.send(peer, body);
  }

  reply(request: Message, body: Body | ErrorBody): void {
    const { msg_id: id } = request.body;
    if (id !== undefined) this.send(request.src, { ...body, in_reply_to: id });
  }

  call(dest: string, body: Body, continuation: string, data: number): void {
    this.#requests += 1;
    const request = { ...body, msg_id: this.#bookkeeping.requestsSent + this.#requests };
    this.#recordMessage("call", request, [dest, continuation, data]);
  }

  timer(name: string, delay: Microseconds, data = 0): number {
    this.#timers += 1;
    this.#record("timer", [name, delay, data]);
    return this.#bookkeeping.timersStarted + this.#timers;
  }

  cancel(timer: number): void {
    this.#record("cancel", timer);
  }

  now(): Microseconds {
    return this.#host.clock.timeOfDay(this.#host.time());
  }

  monotonic(): Microseconds {
    return this.#host.clock.monotonic(this.#host.time());
  }

  random(bound: number, label: string): number {
    const count = this.#draws.get(label) ?? this.#bookkeeping.draws.get(label) ?? 0;
    this.#draws.set(label, count + 1);
    this.#record("random", [bound, label]);
    return this.#host.random.below(bound, toNodeStream(label), this.#host.index, count);
  }

  choose<Option>(options: readonly Option[], label: string): Option {
    return getOption(options, label, this.random(options.length, label));
  }

  checksum(data: unknown): number {
    return hashPlain(data);
  }

  log(text: string): void {
    this.#record("log", text);
  }

  assert(condition: boolean, message: string): void {
    check(condition, message);
  }

  mark(label: string): void {
    this.#record("mark", label);
  }

  append(file: string, data: DiskData): void {
    this.#record("append", [file, data]);
  }

  write(file: string, index: number, data: DiskData): void {
    this.#record("write", [file, index, data]);
  }

  truncate(file: string, length: number): void {
    this.#record("truncate", [file, length]);
  }

  read(file: string, continuation: string, data = 0): void {
    this.#record("read", [file, continuation, data]);
  }

  fsync(continuation: string, data = 0): void {
    this.#record("fsync", [continuation, data]);
  }

  #recordMessage(kind: string, body: Body, rest: readonly Value[]): void {
    // Check before hashing, which would never finish on a circular value.
    assertPlainData(body, body.type);
    this.#record(kind, [body, ...rest]);
  }

  #record(kind: string, content: unknown): void {
    this.#recorded?.push([kind, content]);
    this.#effects.add(hashText(kind));
    this.#effects.add(hashPlain(content));
  }
}

/**
 * Runs a handler without side effects and returns a digest of its final state and effects.
 *
 * @param recorded Collects the effects.
 */
export function dryRun(
  host: NodeHost,
  bookkeeping: Bookkeeping,
  state: object,
  handler: (state: object, ctx: Context<Body, Body>) => void,
  recorded?: Effect[],
): string {
  const ctx = new DryRunContext(host, bookkeeping, recorded);
  handler(state, ctx);
  return `${ctx.effects()} ${hashPlain(state)}`;
}

/** Copies a value, reversing the insertion order of every Map and Set. */
function reverseData<Data>(data: Data): Data {
  return reverse(data) as Data;
}

function reverse(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(reverse);
  if (value instanceof Map) {
    return new Map([...value].toReversed().map(([key, item]) => [reverse(key), reverse(item)]));
  }
  if (value instanceof Set) return new Set([...value].toReversed().map(reverse));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, reverse(item)]));
}

/**
 * Runs a handler twice on copies of a state, then once with every Map and Set reversed. Returns an error message if the
 * three executions differ.
 *
 * @param copy Returns a fresh copy of the state.
 */
export function findNondeterminism(
  host: NodeHost,
  bookkeeping: Bookkeeping,
  copy: () => object,
  handler: (state: object, ctx: Context<Body, Body>) => void,
): string | undefined {
  const first = dryRun(host, bookkeeping, copy(), handler);
  if (dryRun(host, bookkeeping, copy(), handler) !== first) {
    return (
      "it behaved differently when run twice on the same state and event, so it depends on something outside " +
      "`state` and `ctx`. Move module variables into the state, get the time from ctx.now() or ctx.monotonic(), " +
      "and get random values and IDs from ctx.random(bound, label)."
    );
  }
  if (dryRun(host, bookkeeping, reverseData(copy()), handler) !== first) {
    return (
      "its behavior depends on the insertion order of a Map or Set. Sort the keys before the loop, or make the " +
      "result independent of the order."
    );
  }
  return undefined;
}
