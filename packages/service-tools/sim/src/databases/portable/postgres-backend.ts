import { buildFrame, frameType, splitFrames } from "@fieldbook/processes/traffic";
import { NoVerdictError } from "../../errors.ts";
import { checkParameters, disarmTimeouts, rewriteClock } from "./postgres-clock.ts";
import type { Timeouts } from "./postgres-clock.ts";

export interface Interruption {
  readonly code: string;
  readonly message: string;
}

const empty: Buffer = Buffer.alloc(0);
const [sync, flush, terminate] = [buildFrame("S", ""), buildFrame("H", ""), buildFrame("X", "")];

/** Follows one connection's protocol, to tell whether its server process owes a response. It does no I/O. */
export class Backend {
  readonly pid: number;
  /** Frames for the client. */
  readonly output: Buffer[] = [];
  /** A number counts the extended-protocol responses that are still due. */
  owes: "ready" | "hidden-ready" | "exit" | number = 0;
  transactionStartMicros: number | undefined;
  statementStartMicros = 0;
  idleSinceMicros: number | undefined;
  wakeAtMicros: number | undefined;
  lock: { readonly id: string; readonly sinceMicros: number; isChecked: boolean } | undefined;
  /** The error that replaces the one that a cancel or terminate request causes. */
  interruption: Interruption | undefined;
  isListening = false;
  /** Whether the client has sent extended-protocol messages without their Sync. */
  isMidBatch = false;
  readonly #defaults: Timeouts;
  #session: Timeouts;
  #local: Timeouts = {};
  /** The session's timeouts before this transaction, and whether it has set one since. */
  #committed: Timeouts;
  #hasSetTimeout = false;
  #isRolledBack = false;
  #input: Buffer[] = [];
  #partialInput = empty;
  #partialOutput = empty;
  /** Output that the server only sent because of an added Flush. */
  #unflushed: Buffer[] | undefined;
  #isCopying = false;
  /** After an error, the server skips to the next Sync. This is the response to that Sync, fetched early. */
  #skipped: Buffer[] | undefined;

  constructor(pid: number, timeouts: Timeouts) {
    this.pid = pid;
    this.#defaults = this.#committed = timeouts;
    this.#session = { ...timeouts };
  }

