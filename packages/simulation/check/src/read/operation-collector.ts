import { HistoryError } from "../history-error.ts";
import type { TextLocation, LocationFinder } from "../history-error.ts";
import type { History, Operation, Value } from "../history.ts";
import { showValue } from "../value.ts";
import type { OperationRecord } from "./event.ts";
import {
  pickExtraFields,
  findOperation,
  ignoresResult,
  parseInput,
  isInformative,
  describeUnusedResults,
  requireOperation,
  parseName,
  OverlapError,
  splitKey,
  withArticle,
} from "./fields.ts";
import { compareTimestamps, Timestamps, createPositionLookup } from "./timestamp.ts";
import type { Timestamp } from "./timestamp.ts";
import type { Processes } from "./processes.ts";
import type { RecordedModel } from "./recorded-model.ts";
import { validateCompletion } from "./steps.ts";

interface ParsedOperation {
  readonly operation: Operation;
  readonly called: Timestamp;
  /** Undefined for an operation that never returned. */
  readonly returned: Timestamp | undefined;
  readonly location: TextLocation;
}

/** Collects records that each hold a whole operation, in any order. */
export class OperationCollector {
  readonly #model: RecordedModel;
  readonly #processes: Processes;
  readonly #locations: LocationFinder;
  readonly #timestamps = new Timestamps();
  readonly #entries: ParsedOperation[] = [];
  readonly #skip: (description: string) => void;

  constructor(
    model: RecordedModel,
    processes: Processes,
    locations: LocationFinder,
    skip: (description: string) => void,
  ) {
    this.#skip = skip;
    this.#model = model;
    this.#processes = processes;
    this.#locations = locations;
  }

  get size(): number {
    return this.#entries.length;
  }

  /**
   * @returns False if the record was skipped because it isn't from a client.
   * @throws HistoryError if a field is missing or invalid.
   */
  add(record: OperationRecord): boolean {
    const location = this.#locations.locate(record.offset);
    const supported = findOperation(this.#model, record.f);
    if (supported === undefined && record.process === undefined)
      requireOperation(this.#model, record.f, record.input, location);
    const process = this.#processes.resolveNumber(record.process, supported !== undefined, location);
    if (process === undefined) return false;
    const f = requireOperation(this.#model, record.f, pickDefined(record.input, record.value), location);
    const inputForm = this.#model.operations?.[f];
    const isRead = inputForm === "nothing";
    const invoked = isRead ? null : pickDefined(record.input, record.value);
    const { key, value } = splitKey(this.#model, f, record.key, invoked, location);
    const input = parseInput(this.#model, f, value, location);
    const called = this.#timestamps.read(record.called, "called", location) ?? record.called;
    if (typeof called !== "number" && typeof called !== "bigint") {
      throw new HistoryError(`"called" must be a timestamp or a position; got null`, location);
    }
    const returned = isNever(record.returned)
      ? undefined
      : this.#timestamps.read(record.returned, "returned", location);
    const outcome = parseOutcome(record.outcome, returned === undefined, location);
    if (returned === undefined && outcome !== "open") {
      throw new HistoryError(`an operation with the outcome "${outcome}" needs a "returned" time`, location);
    }
    if (returned !== undefined && compareTimestamps(returned, called) < 0) {
      const began = showValue(record.called!);
      const ended = showValue(record.returned!);
      throw new HistoryError(`called at ${began}, but returned earlier, at ${ended}`, location);
    }
    const results =
      isRead || inputForm === "steps" || inputForm === "question"
        ? pickDefined(record.output, record.value)
        : (record.output ?? null);
    const output = outcome === "ok" ? results : undefined;
    const problem = inputForm === "steps" && outcome === "ok" ? validateCompletion(input, output ?? null) : undefined;
    if (problem !== undefined) throw new HistoryError(problem, location);
    if (ignoresResult(this.#model, f) && isInformative(output, input)) this.#skip(describeUnusedResults(f));
    const base = {
      process,
      f,
      ...(key === undefined ? {} : { key }),
      input,
      output,
      outcome,
      ...this.#optionalFields(record, outcome),
    };
    this.#entries.push({ operation: { ...base, called: 0, returned: Infinity }, called, returned, location });
    return true;
  }

  #optionalFields(record: OperationRecord, outcome: Operation["outcome"]): Pick<Operation, "extra" | "partialOutput"> {
    const extra = pickExtraFields(this.#model, record.extra);
    const isPartial = outcome !== "ok" && this.#model.readsPartialOutput === true && Array.isArray(record.output);
    return { ...(extra === undefined ? {} : { extra }), ...(isPartial ? { partialOutput: record.output } : {}) };
  }

  /** Returns the operations in call order, with their line numbers. */
  finish(): { history: History; lines: readonly number[] } {
    const sorted = this.#entries.toSorted((a, b) => compareTimestamps(a.called, b.called));
    const latest = new Map<number, ParsedOperation>();
    for (const entry of sorted) {
      const { process, f } = entry.operation;
      const previous = latest.get(process);
      if (previous !== undefined && isStillOpen(previous, entry.called)) {
        throw new OverlapError(
          `process ${process} calls ${withArticle(f)} at ${entry.called} while its ${previous.operation.f} on line ` +
            `${previous.location.line} is still open. A process runs one operation at a time, so give overlapping calls different processes`,
          entry.location,
        );
      }
      latest.set(process, entry);
    }
    const positionOf = createPositionLookup(sorted.flatMap(({ called, returned }) => [called, returned ?? called]));
    const history = sorted.map(({ operation, called, returned }) => {
      const end = returned === undefined || operation.outcome === "open" ? Infinity : positionOf(returned);
      return { ...operation, called: positionOf(called), returned: end };
    });
    return { history, lines: sorted.map(({ location }) => location.line) };
  }
}

function isStillOpen({ operation, returned }: ParsedOperation, time: Timestamp): boolean {
  if (returned === undefined) return true;
  return operation.outcome !== "open" && compareTimestamps(returned, time) > 0;
}

/** Checks for a return time that means "never": a missing value, or Go's maximum int64. */
const isNever = (returned: Value | undefined): boolean =>
  returned === undefined ||
  returned === null ||
  returned === "9223372036854775807N" ||
  returned === "9223372036854775807";

/** Like `??`, except that null counts as a value. */
const pickDefined = (a: Value | undefined, b: Value | undefined): Value | undefined => (a === undefined ? b : a);

function parseOutcome(value: Value | undefined, neverReturned: boolean, location: TextLocation): Operation["outcome"] {
  if (value === undefined || value === null) return neverReturned ? "open" : "ok";
  const name = parseName(value);
  if (name === "ok" || name === "fail" || name === "open") return name;
  if (name === "info") return "open";
  throw new HistoryError(`an outcome must be "ok", "fail", or "open"; got ${showValue(value)}`, location);
}
