import { decodeCall, frameType, readSqlState, splitFrames } from "@fieldbook/processes/traffic";
import { planHeldCommit } from "./postgres-commit.ts";
import type { Command, Protocol, ProtocolEvents } from "./protocol.ts";

const cancelCode = 80_877_102;
/** The length of a request for TLS or GSS, which the server declines with one byte. */
const negotiationLength = 8;
/** Authentication messages after which the server keeps talking: "OK" and SASL's last. */
const authenticated = new Set([0, 12]);
/** The SQLSTATEs of idle_in_transaction_session_timeout and transaction_timeout. */
const timeouts = new Set(["25P03", "25P04"]);
/** Parse, Bind, Describe, Execute, and Close, and the messages that end their replies. */
const extended = { requests: "PBDEC", replies: "123TnCIs" };

export class PostgresProtocol implements Protocol {
  session = 0;
  inTransaction = false;
  readonly #events: ProtocolEvents;
  readonly #prepared = new Map<string, string>();
  /** What ends the server's turn. After a Flush, it's a number of replies. */
  #awaited: "byte" | "ready" | number = 0;
  #hasStartup = false;
  /** The type of the last message that wasn't part of a COPY. */
  #lastType = "";
  /** After an error, the server ignores messages until the next Sync. */
  #isSkipping = false;
  #batch: Buffer[] = [];
  #input: Buffer = Buffer.alloc(0);
  #output: Buffer = Buffer.alloc(0);

  constructor(events: ProtocolEvents) {
    this.#events = events;
  }

  get isWaiting(): boolean {
    return this.#awaited !== 0;
  }

  split(chunk: Buffer): Buffer[] {
    const messages: Buffer[] = [];
    let input: Buffer = Buffer.concat([this.#input, chunk]);
    while (!this.#hasStartup && input.length >= negotiationLength && input.length >= input.readUInt32BE(0)) {
      const length = input.readUInt32BE(0);
      messages.push(input.subarray(0, length));
      input = input.subarray(length);
      this.#hasStartup = length !== negotiationLength;
    }
    const { frames, rest } = this.#hasStartup ? splitFrames(input) : { frames: [], rest: input };
    this.#input = rest;
    for (const frame of frames) {
      const type = frameType(frame);
      this.#batch.push(frame);
      const isEnd = type === "H" ? frame === frames.at(-1) : !extended.requests.includes(type);
      if (isEnd) messages.push(Buffer.concat(this.#batch.splice(0)));
    }
    return messages;
  }

  decode(message: Buffer): Command | undefined {
    const decoded = message[0] === 0 ? undefined : decodeCall("postgres", message, this.#prepared);
    if (decoded === undefined || !("statements" in decoded)) return undefined;
    return { decoded, sendUncommitted: planHeldCommit(message, decoded.statements, this.inTransaction) };
  }

  onSend(message: Buffer): void {
    // Startup messages begin with their length instead of a type.
    if (message[0] === 0) {
      if (message.readUInt32BE(4) === cancelCode) this.#events.onCancel(message.readUInt32BE(8));
      this.#awaited = message.length === negotiationLength ? "byte" : "ready";
      return;
    }
    const types = splitFrames(message).frames.map(frameType);
    const last = types.at(-1)!;
    const endsSimpleCopy = "cf".includes(last) && this.#lastType === "Q";
    if ("QSFp".includes(last) || endsSimpleCopy) this.#awaited = "ready";
    else if (last === "H" && !this.#isSkipping) this.#awaited = types.filter((type) => type !== "H").length;
    if (!"dH".includes(last)) this.#lastType = last;
  }

  onReceive(chunk: Buffer): Buffer {
    if (this.#awaited === "byte") {
      this.#awaited = 0;
      return chunk;
    }
    const { frames, rest } = splitFrames(Buffer.concat([this.#output, chunk]));
    this.#output = rest;
    for (const frame of frames) this.#read(frame);
    return Buffer.concat(frames);
  }

  #read(frame: Buffer): void {
    const type = frameType(frame);
    if (type === "K") this.session = frame.readUInt32BE(5);
    if (type === "E") {
      const sqlState = readSqlState(frame) ?? "";
      const isTimeout = timeouts.has(sqlState) || (sqlState === "57014" && frame.includes("statement timeout"));
      if (isTimeout) this.#events.onTimeout();
      this.#events.onError(sqlState);
      this.#isSkipping = true;
    }
    if (type === "Z") {
      this.inTransaction = frame.toString("latin1", 5) !== "I";
      this.#isSkipping = false;
      this.#lastType = "";
    }
    const needsInput = type === "G" || (type === "R" && !authenticated.has(frame.readUInt32BE(5)));
    if (type === "Z" || needsInput) this.#awaited = 0;
    else if (typeof this.#awaited === "number" && this.#awaited > 0)
      this.#awaited = type === "E" ? 0 : this.#awaited - Number(extended.replies.includes(type));
  }
}
