import type { History, Operation } from "../history.ts";
import { illegal } from "../model.ts";
import type { SequentialModel } from "../model.ts";

/**
 * A brute-force oracle that tries every order with every subset of the open operations. It handles about eight
 * operations.
 *
 * @param precedes Checks whether one operation must come before another.
 */
export function hasOrder<State>(
  history: History,
  model: SequentialModel<State>,
  precedes: (a: Operation, b: Operation) => boolean,
): boolean {
  const getPartition = (operation: Operation): string => JSON.stringify(model.partition?.(operation) ?? null);
  const search = (remaining: readonly Operation[], states: ReadonlyMap<string, State>): boolean => {
    if (remaining.every(({ outcome }) => outcome === "open")) return true;
    return remaining.some((operation) => {
      if (remaining.some((other) => other !== operation && precedes(other, operation))) return false;
      const partition = getPartition(operation);
      const state = states.has(partition) ? (states.get(partition) as State) : model.initial;
      const next = model.step(state, operation);
      if (next === illegal) return false;
      const rest = remaining.filter((other) => other !== operation);
      return search(rest, new Map(states).set(partition, next));
    });
  };
  const candidates = history.filter(({ outcome }) => outcome !== "fail");
  return search(candidates, new Map());
}

export const precedesInRealTime = (a: Operation, b: Operation): boolean => a.outcome === "ok" && a.returned < b.called;

/** Only completed operations block their process's later ones, because an open one may still take effect. */
export const precedesInProcess = (a: Operation, b: Operation): boolean =>
  a.outcome === "ok" && a.process === b.process && a.called < b.called;
