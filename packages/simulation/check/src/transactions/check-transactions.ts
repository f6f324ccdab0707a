import type { History, Value } from "../history.ts";
import type { Limit, SearchOptions } from "../verdict.ts";
import { assertHistory } from "../well-formed.ts";
import { AnomalyCollection } from "./anomaly.ts";
import type { Anomaly } from "./anomaly.ts";
import type { AnomalyName } from "./anomaly-name.ts";
import { AppendedLists } from "./appended-lists.ts";
import { CycleAnomalies } from "./cycle-anomalies.ts";
import type { CyclePresence } from "./cycle-anomalies.ts";
import { Budget } from "./budget.ts";
import { decideRemainingLevels } from "./commit-order/decide-levels.ts";
import { observeLists, observeRegisters } from "./commit-order/observations.ts";
import type { Observations } from "./commit-order/observations.ts";
import { resolveUndecided, LikelyOrders } from "./likely-orders.ts";
import { edgeKinds, GraphBuilder } from "./dependency-graph.ts";
import type { DependencyGraph } from "./dependency-graph.ts";
import { findBoundary, evaluateLevels, rulesOut, downgradePasses } from "./isolation-level.ts";
import type { LevelVerdict } from "./isolation-level.ts";
import type { IsolationLevel } from "./level-definitions.ts";
import { ListAnomalies } from "./list-anomalies.ts";
import { listConstraints } from "./list-constraints.ts";
import { OrderChecker } from "./order-checker.ts";
import { findRegisterAnomalies } from "./register-anomalies.ts";
import { createRegisterConstraints } from "./register-constraints.ts";
import { StepTable } from "./step-table.ts";
import { WrittenRegisters } from "./written-registers.ts";

/**
 * `maxSteps` limits the dependencies traversed and combined (default: 100 million). Each level that's still undecided
 * then gets a separate search with a tenth of that.
 */
export type TransactionsOptions = Pick<SearchOptions, "maxSteps" | "isOver">;

export interface RegisterOptions extends TransactionsOptions {
  /** The initial value for all keys, or a map of values by key. By default, it's inferred from the reads. */
  readonly initial?: Value;
}

export interface TransactionsVerdict {
  /** The verdict on each isolation level. */
  readonly levels: Readonly<Record<IsolationLevel, LevelVerdict>>;
  /** The levels that hold, except those implied by a stronger one. */
  readonly strongest: readonly IsolationLevel[];
  /** The violated levels, except those that imply a weaker violated one. */
  readonly weakest: readonly IsolationLevel[];
  /** The smallest example found of each kind of anomaly, most severe first. */
  readonly anomalies: readonly Anomaly[];
  /** Examples for the violated levels that no entry in `anomalies` rules out. Use `whyViolated` to pick one. */
  readonly witnesses?: readonly Anomaly[];
  /** The number of each kind of invalid read. For cycles, only the examples are counted. */
  readonly counts: ReadonlyMap<AnomalyName, number>;
  /**
   * Keys and values that were read but never written. Unless they're initial values, they're a violation, so levels
   * that would otherwise hold are unknown.
   */
  readonly unwritten: readonly (readonly [key: Value, value: Value])[];
  /** The number of dependencies that the cycle and order searches traversed and combined. */
  readonly steps: number;
  /** The limit that left some levels unknown, if there was one. */
  readonly limit?: Limit;
}

/**
 * Checks list-append transactions against every isolation level. Each step reads a list or appends to it, and values
 * must be unique for each key. Takes linear time, plus the searches for small examples and for undecided levels.
 *
 * @param history Operations whose input and output are steps, such as `[["append", "x", 1], ["r", "y", null]]`.
 * @throws HistoryError for an invalid step or a duplicate value.
 * @example
 * const { history } = readHistory(text, { model: "list-append" });
 * checkListAppend(history).levels["snapshot-isolation"]; // "holds", "violated", or "unknown"
 */
