import { Core } from "./core.ts";
import { explainCore } from "./explanation.ts";
import type { History, Operation } from "./history.ts";
import type { SequentialModel } from "./model.ts";
import type { Ordering } from "./ordering.ts";
import type { Contradiction } from "./verdict.ts";

/** A partition of a history that has no legal order. */
export interface Failure<State> {
  readonly history: History;
  /** The partition's operations. */
  readonly indexes: readonly number[];
  readonly model: SequentialModel<State>;
  readonly ordering: Ordering;
  /** The search never placed an operation that was called after this time. */
  readonly reach: number;
}

/**
 * Picks the operations to show for a history that has no legal order.
 *
 * @param reduce Whether to shrink them to as few as possible.
 */
export function findContradiction<State>(failure: Failure<State>, reduce: boolean): Contradiction {
  const { history, indexes, model, ordering, reach } = failure;
  const prefix = indexes.filter((index) => history[index]!.called <= reach && history[index]!.outcome !== "fail");
  if (!reduce) return { operations: prefix, says: `The first ${prefix.length} operations have no legal order.` };
  // Ignore results that came after the cut, unless they're needed. A rejected compare-and-set observes a value.
  const truncated = history.map((operation) => (operation.returned > reach ? markOpen(operation) : operation));
  let core = new Core(truncated, prefix, model, ordering);
  let operations = core.find();
  if (operations === undefined) {
    core = new Core(history, indexes, model, ordering);
    operations = core.find() ?? prefix;
  }
  const { message, mentioned } = explainCore({
    history: core.history,
    recorded: history,
    core: operations,
    findCauses: (index) => core.findCauses(index),
    inSamePartition: (a, b) => core.inSamePartition(a, b),
    ordering,
    evidence: model.evidence,
  });
  return { operations: [...new Set([...operations, ...mentioned])].sort((a, b) => a - b), says: message };
}

const markOpen = (operation: Operation): Operation =>
  operation.outcome === "ok" ? { ...operation, outcome: "open", output: undefined, returned: Infinity } : operation;
