import type { History } from "../history.ts";
import type { AnomalyOrder } from "./anomaly-name.ts";
import type { Budget } from "./budget.ts";
import { findCycles } from "./cycles.ts";
import type { Cycles } from "./cycles.ts";
import { edgeKinds } from "./dependency-graph.ts";
import type { DependencyGraph } from "./dependency-graph.ts";
import { hasOrder } from "./order-solver.ts";
import type { OrderConstraint } from "./order-solver.ts";
import { CycleSearch } from "./shortest-cycle.ts";

/** A `ww`, `wr`, or `rw` dependency between two transactions. */
export interface Precedence {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  /** The key's number. */
  readonly key: number;
}

/** Two transactions that wrote the same key. */
export interface WriteConflict {
  readonly first: number;
  readonly second: number;
  readonly key: number;
}

/** The ordering constraints among some transactions. */
export interface Constraints {
  readonly required: readonly Precedence[];
  /** At least one constraint in each pair must hold. */
  readonly choices: readonly (readonly [Precedence, Precedence])[];
  /** Pairs that wrote the same key. Under snapshot isolation, one must see the other. */
  readonly conflicts: readonly WriteConflict[];
}

/**
 * Returns the constraints among some transactions.
 *
 * @param isClosed If true, the other transactions keep their positions before and after these. If false, they're
 *   removed, along with reads of their writes.
 */
export type ConstraintBuilder = (members: readonly number[], isClosed: boolean) => Constraints;

/** The kind of order to look for: a serial one, or an order of starts and commits for snapshot isolation. */
export interface OrderQuery {
  readonly isSnapshot: boolean;
  readonly order: AnomalyOrder;
}

/** Transactions that have no valid order, `false` if the whole history has one, or undefined if it's unknown. */
export type OrderCheckResult = readonly number[] | false | undefined;

const maxMembers = 400;
const maxSteps = 50_000_000;
const stepsPerConstraint = 20;
/** The number of cycles in the likely order to try as the starting point for a proof. */
const maxCycles = 30;

const dataEdges = edgeKinds.ww | edgeKinds.wr | edgeKinds.rw | edgeKinds.rwContinuation;

export const orderBits: Readonly<Record<AnomalyOrder, number>> = {
  data: 0,
  process: edgeKinds.process,
  "real-time": edgeKinds.process | edgeKinds.time,
};

/**
 * Searches for a valid order, starting from a likely one. Only the transactions on the likely order's cycles have to be
 * reordered.
 */
export class OrderChecker {
  readonly #history: History;
  readonly #all: readonly number[];
  readonly #likely: DependencyGraph;
  readonly #constraintsOf: ConstraintBuilder;

  readonly #budget: Budget;

  /** @param committed 1 for each transaction that took effect. */
  constructor(
    history: History,
    committed: Uint8Array,
    likely: DependencyGraph,
    constraintsOf: ConstraintBuilder,
    budget: Budget,
  ) {
    this.#budget = budget;
    this.#history = history;
    this.#all = [...history.keys()].filter((index) => committed[index] === 1);
    this.#likely = likely;
    this.#constraintsOf = constraintsOf;
  }

