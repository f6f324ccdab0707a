import { findOrderFlaw } from "./certificate.ts";
import { findContradiction } from "./contradiction.ts";
import type { History } from "./history.ts";
import { findImpossibleRead } from "./impossible-read.ts";
import type { SequentialModel } from "./model.ts";
import { realTime } from "./ordering.ts";
import type { Contradiction, LinearizabilityVerdict } from "./verdict.ts";
import { orderByZones } from "./zone-order.ts";
import { findCrossedOperations, Zones } from "./zones.ts";

/**
 * Decides a long history in roughly linear time if possible: if there's a short contradiction, if written values are
 * unique, or if the model can guess an order. Returns undefined if a search is needed.
 */
export function decideWithoutSearch<State>(
  history: History,
  partitions: readonly (readonly number[])[],
  model: SequentialModel<State>,
  reduce: boolean,
): LinearizabilityVerdict | undefined {
  const orders: (readonly number[] | undefined)[] = [];
  for (const indexes of partitions) {
    const zones = Zones.build(history, indexes, model);
    const crossed = zones && findCrossedOperations(history, zones);
    const order = zones && crossed === undefined ? orderByZones(history, indexes, zones) : undefined;
    const contradiction = order === undefined ? explainCrossed(history, indexes, model, crossed, reduce) : undefined;
    if (contradiction !== undefined) return { verdict: "violated", contradiction, steps: history.length };
    orders.push(order ?? model.guessOrder?.(history, indexes));
  }
  const foundOrders = orders.filter((order) => order !== undefined);
  if (foundOrders.length < orders.length) return undefined;
  const order = mergeOrders(history, foundOrders);
  // The model may require more than each read returning the latest write.
  if (findOrderFlaw(history, model, order, "real-time") !== undefined) return undefined;
  return { verdict: "holds", order, steps: order.length };
}

/** Finds a contradiction without a search. */
export function findContradictionWithoutSearch<State>(
  history: History,
  indexes: readonly number[],
  model: SequentialModel<State>,
  reduce: boolean,
): Contradiction | undefined {
  const zones = Zones.build(history, indexes, model);
  return explainCrossed(history, indexes, model, zones && findCrossedOperations(history, zones), reduce);
}

function explainCrossed<State>(
  history: History,
  indexes: readonly number[],
  model: SequentialModel<State>,
  crossed: readonly number[] | undefined,
  reduce: boolean,
): Contradiction | undefined {
  if (crossed !== undefined) {
    return findContradiction({ history, indexes: crossed, model, ordering: realTime, reach: Infinity }, reduce);
  }
  return model.refute?.(history, indexes, "real-time") ?? findImpossibleRead(history, indexes, model, realTime);
}

/** Merges the partitions' orders. Each operation is placed at the latest call time so far in its partition's order. */
export function mergeOrders(history: History, orders: readonly (readonly number[])[]): readonly number[] {
  if (orders.length === 1) return orders[0]!;
  const placed: { index: number; at: number }[] = [];
  for (const order of orders) {
    let at = -Infinity;
    for (const index of order) {
      at = Math.max(at, history[index]!.called);
      placed.push({ index, at });
    }
  }
  return placed.sort((a, b) => a.at - b.at).map(({ index }) => index);
}
