import { describe, expect, it } from "vitest";
import { generateHistories } from "./histories.ts";
import { measureHistory, computeScore } from "./measure-anchors.ts";
import type { History } from "./measure-anchors.ts";
import { loadWrittenHistories } from "./written-histories.ts";

/*
 * Five chapters from the book, rewritten two at a time by a seeded editor that reorders, splits, merges, rewords,
 * deletes, moves, and copies sentences. It's independent of the anchor resolver. The thresholds were tuned on six other
 * chapters. The target comes from research on real edits to public documents: 99.2% correct and 7.2% false
 * matches.
 */
const histories = generateHistories("held out", [1, 2, 3]);

const score = (kind: "gentle" | "harsh", withText: boolean, selected: readonly History[] = histories) =>
  computeScore(
    selected.filter(({ name }) => name.includes(kind)).flatMap((history) => measureHistory(history, withText)),
  );

describe("on held-out chapters, with the old text available", () => {
  it.each(["gentle", "harsh"] as const)("a %s rewrite loses at most 1% of anchors and misplaces few", (kind) => {
    const { surviving, correct, deleted, falseAnchors, misplaced, correctState } = score(kind, true);
    expect(surviving).toBeGreaterThan(1_500);
    expect(deleted).toBeGreaterThan(150);
    expect(correct).toBeGreaterThanOrEqual(0.99);
    expect(falseAnchors).toBeLessThanOrEqual(0.07);
    expect(misplaced).toBeLessThan(0.005);
    expect(correctState).toBeGreaterThan(0.99);
  });
});

describe("with only the quote", () => {
  it("a gentle rewrite loses at most 1%, a harsh one loses more, and false matches stay rare", () => {
    expect(score("gentle", false).correct).toBeGreaterThanOrEqual(0.99);
    const harsh = score("harsh", false);
    expect(harsh.correct).toBeGreaterThan(0.95);
    expect(harsh.falseAnchors).toBeLessThanOrEqual(0.07);
  });
});

describe("on freely rewritten documents, many of them for a different audience", () => {
  const verdicts = loadWrittenHistories("held out").flatMap((history) => measureHistory(history, true));

  it("most sentences are found, nearly all are found or suggested, and deleted ones are rarely misplaced", () => {
    const { surviving, correct, foundOrSuggested, misplaced, deleted, falseAnchors } = computeScore(verdicts);
    expect(surviving).toBeGreaterThan(400);
    expect(deleted).toBeGreaterThan(100);
    expect(correct).toBeGreaterThan(0.8);
    expect(foundOrSuggested).toBeGreaterThan(0.93);
    expect(misplaced).toBeLessThan(0.01);
    expect(falseAnchors).toBeLessThanOrEqual(0.07);
  });
});

it("the measurement catches a resolver that always picks the most similar sentence", () => {
  const selected = histories.filter(({ name }) => name.includes("harsh"));
  const verdicts = selected.flatMap((history) =>
    measureHistory(history, true, { thresholds: { withoutContext: 0, withContext: 0 } }),
  );
  expect(computeScore(verdicts).falseAnchors).toBeGreaterThan(0.07);
});
