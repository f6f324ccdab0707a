import type { History, Operation, Value } from "../history.ts";
import { getPartitionKey } from "../partitions.ts";
import { sameValue, showValue, valueKey } from "../value.ts";
import type { RecordedModel } from "./recorded-model.ts";

interface Completion {
  readonly value: Value;
  readonly line: number;
}

/**
 * Decides what a write stored if its completion has a different value than its invocation. Some recorders put the
 * stored value there (`"v1"`, then `{:value "v1", :version 8}`), and others put a status ("OK", or a row count). The
 * completions are used if some read returned a value that only they explain.
 */
export class WrittenValues {
  readonly #model: RecordedModel;
  readonly #completions = new Map<number, Completion>();

  constructor(model: RecordedModel) {
    this.#model = model;
  }

  /** Records a completion whose value differs from the invocation's. Returns false if it can't be the written value. */
  add(index: number, operation: Operation, value: Value, line: number): boolean {
    const valueAfter = this.#model.evidence?.leaves({ ...operation, input: value });
    // The result of a delete or append isn't the stored value.
    if (valueAfter === undefined || !sameValue(valueAfter, value)) return false;
    this.#completions.set(index, { value, line });
    return true;
  }

  /** Updates the history with the stored values. Returns a warning if it had to choose. */
  resolve(history: Operation[]): readonly string[] {
    const [first] = this.#completions;
    if (first === undefined) return [];
    const { f, input } = history[first[0]]!;
    const { value, line } = first[1];
    const more = this.#completions.size === 1 ? "" : ` The same goes for ${this.#completions.size - 1} more.`;
    const formatWarning = (resolution: string): string =>
      `Line ${line}: ${f} ${showValue(input)} was completed with ${showValue(value)}; ${resolution}.${more}`;
    const observed = this.#collectObservedValues(history);
    const called = this.#collectWrittenValues(history, false);
    const completed = this.#collectWrittenValues(history, true);
    const open = history.filter((operation) => operation.outcome === "open" && this.#isWrite(operation));
    const hasCompletionOnlyRead = [...observed].some(([key, reader]) => {
      if (called.has(key)) return false;
      return (
        completed.has(key) ||
        open.some((write) => write.input !== null && contains(this.#getObservedValue(reader), write.input))
      );
    });
    const hasInvocationOnlyRead = [...observed.keys()].some((key) => called.has(key) && !completed.has(key));
    const takesValueFromCompletion =
      input === null && !history.some((operation) => this.#getObservedValue(operation) === null);
    if (!hasCompletionOnlyRead && !takesValueFromCompletion) return [formatWarning(`using ${showValue(input)}`)];
    for (const [index, completion] of this.#completions) {
      const operation = history[index]!;
      // If both kinds of values were read, decide separately for each write.
      if (hasInvocationOnlyRead && operation.input !== null && !observed.has(this.#getKey(operation, completion.value)))
        continue;
      history[index] = { ...operation, input: completion.value };
    }
    this.#resolveOpen(history, observed);
    return takesValueFromCompletion ? [] : [formatWarning(`using ${showValue(value)}, because a read returned it`)];
  }

  /** An open write has no completion, so it may have stored a value that no other write explains. */
  #resolveOpen(history: Operation[], observed: ReadonlyMap<string, Operation>): void {
    const written = this.#collectWrittenValues(history, false);
    const open = [...history.keys()].filter(
      (index) => history[index]!.outcome === "open" && this.#isWrite(history[index]!),
    );
    const unexplained = [...observed].filter(([key]) => !written.has(key)).map(([, reader]) => reader);
    for (const reader of unexplained.toSorted((a, b) => a.returned - b.returned)) {
      const value = this.#getObservedValue(reader) ?? null;
      const candidates = open.filter((index) => this.#getPartition(history[index]!) === this.#getPartition(reader));
      const index = candidates.find((candidate) => contains(value, history[candidate]!.input)) ?? candidates[0];
      if (index === undefined) continue;
      history[index] = { ...history[index]!, input: value };
      open.splice(open.indexOf(index), 1);
    }
  }

  /** Maps each observed value, except the initial one, to the first operation that observed it. */
  #collectObservedValues(history: History): ReadonlyMap<string, Operation> {
    const observed = new Map<string, Operation>();
    const initialKey = valueKey(this.#model.evidence?.initially ?? null);
    for (const operation of history) {
      const value = this.#getObservedValue(operation);
      if (value === undefined || valueKey(value) === initialKey) continue;
      const key = this.#getKey(operation, value);
      if (!observed.has(key)) observed.set(key, operation);
    }
    return observed;
  }

  #collectWrittenValues(history: History, asCompleted: boolean): ReadonlySet<string> {
    const written = new Set<string>();
    history.forEach((operation, index) => {
      const completion = asCompleted ? this.#completions.get(index) : undefined;
      const valueAfter =
        completion?.value ?? (operation.outcome === "fail" ? undefined : this.#model.evidence?.leaves(operation));
      if (valueAfter !== undefined) written.add(this.#getKey(operation, valueAfter));
    });
    return written;
  }

  #getObservedValue(operation: Operation): Value | undefined {
    return operation.outcome === "ok" ? this.#model.evidence?.observes(operation) : undefined;
  }

  #isWrite(operation: Operation): boolean {
    return this.#model.operations?.[operation.f] === "value" && this.#model.evidence?.overwrites(operation) === true;
  }

  #getPartition = (operation: Operation): string => JSON.stringify(String(getPartitionKey(this.#model, operation)));

  #getKey(operation: Operation, value: Value): string {
    const key = valueKey(value);
    return `${this.#getPartition(operation)} ${typeof key} ${key}`;
  }
}

/** Checks whether a value equals another, or contains it at any depth. */
const contains = (container: Value | undefined, part: Value): boolean =>
  container !== undefined &&
  (sameValue(container, part) ||
    (container !== null && typeof container === "object" && container.some((item) => contains(item, part))));