  get timeouts(): Timeouts {
    return { ...this.#session, ...this.#local };
  }

  enqueue(bytes: Buffer | "close"): void {
    if (bytes === "close") return void this.#input.push(terminate);
    const { frames, rest } = splitFrames(Buffer.concat([this.#partialInput, bytes]));
    this.#partialInput = rest;
    for (const frame of frames) this.#input.push(frame);
  }

  /** Returns the next messages to send, up to one Query, Sync, or Flush. Pipelined ones wait their turn. */
  takeRequest(nowMicros: number): Buffer | undefined {
    if (this.owes !== 0) return undefined;
    if (this.#skipped?.length === 0) {
      this.owes = "hidden-ready";
      return sync;
    }
    const ends = this.#skipped ? "SX" : this.#isCopying ? "cfX" : "QSFHX";
    const end = this.#input.findIndex((frame) => ends.includes(frameType(frame)));
    if (this.#input.length === 0 || (end < 0 && (this.#skipped || this.#isCopying))) return undefined;
    const type = end < 0 ? "" : frameType(this.#input[end]!);
    if (type === "X" && (end === 0 || this.#skipped || this.#isCopying)) {
      this.owes = "exit";
      return empty;
    }
    const frames = this.#input.splice(0, end < 0 ? Infinity : type === "X" ? end : end + 1);
    if (this.#skipped) {
      this.#finish(this.#skipped[0]!, nowMicros);
      this.#skipped = undefined;
      return this.takeRequest(nowMicros);
    }
    // The rest of a failed COPY gets no response.
    if (!this.#isCopying && frames.every((frame) => "dcf".includes(frameType(frame))))
      return this.takeRequest(nowMicros);
    this.#isCopying = false;
    this.transactionStartMicros ??= nowMicros;
    [this.statementStartMicros, this.idleSinceMicros] = [nowMicros, undefined];
    this.isMidBatch = ["", "H", "X"].includes(type);
    this.owes = this.isMidBatch ? frames.filter((frame) => "PBDEC".includes(frameType(frame))).length : "ready";
    if (type === "" || type === "X") this.#unflushed ??= [];
    else this.#flush();
    return Buffer.concat([...frames.map((frame) => this.#rewrite(frame)), this.#unflushed ? flush : empty]);
  }

  #rewrite(frame: Buffer): Buffer {
    const type = frameType(frame);
    if (type === "B") checkParameters(frame);
    if (type !== "Q" && type !== "P") return frame;
    const body = frame.toString("latin1", 5);
    const start = type === "P" ? body.indexOf("\0") + 1 : 0;
    const end = body.indexOf("\0", start);
    const sql = body.slice(start, end);
    this.isListening ||= /\blisten\b/i.test(sql);
    if (/pg_(terminate|cancel)_backend/i.test(sql))
      throw new NoVerdictError("signaling another backend from SQL isn't simulated in portable mode.");
    if (/^\s*(reset|discard)\s+all\b/i.test(sql)) this.#session = { ...this.#defaults };
    if (type === "P" && /^\s*copy\b[^]*\bstdin\b/i.test(sql))
      throw new NoVerdictError("COPY FROM STDIN is only simulated as a simple query.");
    if (this.#hasSetTimeout && /\brollback\s+(\w+\s+)?to\b/i.test(sql))
      throw new NoVerdictError("rolling back to a savepoint isn't simulated once the transaction has set a timeout.");
    const disarmed = disarmTimeouts(sql, this.#session, this.#local);
    this.#hasSetTimeout ||= disarmed !== sql;
    const safe = rewriteClock(disarmed);
    return safe === sql ? frame : buildFrame(type, body.slice(0, start) + safe + body.slice(end));
  }

  #flush(): void {
    for (const frame of this.#unflushed ?? []) this.output.push(frame);
    this.#unflushed = undefined;
  }

  #finish(ready: Buffer, nowMicros: number): void {
    this.output.push(ready);
    this.isMidBatch = false;
    if (ready.toString("latin1", 5) !== "I") return void (this.idleSinceMicros = nowMicros);
    if (this.#isRolledBack) this.#session = { ...this.#committed };
    else this.#committed = { ...this.#session };
    [this.transactionStartMicros, this.#local, this.#hasSetTimeout, this.#isRolledBack] = [undefined, {}, false, false];
  }

  read(bytes: Buffer, nowMicros: number): void {
    const { frames, rest } = splitFrames(Buffer.concat([this.#partialOutput, bytes]));
    this.#partialOutput = rest;
    for (const frame of frames) this.#readFrame(frame, nowMicros);
    if (this.owes === 0) this.lock = undefined;
  }

  #readFrame(frame: Buffer, nowMicros: number): void {
    const type = frameType(frame);
    const sleep = type === "N" ? /\0Mfieldbook sleeps (\d+)/.exec(frame.toString("latin1")) : null;
    if (sleep) return void (this.wakeAtMicros = Number(sleep[1]));
    if (type === "Z") {
      if (this.owes !== "hidden-ready") this.#finish(frame, nowMicros);
      else this.#skipped?.push(frame);
      return void (this.owes = 0);
    }
    if (type === "E") return this.#readError(frame);
    (this.#unflushed ?? this.output).push(frame);
    if (type === "C") this.#isRolledBack = frame.includes("ROLLBACK");
    if (type === "G") [this.#isCopying, this.owes] = [true, 0];
    else if (typeof this.owes === "number" && this.owes > 0 && "123TnCIs".includes(type)) this.owes--;
  }

  #readError(frame: Buffer): void {
    const text = frame.toString("latin1", 5);
    const isFatal = text.includes("\0VFATAL\0");
    const { interruption } = this;
    this.#flush();
    this.#isRolledBack = true;
    if (/^(55P03|40P01)$/.test(interruption?.code ?? "") && /\0W[^\0]*PL\/pgSQL/.test(text))
      throw new NoVerdictError(`"${interruption!.message}" isn't simulated inside PL/pgSQL, which might catch it.`);
    if (interruption?.code && /\0C(57014|57P01)\0/.test(text)) {
      const fields = `\0C${interruption.code}\0M${interruption.message}`;
      this.output.push(buildFrame("E", text.replace(/\0C\w+\0M[^\0]*/, fields).replace(/\0W[^\0]*/, "")));
    } else this.output.push(frame);
    this.interruption = this.wakeAtMicros = undefined;
    if (isFatal) this.owes = "exit";
    // The error is sent before the locks are released, so only a Sync shows that the server is done.
    else if (typeof this.owes === "number") [this.owes, this.#skipped] = [0, []];
  }
}
