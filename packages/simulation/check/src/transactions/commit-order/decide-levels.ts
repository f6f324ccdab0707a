import type { Anomaly, Dependency } from "../anomaly.ts";
import type { AnomalyName, AnomalyOrder } from "../anomaly-name.ts";
import type { Budget } from "../budget.ts";
import { edgeKinds } from "../dependency-graph.ts";
import type { DependencyGraph } from "../dependency-graph.ts";
import { propagate } from "../isolation-level.ts";
import type { LevelVerdict } from "../isolation-level.ts";
import type { IsolationLevel } from "../level-definitions.ts";
import { orderBits } from "../order-checker.ts";
import { CommitOrderSearch } from "./commit-order-search.ts";
import type { Refutation } from "./commit-order-search.ts";
import type { Observations } from "./observations.ts";
import type { StaleRead, VisibilityRule } from "./visibility.ts";

type Definition = readonly [level: IsolationLevel, anomaly: AnomalyName, rule: VisibilityRule, order?: AnomalyOrder];

const noReadSkew: VisibilityRule = { sees: "reads and writes", closure: "reads and writes" };
const snapshot: VisibilityRule = { sees: "reads and writes", closure: "prefix" };
const serial: VisibilityRule = { sees: "everything" };

/** Weakest first, so that one violation also rules out the stronger levels. */
const definitions: readonly Definition[] = [
  ["monotonic-atomic-view", "OTV", { sees: "reads", isIncremental: true }],
  ["cursor-stability", "G-cursor", { sees: "everything before an update" }],
  ["monotonic-view", "G-monotonic", { ...noReadSkew, isIncremental: true }],
  ["monotonic-snapshot-read", "G-MSR", { ...snapshot, isIncremental: true }],
  ["read-atomic", "fractured-read", { sees: "reads" }],
  ["update-atomic", "G-single", { sees: "reads and writes" }],
  ["causal-cerone", "causality-violation", { sees: "reads", closure: "reads" }],
  ["prefix", "long-fork", { sees: "reads", closure: "prefix" }],
  ["consistent-view", "G-single", noReadSkew],
  // This level only adds constraints on the database's start timestamps, which clients can't observe.
  ["forward-consistent-view", "G-single", noReadSkew],
  ["parallel-snapshot-isolation", "G-single", noReadSkew],
  ["update-serializable", "G-update", { sees: "reads", closure: "conflicts" }],
  ["snapshot-isolation", "G-nonadjacent", snapshot],
  ["repeatable-read", "G2-item", serial],
  ["serializable", "G2-item", serial],
  ["strong-session-snapshot-isolation", "G-nonadjacent", snapshot, "process"],
  ["strong-session-serializable", "G2-item", serial, "process"],
  ["strong-snapshot-isolation", "G-nonadjacent", snapshot, "real-time"],
  ["strict-serializable", "G2-item", serial, "real-time"],
];

type Levels = Readonly<Record<IsolationLevel, LevelVerdict>>;

/**
 * Searches for a commit order at each level that's still unknown.
 *
 * @param graph The dependencies that hold in every commit order.
 * @returns The new verdicts, and one witness for each level that a search ruled out.
 */
export function decideRemainingLevels(
  initialLevels: Levels,
  observations: Observations,
  graph: DependencyGraph,
  budget: Budget,
): { readonly levels: Levels; readonly witnesses: readonly Anomaly[] } {
  let levels = initialLevels;
  let reversed: DependencyGraph | undefined;
  const witnesses: Anomaly[] = [];
  const results = new Map<string, ReturnType<CommitOrderSearch["run"]>>();
  for (const [level, name, rule, order = "data"] of definitions) {
    if (levels[level] !== "unknown") continue;
    reversed ??= graph.toReversed();
    const id = JSON.stringify([rule, order]);
    const allowed = edgeKinds.wr | edgeKinds.ww | orderBits[order];
    const result = results.get(id) ?? new CommitOrderSearch(observations, reversed, allowed, rule, budget.fork()).run();
    results.set(id, result);
    levels = propagate({ ...levels, [level]: typeof result === "string" ? result : "violated" });
    if (typeof result !== "string") witnesses.push({ name, order, violates: level, ...describe(result, observations) });
  }
  return { levels, witnesses };
}

function describe({ transactions, reads }: Refutation, observations: Observations): Omit<Anomaly, "name" | "order"> {
  const { keys } = observations.table;
  const toAntiDependency = ({ reader, missed, key }: StaleRead): Dependency => {
    return { kind: "rw", from: reader, to: missed, key: keys[key]! };
  };
  const [read] = reads as readonly [StaleRead];
  const isCycle =
    reads.length === 1 &&
    observations.hasKnownSuccessors(read.source, read.key) &&
    read.path.every(
      ({ kind, from, key }) => kind === "wr" || (kind === "ww" && observations.hasKnownSuccessors(from, key)),
    );
  if (!isCycle) {
    const distinct = new Map(
      reads.map((item) => [`${item.reader} ${item.missed} ${item.key}`, toAntiDependency(item)]),
    );
    return { transactions: transactions.toSorted((a, b) => a - b), staleReads: [...distinct.values()] };
  }
  const path = read.path.map(({ kind, from, to, key }) => ({ kind: kind as "wr" | "ww", from, to, key: keys[key]! }));
  const cycle = [...path, toAntiDependency(read)];
  return { transactions: cycle.map(({ from }) => from), cycle };
}