export function checkListAppend(history: History, options: TransactionsOptions = {}): TransactionsVerdict {
  assertHistory(history);
  const budget = new Budget(options);
  const table = new StepTable(history, "append");
  const anomalies = new AnomalyCollection();
  const lists = new AppendedLists(table);
  new ListAnomalies(lists, anomalies).check();
  const graph = new GraphBuilder(history.length);
  lists.addTo(graph);
  graph.addProcessAndRealTimeOrder(history, (index) => lists.committed[index] === 1);
  const knownGraph = graph.build();
  const presence = new CycleAnomalies(knownGraph, table, anomalies, budget).find();
  if (presence.any["real-time"] === true && lists.unordered.length > 0) {
    for (const { key, writers } of lists.unordered) {
      const byEnd = writers.toSorted((a, b) => history[a]!.returned - history[b]!.returned);
      for (let position = 1; position < byEnd.length; position += 1)
        graph.add(byEnd[position - 1]!, byEnd[position]!, edgeKinds.ww, key);
    }
    const likelyOrders = new LikelyOrders([() => graph.build()]);
    const checker = new OrderChecker(history, lists.committed, likelyOrders.first, listConstraints(lists), budget);
    resolveUndecided(presence, likelyOrders, checker, anomalies);
  }
  return buildVerdict(presence, anomalies, observeLists(lists), knownGraph, budget);
}

/**
 * Like `checkListAppend`, but for read-write registers. Values must be unique for each key. Reads only reveal part of
 * the write order, so the search is more likely to reach its limit.
 *
 * @example
 * checkRwRegister(history, { initial: null }).strongest; // ["strict-serializable"]
 */
export function checkRwRegister(history: History, options: RegisterOptions = {}): TransactionsVerdict {
  assertHistory(history);
  const budget = new Budget(options);
  const table = new StepTable(history, "write");
  const anomalies = new AnomalyCollection();
  const registers = new WrittenRegisters(table, options.initial);
  findRegisterAnomalies(registers, anomalies);
  const buildKnownEdges = (): GraphBuilder => {
    const graph = new GraphBuilder(history.length);
    registers.addTo(graph);
    graph.addProcessAndRealTimeOrder(history, (index) => registers.committed[index] === 1);
    return graph;
  };
  const knownGraph = buildKnownEdges().build();
  const presence = new CycleAnomalies(knownGraph, table, anomalies, budget).find();
  const likelyOrders = new LikelyOrders(
    (["middle", "end"] as const).map((anchor) => () => {
      const graph = buildKnownEdges();
      registers.addLikelyOrder(graph, anchor);
      return graph.build();
    }),
  );
  const checker = new OrderChecker(
    history,
    registers.committed,
    likelyOrders.first,
    createRegisterConstraints(registers),
    budget,
  );
  resolveUndecided(presence, likelyOrders, checker, anomalies);
  const unwritten = [...registers.assumed].map(([key, value]) => [table.keys[key]!, value] as const);
  return buildVerdict(presence, anomalies, observeRegisters(registers), knownGraph, budget, unwritten);
}

function buildVerdict(
  cycles: CyclePresence,
  anomalies: AnomalyCollection,
  observations: Observations,
  knownGraph: DependencyGraph,
  budget: Budget,
  unwritten: TransactionsVerdict["unwritten"] = [],
): TransactionsVerdict {
  const { all, counts } = anomalies;
  const cycleVerdicts = evaluateLevels({ cycles, invalidReads: new Set(counts.keys()) });
  const { levels: decided, witnesses } = decideRemainingLevels(cycleVerdicts, observations, knownGraph, budget);
  const levels = unwritten.length === 0 ? decided : downgradePasses(decided, () => true);
  const limit = Object.values(decided).includes("unknown") ? budget.reachedByAny : undefined;
  return {
    levels,
    ...findBoundary(levels),
    anomalies: all.length === 0 ? witnesses.slice(0, 1) : all,
    ...(witnesses.length === 0 ? {} : { witnesses }),
    counts,
    unwritten,
    steps: budget.steps,
    ...(limit === undefined ? {} : { limit }),
  };
}

/** Returns the anomaly that best explains why a level is violated: the most severe of those with the fewest transactions. */
export function whyViolated(
  { anomalies, witnesses = [] }: TransactionsVerdict,
  level: IsolationLevel,
): Anomaly | undefined {
  const findSmallest = (candidates: readonly Anomaly[]): Anomaly | undefined =>
    candidates
      .filter((anomaly) => rulesOut(anomaly, level))
      .toSorted((a, b) => a.transactions.length - b.transactions.length)[0];
  return findSmallest(anomalies) ?? findSmallest(witnesses);
}
