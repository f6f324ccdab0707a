import { assertOrder } from "./certificate.ts";
import { findContradiction } from "./contradiction.ts";
import type { History } from "./history.ts";
import type { SequentialModel } from "./model.ts";
import { realTime } from "./ordering.ts";
import { partitionHistory } from "./partitions.ts";
import { arrangeByTime } from "./search/arrangement.ts";
import { runUntil } from "./search/run-until.ts";
import { Search } from "./search/search.ts";
import { Transitions } from "./search/transitions.ts";
import { defaultMaxSteps, describeStepLimit, describeResourceLimit } from "./verdict.ts";
import type { LinearizabilityVerdict, SearchOptions } from "./verdict.ts";
import { assertHistory } from "./well-formed.ts";
import { decideWithoutSearch, findContradictionWithoutSearch, mergeOrders } from "./without-search.ts";

const firstSlice = 1_000;

/**
 * Checks whether a history is linearizable. Every operation must appear to take effect at one instant between its call
 * and its return, in an order that the model allows. An open operation may take effect at any time after its call, or
 * never. A failed one never does.
 *
 * A history is linearizable if each partition (such as each key) is. See Herlihy & Wing (1990), section 3.1, and Horn &
 * Kroening, "Faster linearizability checking via P-compositionality" (FORTE 2015). Partitions are searched round robin
 * with growing step budgets, so that a hard one can't hide a violation in another. The problem is NP-complete (Gibbons
 * & Korach 1997), so the verdict may be `unknown`. It depends only on the history, the model, and the options.
 *
 * @param history In call order.
 * @throws HistoryError if the history is malformed, and ModelError if the model doesn't support an operation.
 * @example
 * const { history } = readHistory(text, { model: "cas-register" });
 * checkLinearizable(history, models["cas-register"]).verdict; // "holds", "violated", or "unknown"
 */
export function checkLinearizable<State>(
  history: History,
  baseModel: SequentialModel<State>,
  options: SearchOptions = {},
): LinearizabilityVerdict {
  assertHistory(history);
  const model = baseModel.suitedTo?.(history) ?? baseModel;
  const partitions = partitionHistory(history, model);
  const { maxSteps = defaultMaxSteps, reduce = true } = options;
  const isLong = history.length > firstSlice && history.length <= maxSteps && (options.isOver?.() ?? false) === false;
  const earlyVerdict = isLong ? decideWithoutSearch(history, partitions, model, reduce) : undefined;
  if (earlyVerdict !== undefined) return earlyVerdict;
  const searches = partitions.map((indexes) => {
    const transitions = new Transitions(model.refine?.(history, indexes) ?? model);
    return { indexes, transitions, search: new Search(arrangeByTime(history, indexes, transitions), transitions) };
  });
  const countSteps = (): number => searches.reduce((sum, { search }) => sum + search.steps, 0);
  let undecided = searches;
  for (let slice = firstSlice; undecided.length > 0; slice *= 2) {
    // If the first round was inconclusive, looking for a short contradiction may avoid a long search.
    if (slice === firstSlice * 2 && !isLong) {
      for (const { indexes } of undecided) {
        const contradiction = findContradictionWithoutSearch(history, indexes, model, reduce);
        if (contradiction !== undefined) return { verdict: "violated", contradiction, steps: countSteps() };
      }
    }
    const stepsLeft = maxSteps - countSteps();
    const limitReached = options.isOver?.() ?? false;
    if (stepsLeft <= 0 || limitReached !== false) {
      const detail = partitions.length === 1 ? "" : `, with ${undecided.length} of ${partitions.length} keys undecided`;
      const message =
        limitReached === false
          ? describeStepLimit(maxSteps, detail)
          : describeResourceLimit(limitReached, countSteps(), detail);
      return { verdict: "unknown", message, steps: countSteps() };
    }
    if (undecided.some(({ transitions }) => transitions.isFull)) {
      return {
        verdict: "unknown",
        message: "No verdict: the search ran out of memory.",
        steps: countSteps(),
      };
    }
    const stepBudget = Math.min(slice, Math.ceil(stepsLeft / undecided.length));
    for (const { indexes, search } of undecided) {
      if (runUntil(search, search.steps + stepBudget, options.isOver) !== "none") continue;
      const failure = { history, indexes, model, ordering: realTime, reach: search.reach };
      const contradiction = model.refute?.(history, indexes, "real-time") ?? findContradiction(failure, reduce);
      return { verdict: "violated", contradiction, steps: countSteps() };
    }
    undecided = undecided.filter(({ search }) => search.state === "paused");
  }
  const order = mergeOrders(
    history,
    searches.map(({ search }) => search.order),
  );
  assertOrder(history, model, order, "real-time");
  return { verdict: "holds", order, steps: countSteps() };
}
