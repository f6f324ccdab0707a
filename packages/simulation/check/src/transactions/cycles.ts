import { edgeKinds, DependencyGraph } from "./dependency-graph.ts";

/** Each node's strongly connected component, or -1 if the node isn't on a cycle. */
export interface Cycles {
  readonly component: Int32Array;
  readonly count: number;
}

/**
 * Finds the strongly connected components with more than one node, using edges of the allowed kinds. Takes O(nodes +
 * edges).
 *
 * @param within Only follow edges inside these components.
 * @see R. Tarjan, "Depth-first search and linear graph algorithms", SIAM J. Comput. 1(2), 1972
 */
export function findCycles(graph: DependencyGraph, allowed: number, within?: Cycles): Cycles {
  const { size, starts, targets, kinds } = graph;
  const component = new Int32Array(size).fill(-1);
  const discovered = new Int32Array(size);
  const low = new Int32Array(size);
  const next = new Int32Array(size);
  const path = new Int32Array(size);
  const open = new Int32Array(size);
  const isOpen = new Uint8Array(size);
  let count = 0;
  let time = 0;
  let depth = 0;
  let openCount = 0;
  const enter = (node: number): void => {
    discovered[node] = low[node] = ++time;
    next[node] = starts[node]!;
    path[depth++] = node;
    open[openCount++] = node;
    isOpen[node] = 1;
  };
  const leave = (node: number): void => {
    depth -= 1;
    if (depth > 0) low[path[depth - 1]!] = Math.min(low[path[depth - 1]!]!, low[node]!);
    if (low[node] !== discovered[node]) return;
    const isCycle = open[openCount - 1] !== node;
    for (let member = -1; member !== node;) {
      member = open[--openCount]!;
      isOpen[member] = 0;
      if (isCycle) component[member] = count;
    }
    if (isCycle) count += 1;
  };
  const advance = (node: number): void => {
    if (next[node]! >= starts[node + 1]!) {
      leave(node);
      return;
    }
    const edge = next[node]!++;
    const target = targets[edge]!;
    if ((kinds[edge]! & allowed) === 0) return;
    if (within !== undefined && within.component[target] !== within.component[node]) return;
    if (discovered[target] === 0) enter(target);
    else if (isOpen[target] === 1 && discovered[target]! < low[node]!) low[node] = discovered[target]!;
  };
  const hasPath = (): boolean => depth > 0;
  for (let root = 0; root < size; root += 1) {
    if (discovered[root] !== 0 || (within !== undefined && within.component[root]! < 0)) continue;
    enter(root);
    do advance(path[depth - 1]!);
    while (hasPath());
  }
  return { component, count };
}

/**
 * Finds the cycles with no two adjacent `rw` edges, which snapshot isolation forbids. Each node is split in two: one
 * copy is entered by `rw` edges and has no outgoing `rw`, and the other is entered by all other edges.
 *
 * @see A. Cerone, A. Gotsman, "Analysing Snapshot Isolation", PODC 2016
 */
export function findNonadjacentCycles(graph: DependencyGraph, allowed: number, within: Cycles): Cycles {
  const { size, starts, targets, kinds, keys } = graph;
  const doubled = { from: [] as number[], to: [] as number[], kind: [] as number[], key: [] as number[] };
  const add = (from: number, to: number, edge: number): void => {
    doubled.from.push(from);
    doubled.to.push(to);
    doubled.kind.push(kinds[edge]!);
    doubled.key.push(keys[edge]!);
  };
  for (let node = 0; node < size; node += 1) {
    if (within.component[node]! < 0) continue;
    for (let edge = starts[node]!; edge < starts[node + 1]!; edge += 1) {
      const target = targets[edge]!;
      const kind = kinds[edge]!;
      if ((kind & allowed) === 0 || within.component[target] !== within.component[node]) continue;
      if (kind === edgeKinds.rw) add(2 * node, 2 * target + 1, edge);
      else if (kind === edgeKinds.rwContinuation) add(2 * node + 1, 2 * target + 1, edge);
      else {
        add(2 * node, 2 * target, edge);
        add(2 * node + 1, 2 * target, edge);
      }
    }
  }
  const doubledCycles = findCycles(new DependencyGraph(size, 2 * size, [doubled]), -1);
  const component = new Int32Array(size).fill(-1);
  for (let node = 0; node < size; node += 1) {
    component[node] = Math.max(doubledCycles.component[2 * node]!, doubledCycles.component[2 * node + 1]!);
  }
  return { component, count: doubledCycles.count };
}
