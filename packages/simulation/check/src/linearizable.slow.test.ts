import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { findOrderFlaw } from "./certificate.ts";
import type { History } from "./history.ts";
import { checkLinearizable } from "./linearizable.ts";
import { illegal } from "./model.ts";
import type { SequentialModel } from "./model.ts";
import { models } from "./models/models.ts";
import type { ModelName } from "./models/models.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { hasOrder, precedesInRealTime } from "./testing/naive-order.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";
import { parseHistory } from "./testing/parse-history.ts";

const { runs, timeout } = readFuzzSettings(process.env, 800);

const names: readonly ModelName[] = ["register", "cas-register", "kv"];

describe.each(names)("%s, against a brute-force search", (name) => {
  const model = models[name];

  test.each([false, true])("has the same verdict (several keys: %s)", { timeout }, (keyed) => {
    const counts = { holds: 0, violated: 0, unknown: 0 };
    fc.assert(
      fc.property(arbitrarySmallHistory(model, { maxOperations: 6, keyed }), (history) => {
        const verdict = checkLinearizable(history, model);
        counts[verdict.verdict] += 1;
        expect(verdict.verdict).toBe(hasOrder(history, model, precedesInRealTime) ? "holds" : "violated");
        if (verdict.verdict === "holds")
          expect(findOrderFlaw(history, model, verdict.order, "real-time")).toBeUndefined();
        if (verdict.verdict === "violated") expectCore(history, verdict.contradiction.operations);
      }),
      { numRuns: runs, seed: 2 },
    );
    expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 6);
    expect(counts.unknown).toBe(0);
  });

  function expectCore(history: History, core: readonly number[]): void {
    const operations = core.map((index) => history[index]!);
    expect(hasOrder(operations, model, precedesInRealTime), JSON.stringify(operations)).toBe(false);
  }
});

describe("bounds", () => {
  const manyWrites = Array.from({ length: 14 }, (_, process) => `${process} x: append ${process % 2} 1..9`).join("\n");
  const hard = `${manyWrites}\n14 x: get -> 01010101011111 10..11`;

  test("reaching the limit makes the verdict unknown, deterministically", () => {
    const first = checkLinearizable(parseHistory(hard), models.kv, { maxSteps: 50 });
    expect(first).toMatchObject({ verdict: "unknown" });
    if (first.verdict === "unknown") expect(first.message).toBe("No verdict within the limit of 50 steps.");
    expect(checkLinearizable(parseHistory(hard), models.kv, { maxSteps: 50 })).toEqual(first);
  });

  test("reports the limit and the number of undecided keys", () => {
    const many = parseHistory(["x", "y", "z"].map((key, process) => `${process} ${key}: put 1 1..2`).join("\n"));
    expect(checkLinearizable(many, models.kv, { maxSteps: 1 })).toMatchObject({
      message: "No verdict within the limit of 1 step, with 3 of 3 keys undecided.",
    });
    expect(checkLinearizable(parseHistory(hard), models.kv, { maxSteps: 2_000 })).toMatchObject({
      message: "No verdict within the limit of 2,000 steps.",
    });
  });

  test("a hard key doesn't hide a violation on another key", () => {
    const history = parseHistory(`${hard}\n15 y: put 1 1..2\n15 y: get -> 2 3..4`);
    const verdict = checkLinearizable(history, models.kv, { maxSteps: 5_000 });
    expect(verdict).toMatchObject({
      verdict: "violated",
      contradiction: {
        says: 'On key "y", the get of 2 by process 15 has no source: no operation could have written 2 before it.',
      },
    });
  });

  test("without shrinking, reports the prefix that was searched", () => {
    const history = parseHistory("0 write 1 1..2\n0 write 2 3..4\n0 read -> 7 5..6\n0 write 3 7..8");
    expect(checkLinearizable(history, models.register, { reduce: false })).toMatchObject({
      verdict: "violated",
      contradiction: { operations: [0, 1, 2], says: "The first 3 operations have no legal order." },
    });
  });
});

test("a return and a call at the same position overlap", () => {
  expect(getVerdict("0 write 1 1..2\n1 read -> null 2..3")).toBe("holds");
  expect(getVerdict("0 write 1 1..2\n1 read -> null 3..4")).toBe("violated");
});

test("an empty history holds", () => {
  expect(checkLinearizable([], models.register)).toEqual({ verdict: "holds", order: [], steps: 0 });
});

test("rejects a malformed history", () => {
  const [first, second] = parseHistory("0 write 1 1..2\n1 write 2 3..4");
  expect(() => checkLinearizable([second!, first!], models.register)).toThrow(
    "Operation 1 was called at 1, earlier than the operation before it. Sort operations by call time.",
  );
  expect(() => checkLinearizable([{ ...first!, returned: 0 }], models.register)).toThrow(
    "Operation 0 was called at 1 but returned at 0.",
  );
  expect(() => checkLinearizable([{ ...first!, returned: Infinity }], models.register)).toThrow(
    'Operation 0 never returned, but its outcome is "ok". Change it to "open".',
  );
});

test("a custom model: a lock for each key", () => {
  const lock: SequentialModel<boolean> = {
    initial: false,
    step: (isHeld, { f }) => (isHeld === (f === "acquire") ? illegal : f === "acquire"),
    stateKey: (isHeld) => isHeld,
    partition: ({ key }) => key ?? null,
  };
  const valid = "0 a: acquire 1..2\n1 b: acquire 1..2\n0 a: release 3..6\n1 a: acquire 4..5";
  expect(checkLinearizable(parseHistory(valid), lock)).toMatchObject({ verdict: "holds", order: [0, 1, 2, 3] });
  const broken = "0 a: acquire 1..2\n1 a: acquire 3..4\n0 a: release 5..6";
  expect(checkLinearizable(parseHistory(broken), lock)).toMatchObject({ verdict: "violated" });
});

const getVerdict = (diagram: string): string => checkLinearizable(parseHistory(diagram), models.register).verdict;

test("stops at the time limit and reports its progress", () => {
  const history = parseHistory("0 write 1 1..2\n1 read -> 1 3..4");
  const verdict = checkLinearizable(history, models.register, { isOver: () => true });
  expect(verdict).toMatchObject({ verdict: "unknown", message: "No verdict within the time limit, after 1 step." });
});
