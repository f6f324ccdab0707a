import type { AnomalyCollection } from "./anomaly.ts";
import type { AnomalyOrder } from "./anomaly-name.ts";
import { findCycles, findNonadjacentCycles } from "./cycles.ts";
import { edgeKinds } from "./dependency-graph.ts";
import type { DependencyGraph } from "./dependency-graph.ts";
import type { CyclePresence } from "./cycle-anomalies.ts";
import { orderBits } from "./order-checker.ts";
import type { OrderChecker } from "./order-checker.ts";

const dataEdges = edgeKinds.ww | edgeKinds.wr | edgeKinds.rw | edgeKinds.rwContinuation;

const orders: readonly AnomalyOrder[] = ["data", "process", "real-time"];

/** Plausible complete version orders. If one of them has no cycle of some kind, the history can be explained without one. */
export class LikelyOrders {
  readonly #graphs: (DependencyGraph | (() => DependencyGraph))[];

  /** @param factories Each builds one order. Later ones only run if the earlier ones have cycles. */
  constructor(factories: readonly (() => DependencyGraph)[]) {
    this.#graphs = [...factories];
  }

  get first(): DependencyGraph {
    return this.#graphAt(0);
  }

  /** Checks whether some order has no cycles of this kind. */
  someOrderAvoids(kind: "nonadjacent" | "any", order: AnomalyOrder): boolean {
    const bits = dataEdges | orderBits[order];
    return this.#graphs.some((_, position) => {
      const graph = this.#graphAt(position);
      const anyCycles = findCycles(graph, bits);
      return (
        anyCycles.count === 0 || (kind === "nonadjacent" && findNonadjacentCycles(graph, bits, anyCycles).count === 0)
      );
    });
  }

  #graphAt(position: number): DependencyGraph {
    const entry = this.#graphs[position]!;
    if (typeof entry !== "function") return entry;
    return (this.#graphs[position] = entry());
  }
}

/**
 * Resolves the cycle kinds that the known dependencies leave open. A kind is absent if a likely order doesn't have it.
 * Otherwise, the checker searches for an order.
 */
export function resolveUndecided(
  presence: CyclePresence,
  likely: LikelyOrders,
  checker: OrderChecker,
  anomalies: AnomalyCollection,
): void {
  for (const order of orders) {
    for (const kind of ["nonadjacent", "any"] as const) {
      if (presence[kind][order] === true) continue;
      const result = likely.someOrderAvoids(kind, order)
        ? false
        : checker.check({ isSnapshot: kind === "nonadjacent", order });
      if (!Array.isArray(result)) {
        presence[kind][order] = result as false | undefined;
        continue;
      }
      const name = kind === "nonadjacent" ? "G-nonadjacent" : "G2-item";
      anomalies.add({ name, order, transactions: result as readonly number[] });
      for (const stricter of orders.slice(orders.indexOf(order))) {
        presence[kind][stricter] = true;
        if (kind === "nonadjacent") presence.any[stricter] = true;
      }
    }
  }
  // An order that respects real time also respects process order, and a serial order also satisfies snapshot isolation.
  for (const kind of ["any", "nonadjacent"] as const) {
    if (presence[kind]["real-time"] === false) presence[kind].process = false;
    if (presence[kind].process === false) presence[kind].data = false;
    for (const order of orders) if (presence.any[order] === false) presence.nonadjacent[order] = false;
  }
  for (const order of orders) {
    // G-single is only ruled out if there are no nonadjacent cycles at all.
    if (presence.single[order] !== true)
      presence.single[order] = presence.nonadjacent[order] === false ? false : undefined;
  }
}
