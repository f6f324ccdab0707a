import type { History, Value } from "../history.ts";
import { groupCallsByValue } from "./calls-by-value.ts";
import type { CallsByValue } from "./calls-by-value.ts";
import type { Residency } from "./residencies.ts";

/** The tie-break order at one instant: values that pass straight through, dequeues, empty results, then enqueues. */
const [passThroughKind, dequeueKind, emptyKind, enqueueKind] = [0, 1, 2, 3] as const;

interface LinearizationPoint {
  readonly at: number;
  readonly kind: number;
  readonly indexes: readonly number[];
}

/**
 * Guesses an order for an unordered queue. Each value stays as briefly as possible, and each empty result comes as soon
 * as the queue could be empty. Returns undefined if it never could be. The guess may be wrong if values repeat or if
 * some results are unknown.
 */
export function guessQueueOrder(
  history: History,
  indexes: readonly number[],
  initialValues: readonly Value[],
): readonly number[] | undefined {
  const calls = groupCallsByValue(history, indexes, initialValues);
  const { residencies, unused } = matchResidencies(calls, history);
  const points: LinearizationPoint[] = unused.map((index) => ({
    at: history[index]!.called,
    kind: dequeueKind,
    indexes: [index],
  }));
  const intervals: (readonly [from: number, to: number])[] = [];
  for (const { put, taken } of residencies) {
    const from = put < 0 ? -Infinity : history[put]!.outcome === "open" ? Infinity : history[put]!.returned;
    const to = taken === undefined ? Infinity : history[taken]!.called;
    if (taken !== undefined && put >= 0 && to <= from) {
      points.push({ at: Math.max(history[put]!.called, to), kind: passThroughKind, indexes: [put, taken] });
      continue;
    }
    intervals.push([from, to]);
    if (put >= 0) points.push({ at: from, kind: enqueueKind, indexes: [put] });
    if (taken !== undefined) points.push({ at: to, kind: dequeueKind, indexes: [taken] });
  }
  const times = intervals.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  let next = 0;
  let emptyAt = -Infinity;
  for (const index of calls.empty.toSorted((a, b) => history[a]!.called - history[b]!.called)) {
    const { called, returned } = history[index]!;
    emptyAt = Math.max(emptyAt, called);
    for (; next < times.length && times[next]![0] < emptyAt; next += 1) emptyAt = Math.max(emptyAt, times[next]![1]);
    if (emptyAt > returned) return undefined;
    points.push({ at: emptyAt, kind: emptyKind, indexes: [index] });
  }
  return points.sort((a, b) => a.at - b.at || a.kind - b.kind).flatMap(({ indexes: group }) => group);
}

/** Matches enqueues with dequeues and lists the dequeues that had nothing left to remove. */
function matchResidencies(
  { values, unknown }: CallsByValue,
  history: History,
): { residencies: Residency[]; unused: number[] } {
  const residencies: Residency[] = [];
  const remaining: number[] = [];
  for (const { puts, takes } of values.values()) {
    takes.forEach((taken, position) => residencies.push({ put: puts[position] ?? -1, taken }));
    // An open enqueue may not have happened if its value was never dequeued.
    remaining.push(...puts.slice(takes.length).filter((put) => put < 0 || history[put]!.outcome === "ok"));
  }
  // Dequeues with unknown results may have removed the remaining values, oldest first.
  remaining.sort((a, b) => a - b);
  remaining.forEach((put, position) => residencies.push({ put, taken: unknown[position] }));
  const unused = unknown.slice(remaining.length).filter((index) => history[index]!.outcome === "ok");
  return { residencies, unused };
}
