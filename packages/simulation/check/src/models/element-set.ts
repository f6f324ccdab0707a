import type { History, Operation, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { NamedModel, RefutedOrder } from "../model.ts";
import { sameValue, showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import type { Contradiction } from "../verdict.ts";
import { parseElements, grownSet } from "./grow-only-set.ts";
import { countWhile } from "./count-while.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";

const operations = { add: "value", remove: "value", contains: "question", read: "nothing" } as const;

const has = (state: Value, element: Value): boolean =>
  (state as readonly Value[]).some((item) => sameValue(item, element));

/** A set with adds and removes. A history with no removes uses the faster grow-only set. */
export const elementSet: NamedModel<Value> = {
  name: "set",
  title: "Set",
  describe:
    "A set, initially empty: add inserts an element, remove deletes it, contains checks for it, and " +
    "read returns all elements, in any order.",
  operations,
  keyed: false,
  readsCollection: true,
  initial: [],
  step(state, call) {
    const { f, input, output } = call;
    const elements = state as readonly Value[];
    switch (f) {
      case "add":
        return parseElements([...elements, input])!;
      case "remove":
        return elements.filter((item) => !sameValue(item, input));
      case "contains":
        return output === undefined || output === has(state, input) ? state : illegal;
      case "read": {
        const observed = output === undefined ? elements : parseElements(output);
        return observed !== undefined && valueKey(observed) === valueKey(state) ? state : illegal;
      }
      default:
        throw createUnknownOperationError("set", call, operations);
    }
  },
  stateKey: valueKey,
  readOnly: ({ f }) => f === "read" || f === "contains",
  partition: (call) => call.key ?? null,
  refute,
  suitedTo(history) {
    const onlyGrows = history.every(({ f }) => f === "add" || f === "read");
    return onlyGrows ? { ...grownSet, initial: this.initial } : this;
  },
  startingWith(initial) {
    const elements = parseElements(initial);
    if (elements !== undefined) return { ...elementSet, initial: elements };
    throw new ModelError("A set's initial state is a list of elements, such as [1 2].");
  },
};

/** Finds a result that includes an element that was definitely absent, or lacks one that was definitely present. */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  if (ordering === "process") return undefined;
  const changes = new Map<ValueKey, ElementChanges>();
  for (const element of this.initial as readonly Value[]) {
    changes.set(valueKey(element), new ElementChanges(history, element, true));
  }
  for (const index of indexes) {
    const { f, input, outcome } = history[index]!;
    if (outcome === "fail" || (f !== "add" && f !== "remove")) continue;
    const elementChanges = changes.get(valueKey(input)) ?? new ElementChanges(history, input, false);
    changes.set(valueKey(input), elementChanges);
    elementChanges.add(index);
  }
  const present = new PresentElements(history, indexes, changes);
  for (const index of indexes) {
    for (const [element, isPresent] of listObservedElements(
      history[index]!,
      present.advanceTo(history[index]!.called),
    )) {
      const elementChanges = changes.get(valueKey(element)) ?? new ElementChanges(history, element, false);
      const cause = elementChanges.findConflict(index, isPresent);
      if (cause === undefined) continue;
      const message =
        cause < 0
          ? `${showValue(element)} was ${isPresent ? "found, but nothing had added it" : "not found, but nothing had removed it"}.`
          : `${showValue(element)} was ${isPresent ? "removed" : "added"} before this ${history[index]!.f} began and wasn't ${isPresent ? "added back" : "removed since"}, but it was ${isPresent ? "still found" : "not found"}.`;
      return { operations: cause < 0 ? [index] : [cause, index].sort((a, b) => a - b), says: message };
    }
  }
  return undefined;
}

/** Lists the elements that a result shows as present, and the expected elements that it shows as missing. */
function listObservedElements(
  { f, input, output, outcome }: Operation,
  present: ReadonlyMap<ValueKey, { readonly element: Value }>,
): readonly (readonly [element: Value, isPresent: boolean])[] {
  if (outcome !== "ok" || output === undefined) return [];
  if (f === "contains") return typeof output === "boolean" ? [[input, output]] : [];
  const observed = f === "read" ? parseElements(output) : undefined;
  if (observed === undefined) return [];
  const keys = new Set(observed.map(valueKey));
  const missing = [...present].filter(([key]) => !keys.has(key));
  return [
    ...observed.map((element) => [element, true] as const),
    ...missing.map(([, { element }]) => [element, false] as const),
  ];
}

/**
 * Tracks the elements that could be definitely present: those with a finished add and no later remove. Reads are only
 * compared with these, because a set may hold far more elements over time than at once.
 */
class PresentElements {
  readonly #present: Map<ValueKey, ElementChanges>;
  readonly #points: readonly {
    readonly at: number;
    readonly key: ValueKey;
    readonly elementChanges?: ElementChanges;
  }[];
  #next = 0;

  constructor(history: History, indexes: readonly number[], changes: ReadonlyMap<ValueKey, ElementChanges>) {
    this.#present = new Map([...changes].filter(([, { initiallyPresent }]) => initiallyPresent));
    const points = indexes.flatMap((index) => {
      const { f, input, outcome, called, returned } = history[index]!;
      const key = valueKey(input);
      if (f === "add" && outcome === "ok") return [{ at: returned, key, elementChanges: changes.get(key)! }];
      return f === "remove" && outcome !== "fail" ? [{ at: called, key }] : [];
    });
    this.#points = points.sort((a, b) => a.at - b.at);
  }

  /** @param time Must not decrease between calls. */
  advanceTo(time: number): ReadonlyMap<ValueKey, ElementChanges> {
    for (; this.#next < this.#points.length && this.#points[this.#next]!.at < time; this.#next += 1) {
      const { key, elementChanges } = this.#points[this.#next]!;
      if (elementChanges === undefined) this.#present.delete(key);
      else this.#present.set(key, elementChanges);
    }
    return this.#present;
  }
}

