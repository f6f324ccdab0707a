import type { Anomaly, AnomalyCollection, Dependency } from "./anomaly.ts";
import type { AnomalyName, AnomalyOrder } from "./anomaly-name.ts";
import type { Budget } from "./budget.ts";
import { findCycles, findNonadjacentCycles } from "./cycles.ts";
import type { Cycles } from "./cycles.ts";
import { edgeKinds } from "./dependency-graph.ts";
import type { DependencyGraph } from "./dependency-graph.ts";
import type { Presence } from "./isolation-level.ts";
import type { CycleKind } from "./level-definitions.ts";
import { CycleSearch } from "./shortest-cycle.ts";
import type { Link, AntiDependencyLimit } from "./shortest-cycle.ts";
import type { StepTable } from "./step-table.ts";

export type CyclePresence = Record<CycleKind, Record<AnomalyOrder, Presence>>;

const dataEdges = edgeKinds.ww | edgeKinds.wr | edgeKinds.rw | edgeKinds.rwContinuation;

/** The edges that each order adds to the data dependencies. */
const orders: readonly (readonly [AnomalyOrder, number])[] = [
  ["data", 0],
  ["process", edgeKinds.process],
  ["real-time", edgeKinds.process | edgeKinds.time],
];

const createEmptyPresence = (): Record<AnomalyOrder, Presence> => ({ data: false, process: false, "real-time": false });

/** Finds a graph's cycles and records the smallest of each kind as an anomaly. */
export class CycleAnomalies {
  readonly #graph: DependencyGraph;
  readonly #table: StepTable;
  readonly #anomalies: AnomalyCollection;
  readonly #presence: CyclePresence = {
    G0: createEmptyPresence(),
    G1c: createEmptyPresence(),
    single: createEmptyPresence(),
    nonadjacent: createEmptyPresence(),
    any: createEmptyPresence(),
  };
  #search: CycleSearch | undefined;

  readonly #budget: Budget;

  constructor(graph: DependencyGraph, table: StepTable, anomalies: AnomalyCollection, budget: Budget) {
    this.#budget = budget;
    this.#graph = graph;
    this.#table = table;
    this.#anomalies = anomalies;
  }

  find(): CyclePresence {
    const all = findCycles(this.#graph, -1);
    if (all.count === 0) return this.#presence;
    for (const [order, bits] of orders) {
      const anyCycles = findCycles(this.#graph, dataEdges | bits, all);
      if (anyCycles.count > 0) this.#findForOrder(order, bits, anyCycles);
    }
    return this.#presence;
  }

  #findForOrder(order: AnomalyOrder, bits: number, anyCycles: Cycles): void {
    const graph = this.#graph;
    const nonadjacent = findNonadjacentCycles(graph, dataEdges | bits, anyCycles);
    const flowCycles = findCycles(graph, edgeKinds.ww | edgeKinds.wr | bits, anyCycles);
    const writeCycles = findCycles(graph, edgeKinds.ww | bits, flowCycles);
    this.#record("G0", order, writeCycles, flowCycles, edgeKinds.ww | bits, "any");
    this.#record("G1c", order, flowCycles, flowCycles, edgeKinds.ww | edgeKinds.wr | bits, "any");
    this.#record("nonadjacent", order, nonadjacent, anyCycles, dataEdges | bits, "nonadjacent");
    this.#recordSingle(order, nonadjacent, anyCycles, bits);
    // Skip the nodes that already have a more specific anomaly.
    const others = {
      ...anyCycles,
      component: anyCycles.component.map((id, node) => (nonadjacent.component[node]! < 0 ? id : -1)),
    };
    this.#record("any", order, others, anyCycles, dataEdges | bits, "any");
    this.#set("any", order, true);
  }

  /**
   * Records whether there are cycles. The smallest becomes an example, unless there's one that needs fewer kinds of
   * edges.
   */
  #record(
    kind: CycleKind,
    order: AnomalyOrder,
    through: Cycles,
    within: Cycles,
    allowed: number,
    rwLimit: AntiDependencyLimit,
  ): void {
    if (this.#presence[kind][order] === true || !through.component.some((id) => id >= 0)) return;
    const links = this.#getSearch().find(through, within, allowed, rwLimit);
    if (links !== undefined) this.#anomalies.add(buildAnomaly(links, this.#table));
    this.#set(kind, order, true);
  }

  /** Components don't show whether a cycle has exactly one `rw`, so this takes a search, which may reach its limit. */
  #recordSingle(order: AnomalyOrder, nonadjacent: Cycles, anyCycles: Cycles, bits: number): void {
    if (nonadjacent.count === 0 || this.#presence.single[order] === true) return;
    const search = this.#getSearch();
    const links = search.find(nonadjacent, anyCycles, dataEdges | bits, "one");
    if (links === undefined) {
      this.#presence.single[order] = search.isExhausted ? undefined : false;
      return;
    }
    this.#anomalies.add(buildAnomaly(links, this.#table));
    this.#set("single", order, true);
  }

  #getSearch(): CycleSearch {
    this.#search ??= new CycleSearch(this.#graph, this.#table.history, this.#budget);
    return this.#search;
  }

  /** A cycle that exists without process or real-time edges also exists with them. */
  #set(kind: CycleKind, from: AnomalyOrder, present: boolean): void {
    const positions = orders.map(([order]) => order);
    for (const order of positions.slice(positions.indexOf(from))) this.#presence[kind][order] = present;
  }
}

export const kindNames: Readonly<Record<number, Dependency["kind"]>> = {
  [edgeKinds.ww]: "ww",
  [edgeKinds.wr]: "wr",
  [edgeKinds.rw]: "rw",
  [edgeKinds.process]: "process",
  [edgeKinds.time]: "real-time",
};

/** Builds an anomaly whose cycle starts with the earliest transaction. */
function buildAnomaly(links: readonly Link[], { keys }: StepTable): Anomaly {
  const first = links.reduce((min, { from }, at) => (from < links[min]!.from ? at : min), 0);
  const cycle = [...links.slice(first), ...links.slice(0, first)].map(({ from, to, kind, key }): Dependency => {
    return { kind: kindNames[kind]!, from, to, ...(key < 0 ? {} : { key: keys[key]! }) };
  });
  return {
    name: classifyCycle(cycle),
    order: getCycleOrder(cycle),
    transactions: cycle.map(({ from }) => from),
    cycle,
  };
}

/** Names a cycle by its dependencies, following Adya and Elle. */
function classifyCycle(cycle: readonly Dependency[]): AnomalyName {
  const isRw = cycle.map(({ kind }) => kind === "rw");
  const rwCount = isRw.filter(Boolean).length;
  if (rwCount === 0) return cycle.some(({ kind }) => kind === "wr") ? "G1c" : "G0";
  if (rwCount === 1) return "G-single";
  return isRw.some((isAntiDependency, index) => isAntiDependency && isRw[(index + 1) % isRw.length])
    ? "G2-item"
    : "G-nonadjacent";
}

const getCycleOrder = (cycle: readonly Dependency[]): AnomalyOrder =>
  cycle.some(({ kind }) => kind === "real-time")
    ? "real-time"
    : cycle.some(({ kind }) => kind === "process")
      ? "process"
      : "data";
