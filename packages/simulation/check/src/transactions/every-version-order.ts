import type { History, Value } from "../history.ts";
import { sameValue, valueKey } from "../value.ts";
import type { IsolationLevel } from "./level-definitions.ts";
import { parseStepKind } from "./step.ts";
import { getSteps } from "./step-table.ts";
import { subHistory } from "./sub-history.ts";

interface Step {
  readonly transaction: number;
  /** The step's position in its transaction. */
  readonly at: number;
  readonly key: Value;
  readonly isRead: boolean;
  /** The value written, or the values read, oldest first. */
  readonly values: readonly Value[];
}

/** An edge of Adya's serialization graph, with the step that causes it: the reader's for `rw`, otherwise the target's. */
interface Edge {
  readonly from: number;
  readonly to: number;
  readonly step: Step;
}

interface Graph {
  readonly steps: readonly Step[];
  readonly wr: readonly Edge[];
  readonly ww: readonly Edge[];
  readonly rw: readonly Edge[];
}

function reaches(edges: readonly Edge[], from: number, to: number): boolean {
  const reachable = new Set([from]);
  for (const node of reachable) for (const edge of edges) if (edge.from === node) reachable.add(edge.to);
  return reachable.has(to);
}

const hasCycle = (edges: readonly Edge[]): boolean => edges.some(({ from, to }) => reaches(edges, to, from));
const listEdgesIntoReader = (edges: readonly Edge[], rw: Edge): readonly Edge[] =>
  edges.filter(({ to }) => to === rw.from);
const listEdgesUpToRead = (edges: readonly Edge[], rw: Edge): readonly Edge[] =>
  listEdgesIntoReader(edges, rw).filter(({ step }) => step.at <= rw.step.at);
const hasGSingle = ({ wr, ww, rw }: Graph): boolean => rw.some(({ from, to }) => reaches([...wr, ...ww], to, from));

/** Checks for a cycle once every transaction in a snapshot is ordered before the writes that the snapshot misses. */
const hasSnapshotCycle = ({ wr, ww, rw }: Graph, snapshot: (rw: Edge) => readonly Edge[]): boolean =>
  hasCycle([...wr, ...ww, ...rw.flatMap((edge) => snapshot(edge).map(({ from }) => ({ ...edge, from })))]);

function isCursorRead({ steps }: Graph, read: Step): boolean {
  const onKey = steps.filter(({ transaction, key }) => transaction === read.transaction && key === read.key);
  return onKey[onKey.findIndex(({ isRead }) => !isRead) - 1] === read;
}

/** The cycles that each level forbids, on top of G1c. */
const forbidden: Partial<Readonly<Record<IsolationLevel, (graph: Graph) => boolean>>> = {
  "monotonic-atomic-view": ({ wr, rw }) =>
    rw.some((edge) => listEdgesUpToRead(wr, edge).some(({ from }) => from === edge.to)),
  "read-atomic": ({ wr, rw }) => rw.some((edge) => listEdgesIntoReader(wr, edge).some(({ from }) => from === edge.to)),
  "update-atomic": ({ wr, ww, rw }) =>
    rw.some((edge) => listEdgesIntoReader([...wr, ...ww], edge).some(({ from }) => from === edge.to)),
  "causal-cerone": ({ wr, rw }) => rw.some(({ from, to }) => reaches(wr, to, from)),
  "cursor-stability": (graph) =>
    graph.rw.some(
      (edge) =>
        isCursorRead(graph, edge.step) &&
        listEdgesIntoReader(graph.ww, edge).some(({ from, step }) => from === edge.to && step.key === edge.step.key),
    ),
  "monotonic-view": ({ wr, ww, rw }) =>
    rw.some((edge) =>
      listEdgesUpToRead([...wr, ...ww], edge).some(({ from }) => reaches([...wr, ...ww], edge.to, from)),
    ),
  "monotonic-snapshot-read": (graph) =>
    hasSnapshotCycle(graph, (edge) => listEdgesUpToRead([...graph.wr, ...graph.ww], edge)),
  prefix: (graph) => hasSnapshotCycle(graph, (edge) => listEdgesIntoReader(graph.wr, edge)),
  "consistent-view": hasGSingle,
  "forward-consistent-view": hasGSingle,
  "parallel-snapshot-isolation": hasGSingle,
  "update-serializable": ({ steps, wr, ww, rw }) => {
    const writers = steps.filter(({ isRead }) => !isRead).map(({ transaction }) => transaction);
    return steps.some(({ transaction }) => {
      const members = new Set([...writers, transaction]);
      return hasCycle([...wr, ...ww, ...rw].filter(({ from, to }) => members.has(from) && members.has(to)));
    });
  },
};

