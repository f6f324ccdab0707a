import type { Completion } from "@fieldbook/engine";
import { pause } from "@fieldbook/processes";
import type { Microseconds } from "@fieldbook/kernel";
import type { AnyBody } from "../workload.ts";
import { ProblemError, quote } from "./problem.ts";
import type { Problem } from "./problem.ts";
import { maxUnreadMiB } from "./program.ts";
import type { Program } from "./program.ts";
import { findResponseError, parseMessage, stringifyExactly } from "./protocol.ts";
import type { Envelope, RawBody } from "./protocol.ts";
import { formatStartHint } from "./start-hint.ts";
import { TimedProgram } from "./timed-program.ts";

/** The sender of `init` and the setup message. It isn't one of the workload's clients. */
export const setupClient = "c0";

/** How long a program may take to respond to `init` and the setup message. */
export const startTimeout: Microseconds = 10_000_000;

/** No correct program responds to one message with this many. */
const maxMessagesAtOnce = 10_000;

/** Messages that reach a node within this window count as concurrent. */
const batchWindow: Microseconds = 1_000;

/** How many times to check for a missing newline, a millisecond apart. */
const maxNewlinePolls = 2_000;

export interface MemberOptions {
  /** The node's name as the program knows it, which may differ from the engine's. */
  readonly self: string;
  /** All valid values for `src` and `dest`. */
  readonly endpoints: ReadonlySet<string>;
  /** `init`, followed by the workload's setup message if it has one. */
  readonly handshake: readonly AnyBody[];
  readonly completeSetup: ((reply: AnyBody) => Completion) | undefined;
  /** Whether to deliver concurrent messages in one write in virtual time. Real time always does. */
  readonly batched: boolean;
  /** Returns the next value for the `id` that Maelstrom adds to every message. */
  readonly nextId: () => number;
}

/** Speaks Maelstrom's protocol with one program, from its start to its exit. */
export class Member {
  readonly program: Program;
  /** 0 unless the program replaced one that crashed. */
  readonly startedAt: Microseconds;
  /** Whether two messages have arrived close enough together to be batched. */
  hadConcurrentMessages = false;
  readonly #options: MemberOptions;
  /** The requests it must still respond to before clients can use it. */
  readonly #handshake: AnyBody[];
  #handshakeId = 0;
  /** A response that didn't match the pending handshake request. */
  #unmatched: RawBody | undefined;
  /** Client requests that arrived before it was ready. */
  #held: string[] = [];
  #batch: string[] = [];
  #batchDue: Microseconds = Infinity;
  #lastArrival: Microseconds = -Infinity;
  /** Names the last input in error messages. */
  #lastInput = "startup";

  constructor(program: Program, options: MemberOptions, now: Microseconds) {
    this.program = program;
    this.#options = options;
    this.#handshake = [...options.handshake];
    this.startedAt = now;
  }

  get isReady(): boolean {
    return this.#handshake.length === 0;
  }

