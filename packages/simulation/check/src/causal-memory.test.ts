import fc from "fast-check";
import { expect, test } from "vitest";
import { checkCausalMemory } from "./causal-memory.ts";
import { checkCausal } from "./causal.ts";
import type { History, Operation, Value } from "./history.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { isCausalMemoryByDefinition } from "./testing/naive-causal-memory.ts";
import { parseHistory } from "./testing/parse-history.ts";

const { runs, timeout } = readFuzzSettings(process.env, 1_000);

/** One client reads its own value, then another client's, then its own again. */
const rereadsOwnWrite = parseHistory(`
  0 write 1    1..2
  1 write 2    1..2
  0 read -> 2  3..4
  0 read -> 1  5..6
`);

test("rereading a process's own older value is causally consistent but not causal memory", () => {
  expect(checkCausal(rereadsOwnWrite)).toEqual({ verdict: "holds" });
  expect(checkCausalMemory(rereadsOwnWrite)).toEqual({
    verdict: "violated",
    contradiction: {
      operations: [0, 1, 2, 3],
      says: "No causal order explains all of process 0's reads.",
    },
  });
});

test("NaN and the infinities are distinct values", () => {
  const template = parseHistory(`
    1 write 1    1..2
    0 write 2    1..2
    0 write 3    3..4
    0 read -> 1  5..6
  `);
  const numbers = new Map<Value, Value>([
    [1, Infinity],
    [2, NaN],
  ]);
  const history = template.map((operation) => ({
    ...operation,
    input: numbers.get(operation.input) ?? operation.input,
    ...(operation.output === undefined ? {} : { output: numbers.get(operation.output) ?? operation.output }),
  }));
  expect(checkCausalMemory(history)).toMatchObject({ verdict: "holds" });
});

test("each process may have its own order", () => {
  const history = parseHistory(`
    0 write 1    1..2
    1 write 2    1..2
    0 read -> 2  3..4
    1 read -> 1  3..4
  `);
  const verdict = checkCausalMemory(history);
  expect(verdict.verdict === "holds" && [...verdict.orders]).toEqual([
    [0, [0, 1, 2]],
    [1, [1, 0, 3]],
  ]);
});

test("shrinks a long history and has no verdict above the size limit", () => {
  const filler = Array.from({ length: 300 }, (_, index) => `2 quiet: write ${index} ${index + 10}..${index + 10}`);
  const result = checkCausalMemory([...rereadsOwnWrite, ...parseHistory(filler.join("\n"))]);
  expect(result.verdict === "violated" && result.contradiction.operations).toEqual([0, 1, 2, 3]);
  const long = Array.from({ length: 1_001 }, (_, index) => `0 write ${index} ${index}..${index}`);
  expect(checkCausalMemory(parseHistory(long.join("\n")))).toEqual({
    verdict: "unknown",
    message: "Causal memory can only be checked for up to 1,000 operations.",
  });
});

/** Reads and writes of two keys by three processes; every value is written once. */
const smallHistory: fc.Arbitrary<History> = fc
  .array(
    fc.record({
      process: fc.integer({ min: 0, max: 2 }),
      key: fc.constantFrom("x", "y"),
      isWrite: fc.boolean(),
      seen: fc.nat(),
    }),
    { minLength: 2, maxLength: 6 },
  )
  .map((plans) => {
    const listValues = (key: string): readonly Value[] => [
      null,
      ...plans.flatMap((plan, index) => (plan.isWrite && plan.key === key ? [index] : [])),
    ];
    return plans.map(({ process, key, isWrite, seen }, index): Operation => {
      const candidates = listValues(key);
      const [input, output] = isWrite ? [index, true] : [null, candidates[seen % candidates.length]!];
      const f = isWrite ? "write" : "read";
      return { process, f, key, input, output, called: index, returned: index, outcome: "ok" };
    });
  });

test("matches the definition and returns valid orders", { timeout }, () => {
  let passed = 0;
  let causalOnly = 0;
  fc.assert(
    fc.property(smallHistory, (history) => {
      const result = checkCausalMemory(history);
      expect(result.verdict).toBe(isCausalMemoryByDefinition(history) ? "holds" : "violated");
      if (result.verdict !== "holds") {
        causalOnly += Number(checkCausal(history).verdict === "holds");
        return;
      }
      passed += 1;
      for (const [process, order] of result.orders) {
        const members = history.flatMap((item, index) =>
          item.process === process || item.f === "write" ? [index] : [],
        );
        expect(order.toSorted((a, b) => a - b)).toEqual(members);
        const state = new Map<Value | undefined, Value>();
        for (const { f, key, input, output } of order.map((index) => history[index]!)) {
          if (f === "write") state.set(key, input);
          else expect(state.get(key) ?? null).toBe(output);
        }
      }
    }),
    { seed: 1995, numRuns: runs },
  );
  expect(passed).toBeGreaterThan(runs / 7);
  expect(causalOnly).toBeGreaterThan(0);
});
