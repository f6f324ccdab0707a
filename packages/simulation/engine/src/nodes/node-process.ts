import type { Value } from "@fieldbook/check";
import { copyPlain, hashPlain } from "@fieldbook/kernel";
import { assertPlainData } from "../determinism/plain-data.ts";
import { DeterminismError } from "../determinism/guard.ts";
import type { Body, ErrorBody, Message } from "../network/message.ts";
import type { Context, NodeDefinition } from "./node.ts";
import type { NodeHost, PendingDisk, PendingTimer } from "./node-context.ts";
import { Bookkeeping, NodeContext } from "./node-context.ts";
import { NodeDisk } from "./node-disk.ts";
import type { ReferenceImplementation, DeviationSink } from "../properties/oracle.ts";
import { Oracle } from "../properties/oracle.ts";
import { findNondeterminism } from "../determinism/dry-run.ts";

type Handler<State, Requests extends Body, Replies extends Body> = (
  state: State,
  ctx: Context<Requests, Replies>,
) => void;

type MessageHandler<State, Requests extends Body, Replies extends Body> = (
  state: State,
  message: Message,
  ctx: Context<Requests, Replies>,
) => void;

/** The declaration of `on` matches each handler to its message type, but the compiler can't see that here. */
function buildHandlerMap<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: NodeDefinition<State, Requests, Replies, Config>,
): ReadonlyMap<string, MessageHandler<State, Requests, Replies>> {
  return new Map(Object.entries(definition.on) as [string, MessageHandler<State, Requests, Replies>][]);
}

/** A running node: its state, pending work, disk, and crash behavior. */
export class NodeProcess<State extends object, Requests extends Body, Replies extends Body, Config> {
  readonly index: number;
  readonly self: string;
  readonly disk = new NodeDisk();
  readonly host: NodeHost;
  state: State;
  /** The last view that was recorded for diagrams. */
  lastView: string | undefined;
  #definition: NodeDefinition<State, Requests, Replies, Config>;
  #durable: readonly (keyof State & string)[];
  #handlers: ReadonlyMap<string, MessageHandler<State, Requests, Replies>>;
  /** Cached handlers, indexed by message type ID. */
  readonly #handlerCache: (MessageHandler<State, Requests, Replies> | undefined)[] = [];
  readonly #config: Config;
  readonly #bookkeeping = new Bookkeeping();
  readonly #context: Context<Requests, Replies>;
  /** Cases that have already passed the determinism check. Undefined if checking is off. */
  readonly #checked: Set<number> | undefined;
  /** Only set for a mutant. */
  readonly #oracle: Oracle<State, Requests, Replies, Config> | undefined;
  #crashes = 0;
  #totalCrashes = 0;

  constructor(
    definition: NodeDefinition<State, Requests, Replies, Config>,
    config: Config,
    host: NodeHost,
    checked: Set<number> | undefined,
    correct?: ReferenceImplementation<NodeDefinition<State, Requests, Replies, Config>, Config> & DeviationSink<State>,
  ) {
    this.#definition = definition;
    this.#config = config;
    this.host = host;
    this.index = host.index;
    this.self = host.self;
    this.state = definition.init(config, host.self, host.nodes);
    if (typeof this.state !== "object") throw new TypeError("`init` must return the state as an object.");
    this.#durable = resolveDurableFields(this.state, definition, config);
    this.#handlers = buildHandlerMap(definition);
    this.#context = new NodeContext(host, this.#bookkeeping, this.disk);
    this.#checked = checked;
    if (correct !== undefined) this.#oracle = new Oracle(correct, config, host, this.#bookkeeping);
  }

  get up(): boolean {
    return this.#crashes === 0;
  }

  get name(): string {
    return this.self;
  }

  get hasDurable(): boolean {
    return this.#durable.length > 0;
  }

  /** A copy of the durable fields. */
  durable(): Record<string, unknown> {
    return Object.fromEntries(
      this.#durable.map((field) => [field, copyPlain(this.state[field], `${this.self}.${field}`)]),
    );
  }

  start(): void {
    const { start } = this.#definition;
    this.#oracle?.compare(this.#definition, this.state, (node) => node.start, []);
    this.#oracle?.start();
    if (start !== undefined) this.#run("start", "", 0, (state, ctx) => start(state, ctx));
  }