  /** When `wake` must be called next, in virtual time. */
  get due(): Microseconds {
    return this.program instanceof TimedProgram ? Math.min(this.program.due, this.#batchDue) : Infinity;
  }

  /** Sends `init`. */
  start(now: Microseconds): void {
    this.#continueHandshake(now);
  }

  /** Delivers a message. Client requests are held until the program is ready. */
  deliver(src: string, body: RawBody, now: Microseconds): void {
    const line = this.#format(src, body);
    if (!this.isReady && /^c\d+$/.test(src)) {
      this.#held.push(line);
      if (now - this.startedAt >= startTimeout) this.#fail("error", this.notReadyMessage);
      return;
    }
    if (now - this.#lastArrival <= batchWindow) this.hadConcurrentMessages = true;
    this.#lastArrival = now;
    this.#lastInput = typeof body["type"] === "string" ? quote(body["type"]) : "a message";
    if (!this.#options.batched || !(this.program instanceof TimedProgram)) return this.#write([line], now);
    this.#batch.push(line);
    this.#batchDue = Math.min(this.#batchDue, now + batchWindow);
  }

  /** In virtual time, fires any due timers and delivers the pending batch if it's due. */
  wake(now: Microseconds): void {
    if (this.program instanceof TimedProgram && this.program.due <= now) this.program.wake(now);
    if (this.#batchDue > now) return;
    this.#batchDue = Infinity;
    this.#write(this.#batch.splice(0), now);
  }

  /** Returns the messages that the program has printed since the last call. */
  takeOutput(now: Microseconds): readonly Envelope[] {
    const { program } = this;
    const messages: Envelope[] = [];
    // Continuing the handshake can produce more output.
    while (program.lines.length > 0) {
      for (const line of program.lines.splice(0)) {
        const message = line.trim() === "" ? undefined : this.#parse(line);
        if (message?.dest === setupClient) this.#receiveHandshake(message.body, now);
        else if (message !== undefined) messages.push(message);
      }
    }
    if (program.isFlooding || messages.length > maxMessagesAtOnce) {
      const limit = program.isFlooding ? `${maxUnreadMiB} MiB` : `${maxMessagesAtOnce.toLocaleString("en")} messages`;
      const hint = "Look for an infinite loop. If it really needs to send that much, have it pause in between.";
      this.#fail("error", `${program.name} printed more than ${limit} at once after ${this.#lastInput}. ${hint}`);
    }
    if (program.closed) throw new ProblemError(this.#exitProblem());
    if (program instanceof TimedProgram) this.assertLineTerminated();
    return messages;
  }

  /** @throws ProblemError if the program printed a complete message without a trailing newline. */
  assertLineTerminated(): void {
    const { program } = this;
    const { name, partialLine } = program;
    if (partialLine === "" || typeof parseMessage(partialLine) === "string") return;
    if (!(program instanceof TimedProgram)) {
      // Some libraries write the newline separately, and in real time it may still be on its way.
      const lineCount = program.lines.length;
      program.signal("SIGCONT");
      for (let polls = 0; polls < maxNewlinePolls && !program.closed; polls += 1) {
        program.read();
        if (program.lines.length > lineCount) return;
        pause(1);
      }
    }
    this.#fail("failed", `${name} printed ${quote(partialLine)} without a trailing newline.`);
  }

  get notReadyMessage(): string {
    const type = this.#handshake[0]?.type ?? "";
    const hint =
      this.#unmatched === undefined
        ? `It must reply with “${type}_ok” and flush stdout after each line.`
        : `It sent ${quote(stringifyExactly(this.#unmatched))}, but "in_reply_to" must be ${this.#handshakeId}.`;
    return `${this.program.name} never responded to “${type}”. ${hint}`;
  }

  #format(src: string, body: RawBody): string {
    return stringifyExactly({ id: this.#options.nextId(), src, dest: this.#options.self, body });
  }

  #write(lines: readonly string[], now: Microseconds): void {
    if (this.program instanceof TimedProgram) this.program.handle(lines, now, this.#lastInput);
    else for (const line of lines) this.program.enqueue(line);
  }

  #continueHandshake(now: Microseconds): void {
    const [request] = this.#handshake;
    if (request === undefined) {
      if (this.#held.length > 0) this.#lastInput = "a request that arrived during startup";
      for (const line of this.#held.splice(0)) this.#write([line], now);
      return;
    }
    this.#handshakeId += 1;
    this.#unmatched = undefined;
    this.#lastInput = `“${request.type}”`;
    this.#write([this.#format(setupClient, { ...request, msg_id: this.#handshakeId })], now);
  }

  #receiveHandshake(body: RawBody, now: Microseconds): void {
    const [request] = this.#handshake;
    if (request === undefined) return;
    if (body["in_reply_to"] !== this.#handshakeId) {
      this.#unmatched = body;
      return;
    }
    const { name } = this.program;
    if (body["type"] === "error") {
      this.#fail("error", `${name} rejected “${request.type}”: ${JSON.stringify(body["text"] ?? body)}.`);
    }
    const invalid = this.#findHandshakeError(request, body);
    if (invalid !== undefined) this.#fail("failed", `${name} responded to ${request.type} with ${invalid}.`);
    this.#handshake.shift();
    this.#continueHandshake(now);
  }

  /** Like Maelstrom, this checks only the type of the `init` response but the whole setup response. */
  #findHandshakeError(request: AnyBody, body: RawBody): string | undefined {
    const bodyText = quote(stringifyExactly(body));
    if (request.type === "init")
      return body["type"] === "init_ok" ? undefined : `${bodyText}, but the type must be "init_ok"`;
    const error = findResponseError(body);
    if (error !== undefined) return `${bodyText}, ${error}`;
    const completion = this.#options.completeSetup?.(body as AnyBody);
    return completion === undefined || completion.outcome === "ok" ? undefined : String(completion.output ?? bodyText);
  }

  #parse(line: string): Envelope {
    const failOnLine = (reason: string): never =>
      this.#fail("failed", `${this.program.name} printed ${quote(line)}, ${reason}.`);
    const message = parseMessage(line);
    if (typeof message === "string") return failOnLine(message);
    for (const field of ["src", "dest"] as const) {
      if (this.#options.endpoints.has(message[field])) continue;
      failOnLine(`but its "${field}", ${quote(message[field])}, isn't a node, client, or service`);
    }
    const isToClient = message.dest !== setupClient && /^c\d+$/.test(message.dest);
    const error = isToClient ? findResponseError(message.body) : undefined;
    return error === undefined ? message : failOnLine(error);
  }

  #exitProblem(): Problem {
    const { program } = this;
    const { name, pid, partialLine, command } = program;
    const hint = this.isReady ? "" : formatStartHint(command);
    if (pid === 0) {
      const fallback = " If it's a script, check that its shebang line names an interpreter that exists.";
      return program.problem("failed", `${name} couldn't be started.${hint || fallback}`);
    }
    const unfinished = partialLine === "" ? "" : `, partway through printing ${quote(partialLine)}`;
    const details = `after ${this.#lastInput}${unfinished}.${hint}`;
    return {
      ...program.problem("failed", `${name} exited ${details}`),
      withExitStatus: async () => `${name} ${await program.describeExit()} ${details}`,
    };
  }

  #fail(kind: Problem["kind"], message: string): never {
    throw new ProblemError(this.program.problem(kind, message));
  }
}
