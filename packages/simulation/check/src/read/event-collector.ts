import { HistoryError } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import type { History, Operation, Value } from "../history.ts";
import { sameValue, showValue } from "../value.ts";
import type { ClientEvent } from "./event-order.ts";
import type { HistoryEvent } from "./event.ts";
import {
  assertSameKey,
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
import { isTransactional } from "./recorded-model.ts";
import type { RecordedModel } from "./recorded-model.ts";
import { SharedSteps } from "./shared-steps.ts";
import { validateCompletion } from "./steps.ts";
import { WrittenValues } from "./written-values.ts";

interface LatestOperation {
  readonly index: number;
  /** The completion's line, or undefined while the operation is open. */
  completedOn: number | undefined;
  completedAs: string | undefined;
}

/** Operations are completed in place, because copying them would take a third of the parse time. */
type Mutable = { -readonly [Field in keyof Operation]: Operation[Field] };

const types: ReadonlyMap<Value | undefined, string> = new Map(
  ["invoke", "ok", "fail", "info"].flatMap((type) => [
    [type, type],
    [`:${type}`, type],
  ]),
);

/** Builds operations by pairing each invocation with the same process's next completion. */
export class EventCollector {
  readonly #model: RecordedModel;
  readonly #history: Mutable[] = [];
  readonly #latest = new Map<number, LatestOperation>();
  readonly #writtenValues: WrittenValues;
  readonly #steps = new SharedSteps();
  readonly #skip: (description: string) => void;
  readonly lines: number[] = [];
  #position = 0;

  /** @param skip Called for each part of an event that's left out of the history. */
  constructor(model: RecordedModel, skip: (description: string) => void) {
    this.#skip = skip;
    this.#model = model;
    this.#writtenValues = new WrittenValues(model);
  }

  /** Returns all operations, including open ones, and any warnings. */
  finish(): { readonly history: History; readonly warnings: readonly string[] } {
    return { history: this.#history, warnings: this.#writtenValues.resolve(this.#history) };
  }

  /**
   * @param position The event's position in the history. Default: right after the previous event.
   * @throws HistoryError if the event conflicts with earlier events or with the model.
   */
  add({ process, event, location }: ClientEvent, position = this.#position + 1): void {
    this.#position = position;
    const type = types.get(event.type) ?? parseName(event.type ?? null)?.toLowerCase();
    if (type === "invoke") this.#invoke(process, event, location);
    else if (type === "ok" || type === "fail" || type === "info") this.#complete(process, type, event, location);
    else {
      const actual = event.type === undefined ? "none" : showValue(event.type);
      throw new HistoryError(`an event's type must be invoke, ok, fail, or info; got ${actual}`, location);
    }
  }

  #invoke(process: number, event: HistoryEvent, location: TextLocation): void {
    const f = requireOperation(this.#model, event.f, event.value, location);
    const latest = this.#latest.get(process);
    if (latest !== undefined && latest.completedAs === undefined) {
      throw new OverlapError(
        `process ${process} calls ${withArticle(f)} while its ${this.#describePrevious(latest)} is still open. ` +
          `A process runs one operation at a time. If the earlier call timed out, complete it with an info event first`,
        location,
      );
    }
    const { key, value } = splitKey(this.#model, f, event.key, event.value, location);
    const rawInput = parseInput(this.#model, f, value, location);
    const input = this.#model.operations?.[f] === "steps" ? this.#steps.invocation(rawInput) : rawInput;
    const called = this.#position;
    const call: Mutable = { process, f, input, output: undefined, called, returned: Infinity, outcome: "open" };
    if (key !== undefined) call.key = key;
    this.#addExtra(call, event);
    this.#history.push(call);
    this.lines.push(location.line);
    this.#latest.set(process, { index: this.#history.length - 1, completedOn: undefined, completedAs: undefined });
  }

  #complete(process: number, type: "ok" | "fail" | "info", event: HistoryEvent, location: TextLocation): void {
    const latest = this.#latest.get(process);
    const f =
      event.f === undefined
        ? "operation"
        : (findOperation(this.#model, event.f) ?? parseName(event.f) ?? showValue(event.f));
    if (latest === undefined) {
      throw new HistoryError(
        `process ${process} completes ${withArticle(f)} that it never invoked. Add the invoke event before it, or remove it`,
        location,
      );
    }
    const operation = this.#history[latest.index]!;
    if (latest.completedAs !== undefined) {
      throw new HistoryError(
        `process ${process} completes ${withArticle(f)}, but its ${this.#describePrevious(latest)} was already completed ` +
          `(${latest.completedAs}, line ${latest.completedOn}). Remove one of the two completions`,
        location,
      );
    }
    if (event.f !== undefined && f !== operation.f && !isTransactional(this.#model)) {
      throw new HistoryError(
        `process ${process} completes ${withArticle(f)}, but its open operation is the ${this.#describePrevious(latest)}`,
        location,
      );
    }
    assertSameKey(this.#model, f, { invoked: operation.key, completed: event.key }, location);
    this.#addExtra(operation, event);
    if (type !== "ok" && this.#model.readsPartialOutput === true && Array.isArray(event.value)) {
      operation.partialOutput = event.value as readonly Value[];
    }
    latest.completedOn = location.line;
    latest.completedAs = type;
    if (type === "info") return;
    operation.returned = this.#position;
    if (type === "fail" && operation.f === "cas" && event.differed === true) {
      operation.output = false;
      operation.outcome = "ok";
      return;
    }
    if (type === "ok") operation.output = this.#parseOutput(latest.index, event, location);
    operation.outcome = type;
  }

  /** Returns an operation's result, or undefined if the event has none. */
  #parseOutput(index: number, event: HistoryEvent, location: TextLocation): Value | undefined {
    const { input, f, key } = this.#history[index]!;
    const inputForm = this.#model.operations?.[f];
    if (inputForm === "steps") {
      const problem = validateCompletion(input, event.value ?? null);
      if (problem !== undefined) throw new HistoryError(problem, location);
      return this.#steps.completion(event.value!, input);
    }
    const isPair =
      this.#model.keyed === true && event.key === undefined && Array.isArray(event.value) && event.value.length === 2;
    const isList = inputForm === "nothing" && this.#model.readsCollection === true;
    const isTuple = isPair && (!isList || typeof (event.value as readonly Value[])[1] === "object");
    if (isTuple && key !== undefined && !sameValue((event.value as readonly Value[])[0]!, key)) {
      throw new HistoryError(
        `this ${f} was invoked on key ${showValue(key)} but completes with ${showValue(event.value)}, which has a different key`,
        location,
      );
    }
    const hasTuple = isTuple && sameValue((event.value as readonly Value[])[0]!, key ?? null);
    const value = hasTuple ? (event.value as readonly Value[])[1]! : event.value;
    // A missing value means the result is unknown. Null means the read found no value.
    if (inputForm === "nothing" && ignoresResult(this.#model, f) && isInformative(value, input))
      this.#skip(describeUnusedResults(f));
    if (inputForm === "nothing" || inputForm === undefined) return value;
    if (inputForm === "pair") return value !== false;
    // Some recorders echo the input when they don't know the result.
    if (inputForm === "question") return value === undefined || sameValue(value, input) ? undefined : value;
    if (isInformative(value, input) && !this.#writtenValues.add(index, this.#history[index]!, value, location.line)) {
      this.#skip(describeUnusedResults(f));
    }
    return null;
  }

  #addExtra(operation: Mutable, event: HistoryEvent): void {
    const extra = pickExtraFields(this.#model, event.extra);
    if (extra !== undefined) operation.extra = { ...operation.extra, ...extra };
  }

  #describePrevious({ index }: LatestOperation): string {
    return `${this.#history[index]!.f} on line ${this.lines[index]}`;
  }
}
