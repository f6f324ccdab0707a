import type { History, Value } from "../history.ts";
import { valueKey } from "../value.ts";
import { groupCallsByValue } from "./calls-by-value.ts";

/** When a value was removed. Both times are Infinity if it never was. */
interface Removal {
  readonly called: number;
  readonly returned: number;
}

const never: Removal = { called: Infinity, returned: Infinity };

/** Returns a lookup for when each value left a queue or stack. The lookup returns undefined if that's ambiguous. */
export function findRemovals(
  history: History,
  indexes: readonly number[],
  initialValues: readonly Value[],
): (value: Value) => Removal | undefined {
  const { values, unknown } = groupCallsByValue(history, indexes, initialValues);
  return (value) => {
    const { puts, takes } = values.get(valueKey(value))!;
    if (puts.length !== 1 || takes.length > 1) return undefined;
    const [taken] = takes;
    return taken === undefined ? (unknown.length > 0 ? undefined : never) : history[taken];
  };
}