  check(query: OrderQuery): OrderCheckResult {
    const cycles = findCycles(this.#likely, dataEdges | orderBits[query.order]);
    let isCertain = true;
    for (const members of groupByComponent(cycles, this.#history.length)) {
      if (this.#budget.reached !== undefined) return undefined;
      const result = this.#checkGroup(members, cycles, query);
      if (Array.isArray(result)) return result as readonly number[];
      if (result === undefined) isCertain = false;
    }
    if (isCertain || this.#all.length > maxMembers) return isCertain ? false : undefined;
    const isPossible = this.#isPossible(this.#all, query, false);
    if (isPossible === false) return this.#reduce(this.#all, query);
    return isPossible === true ? false : undefined;
  }

  #checkGroup(members: readonly number[], cycles: Cycles, query: OrderQuery): OrderCheckResult {
    if (members.length <= maxMembers) {
      if (this.#isPossible(members, query, true) === true) return false;
      const all = this.#withSources(members);
      if (all.length <= maxMembers && this.#isPossible(all, query, false) === false) return this.#reduce(all, query);
    }
    // Even if the component is too large to solve, a small part of it may have no valid order.
    const search = new CycleSearch(this.#likely, this.#history, this.#budget);
    const rwLimit = query.isSnapshot ? "nonadjacent" : "any";
    const step = Math.max(1, Math.floor(members.length / maxCycles));
    for (let index = 0; index < members.length; index += step) {
      const links = search.findCycleThrough(members[index]!, cycles, dataEdges | orderBits[query.order], rwLimit);
      const subset = this.#withSources((links ?? []).map(({ from }) => from));
      if (subset.length > 0 && this.#isPossible(subset, query, false) === false) return this.#reduce(subset, query);
    }
    return undefined;
  }

  /** Adds the transactions that `members` read from. */
  #withSources(members: readonly number[]): readonly number[] {
    const all = new Set(members);
    for (const member of members) {
      const { starts, targets, kinds } = this.#getReversedGraph();
      for (let edge = starts[member]!; edge < starts[member + 1]!; edge += 1) {
        if (kinds[edge] === edgeKinds.wr) all.add(targets[edge]!);
      }
    }
    return [...all].sort((a, b) => a - b);
  }

  #reversed: DependencyGraph | undefined;

  /** Returns the likely order's reversed graph. */
  #getReversedGraph(): DependencyGraph {
    this.#reversed ??= this.#likely.toReversed();
    return this.#reversed;
  }

  #isPossible(members: readonly number[], { isSnapshot, order }: OrderQuery, isClosed: boolean): boolean | undefined {
    const positions = new Map(members.map((member, position) => [member, position]));
    const getStartNode = (member: number): number => (isSnapshot ? 2 * positions.get(member)! : positions.get(member)!);
    const getEndNode = (member: number): number => getStartNode(member) + (isSnapshot ? 1 : 0);
    const toPoints = ({ from, to, kind }: Precedence): OrderConstraint =>
      kind === edgeKinds.rw ? [getStartNode(from), getEndNode(to)] : [getEndNode(from), getStartNode(to)];
    const { required, choices, conflicts } = this.#constraintsOf(members, isClosed);
    // Generating a constraint costs more than checking it.
    this.#budget.spend(stepsPerConstraint * (required.length + choices.length + members.length));
    if (this.#budget.reached !== undefined) return undefined;
    const points: OrderConstraint[] = required.map(toPoints);
    for (const member of members) {
      if (isSnapshot) points.push([getStartNode(member), getEndNode(member)]);
      if (order === "data") continue;
      for (const other of members)
        if (this.#comesBefore(member, other, order)) points.push([getEndNode(member), getStartNode(other)]);
    }
    const alternatives = choices.map(([a, b]) => [toPoints(a), toPoints(b)] as const);
    if (isSnapshot) {
      for (const { first: a, second: b } of conflicts)
        alternatives.push([
          [getEndNode(a), getStartNode(b)],
          [getEndNode(b), getStartNode(a)],
        ]);
    }
    return hasOrder(
      { size: members.length * (isSnapshot ? 2 : 1), required: points, choices: alternatives },
      maxSteps,
      this.#budget,
    );
  }

  #comesBefore(a: number, b: number, order: AnomalyOrder): boolean {
    const first = this.#history[a]!;
    const second = this.#history[b]!;
    if (first.outcome !== "ok" || a === b) return false;
    return (first.process === second.process && a < b) || (order === "real-time" && first.returned < second.called);
  }

  /** Removes transactions as long as the rest still have no valid order. */
  #reduce(members: readonly number[], query: OrderQuery): readonly number[] {
    let core = members;
    for (let size = core.length >> 1; size > 0; size >>= 1) {
      for (let index = 0; index < core.length;) {
        const rest = [...core.slice(0, index), ...core.slice(index + size)];
        if (rest.length > 1 && this.#isPossible(rest, query, false) === false) core = rest;
        else index += size;
      }
    }
    return core;
  }
}

/** Lists each component's transactions, smallest component first. */
function groupByComponent({ component, count }: Cycles, transactions: number): readonly (readonly number[])[] {
  const groups: number[][] = Array.from({ length: count }, () => []);
  for (let index = 0; index < transactions; index += 1) {
    if (component[index]! >= 0) groups[component[index]!]!.push(index);
  }
  return groups.sort((a, b) => a.length - b.length);
}
