import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Value } from "../history.ts";
import { checkLinearizable } from "../linearizable.ts";
import { checkSequential } from "../sequential.ts";
import { readFuzzSettings } from "../testing/cases.ts";
import { hasOrder, precedesInProcess, precedesInRealTime } from "../testing/naive-order.ts";
import { objectHistory } from "../testing/object-history.ts";
import { operationSets } from "../testing/operation-sets.ts";
import { parseHistory } from "../testing/parse-history.ts";
import { models } from "./models.ts";
import type { ModelName } from "./models.ts";
import { startingWith } from "./starting-with.ts";

const { runs, timeout } = readFuzzSettings(process.env, 400);

describe.each(operationSets)("%s, against a brute-force search", (name, operationSet) => {
  // A removal with an unknown result could explain the missing value, so there's no quick refutation.
  const minRefutedRatio =
    operationSet.calls.some(([f]) => ["remove", "acquire", "push"].includes(f)) && name !== "mutex" ? 0 : 0.25;
  const model = models[name];

  test("the verdicts agree, and every quick refutation is a real violation", { timeout }, () => {
    const counts = { holds: 0, violated: 0, unknown: 0 };
    let refuted = 0;
    fc.assert(
      fc.property(objectHistory(model, operationSet, 14), (history) => {
        const isLinearizable = hasOrder(history, model, precedesInRealTime);
        const verdict = checkLinearizable(history, model);
        counts[verdict.verdict] += 1;
        expect(verdict.verdict).toBe(isLinearizable ? "holds" : "violated");
        const isSequential = isLinearizable || hasOrder(history, model, precedesInProcess);
        expect(checkSequential(history, model).verdict).toBe(isSequential ? "holds" : "violated");
        const indexes = [...history.keys()];
        const specialized = model.suitedTo?.(history) ?? model;
        if (specialized.refute?.(history, indexes, "real-time") !== undefined) {
          refuted += 1;
          expect(isLinearizable).toBe(false);
        }
        if (specialized.refute?.(history, indexes, "process") !== undefined) expect(isSequential).toBe(false);
      }),
      { numRuns: runs, seed: 3 },
    );
    expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 20);
    expect(refuted).toBeGreaterThanOrEqual(counts.violated * minRefutedRatio);
  });
});

const getVerdict = (name: ModelName, initial: Value, diagram: string): string =>
  checkLinearizable(parseHistory(diagram), startingWith(models[name], initial)).verdict;

describe("a model with a different initial state", () => {
  test.each<[ModelName, Value, string, string]>([
    ["register", 0, "0 read -> 0 1..2", "0 read -> null 1..2"],
    ["cas-register", 1, "0 cas 1 2 1..2\n0 read -> 2 3..4", "0 cas 2 3 1..2"],
    ["kv", 7, "0 x: get -> 7 1..2\n0 y: get -> 7 1..2", "0 x: get -> null 1..2"],
    ["mutex", true, "0 release 1..2\n0 acquire 3..4", "0 acquire 1..2"],
    ["fifo-queue", [1, 2], "0 dequeue -> 1 1..2", "0 dequeue -> 2 1..2"],
    ["counter", 5, "0 add 1 1..2\n0 read -> 6 3..4", "0 read -> 0 1..2"],
  ])("%s from %j", (name, initial, holds, violated) => {
    expect(getVerdict(name, initial, holds)).toBe("holds");
    expect(getVerdict(name, initial, violated)).toBe("violated");
  });

  test("rejects an invalid initial state", () => {
    expect(() => startingWith(models.counter, "1")).toThrow("A counter's initial state is a number.");
    expect(() => startingWith(models.bank, 3)).toThrow("The initial state of a bank is a map of balances");
  });
});

test("an unordered queue distinguishes 1 from the string 1", () => {
  const history = parseHistory(
    '0 enqueue "1" 1..2\n0 enqueue 1 3..4\n0 enqueue "1" 5..6\n0 dequeue -> 1 7..8\n0 dequeue -> "1" 9..10\n0 dequeue -> "1" 11..12\n0 dequeue -> null 13..14',
  );
  expect(checkLinearizable(history, models["unordered-queue"]).verdict).toBe("holds");
});

test("a delete removes the value, whatever it returned", () => {
  const history = parseHistory("0 x: put 1 1..2\n0 x: delete 3..4\n1 x: get -> null 5..6\n1 x: get -> 1 7..8");
  expect(checkLinearizable(history.slice(0, 3), models.kv).verdict).toBe("holds");
  expect(checkLinearizable(history, models.kv).verdict).toBe("violated");
});

/** A contradiction in a long history should be a few operations, not the whole prefix. */
test.each<[ModelName, Value | undefined, string, string]>([
  [
    "stack",
    undefined,
    "0 push 1 1..2\n0 push 2 3..4\n1 pop -> 1 5..6",
    "1 was popped while 2, which was pushed after it, was still on the stack.",
  ],
  [
    "unordered-queue",
    undefined,
    "0 enqueue 1 1..2\n1 dequeue -> null 5..6",
    "The result was “empty,” although 1 had already been added and was never removed.",
  ],
  [
    "semaphore",
    2,
    "0 acquire 1..2\n1 acquire 3..4\n2 acquire 5..6",
    "3 permits were held at the same time, although there are only 2.",
  ],
  [
    "set",
    undefined,
    "0 add 1 1..2\n0 remove 1 3..4\n1 contains 1 -> true 5..6",
    "1 was removed before this contains began and wasn't added back, but it was still found.",
  ],
])("%s from %j explains why %j is a violation", (name, initial, diagram, message) => {
  const model = initial === undefined ? models[name] : startingWith(models[name], initial);
  const history = parseHistory(diagram).map((item) => (item.output === "true" ? { ...item, output: true } : item));
  expect(checkLinearizable(history, model)).toMatchObject({ verdict: "violated", contradiction: { says: message } });
});