  /** Returns whether the node was up. Crashes can overlap, and each ends separately. */
  crash(durable: Record<string, unknown> = this.durable()): boolean {
    this.#crashes += 1;
    if (this.#crashes > 1) return false;
    this.#totalCrashes += 1;
    this.#oracle?.crash(this.#definition, this.state, this.#durable);
    this.disk.crash(this.host.random, this.index, this.#totalCrashes);
    this.#bookkeeping.lost = this.#restore(durable);
    this.lastView = undefined;
    this.#bookkeeping.clear();
    return true;
  }

  /** Loads the state from disk. Unreadable fields get their `init` values. */
  #restore(durable: Record<string, unknown>): string[] {
    const { fields, lost } = this.disk.recover(durable);
    this.state = Object.assign(this.#definition.init(this.#config, this.self, this.host.nodes), fields);
    return lost;
  }

  /** Erases the disk of a node that is down. */
  wipe(): void {
    this.#oracle?.wipe();
    this.disk.wipe();
    this.state = this.#definition.init(this.#config, this.self, this.host.nodes);
    this.#bookkeeping.lost = [];
  }

  /** Swaps the code of a node that is down, keeping its durable state. */
  upgrade(definition: NodeDefinition<State, Requests, Replies, Config>): void {
    const durable = this.durable();
    this.#definition = definition;
    this.#handlers = buildHandlerMap(definition);
    this.#handlerCache.length = 0;
    this.state = Object.assign(definition.init(this.#config, this.self, this.host.nodes), durable);
    this.#durable = resolveDurableFields(this.state, definition, this.#config);
  }

  /** Returns whether the node is up again; the caller then starts it. */
  restart(): boolean {
    this.#crashes -= 1;
    if (this.#crashes > 0) return false;
    // Reload, because the disk may have been corrupted while the node was down.
    this.#bookkeeping.lost = [...this.#bookkeeping.lost, ...this.#restore(this.durable())];
    return true;
  }

  /** Removes and returns a pending timer. Returns undefined if it was canceled or lost in a crash. */
  takeTimer(id: number): PendingTimer | undefined {
    const timer = this.#bookkeeping.timers.get(id);
    if (timer !== undefined) this.#bookkeeping.timers.delete(id);
    return timer;
  }

  onTimer(timer: PendingTimer): void {
    const handler = this.#definition.timers?.[timer.name];
    if (handler === undefined) {
      const validNames = Object.keys(this.#definition.timers ?? {}).join(", ") || "none";
      throw new Error(`timer "${timer.name}" has no handler in \`timers\` (defined: ${validNames})`);
    }
    this.#oracle?.compare(this.#definition, this.state, (node) => node.timers?.[timer.name], [timer.data]);
    this.#run("timer", timer.name, timer, (state, ctx) => handler(state, timer.data, ctx));
  }

  onWake(): void {
    if (this.up) this.#definition.wake?.(this.state, this.#context);
  }

  /** Removes and returns a pending disk operation. Returns undefined if it was lost in a crash. */
  takeDisk(id: number): PendingDisk | undefined {
    const operation = this.#bookkeeping.disk.get(id);
    this.#bookkeeping.disk.delete(id);
    return operation;
  }

  onDisk(operation: PendingDisk): void {
    const handler = this.#definition.disk?.[operation.continuation];
    if (handler === undefined) {
      throw new Error(`continuation "${operation.continuation}" has no handler in \`disk\``);
    }
    if (operation.file === undefined) this.disk.sync(operation.written);
    const records = operation.file === undefined ? [] : this.disk.read(operation.file);
    const ok = operation.file === undefined ? this.disk.full === 0 : records !== undefined;
    const result = { ok, records: records ?? [] };
    this.#oracle?.compare(this.#definition, this.state, (node) => node.disk?.[operation.continuation], [
      result,
      operation.data,
    ]);
    this.#run("disk", operation.continuation, [operation, result], (state, ctx) =>
      handler(state, result, operation.data, ctx),
    );
  }

  onOperator(command: string, data: Value): void {
    const handler = this.#definition.operator?.[command];
    if (handler === undefined) {
      const validNames = Object.keys(this.#definition.operator ?? {}).join(", ") || "none";
      throw new Error(`command "${command}" has no handler in \`operator\` (defined: ${validNames})`);
    }
    this.#oracle?.compare(this.#definition, this.state, (node) => node.operator?.[command], [data]);
    this.#run("operator", command, [command, data], (state, ctx) => handler(state, data, ctx));
  }

  /**
   * Handles a request or reply. Returns false for a stale reply.
   *
   * @param typeId The message type ID.
   */
  receive(message: Message, typeId: number): boolean {
    const { body } = message;
    if (this.#definition.receive !== undefined) {
      this.#definition.receive(this.state, message, this.#context);
      return true;
    }
    if (body.in_reply_to !== undefined) return this.#receiveReply(message, body.in_reply_to);
    const handler = this.#handlerCache[typeId] ?? this.#findHandler(body.type, typeId);
    if (handler === undefined) this.#rejectUnknown(message);
    else if (this.#oracle !== undefined || this.#checked !== undefined) this.#handleChecked(handler, message);
    else assertSynchronous(handler(this.state, message, this.#context));
    return true;
  }

  #findHandler(type: string, typeId: number): MessageHandler<State, Requests, Replies> | undefined {
    this.#handlerCache[typeId] = this.#handlers.get(type);
    return this.#handlerCache[typeId];
  }

  #rejectUnknown(message: Message): void {
    const { type } = message.body;
    this.host.assertKnownType(type);
    const error: ErrorBody = { type: "error", code: 10, text: `${this.#definition.name} does not know "${type}"` };
    this.#context.reply(message, error);
  }

  /** Handles a request, checking it against the correct protocol or for determinism. */
  #handleChecked(handler: MessageHandler<State, Requests, Replies>, message: Message): void {
    const { type } = message.body;
    this.#oracle?.compare(this.#definition, this.state, (node) => node.on[type as Requests["type"]], [message]);
    if (this.#checked === undefined) assertSynchronous(handler(this.state, message, this.#context));
    else this.#run("message", type, message, (state, ctx) => handler(state, copyPlain(message, "A message"), ctx));
  }

  #receiveReply(message: Message, request: number): boolean {
    const call = this.#bookkeeping.calls.get(request);
    if (call === undefined) return false;
    this.#bookkeeping.calls.delete(request);
    const handler = this.#definition.replies?.[call.continuation];
    if (handler === undefined) throw new Error(`continuation "${call.continuation}" has no handler in \`replies\``);
    const reply = message as Message<Replies | ErrorBody>;
    this.#oracle?.compare(this.#definition, this.state, (node) => node.replies?.[call.continuation], [
      reply,
      call.data,
    ]);
    if (this.#checked === undefined) assertSynchronous(handler(this.state, reply, call.data, this.#context));
    else {
      this.#run("answer", call.continuation, [message, call], (state, ctx) =>
        handler(state, copyPlain(reply, "A message"), call.data, ctx),
      );
    }
    return true;
  }

  #run(kind: string, name: string, event: unknown, handler: Handler<State, Requests, Replies>): void {
    if (this.#checked !== undefined) this.#check(this.#checked, `${kind} ${name}`.trim(), event, handler);
    assertSynchronous(handler(this.state, this.#context));
  }

  #check(checked: Set<number>, label: string, event: unknown, handler: Handler<State, Requests, Replies>): void {
    const caseHash = hashPlain([this.self, label, event, this.state]);
    if (checked.has(caseHash)) return;
    checked.add(caseHash);
    const problem = findNondeterminism(
      this.host,
      this.#bookkeeping,
      () => copyPlain(this.state, `The state of ${this.self}`),
      (state, ctx) => {
        (handler as unknown as Handler<object, Body, Body>)(state, ctx);
        assertPlainData(state, "state");
      },
    );
    if (problem !== undefined) throw new DeterminismError(`${label} handler: ${problem}`);
  }
}

/** Returns the fields listed in `durable`. */
export function getDeclaredDurableFields<State extends object, Requests extends Body, Replies extends Body, Config>(
  { durable }: NodeDefinition<State, Requests, Replies, Config>,
  config: Config,
): readonly string[] {
  return typeof durable === "function" ? durable(config) : durable;
}

function resolveDurableFields<State extends object, Requests extends Body, Replies extends Body, Config>(
  state: State,
  definition: NodeDefinition<State, Requests, Replies, Config>,
  config: Config,
): readonly (keyof State & string)[] {
  return getDeclaredDurableFields(definition, config).filter((field): field is keyof State & string => field in state);
}

function assertSynchronous(result: unknown): void {
  if (result === undefined) return;
  if (typeof result === "object" && result !== null && "then" in result) {
    throw new DeterminismError(
      "the handler is async, and code after an await can't be replayed. Use ctx.call, and continue in `replies`.",
    );
  }
}
