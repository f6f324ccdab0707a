import { HistoryError, LocationFinder } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import type { Value } from "../history.ts";
import { register } from "../models/register.ts";
import type { StreamedEvent } from "../register-stream.ts";
import { sameValue } from "../value.ts";
import { recordResultsHint } from "../verdicts/coverage.ts";
import { grouped } from "../verdict.ts";
import type { SearchOptions } from "../verdict.ts";
import type { HistoryEvent } from "./event.ts";
import { describeTimeConflict, FileOrder } from "./event-order.ts";
import { assertSameKey, requireOperation, parseName, splitKey } from "./fields.ts";
import { describePossibleKeys, PossibleKeyFinder, withoutIds } from "./possible-keys.ts";
import { Processes } from "./processes.ts";
import { readEdn } from "./read-edn.ts";
import { readJson } from "./read-json.ts";
import { StreamOrders } from "./stream-orders.ts";
import { Timestamps } from "./timestamp.ts";

export interface StreamOptions {
  /** The registers' initial value. Default: null. */
  readonly initial?: Value;
  /** Whether each value is a pair [key value]. */
  readonly keyed?: boolean;
  /** Declares that no unrecognized field is the key. */
  readonly singleKey?: boolean;
  readonly isOver?: SearchOptions["isOver"];
}

export interface StreamVerdict {
  readonly verdict: "holds" | "violated" | "unknown";
  /** The reason, unless the verdict is "holds". */
  readonly message?: string;
  /** The number of operations read so far. */
  readonly operations: number;
}

const types: readonly string[] = ["invoke", "ok", "fail", "info"] satisfies readonly StreamedEvent["type"][];

/** Stops a file with no line breaks from filling memory. */
const maxLineLength = 1 << 24;

/** The number of values per field that are stored to show that the field never repeats. */
const maxStoredIds = 1_000_000;

/**
 * Checks registers for linearizability while streaming the history, so it can be larger than memory. It takes EDN or
 * JSON events, one per line, in chronological order. Values must be unique for each key. If the events have indexes or
 * times, it keeps reading after a violation, because a later line may show that the stream is out of order.
 *
 * @param chunks Pieces of the text. They may be split anywhere.
 * @throws HistoryError with the line number.
 * @example
 * await checkRegisterStream(createReadStream("history.edn", "utf8"), { keyed: true });
 */
export async function checkRegisterStream(
  chunks: AsyncIterable<string> | Iterable<string>,
  options: StreamOptions = {},
): Promise<StreamVerdict> {
  const reader = new LineReader(options);
  let rest = "";
  for await (const chunk of chunks) {
    const end = chunk.lastIndexOf("\n");
    if (end < 0) rest += chunk;
    else {
      reader.read(rest + chunk.slice(0, end + 1));
      rest = chunk.slice(end + 1);
    }
    if (rest.length > maxLineLength) throw new HistoryError("a stream needs one event per line; this line is too long");
    const limitReached = options.isOver?.(`Checked ${grouped(reader.operations)} operations`) ?? false;
    if (reader.hasFinalViolation) return reader.finish();
    if (limitReached === false) continue;
    const message = `The ${limitReached === true ? "time" : limitReached} limit was reached after ${grouped(reader.operations)} operation${reader.operations === 1 ? "" : "s"}.`;
    return { verdict: "unknown", message, operations: reader.operations };
  }
  reader.read(rest);
  return reader.finish();
}

/** Reads complete lines and records the first contradiction. */
class LineReader {
  readonly #orders: StreamOrders;
  readonly #model: typeof register;
  readonly #keyFinder: PossibleKeyFinder;
  readonly #initial: Value;
  readonly #processes = new Processes();
  readonly #order = new FileOrder(new Timestamps());
  #lines = 0;
  /** The key of each process's open operation. */
  readonly #pending = new Map<number, Value | undefined>();
  #hasResults = false;
  #lacksResults = false;
  #hasNonInitialResults = false;
  operations = 0;

  constructor({ initial = null, keyed = false, singleKey = false }: StreamOptions) {
    this.#initial = initial;
    this.#orders = new StreamOrders(initial);
    this.#model = { ...register, keyed };
    this.#keyFinder = new PossibleKeyFinder(this.#model, singleKey, maxStoredIds);
  }

