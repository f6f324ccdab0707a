import type { History, Value } from "../history.ts";
import { sameValue } from "../value.ts";
import type { AnomalyOrder } from "./anomaly-name.ts";
import { parseStepKind } from "./step.ts";
import { getSteps } from "./step-table.ts";

/** Each key's list elements or successive register values, oldest first. */
type State = ReadonlyMap<Value, readonly Value[]>;

export interface OrderRequirements {
  /** True for lists, and false for registers. */
  readonly isListAppend: boolean;
  /**
   * True to order starts and commits separately. Each transaction then reads from its start, and concurrent ones can't
   * write the same key.
   */
  readonly isSnapshot: boolean;
  readonly order: AnomalyOrder;
  /** The required prefix of each key's final state. */
  readonly finalPrefixes?: State;
}

/**
 * Checks whether a valid order exists by trying them all, so it only handles a few transactions. It's deliberately
 * naive, because it cross-checks the fast algorithms.
 */
export function hasValidOrder(history: History, requirements: OrderRequirements): boolean {
  const started = new Map<number, State>();
  const ended = new Set<number>();

  const mustPrecede = (a: number, b: number): boolean => {
    const first = history[a]!;
    const second = history[b]!;
    if (requirements.order === "data" || first.outcome !== "ok" || a === b) return false;
    if (first.process === second.process && a < b) return true;
    return requirements.order === "real-time" && first.returned < second.called;
  };
  const canBegin = (index: number): boolean =>
    history[index]!.outcome !== "fail" &&
    !started.has(index) &&
    history.every((_, other) => ended.has(other) || !mustPrecede(other, index)) &&
    !history.some((_, other) => started.has(other) && mustPrecede(index, other));

  const advance = (state: State): boolean => {
    if (history.every(({ outcome }, index) => outcome !== "ok" || ended.has(index)))
      return hasPrefixes(state, requirements.finalPrefixes);
    for (const index of history.keys()) {
      if (canBegin(index) && hasMatchingReads(history, index, state, requirements.isListAppend)) {
        started.set(index, state);
        if (requirements.isSnapshot ? advance(state) : end(index, state)) return true;
        started.delete(index);
      } else if (started.has(index) && !ended.has(index) && end(index, state)) return true;
    }
    return false;
  };
  const end = (index: number, state: State): boolean => {
    const after = new Map(state);
    for (const step of getSteps(history[index]!)) {
      const [, key = null, value = null] = step as readonly Value[];
      if (parseStepKind(step) === "read") continue;
      // Another transaction wrote the key in the meantime.
      if (state.get(key) !== started.get(index)!.get(key)) return false;
      after.set(key, [...(after.get(key) ?? []), value]);
    }
    ended.add(index);
    if (advance(after)) return true;
    ended.delete(index);
    return false;
  };
  return advance(new Map());
}

/** Checks whether a transaction's reads match the state plus its own writes. */
function hasMatchingReads(history: History, index: number, state: State, isListAppend: boolean): boolean {
  const view = new Map(state);
  return getSteps(history[index]!).every((step) => {
    const [, key = null, value = null] = step as readonly Value[];
    const current = view.get(key) ?? [];
    if (parseStepKind(step) !== "read") {
      view.set(key, [...current, value]);
      return true;
    }
    const expected = isListAppend ? current : (current.at(-1) ?? null);
    return history[index]!.outcome !== "ok" || sameValue(value ?? (isListAppend ? [] : null), expected);
  });
}

const hasPrefixes = (state: State, finalPrefixes: State = new Map()): boolean =>
  [...finalPrefixes].every(([key, prefix]) => sameValue((state.get(key) ?? []).slice(0, prefix.length), prefix));
