import { showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import { violated } from "./single-pass.ts";
import type { RecordsModel } from "./single-pass.ts";

/** Every `generate` must return a different value. */
export const uniqueIds: RecordsModel = {
  name: "unique-ids",
  kept: "every ID was unique",
  initial: null,
  operations: { generate: "nothing" },
  check(history) {
    const seen = new Map<ValueKey, number>();
    for (const [index, { outcome, output }] of history.entries()) {
      if (outcome !== "ok" || output === undefined) continue;
      const previous = seen.get(valueKey(output));
      if (previous !== undefined) {
        const first = history[previous]!.process;
        const second = history[index]!.process;
        return violated(
          [previous, index],
          `${showValue(output)} was generated twice, for process ${first} and for process ${second}.`,
        );
      }
      seen.set(valueKey(output), index);
    }
    return seen.size === 0
      ? { verdict: "unknown", message: "Nothing to check: no ID was generated." }
      : { verdict: "holds" };
  },
};