  /** True if there's a violation that no later line can call into question. */
  get hasFinalViolation(): boolean {
    if (this.#orders.violation === undefined) return false;
    return !this.#orders.hasTimes && !this.#order.isIndexed && this.#keyFinder.finish() === undefined;
  }

  finish(): StreamVerdict {
    this.#orders.flush();
    const { operations } = this;
    const { violation } = this.#orders;
    const whyUnknown =
      this.#explainTimeConflict() ??
      this.#explainPossibleKeys() ??
      (violation === undefined ? this.#explainMissingResults() : undefined);
    if (whyUnknown !== undefined) return { verdict: "unknown", message: whyUnknown, operations };
    return violation === undefined
      ? { verdict: "holds", operations }
      : { verdict: "violated", message: violation, operations };
  }

  /** Returns undefined if the index and the time lead to the same verdict. */
  #explainTimeConflict(): string | undefined {
    const { timeConflict, isTimed } = this.#order;
    const { violation, timeOrderResult } = this.#orders;
    if (timeConflict === undefined) return undefined;
    if (!isTimed || timeOrderResult === "unsortable")
      return describeTimeConflict(timeConflict, "the stream can't be checked in time order");
    if ((violation === undefined) === (timeOrderResult === "holds")) return undefined;
    const [byIndex, byTime] = violation === undefined ? ["passes", "fails"] : ["fails", "passes"];
    return describeTimeConflict(timeConflict, `the history ${byIndex} in index order but ${byTime} in time order`);
  }

  /** A stream can't be read again with another key, so any field that could be the key withholds the verdict. */
  #explainPossibleKeys(): string | undefined {
    const possibleKeys = this.#keyFinder.finish();
    if (possibleKeys === undefined) return undefined;
    // If every operation had its own key, only a read of the initial value would be legal.
    const mayPassById = this.#orders.violation !== undefined && !this.#hasNonInitialResults;
    if (withoutIds(possibleKeys).length === 0 && !mayPassById) return undefined;
    return describePossibleKeys(possibleKeys, "the verdict may depend on it");
  }

  #explainMissingResults(): string | undefined {
    if (!this.#hasResults) return "Nothing to check: no read returned a result.";
    return this.#lacksResults ? `Not every successful read has a result. ${recordResultsHint}` : undefined;
  }

  read(text: string): void {
    const locations = new LocationFinder(text);
    const event = (read: HistoryEvent): void => this.#handleEvent(read, locations.locate(read.offset));
    if (/^\s*\[/.test(text)) {
      throw new HistoryError("a stream needs one event per line, not an array");
    }
    try {
      if (/^\s*\{\s*"/.test(text)) {
        const operation = (): never => {
          throw new HistoryError('a stream needs events with a "type", not whole operations');
        };
        readJson(text, { model: "register", event, operation, skip: () => undefined, invoked: new Map() });
      } else readEdn(text, event);
    } catch (error) {
      if (!(error instanceof HistoryError) || error.place === undefined) throw error;
      throw new HistoryError(error.problem, { ...error.place, line: error.place.line + this.#lines });
    }
    for (let pos = text.indexOf("\n"); pos >= 0; pos = text.indexOf("\n", pos + 1)) this.#lines += 1;
  }

  #recordResult(value: Value | undefined): void {
    this.#lacksResults ||= value === undefined;
    this.#hasResults ||= value !== undefined;
    this.#hasNonInitialResults ||= value !== undefined && !sameValue(value, this.#initial);
  }

  #handleEvent(event: HistoryEvent, location: TextLocation): void {
    const { process: name, type, f, key: explicitKey, value: rawValue } = event;
    if (this.hasFinalViolation) return;
    const kind = type === undefined ? undefined : parseName(type)?.toLowerCase();
    const process = this.#processes.resolveNumber(name, kind === "invoke", location);
    if (process === undefined) return;
    const locationInStream = { line: location.line + this.#lines, column: location.column };
    const { timestamp } = this.#order.record(process, event, locationInStream);
    if (!this.#order.isChronological)
      throw new HistoryError("this event is out of order. Sort the stream by index or time", location);
    if (kind === undefined || !types.includes(kind)) {
      throw new HistoryError("an event's type must be invoke, ok, fail, or info", location);
    }
    if (kind !== "invoke" && !this.#pending.has(process)) {
      throw new HistoryError(
        `process ${process} completes an operation it never invoked. Add the invoke event`,
        location,
      );
    }
    const operation = requireOperation(this.#model, f, rawValue, location);
    const isWrite = operation === "write";
    const hasValue = rawValue !== undefined && (kind === "invoke" || kind === "ok");
    const { key, value } = hasValue
      ? splitKey(this.#model, "write", explicitKey, rawValue, location)
      : { key: explicitKey, value: undefined };
    if (kind === "ok" && !isWrite) this.#recordResult(value);
    this.#keyFinder.addEvent(process, event, locationInStream);
    if (kind === "invoke") {
      this.#pending.set(process, key);
      this.operations += 1;
    } else {
      assertSameKey(this.#model, operation, { invoked: this.#pending.get(process), completed: key }, location);
      this.#pending.delete(process);
    }
    if (this.#order.timeConflict !== undefined) this.#orders.fork();
    this.#orders.add({ type: kind as StreamedEvent["type"], process, isWrite, value, key }, timestamp);
  }
}
