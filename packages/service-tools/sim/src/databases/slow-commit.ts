// Lockstep finishes each statement before the next, so two autocommit writes never overlap. A slow commit overlaps them.
// The extended protocol commits at Sync, so this holds back the Sync. A simple query is translated to that protocol first.
import {
  blankQuoted,
  buildFrame,
  endsRequest,
  frameType,
  mayWrite,
  splitFrames,
  splitStatements,
} from "@fieldbook/processes/traffic";
import type { Delivery, Endpoint, Receiver, Scheduler, SlowCommit } from "../model.ts";

type Output = Pick<Endpoint, "write" | "close">;

/** A point at which a write commits. */
interface Commit {
  /** The position of its request in the message. */
  readonly request: number;
  /** The position of the COMMIT statement in that request. Without one, the request's end commits. */
  readonly statement?: number;
}

/** A replay string has room for two digits. */
const maxCommits = 100;
const empty: Buffer = Buffer.alloc(0);
const startsWith = (words: string) => (sql: string) => new RegExp(`^[\\s(]*(${words})\\b`, "i").test(blankQuoted(sql));
/** Statements that work the same way in both protocols. */
const isTranslatable = startsWith(
  "insert|update|delete|merge|with|select|values|table|call|do|execute|explain|truncate|(create|drop)(\\s+temp\\w*)?\\s+table|" +
    "set|reset|show|prepare|deallocate|notify|listen|begin|start|lock|savepoint|release|commit|end|rollback|abort",
);
const isBegin = startsWith("begin|start");
const isCommit = startsWith("commit|end");
const isRollback = startsWith("(rollback|abort)(?!\\s+(\\w+\\s+)?to\\b)");
const isLock = startsWith("lock");
const fieldsOf = (frame: Buffer): string[] => frame.toString("latin1", 5).split("\0", 2);

/** Splits pipelined messages into requests, each of which gets one ReadyForQuery. The last may be incomplete. */
function splitRequests(bytes: Buffer): Buffer[] {
  const requests: Buffer[] = [];
  let [start, end] = [0, 0];
  for (const frame of splitFrames(bytes).frames) {
    end += frame.length;
    if (endsRequest(frame)) requests.push(bytes.subarray(start, (start = end)));
  }
  return start < bytes.length ? [...requests, bytes.subarray(start)] : requests;
}

const toExtended = (statement: string): Buffer[] => [
  buildFrame("P", `\0${statement}\0\0\0`),
  buildFrame("B", "\0".repeat(8)),
  buildFrame("D", "P\0"),
  buildFrame("E", "\0".repeat(5)),
];

/** Sits between a simulated connection and its backend. */
export class SlowCommits implements Receiver {
  readonly #client: Output;
  readonly #scheduler: Scheduler;
  readonly #server: Receiver;
  /** The SQL of each prepared statement, by name. */
  readonly #statements = new Map<string, string>();
  /** The transaction status in the last ReadyForQuery. It's empty during startup. */
  #status = "";
  /** The number of requests that have no ReadyForQuery yet. */
  #due = 0;
  #partial = empty;
  /** Input that waits behind a held commit. */
  #backlog: { readonly delivery: Delivery; readonly hold?: Commit & SlowCommit }[] | undefined;
  /** Output that waits for the commit. `statements` is 0 unless the client sent a simple query. */
  #held: { frames: Buffer[]; statements: number } | undefined;

