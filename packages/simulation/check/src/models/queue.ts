import type { History, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { Call, NamedModel, RefutedOrder } from "../model.ts";
import { sameValue, showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import type { Contradiction } from "../verdict.ts";
import { countWhile } from "./count-while.ts";
import { guessQueueOrder } from "./queue-order.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";
import { findBuried, findFalseEmpty, collectResidencies } from "./residencies.ts";
import { findRemovals } from "./removals.ts";

const queueOperations = { enqueue: "value", dequeue: "nothing" } as const;
const stackOperations = { push: "value", pop: "nothing" } as const;

const asItems = (state: Value): readonly Value[] => state as readonly Value[];

/** Returns a sort key that distinguishes types, so that 1 isn't "1". */
function toSortKey(value: Value): string {
  const key = valueKey(value);
  return `${typeof key} ${String(key)}`;
}

const byKey = (a: Value, b: Value): number => (toSortKey(a) < toSortKey(b) ? -1 : 1);

/** Finds a value's insertion index in a sorted list. */
function findInsertionIndex(value: Value, sorted: readonly Value[]): number {
  const key = toSortKey(value);
  return countWhile(sorted, (item) => toSortKey(item) < key);
}

/**
 * A queue that returns each value once, in any order. The state is its values, plus the number that dequeues with
 * unknown results may have removed.
 */
export const unorderedQueue: NamedModel<Value> = {
  name: "unordered-queue",
  title: "Unordered queue",
  describe:
    "A queue, initially empty: enqueue adds a value, and dequeue removes any value, or returns null if there's none.",
  operations: { ...queueOperations, drain: "nothing" },
  severalAtOnce: { drain: "dequeue" },
  keyed: false,
  initial: [[], 0],
  step(state, call) {
    const [items, unknown] = state as readonly [readonly Value[], number];
    if (call.f === "enqueue") return [items.toSpliced(findInsertionIndex(call.input, items), 0, call.input), unknown];
    if (call.f !== "dequeue") throw createUnknownOperationError("unordered-queue", call, queueOperations);
    if (call.output === undefined) return [items, Math.min(unknown + 1, items.length)];
    if (call.output === null) return items.length <= unknown ? [[], 0] : illegal;
    const at = findInsertionIndex(call.output, items);
    return at === items.length || !sameValue(items[at]!, call.output)
      ? illegal
      : [items.toSpliced(at, 1), Math.min(unknown, items.length - 1)];
  },
  stateKey: valueKey,
  partition: (call) => call.key ?? null,
  refute,
  guessOrder(history, indexes) {
    const [initialItems] = this.initial as readonly [readonly Value[], number];
    return guessQueueOrder(history, indexes, initialItems);
  },
  /** Values only interact if a dequeue finds the queue empty. Otherwise, each value is its own partition. */
  suitedTo(history) {
    const hasEmptyDequeue = history.some(
      ({ f, outcome, output }) => f === "dequeue" && outcome === "ok" && output === null,
    );
    if (hasEmptyDequeue) return this;
    const getValue = ({ f, input, output }: Call): Value => (f === "enqueue" ? input : (output ?? null));
    return { ...this, partition: (call) => [call.key ?? null, getValue(call)] };
  },
  startingWith(initial) {
    if (initial !== null && typeof initial === "object" && initial[0] !== "#map") {
      return { ...unorderedQueue, initial: [[...initial].sort(byKey), 0] };
    }
    throw new ModelError("An unordered-queue's initial state is a list of values, such as [1 2].");
  },
};

/** A last-in, first-out stack. */
export const stack: NamedModel<Value> = {
  name: "stack",
  title: "Stack",
  describe: "A stack, initially empty: push adds a value, and pop removes the newest, or returns null if there's none.",
  operations: stackOperations,
  keyed: false,
  initial: [],
  step(state, call) {
    const items = asItems(state);
    if (call.f === "push") return [...items, call.input];
    if (call.f !== "pop") throw createUnknownOperationError("stack", call, stackOperations);
    const top = items.at(-1) ?? null;
    return call.output === undefined || sameValue(call.output, top) ? items.slice(0, -1) : illegal;
  },
  stateKey: valueKey,
  partition: (call) => call.key ?? null,
  refine,
  refute,
  startingWith(initial) {
    if (initial !== null && typeof initial === "object" && initial[0] !== "#map") return { ...stack, initial };
    throw new ModelError("A stack's initial state is a list of values, top last, such as [1 2].");
  },
};

/** Prunes a push that would bury a value that was popped earlier. */
function refine(this: NamedModel<Value>, history: History, indexes: readonly number[]): NamedModel<Value> {
  const removalOf = findRemovals(history, indexes, asItems(this.initial));
  return {
    ...this,
    step: (state, call) => {
      const removal = call.f === "push" ? removalOf(call.input) : undefined;
      const isBuried =
        removal !== undefined &&
        asItems(state).some((item) => (removalOf(item)?.returned ?? Infinity) < removal.called);
      return isBuried ? illegal : this.step(state, call);
    },
  };
}

/** Finds a value that was removed too often or too early, or that was present but not found. */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  const puts = new Map<ValueKey, number[]>();
  const [initialItems] = this.name === stack.name ? [this.initial] : asItems(this.initial);
  for (const item of asItems(initialItems!)) puts.set(valueKey(item), [...(puts.get(valueKey(item)) ?? []), -1]);
  for (const index of indexes) {
    const { f, input, outcome } = history[index]!;
    if (outcome === "fail" || (f !== "enqueue" && f !== "push")) continue;
    const existing = puts.get(valueKey(input));
    if (existing === undefined) puts.set(valueKey(input), [index]);
    else existing.push(index);
  }
  const taken = new Map<ValueKey, number[]>();
  for (const index of indexes) {
    const { output, outcome, f, returned } = history[index]!;
    if (outcome !== "ok" || output === undefined || output === null || f === "enqueue" || f === "push") continue;
    const put = puts.get(valueKey(output)) ?? [];
    const previous = taken.get(valueKey(output)) ?? [];
    taken.set(valueKey(output), [...previous, index]);
    const isLate = ordering === "real-time" && put.every((entry) => entry >= 0 && history[entry]!.called > returned);
    if (previous.length < put.length && !isLate) continue;
    const value = showValue(output);
    const message =
      previous.length === 0
        ? `${value} was removed before anything had added it.`
        : `${value} was removed ${previous.length + 1} times, but added only ${put.length === 1 ? "once" : `${put.length} times`}.`;
    const operations = [...put.filter((entry) => entry >= 0), ...previous, index];
    return { operations: operations.sort((a, b) => a - b), says: message };
  }
  if (ordering === "process") return undefined;
  const residencies = collectResidencies(history, indexes, asItems(initialItems!));
  const buried = this.name === stack.name ? findBuried(history, residencies) : undefined;
  return buried ?? findFalseEmpty(history, indexes, residencies);
}
