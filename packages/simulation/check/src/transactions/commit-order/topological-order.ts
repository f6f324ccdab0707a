import type { Budget } from "../budget.ts";
import type { DependencyGraph } from "../dependency-graph.ts";

/** A constraint that one transaction commits before another. */
export interface Edge {
  readonly from: number;
  readonly to: number;
}

/** A path's nodes, and the edges on it that were added to the graph. */
export interface Path<Added> {
  readonly nodes: readonly number[];
  readonly edges: readonly Added[];
}

/**
 * A topological order that's repaired locally as edges are added.
 *
 * @see A. Marchetti-Spaccamela, U. Nanni, H. Rohnert, "Maintaining a topological order under edge insertions", 1996
 */
export class TopologicalOrder<Added extends Edge> {
  readonly nodes: number[] = [];
  /** Each node's index in `nodes`, or -1. */
  readonly position: Int32Array;
  readonly #reversed: DependencyGraph;
  readonly #allowed: number;
  readonly #budget: Budget;
  /** The added edges, keyed by target. */
  readonly #added = new Map<number, Added[]>();

  /**
   * @param reversed The fixed edges, reversed. Edges of the `allowed` kinds must not form a cycle.
   * @param preferred The nodes to order. They stay in this order wherever the edges allow it.
   */
  constructor(reversed: DependencyGraph, allowed: number, preferred: readonly number[], budget: Budget) {
    this.#reversed = reversed;
    this.#allowed = allowed;
    this.#budget = budget;
    this.position = new Int32Array(reversed.size).fill(-1);
    const { starts, targets, kinds } = reversed;
    const next = starts.slice();
    for (const root of preferred) {
      const stack = this.position[root]! < 0 ? [root] : [];
      for (let node = stack.at(-1); node !== undefined; node = stack.at(-1)) {
        const edge = next[node]!++;
        if (edge >= starts[node + 1]!) this.position[node] = this.nodes.push(stack.pop()!) - 1;
        else if ((kinds[edge]! & allowed) !== 0 && this.position[targets[edge]!]! < 0) stack.push(targets[edge]!);
      }
    }
  }

  /** Finds a shortest path that forces one node to come before another. */
  findPath({ from, to }: Edge): Path<Added> | undefined {
    const ancestors = this.#ancestors(to, from);
    if (!ancestors.has(from)) return undefined;
    const nodes = [from];
    const edges: Added[] = [];
    for (let step = ancestors.get(from); step !== undefined; step = ancestors.get(nodes.at(-1)!)) {
      nodes.push(typeof step === "number" ? step : step.to);
      if (typeof step !== "number") edges.push(step);
    }
    return { nodes, edges };
  }

  /** Adds an edge that points backward but closes no cycle. Only nodes from `edge.to` on move. */
  add(edge: Added): void {
    const first = this.position[edge.to]!;
    const last = this.position[edge.from]!;
    const moved = this.#ancestors(edge.from, edge.to);
    const window = this.nodes.slice(first, last + 1);
    [...window.filter((node) => moved.has(node)), ...window.filter((node) => !moved.has(node))].forEach(
      (node, index) => {
        this.nodes[first + index] = node;
        this.position[node] = first + index;
      },
    );
    this.#budget.spend(window.length);
    const others = this.#added.get(edge.to);
    if (others === undefined) this.#added.set(edge.to, [edge]);
    else others.push(edge);
  }

  /** Removes the edge that was added last. The order stays valid. */
  remove(edge: Added): void {
    this.#added.get(edge.to)!.pop();
  }

  /** Maps a node and its ancestors, back to `limit`, to the next node or added edge on the way to it. */
  #ancestors(node: number, limit: number): ReadonlyMap<number, number | Added | undefined> {
    const { starts, targets, kinds } = this.#reversed;
    const ancestors = new Map<number, number | Added | undefined>([[node, undefined]]);
    const floor = this.position[limit]!;
    let steps = 0;
    const visit = (ancestor: number, step: number | Added): void => {
      steps += 1;
      if (this.position[ancestor]! >= floor && !ancestors.has(ancestor)) ancestors.set(ancestor, step);
    };
    for (const current of ancestors.keys()) {
      if (ancestors.has(limit)) break;
      for (let edge = starts[current]!; edge < starts[current + 1]!; edge += 1) {
        if ((kinds[edge]! & this.#allowed) !== 0) visit(targets[edge]!, current);
      }
      for (const edge of this.#added.get(current) ?? []) visit(edge.from, edge);
    }
    this.#budget.spend(steps);
    return ancestors;
  }
}
