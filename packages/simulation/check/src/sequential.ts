import { assertOrder, findOrderFlaw } from "./certificate.ts";
import { findContradiction } from "./contradiction.ts";
import type { History } from "./history.ts";
import type { SequentialModel } from "./model.ts";
import { processOrder, realTime } from "./ordering.ts";
import { findImpossibleRead } from "./impossible-read.ts";
import { partitionHistory, combinePartitions } from "./partitions.ts";
import { runUntil } from "./search/run-until.ts";
import { Search } from "./search/search.ts";
import { Transitions } from "./search/transitions.ts";
import { defaultMaxSteps, describeStepLimit, describeResourceLimit } from "./verdict.ts";
import type { Contradiction, SearchOptions, SequentialVerdict } from "./verdict.ts";
import { assertHistory } from "./well-formed.ts";

const quickSteps = 2_000;

/**
 * Checks whether a history is sequentially consistent. There must be one order of all operations that respects process
 * order and that the model allows. Real time doesn't matter. An open operation may take effect at any time after its
 * process's earlier operations, or never.
 *
 * Sequential consistency doesn't compose, so all keys are searched together.
 *
 * @param history In call order.
 * @throws HistoryError if the history is malformed, and ModelError if the model doesn't support an operation.
 * @example
 * checkSequential(history, models.register).verdict;
 * @see L. Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs", IEEE
 *   Transactions on Computers C-28(9), 1979
 */
export function checkSequential<State>(
  history: History,
  baseModel: SequentialModel<State>,
  options: SearchOptions = {},
): SequentialVerdict {
  const model = baseModel.suitedTo?.(history) ?? baseModel;
  assertHistory(history);
  const findQuickContradiction = (): Contradiction | undefined => findContradictionWithoutSearch(history, model);
  // A single partition doesn't need a map of states.
  return partitionHistory(history, model).length > 1
    ? searchAll(history, combinePartitions(model), findQuickContradiction, options)
    : searchAll(history, model, findQuickContradiction, options);
}

/** Finds a contradiction within one partition, without a search. */
function findContradictionWithoutSearch<State>(
  history: History,
  model: SequentialModel<State>,
): Contradiction | undefined {
  for (const indexes of partitionHistory(history, model)) {
    const found =
      model.refute?.(history, indexes, "process") ?? findImpossibleRead(history, indexes, model, processOrder);
    if (found !== undefined) return found;
  }
  return undefined;
}

function searchAll<State>(
  history: History,
  model: SequentialModel<State>,
  findQuickContradiction: () => Contradiction | undefined,
  { maxSteps = defaultMaxSteps, reduce = true, isOver }: SearchOptions,
): SequentialVerdict {
  const indexes = [...history.keys()];
  const transitions = new Transitions(model);
  // Linearizability implies sequential consistency and is usually much faster to check.
  const quick = new Search(realTime.arrange(history, indexes, transitions), transitions);
  if (
    quick.run(Math.min(maxSteps, quickSteps)) === "found" &&
    findOrderFlaw(history, model, quick.order, "process") === undefined
  ) {
    return { verdict: "holds", order: quick.order, steps: quick.steps };
  }
  const search = new Search(processOrder.arrange(history, indexes, transitions), transitions);
  if (search.run(Math.min(maxSteps - quick.steps, quickSteps)) === "paused") {
    const contradiction = findQuickContradiction();
    if (contradiction !== undefined) return { verdict: "violated", contradiction, steps: quick.steps + search.steps };
  }
  const state = runUntil(search, maxSteps - quick.steps, isOver);
  const steps = quick.steps + search.steps;
  if (state === "paused") {
    const limitReached = steps < maxSteps && (isOver?.() ?? false);
    const message = limitReached === false ? describeStepLimit(maxSteps) : describeResourceLimit(limitReached, steps);
    return { verdict: "unknown", message, steps };
  }
  if (state === "none") {
    const failure = { history, indexes, model, ordering: processOrder, reach: Infinity };
    return { verdict: "violated", contradiction: findContradiction(failure, reduce), steps };
  }
  const { order } = search;
  assertOrder(history, model, order, "process");
  return { verdict: "holds", order, steps };
}