/** The adds and removes of one element. */
class ElementChanges {
  readonly #history: History;
  readonly element: Value;
  readonly initiallyPresent: boolean;
  readonly #adds: number[] = [];
  readonly #removes: number[] = [];
  #latest: { readonly adds: LatestIndex; readonly removes: LatestIndex } | undefined;

  constructor(history: History, element: Value, initiallyPresent: boolean) {
    this.#history = history;
    this.element = element;
    this.initiallyPresent = initiallyPresent;
  }

  add(index: number): void {
    (this.#history[index]!.f === "add" ? this.#adds : this.#removes).push(index);
  }

  /**
   * Returns the operation that made a result impossible, -1 if nothing could have made it possible, or undefined if it
   * may be correct. Takes O(log n). Call it after the last `add`.
   */
  findConflict(result: number, isPresent: boolean): number | undefined {
    this.#latest ??= {
      adds: new LatestIndex(this.#history, this.#adds),
      removes: new LatestIndex(this.#history, this.#removes),
    };
    const { adds, removes } = this.#latest;
    const [enablers, blockers] = isPresent ? [adds, removes] : [removes, adds];
    const { called, returned } = this.#history[result]!;
    const enabledAt = enablers.lastReturn(returned) ?? (this.initiallyPresent === isPresent ? -Infinity : undefined);
    if (enabledAt === undefined) return -1;
    const blocker = blockers.lastCalled(called);
    return blocker !== undefined && this.#history[blocker]!.called > enabledAt ? blocker : undefined;
  }
}

/** Finds the latest of some operations that had begun or finished by a given time. They must be in call order. */
class LatestIndex {
  readonly #calls: readonly number[];
  /** The running maximum of return times. */
  readonly #lastReturns: number[] = [];
  readonly #returns: readonly number[];
  /** The running maximum of indexes, over completed operations in return order. */
  readonly #lastCalled: number[] = [];

  constructor(history: History, indexes: readonly number[]) {
    this.#calls = indexes.map((index) => history[index]!.called);
    for (const index of indexes) {
      this.#lastReturns.push(Math.max(this.#lastReturns.at(-1) ?? -Infinity, history[index]!.returned));
    }
    const done = indexes.filter((index) => history[index]!.outcome === "ok");
    done.sort((a, b) => history[a]!.returned - history[b]!.returned);
    this.#returns = done.map((index) => history[index]!.returned);
    for (const index of done) this.#lastCalled.push(Math.max(this.#lastCalled.at(-1) ?? -1, index));
  }

  /** Returns the latest return time among operations called by `time`. */
  lastReturn(time: number): number | undefined {
    return this.#lastReturns[countWhile(this.#calls, (call) => call <= time) - 1];
  }

  /** Returns the last-called operation among those that returned before `time`. */
  lastCalled(time: number): number | undefined {
    return this.#lastCalled[countWhile(this.#returns, (end) => end < time) - 1];
  }
}
