import type { History, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { NamedModel, RefutedOrder } from "../model.ts";
import { sameValue, showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import type { Contradiction } from "../verdict.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";
import { findFalseEmpty, collectResidencies } from "./residencies.ts";
import { findRemovals } from "./removals.ts";

const operations = { enqueue: "value", dequeue: "nothing" } as const;

const asItems = (state: Value): readonly Value[] => state as readonly Value[];

/** A first-in, first-out queue. */
export const fifoQueue: NamedModel<Value> = {
  name: "fifo-queue",
  title: "First-in-first-out queue",
  describe:
    "A queue, initially empty: enqueue adds a value, and dequeue removes the oldest, or returns null if there's none.",
  operations,
  keyed: false,
  initial: [],
  step(state, { f, input, output }) {
    const items = asItems(state);
    if (f === "enqueue") return [...items, input];
    if (f !== "dequeue") throw createUnknownOperationError("fifo-queue", { f, input, output }, operations);
    const [oldest = null] = items;
    return output === undefined || sameValue(output, oldest) ? items.slice(1) : illegal;
  },
  stateKey: valueKey,
  partition: (call) => call.key ?? null,
  refine,
  refute,
  startingWith(initial) {
    if (initial !== null && typeof initial === "object" && initial[0] !== "#map") return { ...fifoQueue, initial };
    throw new ModelError("A fifo-queue's initial state is a list of values, oldest first, such as [1 2].");
  },
};

/** Prunes an enqueue that would put a value behind one that was dequeued later. */
function refine(this: NamedModel<Value>, history: History, indexes: readonly number[]): NamedModel<Value> {
  const removalOf = findRemovals(history, indexes, asItems(this.initial));
  return {
    ...this,
    step: (state, call) => {
      const removal = call.f === "enqueue" ? removalOf(call.input) : undefined;
      const isLate =
        removal !== undefined && asItems(state).some((item) => (removalOf(item)?.called ?? 0) > removal.returned);
      return isLate ? illegal : this.step(state, call);
    },
    // The value that was dequeued first was probably enqueued first.
    preference: ({ f, input, returned }) => (f === "enqueue" ? (removalOf(input)?.returned ?? returned) : returned),
  };
}

/** The operations on a value that was enqueued once and dequeued at most once. */
interface QueuedValue {
  readonly value: Value;
  readonly put: number;
  readonly taken: number | undefined;
}

/**
 * Finds values that were dequeued more often than they were enqueued, and values that overtook others.
 *
 * @see T. A. Henzinger, A. Sezgin, V. Vafeiadis, "Aspect-Oriented Linearizability Proofs", CONCUR 2013
 */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  const puts = new Map<ValueKey, number[]>();
  const takes = new Map<ValueKey, number[]>();
  let hasUnknownDequeue = false;
  for (const index of indexes) {
    const { f, input, output, outcome } = history[index]!;
    if (outcome === "fail") continue;
    if (f === "enqueue") add(puts, valueKey(input), index);
    else if (outcome === "open" || output === undefined) hasUnknownDequeue = true;
    else if (output !== null) add(takes, valueKey(output), index);
  }
  const initialKeys = asItems(this.initial).map(valueKey);
  for (const [key, taken] of takes) {
    const put = puts.get(key) ?? [];
    if (taken.length <= put.length + initialKeys.filter((item) => item === key).length) continue;
    const value = showValue(history[taken[0]!]!.output ?? null);
    const message =
      put.length === 0
        ? `${value} was dequeued, but it was never enqueued.`
        : `${value} was dequeued ${formatTimes(taken.length)}, but enqueued at most ${formatTimes(put.length)}.`;
    return { operations: [...put, ...taken].sort((a, b) => a - b), says: message };
  }
  if (ordering === "process" || initialKeys.length > 0) return undefined;
  const queuedValues = [...puts].flatMap(([key, put]): QueuedValue[] => {
    const taken = takes.get(key)?.[0];
    if (put.length !== 1 || (taken === undefined && hasUnknownDequeue)) return [];
    return [{ value: history[put[0]!]!.input, put: put[0]!, taken }];
  });
  return (
    findOvertaking(history, queuedValues) ?? findFalseEmpty(history, indexes, collectResidencies(history, indexes, []))
  );
}

/** Finds a value that was definitely enqueued before another, but was still queued after that one was dequeued. */
function findOvertaking(history: History, queuedValues: readonly QueuedValue[]): Contradiction | undefined {
  const getDequeueTime = ({ taken }: QueuedValue): number => (taken === undefined ? Infinity : history[taken]!.called);
  const byReturn = queuedValues.toSorted((a, b) => history[a.put]!.returned - history[b.put]!.returned);
  const byCall = queuedValues.toSorted((a, b) => history[a.put]!.called - history[b.put]!.called);
  let last: QueuedValue | undefined;
  let cursor = 0;
  for (const later of byCall) {
    for (
      ;
      cursor < byReturn.length && history[byReturn[cursor]!.put]!.returned < history[later.put]!.called;
      cursor += 1
    ) {
      if (last === undefined || getDequeueTime(byReturn[cursor]!) > getDequeueTime(last)) last = byReturn[cursor]!;
    }
    if (last === undefined || later.taken === undefined || history[later.taken]!.returned >= getDequeueTime(last))
      continue;
    const message = `${showValue(last.value)} was enqueued before ${showValue(later.value)}, but ${showValue(later.value)} was dequeued ahead of it.`;
    const involved = [last.put, later.put, later.taken, last.taken].filter((index) => index !== undefined);
    return { operations: involved.sort((a, b) => a - b), says: message };
  }
  return undefined;
}

const formatTimes = (count: number): string => (count === 1 ? "once" : count === 2 ? "twice" : `${count} times`);

function add(map: Map<ValueKey, number[]>, key: ValueKey, index: number): void {
  const indexes = map.get(key);
  if (indexes === undefined) map.set(key, [index]);
  else indexes.push(index);
}
