import type { History } from "../history.ts";
import type { Cycles } from "./cycles.ts";
import { Budget } from "./budget.ts";
import { edgeKinds } from "./dependency-graph.ts";
import type { DependencyGraph } from "./dependency-graph.ts";

/** One edge of a cycle. */
export interface Link {
  readonly from: number;
  readonly to: number;
  /** One of `edgeKinds`, without `rwContinuation`. */
  readonly kind: number;
  /** The key's number, or -1. */
  readonly key: number;
}

/** The `rw` edges that a cycle may have: any, at most one, or no two adjacent. */
export type AntiDependencyLimit = "any" | "one" | "nonadjacent";

/** After this many steps, the smallest cycle so far is good enough. */
const maxSteps = 20_000_000;

/**
 * Finds the cycle with the fewest transactions, using edges of the allowed kinds. It uses at most one real-time edge,
 * because two can always be replaced by a shortcut.
 */
export class CycleSearch {
  readonly #graph: DependencyGraph;
  readonly #history: History;
  /** For each node and state (see `follow`), the last search that reached it, and the edge and state it came from. */
  readonly #reachedFor: Int32Array;
  readonly #reachedBy: Int32Array;
  readonly #reachedFrom: Int32Array;
  readonly #budget: Budget;
  #steps = 0;
  #searchCount = 0;

  constructor(graph: DependencyGraph, history: History, budget = new Budget()) {
    this.#budget = budget;
    this.#graph = graph;
    this.#history = history;
    this.#reachedFor = new Int32Array(2 * graph.size);
    this.#reachedBy = new Int32Array(2 * graph.size);
    this.#reachedFrom = new Int32Array(2 * graph.size);
  }

  /** True if the last search stopped at its limit. */
  get isExhausted(): boolean {
    return this.#steps > maxSteps || this.#budget.reached !== undefined;
  }

  /**
   * @param through The nodes on cycles of the desired kind.
   * @param cycles Components that contain those cycles.
   * @returns Undefined if there's no such cycle, or if the search for one with a single `rw` reached its limit.
   */
  find(through: Cycles, cycles: Cycles, allowed: number, rwLimit: AntiDependencyLimit): readonly Link[] | undefined {
    let best: readonly Link[] | undefined;
    this.#steps = 0;
    for (let start = 0; start < this.#graph.transactions; start += 1) {
      if (through.component[start]! < 0) continue;
      const before = this.#steps;
      best = this.#searchFrom(start, cycles, allowed, rwLimit, best?.length ?? Infinity) ?? best;
      this.#budget.spend(this.#steps - before);
      if (best?.length === 2 || (this.isExhausted && (best !== undefined || rwLimit === "one"))) break;
    }
    return best;
  }

  /** Finds the shortest cycle through one transaction. */
  findCycleThrough(
    start: number,
    cycles: Cycles,
    allowed: number,
    rwLimit: AntiDependencyLimit,
  ): readonly Link[] | undefined {
    return this.#searchFrom(start, cycles, allowed, rwLimit, Infinity);
  }

  /** Finds the shortest cycle through a transaction, if it's shorter than `limit`. */
  #searchFrom(
    start: number,
    cycles: Cycles,
    allowed: number,
    rwLimit: AntiDependencyLimit,
    limit: number,
  ): readonly Link[] | undefined {
    const { starts, targets, kinds, transactions } = this.#graph;
    const { called } = this.#history[start]!;
    const run = ++this.#searchCount;
    let layer = [2 * start];
    this.#reachedFor[2 * start] = run;
    for (let length = 1; length < limit && layer.length > 0; length += 1) {
      const nextLayer: number[] = [];
      for (let state = layer.pop(); state !== undefined; state = layer.pop()) {
        const node = state >> 1;
        if (length > 1 && node < transactions && (allowed & edgeKinds.time) !== 0 && this.#endedBefore(node, called)) {
          return this.#buildLinks(state, start, { from: node, to: start, kind: edgeKinds.time, key: -1 });
        }
        for (let edge = starts[node]!; edge < starts[node + 1]!; edge += 1) {
          const target = targets[edge]!;
          if ((kinds[edge]! & allowed & ~edgeKinds.time) === 0) continue;
          if (cycles.component[target] !== cycles.component[start]) continue;
          this.#steps += 1;
          const next = follow(state, target, kinds[edge]!, rwLimit);
          if (next < 0) continue;
          if (target === start) {
            if (length === 1 || (rwLimit === "nonadjacent" && (next & 1) === 1)) continue;
            return this.#buildLinks(state, start, this.#linkTo(state, edge, start));
          }
          if (this.#reachedFor[next] === run) continue;
          this.#reachedFor[next] = run;
          this.#reachedBy[next] = edge;
          this.#reachedFrom[next] = state;
          if (target < transactions) nextLayer.push(next);
          else layer.push(next);
        }
      }
      layer = nextLayer;
    }
    return undefined;
  }

  #endedBefore(transaction: number, called: number): boolean {
    const { outcome, returned } = this.#history[transaction]!;
    return outcome === "ok" && returned < called;
  }

  /** Reconstructs the edge from a transaction to the target, collapsing any helper nodes. */
  #linkTo(state: number, edge: number, to: number): Link {
    const { kinds, keys, transactions } = this.#graph;
    let current = state;
    let lastEdge = edge;
    while (current >> 1 >= transactions) {
      lastEdge = this.#reachedBy[current]!;
      current = this.#reachedFrom[current]!;
    }
    return { from: current >> 1, to, kind: kinds[lastEdge]!, key: keys[lastEdge]! };
  }

  #buildLinks(state: number, start: number, last: Link): readonly Link[] {
    const links = [last];
    for (let index = this.#skipHelperNodes(state); index !== 2 * start;) {
      const link = this.#linkTo(this.#reachedFrom[index]!, this.#reachedBy[index]!, index >> 1);
      links.push(link);
      index = this.#skipHelperNodes(this.#reachedFrom[index]!);
    }
    return links.toReversed();
  }

  /** Returns the state of the transaction that led into these helper nodes. */
  #skipHelperNodes(state: number): number {
    let current = state;
    while (current >> 1 >= this.#graph.transactions) current = this.#reachedFrom[current]!;
    return current;
  }
}

/**
 * Returns the state after an edge, or -1 if the edge isn't allowed. A state is twice the node, plus 1 if the next edge
 * can't be `rw`, because there's already one ("one") or the last edge was one ("nonadjacent").
 */
function follow(state: number, target: number, kind: number, rwLimit: AntiDependencyLimit): number {
  const isRwBlocked = (state & 1) === 1;
  if (rwLimit === "any") return 2 * target;
  if (kind === edgeKinds.rw) return isRwBlocked ? -1 : 2 * target + 1;
  if (kind === edgeKinds.rwContinuation || rwLimit === "one") return 2 * target + (isRwBlocked ? 1 : 0);
  return 2 * target;
}
