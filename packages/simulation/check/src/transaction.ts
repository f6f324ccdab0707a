import type { Value } from "./history.ts";

/** One step of a transaction. */
export interface Step {
  /** `count` is a predicate read: the number of keys that start with `key` and have a value. */
  readonly f: "read" | "write" | "count";
  readonly key: string;
  /** The value written or returned. Null if the key was never written. */
  readonly value: Value;
}

/** A group of steps that one process runs as a unit. */
export interface Transaction {
  readonly process: number;
  readonly called: number;
  readonly returned: number;
  readonly steps: readonly Step[];
  /** True if it rolled back, so that none of its writes should take effect. */
  readonly aborted?: boolean;
}

export type State = ReadonlyMap<string, Value>;

/**
 * Applies some of a transaction's steps. Returns the new state, or undefined if a step's result doesn't match. A
 * transaction sees its own earlier writes.
 *
 * @param steps Ascending step indexes.
 */
export function applySteps(state: State, transaction: Transaction, steps: readonly number[]): State | undefined {
  const after = new Map(state);
  for (const position of steps) {
    const { f, key, value } = transaction.steps[position]!;
    if (f === "write") {
      after.set(key, value);
      continue;
    }
    const view = new Map(after);
    for (const earlier of transaction.steps.slice(0, position))
      if (earlier.f === "write") view.set(earlier.key, earlier.value);
    const result = f === "read" ? (view.get(key) ?? null) : countWithPrefix(view, key);
    if (result !== value) return undefined;
  }
  return after;
}

const countWithPrefix = (state: State, prefix: string): number =>
  [...state].filter(([key, value]) => key.startsWith(prefix) && value !== null).length;