  constructor(client: Output, scheduler: Scheduler, connect: (output: Output) => Receiver) {
    this.#client = client;
    this.#scheduler = scheduler;
    this.#server = connect({
      write: (bytes) => this.#respond(bytes),
      close: () => {
        this.#release();
        client.close();
      },
    });
  }

  countCommits(bytes: Buffer): number {
    return this.#backlog === undefined ? this.#findCommits(bytes).length : 0;
  }

  receive(delivery: Delivery, slowCommit?: SlowCommit): void {
    if (this.#backlog) return void this.#backlog.push({ delivery });
    if (slowCommit === undefined || typeof delivery === "string") return this.#forward(delivery);
    const commit = this.#findCommits(delivery)[slowCommit.index];
    if (commit === undefined) return this.#forward(delivery);
    this.#backlog = splitRequests(delivery).map((request, index) => ({
      delivery: request,
      hold: index === commit.request ? { ...commit, ...slowCommit } : undefined,
    }));
    this.#sendNext();
  }

  /** Lists the statements that a request runs. `prepared` gets those that it parses. */
  #listStatements(request: Buffer, prepared = new Map(this.#statements)): string[] {
    const { frames, rest } = splitFrames(request);
    if (rest.length > 0 || !/^(Q|[PBDECH]*S)$/.test(frames.map(frameType).join(""))) return [];
    return frames.flatMap((frame) => {
      const [type, [first = "", second = ""]] = [frameType(frame), fieldsOf(frame)];
      if (type === "P") prepared.set(first, second);
      return type === "Q" ? splitStatements(first) : type === "B" ? (prepared.get(second) ?? "") : [];
    });
  }

  /** Finds the writes that would run and commit with no chance for another client to get in between. */
  #findCommits(bytes: Buffer): Commit[] {
    if (this.#status === "" || this.#due > 0 || this.#partial.length > 0) return [];
    const prepared = new Map(this.#statements);
    const commits: Commit[] = [];
    let [isInBlock, hasWritten] = [this.#status !== "I", false];
    for (const [request, message] of splitRequests(bytes).entries()) {
      const found: Commit[] = [];
      let canHold = true;
      for (const [statement, sql] of this.#listStatements(message, prepared).entries()) {
        // A simple query with several statements may take a lock without BEGIN, but its translation may not.
        canHold &&= isTranslatable(sql) && (isInBlock || !isLock(sql));
        if (hasWritten && isCommit(sql)) found.push({ request, statement });
        const ends = isCommit(sql) || isRollback(sql);
        isInBlock = !ends && (isInBlock || isBegin(sql));
        hasWritten = !ends && (hasWritten || mayWrite(sql));
      }
      if (hasWritten && !isInBlock) found.push({ request });
      hasWritten &&= isInBlock;
      if (canHold) commits.push(...found);
    }
    return commits.slice(0, maxCommits);
  }

  /** Sends the backlog, one request per event, so that the server has responded to each before the next. */
  #sendNext(): void {
    const { delivery, hold } = this.#backlog!.shift()!;
    // A request that's queued behind a blocked one can't run now.
    const isHeld = hold !== undefined && this.#due === 0;
    if (isHeld) this.#backlog!.unshift({ delivery: this.#sendAllButCommit(delivery as Buffer, hold) });
    else this.#forward(delivery);
    if (this.#backlog!.length === 0) this.#backlog = undefined;
    else if (isHeld && hold.gate) hold.gate(() => this.#sendNext());
    else this.#scheduler.after(isHeld ? hold.durationMs * 1000 : 0, undefined, () => this.#sendNext());
  }

  /** Sends a request up to its commit, and returns the rest. */
  #sendAllButCommit(request: Buffer, { statement }: Commit): Buffer {
    if (statement === 0) return request;
    const statements = this.#listStatements(request);
    const isSimple = frameType(request) === "Q";
    const frames = isSimple ? [...statements.flatMap(toExtended), buildFrame("S", "")] : splitFrames(request).frames;
    const executions = frames.flatMap((frame, index) => (frameType(frame) === "E" ? index : []));
    const cut = executions[statement ?? Infinity] ?? -1;
    this.#held = { frames: [], statements: isSimple ? statements.length : 0 };
    this.#forward(Buffer.concat([...frames.slice(0, cut), buildFrame("H", "")]));
    return Buffer.concat(frames.slice(cut));
  }

  #forward(delivery: Delivery): void {
    if (typeof delivery !== "string" && this.#status !== "") {
      const { frames, rest } = splitFrames(Buffer.concat([this.#partial, delivery]));
      this.#partial = rest;
      for (const frame of frames) {
        if (endsRequest(frame)) this.#due++;
        if (frameType(frame) === "P") this.#statements.set(...(fieldsOf(frame) as [string, string]));
      }
    }
    this.#server.receive(delivery);
  }

  /** The server's output arrives in whole frames, except for its one-byte response to a TLS request. */
  #respond(bytes: Buffer): void {
    if (bytes.length === 1) return this.#client.write(bytes);
    for (const frame of splitFrames(bytes).frames) {
      if (this.#held) this.#held.frames.push(frame);
      else this.#client.write(frame);
      if (frameType(frame) !== "Z") continue;
      this.#status = frame.toString("latin1", 5);
      this.#due = Math.max(0, this.#due - 1);
      this.#release();
    }
  }

  #release(): void {
    const { frames = [], statements = 0 } = this.#held ?? {};
    const last = frames.filter((frame) => frameType(frame) === "C")[statements - 1];
    this.#held = undefined;
    for (const [index, frame] of frames.entries()) {
      // A simple query has no ParseComplete, BindComplete, or NoData, and no CommandComplete if its commit fails.
      const isUndone = frame === last && frameType(frames[index + 1] ?? empty) === "E";
      if (statements === 0 || !("12n".includes(frameType(frame)) || isUndone)) this.#client.write(frame);
    }
  }
}
