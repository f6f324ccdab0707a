import fc from "fast-check";
import { expect, test } from "vitest";
import { checkLinearizable } from "./linearizable.ts";
import { models } from "./models/models.ts";
import { readFuzzSettings } from "./testing/cases.ts";
import { hasOrder, precedesInRealTime } from "./testing/naive-order.ts";
import { arbitrarySmallHistory } from "./testing/small-history.ts";
import { parseHistory } from "./testing/parse-history.ts";
import { findCrossedZones } from "./zones.ts";

const { runs, timeout } = readFuzzSettings(process.env, 1_500);

const listIndexes = (history: readonly unknown[]): readonly number[] => [...history.keys()];

test("two values that would each have to precede the other", () => {
  const history = parseHistory(`
    0 write 1    1..2
    0 write 2    3..4
    1 read -> 1  5..6
  `);
  expect(findCrossedZones(history, listIndexes(history), models.register)).toEqual([0, 1, 2]);
});

test("a value written twice has no zone", () => {
  const history = parseHistory(`
    0 write 1    1..2
    0 write 2    3..4
    2 write 1    1..9
    1 read -> 1  5..6
  `);
  expect(findCrossedZones(history, listIndexes(history), models.register)).toBeUndefined();
});

test("crossed zones have no legal order", { timeout }, () => {
  let findings = 0;
  fc.assert(
    fc.property(arbitrarySmallHistory(models["cas-register"], { maxOperations: 7, keyed: false }), (history) => {
      const crossed = findCrossedZones(history, listIndexes(history), models["cas-register"]);
      if (crossed === undefined) return;
      findings += 1;
      const operations = crossed.map((index) => history[index]!);
      expect(hasOrder(operations, models["cas-register"], precedesInRealTime)).toBe(false);
      expect(hasOrder(history, models["cas-register"], precedesInRealTime)).toBe(false);
    }),
    { numRuns: runs, seed: 3 },
  );
  expect(findings).toBeGreaterThan(runs / 50);
});

test("a long history with one stale read is decided without an exhaustive search", () => {
  const clients = 24;
  const lines: string[] = [];
  for (let round = 0; round < 40; round += 1) {
    for (let client = 0; client < clients; client += 1) {
      lines.push(`${client} write ${round * clients + client + 1} ${round * 10}..${round * 10 + 8}`);
    }
  }
  lines.push(`0 read -> 5 400..401`);
  const verdict = checkLinearizable(parseHistory(lines.join("\n")), models.register, { maxSteps: 100_000 });
  expect(verdict.verdict).toBe("violated");
  if (verdict.verdict === "violated") expect(verdict.contradiction.operations).toHaveLength(3);
});
