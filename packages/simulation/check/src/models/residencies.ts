import type { History, Value } from "../history.ts";
import { showValue } from "../value.ts";
import type { Contradiction } from "../verdict.ts";
import { groupCallsByValue } from "./calls-by-value.ts";
import { countWhile } from "./count-while.ts";

/** The operations on a value that was added once and removed at most once. */
export interface Residency {
  readonly put: number;
  readonly taken: number | undefined;
}

const puts = new Set(["enqueue", "push"]);

/** Lists the residencies of all values whose operations are unambiguous. */
export function collectResidencies(
  history: History,
  indexes: readonly number[],
  initialValues: readonly Value[],
): readonly Residency[] {
  const { values, unknown } = groupCallsByValue(history, indexes, initialValues);
  return [...values.values()].flatMap(({ puts: [put, ...more], takes: [taken, ...others] }): Residency[] => {
    if (put === undefined || put < 0 || more.length + others.length > 0) return [];
    return taken === undefined && unknown.length > 0 ? [] : [{ put, taken }];
  });
}

/**
 * For each operation, finds the most recently added value that was definitely present throughout it. Takes O(n log n).
 */
function findSpanning(
  history: History,
  residencies: readonly Residency[],
  operations: readonly number[],
): ReadonlyMap<number, Residency> {
  const getRemovalTime = ({ taken }: Residency): number => (taken === undefined ? Infinity : history[taken]!.called);
  const byRemoval = residencies.toSorted((a, b) => getRemovalTime(b) - getRemovalTime(a) || a.put - b.put);
  const rank = new Map(byRemoval.map((residency, position) => [residency, position + 1]));
  const times = byRemoval.map(getRemovalTime);
  // A Fenwick tree over residencies by removal time, holding the latest add in each prefix.
  const tree: (Residency | undefined)[] = Array.from({ length: residencies.length + 1 }, () => undefined);
  const entering = residencies.toSorted((a, b) => history[a.put]!.returned - history[b.put]!.returned);
  const spanning = new Map<number, Residency>();
  let entered = 0;
  for (const index of operations.toSorted((a, b) => history[a]!.called - history[b]!.called)) {
    const { called, returned } = history[index]!;
    for (; entered < entering.length && history[entering[entered]!.put]!.returned < called; entered += 1) {
      const residency = entering[entered]!;
      for (let position = rank.get(residency)!; position < tree.length; position += position & -position) {
        if (tree[position] === undefined || residency.put > tree[position]!.put) tree[position] = residency;
      }
    }
    let last: Residency | undefined;
    for (let position = countWhile(times, (time) => time > returned); position > 0; position -= position & -position) {
      const residency = tree[position];
      if (residency !== undefined && (last === undefined || residency.put > last.put)) last = residency;
    }
    if (last !== undefined) spanning.set(index, last);
  }
  return spanning;
}

/** Finds an "empty" result while a value was definitely present. */
export function findFalseEmpty(
  history: History,
  indexes: readonly number[],
  residencies: readonly Residency[],
): Contradiction | undefined {
  const empty = indexes.filter((index) => history[index]!.outcome === "ok" && isEmptyResult(history, index));
  for (const [index, { put, taken }] of findSpanning(history, residencies, empty)) {
    const { input } = history[put]!;
    const removalText = taken === undefined ? "was never removed" : "wasn't removed until later";
    const operations = [put, index, ...(taken === undefined ? [] : [taken])];
    return {
      operations: operations.sort((a, b) => a - b),
      says: `The result was “empty,” although ${showValue(input)} had already been added and ${removalText}.`,
    };
  }
  return undefined;
}

const isEmptyResult = (history: History, index: number): boolean =>
  !puts.has(history[index]!.f) && history[index]!.output === null;

/** Finds a value that was popped while another was on top of it. */
export function findBuried(history: History, residencies: readonly Residency[]): Contradiction | undefined {
  const byPop = new Map(
    residencies.flatMap((residency) => (residency.taken === undefined ? [] : [[residency.taken, residency] as const])),
  );
  for (const [taken, above] of findSpanning(history, residencies, [...byPop.keys()])) {
    const { put } = byPop.get(taken)!;
    if (history[put]!.returned >= history[above.put]!.called) continue;
    const [low, high] = [put, above.put].map((index) => showValue(history[index]!.input));
    const operations = [put, above.put, taken, ...(above.taken === undefined ? [] : [above.taken])];
    return {
      operations: operations.sort((a, b) => a - b),
      says: `${low!} was popped while ${high!}, which was pushed after it, was still on the stack.`,
    };
  }
  return undefined;
}