/**
 * Tries every order of each key's writes and looks for one without the cycles that the level forbids. It's deliberately
 * naive, because it cross-checks the real search. It only handles a few transactions.
 *
 * @param members Committed transactions from a history with no aborted, intermediate, or garbage reads.
 * @returns Undefined for the levels that `hasValidOrder` covers.
 */
export function hasValidVersionOrder(
  history: History,
  members: readonly number[],
  level: IsolationLevel,
  isListAppend: boolean,
): boolean | undefined {
  const isForbidden = forbidden[level];
  if (isForbidden === undefined) return undefined;
  const { history: subset, finalPrefixes } = subHistory(history, members, isListAppend);
  const steps = subset.flatMap((operation, transaction) =>
    getSteps(operation).map((step, index): Step => {
      const [, key = null, value = null] = step as readonly Value[];
      const isRead = parseStepKind(step) === "read";
      const values = isRead && value === null ? [] : isRead && isListAppend ? (value as readonly Value[]) : [value];
      return { transaction, at: index, key: valueKey(key), isRead, values };
    }),
  );
  const findWriter = (key: Value, value: Value): number =>
    steps.find((step) => !step.isRead && step.key === key && sameValue(step.values[0]!, value))!.transaction;
  const observed = new Map([...finalPrefixes].map(([key, list]) => [valueKey(key) as Value, list]));
  const choices = [...new Set(steps.map(({ key }) => key))].map((key) => {
    const orderedWriters = new Set((observed.get(key) ?? []).map((value) => findWriter(key, value)));
    const writers = new Set(steps.filter((step) => !step.isRead && step.key === key).map((step) => step.transaction));
    return {
      key,
      orders: permutations([...writers].filter((item) => !orderedWriters.has(item))).map((rest) => [
        ...orderedWriters,
        ...rest,
      ]),
    };
  });
  const search = (chosen: ReadonlyMap<Value, readonly number[]>): boolean => {
    const next = choices[chosen.size];
    if (next !== undefined) return next.orders.some((order) => search(new Map(chosen).set(next.key, order)));
    const graph = buildGraph(steps, chosen, findWriter);
    return !hasCycle([...graph.wr, ...graph.ww]) && !isForbidden(graph);
  };
  return search(new Map());
}

function buildGraph(
  steps: readonly Step[],
  orders: ReadonlyMap<Value, readonly number[]>,
  findWriter: (key: Value, value: Value) => number,
): Graph {
  const [wr, ww, rw]: [Edge[], Edge[], Edge[]] = [[], [], []];
  for (const step of steps) {
    const { transaction, key, isRead, values } = step;
    const order = orders.get(key)!;
    const listOthers = (subset: readonly number[]): readonly number[] => subset.filter((item) => item !== transaction);
    if (!isRead) {
      for (const from of order.slice(0, order.indexOf(transaction))) ww.push({ from, to: transaction, step });
      continue;
    }
    const sources = values.map((value) => findWriter(key, value));
    for (const from of listOthers(sources)) wr.push({ from, to: transaction, step });
    const later = order.slice(order.indexOf(sources.at(-1) ?? -1) + 1);
    for (const to of listOthers(later)) rw.push({ from: transaction, to, step });
  }
  return { steps, wr, ww, rw };
}

const permutations = (items: readonly number[]): readonly (readonly number[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, index) => permutations(items.toSpliced(index, 1)).map((rest) => [item, ...rest]));
