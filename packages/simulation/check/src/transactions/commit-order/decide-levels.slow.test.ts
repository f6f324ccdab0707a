import { expect, it } from "vitest";
import type { History } from "../../history.ts";
import { readFuzzSettings } from "../../testing/cases.ts";
import { generateSmallTransactions } from "../../testing/small-transactions.ts";
import { generateSnapshotTransactions, generateStaleTransactions } from "../../testing/stale-transactions.ts";
import { parseSteps } from "../../testing/parse-steps.ts";
import { Budget } from "../budget.ts";
import { checkListAppend, checkRwRegister, whyViolated } from "../check-transactions.ts";
import { GraphBuilder } from "../dependency-graph.ts";
import { hasValidVersionOrder } from "../every-version-order.ts";
import { explainAnomaly } from "../explain-anomaly.ts";
import { flawInAnomaly, tookEffect } from "../verify-anomaly.ts";
import { isolationLevels } from "../level-definitions.ts";
import type { IsolationLevel } from "../level-definitions.ts";
import { StepTable } from "../step-table.ts";
import { WrittenRegisters } from "../written-registers.ts";
import { decideRemainingLevels } from "./decide-levels.ts";
import { observeRegisters } from "./observations.ts";

const { runs, timeout } = readFuzzSettings(process.env, 300);

const needsInternalConsistency = new Set([
  "read-atomic",
  "update-atomic",
  "causal-cerone",
  "prefix",
  "parallel-snapshot-isolation",
]);

it.each(["list", "register"] as const)("agrees with trying every version order of each %s", { timeout }, (store) => {
  const outcomes = new Set<string>();
  for (let seed = 0; seed < runs; seed += 1) {
    const options = { store, maxTransactions: 5, maxSteps: 3 };
    const history = seed % 4 === 0 ? generateSmallTransactions(seed, options) : generateStaleTransactions(seed, store);
    const verdict = store === "list" ? checkListAppend(history) : checkRwRegister(history, { initial: null });
    const { levels, counts, witnesses = [] } = verdict;
    expect(Object.values(levels), `seed ${seed}`).not.toContain("unknown");
    for (const witness of witnesses) expect(flawInAnomaly(history, witness), `seed ${seed}`).toBeUndefined();
    if (levels["read-committed"] === "violated") continue;
    const members = [...history.keys()].filter((index) => tookEffect(history, index));
    for (const level of isolationLevels) {
      const hasOrder = hasValidVersionOrder(history, members, level, store === "list");
      if (hasOrder === undefined) continue;
      const holds = hasOrder && !(counts.has("internal") && needsInternalConsistency.has(level));
      expect(levels[level], `seed ${seed}, ${level}`).toBe(holds ? "holds" : "violated");
      if (!holds) expect(explainAnomaly(history, whyViolated(verdict, level)!)).not.toMatch(/T0|undefined/);
      outcomes.add(`${level} ${holds}`);
    }
  }
  // Twelve levels, each of which both held and failed.
  expect(outcomes.size).toBe(24);
});

it("agrees with the cycle-based checker on snapshot isolation and serializability", { timeout }, () => {
  for (let seed = 0; seed < runs; seed += 1) {
    const history =
      seed % 2 === 0
        ? generateStaleTransactions(seed, "register")
        : generateSmallTransactions(seed, { store: "register", maxTransactions: 12, maxSteps: 3 });
    const { levels, counts } = checkRwRegister(history, { initial: null });
    if (levels["strong-read-committed"] === "violated" || counts.has("internal")) continue;
    const registers = new WrittenRegisters(new StepTable(history, "write"), null);
    const graph = new GraphBuilder(history.length);
    registers.addTo(graph);
    graph.addProcessAndRealTimeOrder(history, (index) => registers.committed[index] === 1);
    const undecided = isolationLevels.filter((level) => !/read-(?:un)?committed/.test(level));
    const knownLevels = { ...levels, ...Object.fromEntries(undecided.map((level) => [level, "unknown"])) };
    const result = decideRemainingLevels(knownLevels, observeRegisters(registers), graph.build(), new Budget());
    expect(result.levels, `seed ${seed}`).toEqual(levels);
  }
});

const fracturedRead = "0 w x 1, w y 1; 1 r x 1, r y null";

const examples: readonly (readonly [violated: IsolationLevel, holds: IsolationLevel, diagram: string])[] = [
  ["monotonic-atomic-view", "cursor-stability", fracturedRead],
  ["read-atomic", "monotonic-atomic-view", "0 w x 1, w y 1; 1 r y null, r x 1"],
  ["causal-cerone", "update-atomic", "0 w x 1; 1 r x 1, w y 1; 2 r y 1, r x null"],
  ["monotonic-view", "read-atomic", "0 w x 1; 1 r x 1, w y 1; 2 r y 1, r x null"],
  ["prefix", "parallel-snapshot-isolation", "0 w x 1; 1 w y 1; 2 r x 1, r y null; 3 r y 1, r x null"],
  ["monotonic-snapshot-read", "update-serializable", "0 w x 1; 1 w y 1; 2 r x 1, r y null; 3 r y 1, r x null"],
  ["update-atomic", "prefix", "0 r x null, w x 1; 1 r x null, w x 2"],
  ["update-serializable", "snapshot-isolation", "0 r x null, w y 1; 1 r y null, w x 1"],
];

it.each(examples)("separates %s from %s", (violated, holds, notation) => {
  const { levels } = checkRwRegister(parseSteps(notation), { initial: null });
  expect(levels).toMatchObject({ [violated]: "violated", [holds]: "holds" });
});

it("treats every element of a list as observed, not just the last", () => {
  const { levels } = checkListAppend(parseSteps("0 append x 1, append y 1; 1 append x 2; 2 r x [1 2], r y []"));
  expect(levels["read-atomic"]).toBe("violated");
});

it("proves snapshot isolation for thousands of register transactions on a few keys", () => {
  const history = generateSnapshotTransactions(1, 3_000);
  expect(checkRwRegister(history, { initial: null }).levels["strong-session-snapshot-isolation"]).toBe("holds");
});

it("finds one fractured read among thousands of transactions", () => {
  const late = parseSteps(fracturedRead).map((item) => ({
    ...item,
    called: item.called + 1e6,
    returned: item.returned + 1e6,
  }));
  const history: History = [...generateSnapshotTransactions(2, 2_000), ...late];
  const verdict = checkRwRegister(history, { initial: null });
  expect(whyViolated(verdict, "read-atomic")?.transactions).toEqual([2_000, 2_001]);
});
