import type { History, Value } from "../history.ts";
import { valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";

/** The operations that added a value to a queue or stack (−1 for an initial value), and those that removed it. */
interface ValueCalls {
  readonly puts: number[];
  readonly takes: number[];
}

export interface CallsByValue {
  readonly values: ReadonlyMap<ValueKey, ValueCalls>;
  /** Removals with unknown results. */
  readonly unknown: readonly number[];
  /** Removals that found the queue or stack empty. */
  readonly empty: readonly number[];
}

/** Groups a queue's or stack's operations by value, ignoring those that failed. */
export function groupCallsByValue(
  history: History,
  indexes: readonly number[],
  initialValues: readonly Value[],
): CallsByValue {
  const values = new Map<ValueKey, ValueCalls>();
  const getOrCreateCalls = (value: Value): ValueCalls => {
    const key = valueKey(value);
    const calls = values.get(key) ?? { puts: [], takes: [] };
    values.set(key, calls);
    return calls;
  };
  const unknown: number[] = [];
  const empty: number[] = [];
  for (const value of initialValues) getOrCreateCalls(value).puts.push(-1);
  for (const index of indexes) {
    const { f, input, output, outcome } = history[index]!;
    if (outcome === "fail") continue;
    if (f === "enqueue" || f === "push") getOrCreateCalls(input).puts.push(index);
    else if (outcome === "open" || output === undefined) unknown.push(index);
    else if (output === null) empty.push(index);
    else getOrCreateCalls(output).takes.push(index);
  }
  return { values, unknown, empty };
}
