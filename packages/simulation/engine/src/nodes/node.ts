import type { Value } from "@fieldbook/check";
import type { Microseconds } from "@fieldbook/kernel";
import type { Disk, DiskResult } from "./disk.ts";
import type { Body, ErrorBody, Message } from "../network/message.ts";

/**
 * A node's only interface to the outside world. All time, randomness, and I/O go through it, which is what makes runs
 * reproducible.
 */
export interface Context<Requests extends Body, Replies extends Body> {
  readonly self: string;
  /** All nodes in the system, including this one, in a fixed order. */
  readonly nodes: readonly string[];
  /** All other nodes. */
  readonly peers: readonly string[];
  send(dest: string, body: Requests): void;
  /** Sends to each peer. */
  broadcast(body: Requests): void;
  /** Replies to a request. Does nothing if the request has no `msg_id`. */
  reply(request: Message, body: Replies | ErrorBody): void;
  /**
   * Sends a request, and runs `replies[continuation](state, reply, data)` on the first reply. Later replies are
   * dropped. A pending call is lost in a crash, or after 10,000 newer calls.
   */
  call(dest: string, body: Requests, continuation: string, data?: number): void;
  /** Runs `timers[name](state, data)` after `delay` on this node's clock, unless it crashes. Returns the timer ID. */
  timer(name: string, delay: Microseconds, data?: number): number;
  cancel(timer: number): void;
  /** This node's wall clock time, including offset and drift. */
  now(): Microseconds;
  /** Monotonic time since the start of the run. Drift applies, but offset doesn't. */
  monotonic(): Microseconds;
  /** Returns an integer from 0 to `bound` − 1. The label identifies the decision. */
  random(bound: number, label: string): number;
  choose<Option>(options: readonly Option[], label: string): Option;
  /** Record files, for nodes that manage their own storage. Most nodes use `durable` instead. */
  readonly disk: Disk;
  /**
   * Durable fields that were unreadable at the last restart and were reset by `init`. Empty unless a disk fault
   * occurred.
   */
  readonly lost: readonly string[];
  /** Returns a checksum of plain data, for detecting corrupt records. */
  checksum(data: unknown): number;
  /** Adds a line to the trace. */
  log(text: string): void;
  /** Stops the run if `condition` is false. The error includes the node, time, and message. */
  assert(condition: boolean, message: string): void;
  /**
   * Records that the run reached a coverage point. Pass `reached` and `of` to record a near miss: `ctx.mark("all have
   * acknowledged", 3, 5)`.
   */
  mark(label: string, reached?: number, of?: number): void;
}

/** A state field name. If the state is a union of roles, this includes the fields of every role. */
export type FieldOf<State> = State extends unknown ? keyof State & string : never;

/**
 * A node, defined as event handlers over plain data. A handler mutates `state` and has no side effects except through
 * `ctx`. It runs to completion before the next event, and durable fields are persisted when it returns.
 */
export interface NodeDefinition<State extends object, Requests extends Body, Replies extends Body, Config> {
  readonly name: string;
  /**
   * The state fields that survive a crash. A restart resets all others with `init`. Each field is a separate disk
   * record, written before the handler's messages are sent. An append-only array is written one record per entry.
   * Fields that a node's state doesn't have are ignored.
   */
  readonly durable: readonly FieldOf<State>[] | ((config: Config) => readonly FieldOf<State>[]);
  /** Returns the initial state: JSON values, Map, and Set only. `nodes` lists all node names, starting with "n1". */
  init(config: Config, self: string, nodes: readonly string[]): State;
  /** Runs when the node starts and after each restart. */
  start?(state: State, ctx: Context<Requests, Replies>): void;
  readonly on: {
    readonly [Type in Requests["type"]]: (
      state: State,
      message: Message<Requests & { readonly type: Type }>,
      ctx: Context<Requests, Replies>,
    ) => void;
  };
  /** Continuations of `ctx.call`, by name. */
  readonly replies?: Readonly<
    Record<
      string,
      (state: State, reply: Message<Replies | ErrorBody>, data: number, ctx: Context<Requests, Replies>) => void
    >
  >;
  readonly timers?: Readonly<Record<string, (state: State, data: number, ctx: Context<Requests, Replies>) => void>>;
  /**
   * Receives all raw messages, including replies, instead of `on` and `replies`. Use it for a node that does its own
   * dispatch, such as an external process. The node sends with `ctx.send` and assigns its own message IDs.
   */
  receive?(state: State, message: Message, ctx: Context<Requests, Replies>): void;
  /** Runs when `RunInput.outside` reports that the node's process has output. */
  wake?(state: State, ctx: Context<Requests, Replies>): void;
  /** Completion handlers for `ctx.disk`, by continuation name. */
  readonly disk?: Readonly<
    Record<string, (state: State, result: DiskResult, data: number, ctx: Context<Requests, Replies>) => void>
  >;
  /** Handlers for operator commands, such as pushing a config or adding a member. */
  readonly operator?: Readonly<Record<string, (state: State, data: Value, ctx: Context<Requests, Replies>) => void>>;
  /** Summarizes the state in a few words, for diagrams. */
  view?(state: State): string;
  /** Returns a message's label in diagrams. Default: its type. */
  describe?(body: Requests | Replies): string;
}

/**
 * Defines a node, with message types checked from sender to handler.
 *
 * @example
 * const counter = defineNode<{ count: number }, { type: "add" }, { type: "add_ok" }, undefined>({
 *   name: "counter",
 *   durable: ["count"],
 *   init: () => ({ count: 0 }),
 *   on: {
 *     add(state, request, ctx) {
 *       state.count += 1;
 *       ctx.reply(request, { type: "add_ok" });
 *     },
 *   },
 * });
 */
export function defineNode<State extends object, Requests extends Body, Replies extends Body, Config = undefined>(
  definition: NodeDefinition<State, Requests, Replies, Config>,
): NodeDefinition<State, Requests, Replies, Config> {
  return definition;
}
