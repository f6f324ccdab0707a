import type { History } from "./history.ts";
import type { SequentialModel } from "./model.ts";
import { checkSequential } from "./sequential.ts";
import type { Contradiction, SearchOptions } from "./verdict.ts";

export type PramVerdict =
  /** For each process, an order of its own operations and all writes, as history indexes. */
  | { readonly verdict: "holds"; readonly orders: ReadonlyMap<number, readonly number[]> }
  | { readonly verdict: "violated"; readonly contradiction: Contradiction }
  | { readonly verdict: "unknown"; readonly message: string };

/**
 * Checks a history for PRAM consistency: every process sees each writer's writes in the order they were made. Each
 * process needs one order that explains its own operations and everyone's writes.
 *
 * @param model Must implement `readOnly`.
 * @see R. Lipton, J. Sandberg, "PRAM: A Scalable Shared Memory", Princeton CS-TR-180-88, 1988
 */
export function checkWritersOrder<State>(
  history: History,
  model: SequentialModel<State>,
  options: SearchOptions = {},
): PramVerdict {
  const orders = new Map<number, readonly number[]>();
  for (const process of new Set(history.map((operation) => operation.process))) {
    const visible = [...history.keys()].filter(
      (index) => history[index]!.process === process || model.readOnly?.(history[index]!) !== true,
    );
    const result = checkSequential(
      visible.map((index) => history[index]!),
      model,
      options,
    );
    if (result.verdict === "unknown") return result;
    if (result.verdict === "violated") {
      const operations = result.contradiction.operations.map((position) => visible[position]!);
      return { verdict: "violated", contradiction: { ...result.contradiction, operations } };
    }
    orders.set(
      process,
      result.order.map((position) => visible[position]!),
    );
  }
  return { verdict: "holds", orders };
}
