import type { Budget } from "../budget.ts";
import { edgeKinds } from "../dependency-graph.ts";
import type { DependencyGraph } from "../dependency-graph.ts";
import type { Observations } from "./observations.ts";
import { TopologicalOrder } from "./topological-order.ts";
import type { Edge } from "./topological-order.ts";
import { CommitLog } from "./visibility.ts";
import type { StaleRead, VisibilityRule } from "./visibility.ts";

/** Proof that no commit order works: in every order of these transactions, one of these reads is stale. */
export interface Refutation {
  readonly transactions: readonly number[];
  readonly reads: readonly StaleRead[];
}

/** A refutation that only holds if some constraints do. */
interface Reason extends Refutation {
  readonly assumptions: readonly Constraint[];
}

interface Constraint extends Edge {
  /** Why the opposite order is impossible. A guess has no reason. */
  readonly reason?: Reason;
}

/**
 * Searches for a commit order in which no read is stale.
 *
 * It starts with the order in which transactions finished and replays it. A stale read depends on a few pairs of
 * transactions being in their current order, so one of those pairs must be swapped. If only one can be, that's a
 * deduction. If several can, the search guesses. If none can, it jumps back to the latest guess that's to blame.
 */
export class CommitOrderSearch {
  readonly #order: TopologicalOrder<Constraint>;
  readonly #log: CommitLog;
  readonly #transactions: number;
  readonly #budget: Budget;
  readonly #trail: Constraint[] = [];
  /** The number of nodes at the start of the order that have been replayed. */
  #replayed = 0;

  /** @param allowed The kinds of edges in `reversed` that every commit order must respect. */
  constructor(
    observations: Observations,
    reversed: DependencyGraph,
    allowed: number,
    rule: VisibilityRule,
    budget: Budget,
  ) {
    const { history } = observations.table;
    const getEndTime = (index: number): number => Math.min(history[index]!.returned, Number.MAX_VALUE);
    const preferred = [...history.keys()]
      .filter((index) => observations.committed[index] === 1)
      .sort((a, b) => getEndTime(a) - getEndTime(b));
    this.#order = new TopologicalOrder(reversed, allowed, preferred, budget);
    const listPredecessors = (node: number): readonly number[] =>
      reversed.listTargets(node, allowed & (edgeKinds.process | edgeKinds.time));
    this.#log = new CommitLog(observations, rule, this.#order.position, listPredecessors, budget);
    this.#transactions = history.length;
    this.#budget = budget;
  }

  run(): Refutation | "holds" | "unknown" {
    const { nodes } = this.#order;
    while (this.#replayed < nodes.length) {
      if (this.#budget.spend(1)) return "unknown";
      const node = nodes[this.#replayed]!;
      const stale = node < this.#transactions ? this.#log.findStaleRead(node) : undefined;
      if (stale === undefined) {
        if (node < this.#transactions) this.#log.commit(node);
        this.#replayed += 1;
        continue;
      }
      const refutation = this.#resolve(stale);
      if (refutation !== undefined) return refutation;
    }
    return "holds";
  }

  /** Changes the order so that the read isn't stale for the same reason, or proves that no order works. */
  #resolve(stale: StaleRead): Refutation | undefined {
    const { reader, source, missed, path } = stale;
    const pairs: Edge[] = path.filter(({ kind }) => kind !== "wr");
    if (source >= 0) pairs.push({ from: source, to: missed });
    const paths = pairs.map((pair) => this.#order.findPath(pair));
    const reason: Reason = {
      transactions: [reader, source, ...path.map(({ from }) => from), ...paths.flatMap((found) => found?.nodes ?? [])],
      reads: [stale],
      assumptions: paths.flatMap((found) => found?.edges ?? []),
    };
    const { position } = this.#order;
    const distance = ({ from, to }: Edge): number => position[to]! - position[from]!;
    const free = pairs.filter((_, index) => paths[index] === undefined).sort((a, b) => distance(a) - distance(b));
    const [nearest] = free;
    if (nearest === undefined) return this.#backjump(reason);
    this.#add({ from: nearest.to, to: nearest.from, ...(free.length === 1 ? { reason } : {}) });
    return undefined;
  }

  #backjump(conflict: Reason): Refutation | undefined {
    const constraints = new Set(conflict.assumptions);
    const transactions = new Set(conflict.transactions);
    const reads = new Set(conflict.reads);
    for (const { reason } of constraints) {
      for (const constraint of reason?.assumptions ?? []) constraints.add(constraint);
      for (const transaction of reason?.transactions ?? []) transactions.add(transaction);
      for (const read of reason?.reads ?? []) reads.add(read);
      this.#budget.spend(1 + (reason?.transactions.length ?? 0) + (reason?.reads.length ?? 0));
    }
    const refutation = {
      transactions: [...transactions].filter((node) => node >= 0 && node < this.#transactions),
      reads: [...reads],
    };
    const guesses = new Set([...constraints].filter(({ reason }) => reason === undefined));
    if (guesses.size === 0) return refutation;
    for (;;) {
      const latest = this.#trail.pop()!;
      this.#order.remove(latest);
      if (!guesses.delete(latest)) continue;
      this.#add({ from: latest.to, to: latest.from, reason: { ...refutation, assumptions: [...guesses] } });
      return undefined;
    }
  }

  #add(constraint: Constraint): void {
    const { nodes, position } = this.#order;
    while (this.#replayed > position[constraint.to]!) {
      this.#replayed -= 1;
      if (nodes[this.#replayed]! < this.#transactions) this.#log.undo(nodes[this.#replayed]!);
    }
    this.#order.add(constraint);
    this.#trail.push(constraint);
  }
}
