import type { History } from "../history.ts";
import type { Anomaly, Dependency } from "./anomaly.ts";
import { AppendedLists } from "./appended-lists.ts";
import { kindNames } from "./cycle-anomalies.ts";
import { edgeKinds } from "./dependency-graph.ts";
import { listConstraints } from "./list-constraints.ts";
import type { Constraints, Precedence } from "./order-checker.ts";
import { createRegisterConstraints } from "./register-constraints.ts";
import { StepTable } from "./step-table.ts";
import { subHistory } from "./sub-history.ts";
import { WrittenRegisters } from "./written-registers.ts";

/** Two transactions that wrote the same key, where either order leads to a contradiction. */
export interface Dilemma {
  readonly first: number;
  readonly second: number;
  readonly key: Dependency["key"];
  /** The contradiction if `first` wrote first, and the contradiction if it wrote last. */
  readonly ifFirst: readonly Dependency[];
  readonly ifLast: readonly Dependency[];
}

/** An edge between two points. A point is a transaction, or its start or commit. */
interface Link {
  readonly from: number;
  readonly to: number;
  readonly by: Dependency | "assumed" | "itself";
}

/** Finds the shortest dilemma that explains an anomaly. Returns undefined if it takes more than one. */
export function findDilemma(history: History, anomaly: Anomaly, isListAppend: boolean): Dilemma | undefined {
  const { transactions } = anomaly;
  const { history: subset } = subHistory(history, transactions, isListAppend);
  const table = new StepTable(subset, isListAppend ? "append" : "write");
  const constraintsOf = isListAppend
    ? listConstraints(new AppendedLists(table))
    : createRegisterConstraints(new WrittenRegisters(table));
  const constraints = constraintsOf([...subset.keys()], false);
  const points = new Points(subset, anomaly, table);
  let best: Dilemma | undefined;
  for (const { first, second, key } of constraints.conflicts) {
    const ifFirst = points.contradiction(constraints, { from: first, to: second, kind: edgeKinds.ww, key });
    const ifLast = points.contradiction(constraints, { from: second, to: first, kind: edgeKinds.ww, key });
    if (ifFirst === undefined || ifLast === undefined) continue;
    if (best !== undefined && best.ifFirst.length + best.ifLast.length <= ifFirst.length + ifLast.length) continue;
    best = { first: transactions[first]!, second: transactions[second]!, key: table.keys[key]!, ifFirst, ifLast };
  }
  return best;
}

class Points {
  readonly #history: History;
  readonly #anomaly: Anomaly;
  readonly #table: StepTable;
  readonly #isSnapshot: boolean;

  constructor(history: History, anomaly: Anomaly, table: StepTable) {
    this.#history = history;
    this.#anomaly = anomaly;
    this.#table = table;
    this.#isSnapshot = anomaly.name !== "G2-item";
  }

  /** Returns the dependencies on the cycle that results from assuming one write came first. */
  contradiction(constraints: Constraints, assumed: Precedence): readonly Dependency[] | undefined {
    const links = [...this.#orderLinks(), ...constraints.required.map((precedence) => this.#link(precedence))];
    links.push({ ...this.#link(assumed), by: "assumed" });
    let remaining = constraints.choices;
    for (let before = -1; before !== remaining.length;) {
      before = remaining.length;
      const cycle = findShortestCycle(links);
      if (cycle !== undefined) return cycle.flatMap(({ by }) => (typeof by === "string" ? [] : [by]));
      remaining = remaining.filter(([a, b]) => {
        const first = this.#link(a);
        const second = this.#link(b);
        const isFirstImpossible = findPath(links, first.to, first.from) !== undefined;
        const isSecondImpossible = findPath(links, second.to, second.from) !== undefined;
        if (isFirstImpossible) links.push(second);
        else if (isSecondImpossible) links.push(first);
        return !isFirstImpossible && !isSecondImpossible;
      });
    }
    return undefined;
  }

  #start(index: number): number {
    return 2 * index;
  }

  #end(index: number): number {
    return this.#isSnapshot ? 2 * index + 1 : 2 * index;
  }

  #link({ from, to, kind, key }: Precedence): Link {
    const { transactions } = this.#anomaly;
    const by = {
      kind: kindNames[kind]!,
      from: transactions[from]!,
      to: transactions[to]!,
      key: this.#table.keys[key]!,
    };
    if (kind === edgeKinds.rw) return { from: this.#start(from), to: this.#end(to), by };
    return { from: this.#end(from), to: this.#start(to), by };
  }

  #orderLinks(): readonly Link[] {
    const { order, transactions } = this.#anomaly;
    return [...this.#history.keys()].flatMap((from): readonly Link[] => {
      const selfLinks: readonly Link[] = this.#isSnapshot
        ? [{ from: this.#start(from), to: this.#end(from), by: "itself" }]
        : [];
      if (order === "data") return selfLinks;
      const later = [...this.#history.keys()].flatMap((to): readonly Link[] => {
        const a = this.#history[from]!;
        const b = this.#history[to]!;
        const isSameProcess = a.process === b.process && from < to;
        if (!isSameProcess && !(order === "real-time" && a.returned < b.called)) return [];
        const kind = isSameProcess ? "process" : "real-time";
        const by = { kind, from: transactions[from]!, to: transactions[to]! } as const;
        return [{ from: this.#end(from), to: this.#start(to), by }];
      });
      return [...selfLinks, ...later];
    });
  }
}

function findShortestCycle(links: readonly Link[]): readonly Link[] | undefined {
  let best: readonly Link[] | undefined;
  for (const link of links) {
    const back = findPath(links, link.to, link.from);
    if (back !== undefined && (best === undefined || back.length + 1 < best.length)) best = [link, ...back];
  }
  return best;
}

/** Finds a shortest path between two points. */
function findPath(links: readonly Link[], from: number, to: number): readonly Link[] | undefined {
  const routes = new Map<number, readonly Link[]>([[from, []]]);
  for (const [at, route] of routes) {
    if (at === to) return route;
    for (const link of links) if (link.from === at && !routes.has(link.to)) routes.set(link.to, [...route, link]);
  }
  return undefined;
}
