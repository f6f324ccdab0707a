import { afterAll, expect, it } from "vitest";
import type { History } from "../history.ts";
import { MutatedCheckers, withMutant } from "../testing/mutants.ts";
import type { Mutant } from "../testing/mutants.ts";
import { generateSmallTransactions } from "../testing/small-transactions.ts";
import type { Store } from "../testing/small-transactions.ts";
import type * as Checkers from "./check-transactions.ts";
import { hasValidOrder } from "./every-order.ts";
import { flawInAnomaly } from "./verify-anomaly.ts";

const mutants: readonly Mutant[] = [
  ["appended-lists.ts", "graph.add(before, owner, edgeKinds.wr, keyId)", "void before", 1248],
  ["appended-lists.ts", "else «graph.add(owner, after, edgeKinds.rw, keyId)»", "void 0"],
  ["appended-lists.ts", "writer !== last) «graph.add(last, writer, edgeKinds.ww, keyId)»", "void 0"],
  ["appended-lists.ts", "this.#writerAfter(keyId, version)", "this.#writerAfter(keyId, version + 1)"],
  ["appended-lists.ts", "version === 0 && this.committed[owner] === 1", "version === 0 && this.committed[owner] === 0"],
  ["list-anomalies.ts", "position < 1 || step < 0", "step < 0"],
  ["list-anomalies.ts", "version > aborted", "version > aborted + 1"],
  ["dependency-graph.ts", 'if («outcome === "ok"») latest.set(process, index)', "true"],
  ["dependency-graph.ts", "if (point >= 0) «this.add(point, index, edgeKinds.time)»", "void point", 2450],
  [
    "dependency-graph.ts",
    "«history[ends[ended]!]!.returned < called»; ended",
    "history[ends[ended]!]!.returned <= called",
    5569,
  ],
  ["cycles.ts", "«discovered[target]! < low[node]!») low[node] = discovered[target]!", "discovered[target]! < 0"],
  ["cycles.ts", "add(2 * node, 2 * target + 1, edge)", "add(2 * node, 2 * target, edge)"],
  ["cycles.ts", "add(2 * node + 1, 2 * target, edge)", "void 0"],
  ["likely-orders.ts", ': «checker.check({ isSnapshot: kind === "nonadjacent", order })»', "false"],
  ["order-solver.ts", "if («from === to || this.has(to, from)») return false", "from === to"],
  ["order-solver.ts", "if («reach.has(from, to) || reach.has(otherFrom, otherTo)») continue", "true"],
  ["order-checker.ts", "points.push([getStartNode(member), getEndNode(member)])", "void 0", 7587],
  ["register-constraints.ts", "choices.push([createPrecedence(other, writer, edgeKinds.ww), after])", "void after"],
  ["register-constraints.ts", "conflicts.push({ first: writer, second: other, key })", "void other"],
  ["written-registers.ts", "else «graph.add(writer, reader, edgeKinds.wr, key)»", "void 0"],
  [
    "written-registers.ts",
    "«graph.add(reader, next, edgeKinds.rw, key)»;\n    });",
    "graph.add(next, reader, edgeKinds.rw, key)",
  ],
  ["register-anomalies.ts", "view.expected !== undefined && view.expected !== source", "view.expected === undefined"],
].map(([file, ...change]) => [`transactions/${file!}`, ...change] as unknown as Mutant);

const copy = new MutatedCheckers(mutants);
afterAll(() => copy.remove());
const checkers = (await copy.load("transactions/check-transactions.ts")) as typeof Checkers;

const levels = [
  ["serializable", false, "data"],
  ["strong-session-serializable", false, "process"],
  ["strict-serializable", false, "real-time"],
  ["snapshot-isolation", true, "data"],
  ["strong-snapshot-isolation", true, "real-time"],
] as const;

interface Case {
  readonly store: Store;
  readonly history: History;
  /** For each level, whether brute force finds a valid order. */
  readonly isPossible: readonly boolean[];
}

const cases = new Map<number, Case>();

/** Returns one small history. The expected verdicts are cached, because computing them takes most of the time. */
function getCase(caseIndex: number): Case {
  const cached = cases.get(caseIndex);
  if (cached !== undefined) return cached;
  const store: Store = caseIndex % 2 === 0 ? "list" : "register";
  const history = generateSmallTransactions(caseIndex >> 1, { store, maxTransactions: 4, maxSteps: 3 });
  const isPossible = levels.map(([, isSnapshot, order]) =>
    hasValidOrder(history, { isListAppend: store === "list", isSnapshot, order }),
  );
  const testCase = { store, history, isPossible };
  cases.set(caseIndex, testCase);
  return testCase;
}

/** Whether the checkers give a wrong verdict, a wrong proof, or no proof. */
function hasWrongResult({ store, history, isPossible }: Case): boolean {
  try {
    const check = store === "list" ? checkers.checkListAppend : checkers.checkRwRegister;
    const verdict = check(history, { initial: null });
    if (verdict.anomalies.some((anomaly) => flawInAnomaly(history, anomaly) !== undefined)) return true;
    return levels.some(([level], index) => verdict.levels[level] !== (isPossible[index]! ? "holds" : "violated"));
  } catch {
    return true;
  }
}

it.each(mutants.map(([file, original, , firstCase = 0], number) => ({ file, original, number, firstCase })))(
  "catches a mutant in $file: $original",
  { timeout: 120_000 },
  ({ number, firstCase }) => {
    const isCaught = Array.from({ length: 12_000 }, (_, index) => firstCase + index).some((at) =>
      withMutant(number, () => hasWrongResult(getCase(at))),
    );
    expect(isCaught).toBe(true);
  },
);
