import { Core } from "./core.ts";
import { explainCore } from "./explanation.ts";
import type { History } from "./history.ts";
import type { Evidence, SequentialModel } from "./model.ts";
import type { Ordering } from "./ordering.ts";
import { valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";
import type { Contradiction } from "./verdict.ts";

/**
 * Finds a read of a value that couldn't have been present. Either it was never written, or every write of it was
 * overwritten before the read began. Takes O(n log n), whereas a search might first try every order of the concurrent
 * writes.
 *
 * A finding proves a violation, but finding nothing doesn't prove that the history holds.
 */
export function findImpossibleRead<State>(
  history: History,
  indexes: readonly number[],
  model: SequentialModel<State>,
  ordering: Ordering,
): Contradiction | undefined {
  const { evidence } = model;
  if (evidence === undefined) return undefined;
  const writes = new Writes(history);
  for (const index of indexes) {
    const operation = history[index]!;
    if (operation.outcome === "fail" || model.readOnly?.(operation) === true) continue;
    const valueAfter = evidence.leaves(operation);
    // If effects accumulate, the value doesn't have to come from any single operation.
    if (valueAfter === undefined) return undefined;
    writes.add(valueKey(valueAfter), index);
  }
  writes.buildIndex();
  const operations = findRead(history, indexes, evidence, writes, ordering);
  if (operations === undefined) return undefined;
  const core = new Core(history, indexes, model, ordering);
  const { message, mentioned } = explainCore({
    history,
    recorded: history,
    core: operations,
    findCauses: (index) => core.findCauses(index),
    inSamePartition: (a, b) => core.inSamePartition(a, b),
    ordering,
    evidence,
  });
  return { operations: [...new Set([...operations, ...mentioned])].sort((a, b) => a - b), says: message };
}

/** Returns the read, preceded by the operation that shows a different value if the proof needs one. */
function findRead(
  history: History,
  indexes: readonly number[],
  evidence: Evidence,
  writes: Writes,
  { kind: orderKind }: Ordering,
): readonly number[] | undefined {
  const initialKey = valueKey(evidence.initially);
  const results = indexes.filter((index) => history[index]!.outcome === "ok");
  // Without real time, no operation is known to precede another.
  const byReturn =
    orderKind === "real-time" ? results.toSorted((a, b) => history[a]!.returned - history[b]!.returned) : [];
  const latest = new LatestValues(history);
  let cursor = 0;
  for (const index of results) {
    const { called, returned } = history[index]!;
    const observed = evidence.observes(history[index]!);
    for (; cursor < byReturn.length && history[byReturn[cursor]!]!.returned < called; cursor += 1) {
      const before = history[byReturn[cursor]!]!;
      const visibleValue = evidence.leaves(before) ?? evidence.observes(before);
      if (visibleValue !== undefined) latest.add(valueKey(visibleValue), byReturn[cursor]!);
    }
    if (observed === undefined) continue;
    const key = valueKey(observed);
    const calledUntil = orderKind === "real-time" ? returned : Infinity;
    if (key !== initialKey && !writes.has(key, calledUntil, -Infinity)) return [index];
    const other = latest.findOtherThan(key);
    if (other !== undefined && !writes.has(key, returned, history[other]!.called)) return [other, index];
  }
  return undefined;
}

/** The operations that write each value. */
class Writes {
  readonly #history: History;
  readonly #byValue = new Map<ValueKey, { indexes: number[]; latestReturn: number[] }>();

  constructor(history: History) {
    this.#history = history;
  }

  add(value: ValueKey, index: number): void {
    const entry = this.#byValue.get(value);
    if (entry === undefined) this.#byValue.set(value, { indexes: [index], latestReturn: [] });
    else entry.indexes.push(index);
  }

  /** Call this after the last `add`. */
  buildIndex(): void {
    for (const { indexes, latestReturn } of this.#byValue.values()) {
      let latest = -Infinity;
      for (const index of indexes) {
        latest = Math.max(latest, this.#history[index]!.returned);
        latestReturn.push(latest);
      }
    }
  }

  /** Checks for a write of the value that was called by `calledUntil` and returned at or after `returnedFrom`. */
  has(value: ValueKey, calledUntil: number, returnedFrom: number): boolean {
    const { indexes, latestReturn } = this.#byValue.get(value) ?? { indexes: [], latestReturn: [] };
    let low = 0;
    let high = indexes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#history[indexes[middle]!]!.called <= calledUntil) low = middle + 1;
      else high = middle;
    }
    return low > 0 && latestReturn[low - 1]! >= returnedFrom;
  }
}

/** Tracks the last-called operation that shows a value, and the last-called one that shows a different value. */
class LatestValues {
  readonly #history: History;
  #first: { readonly value: ValueKey; readonly index: number } | undefined;
  #second: { readonly value: ValueKey; readonly index: number } | undefined;

  constructor(history: History) {
    this.#history = history;
  }

  add(value: ValueKey, index: number): void {
    const isLater = (entry: { readonly index: number } | undefined): boolean =>
      entry === undefined || this.#history[index]!.called > this.#history[entry.index]!.called;
    if (value === this.#first?.value) {
      if (isLater(this.#first)) this.#first = { value, index };
    } else if (isLater(this.#first)) {
      this.#second = this.#first;
      this.#first = { value, index };
    } else if (isLater(this.#second)) {
      this.#second = { value, index };
    }
  }

  findOtherThan(value: ValueKey): number | undefined {
    return value === this.#first?.value ? this.#second?.index : this.#first?.index;
  }
}
