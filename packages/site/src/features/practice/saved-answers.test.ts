import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage } from "../../shared/memory-storage.fixture.ts";
import { loadAnswers, mergeAnswers, saveAnswer } from "./saved-answers.ts";

afterEach(() => vi.unstubAllGlobals());

it("keeps the first answer, however often the question is asked again", () => {
  vi.stubGlobal("dispatchEvent", () => true);
  vi.stubGlobal("localStorage", createMemoryStorage());
  const question = { id: "a", accept: [1, 1] } as const;
  for (const answer of [0, 1, 2]) saveAnswer(question, answer);
  expect(loadAnswers(question)).toEqual({ first: 0, latest: 2 });
});

it.each([
  ["0 1", "2 3", "0 3"],
  ["0 1", null, null],
  [null, "2 3", "2 3"],
])("merges the answers %s and then %s into %s, where null is a reset", (older, newer, merged) => {
  expect(mergeAnswers(older, newer)).toBe(merged);
});
