import { expect, it } from "vitest";
import { completeSuggestion, describeRemovals } from "./complete-suggestion.ts";

const step = "If the replica has caught up, stop the old primary and promote the replica.";

it.each([
  [step, "stop the old primary, wait, and then promote the replica."],
  [step, "If the replica has caught up, fence the old primary."],
  ["Stop writes. Stop the old primary in both regons.", "Stop the old primary in both of the regons."],
  ["Never restart the primary", "restart the old primary first"],
  [step, "Once the replica has caught up, promote it after you stop the old primary."],
  [step, "If the replica has completely caught up, fence the old primary."],
  ["Never restart the primary.", "Gently reboot the primary."],
  ["Restart everything", "Restart gently"],
  ["Restart teh primary.", "Restart the primary"],
  ["先停止写入，然后重启两个区域的主库。", "然后依次重启两个区域的主库。"],
])("asks which part of %j is replaced by %j", (quote, suggestion) => {
  expect(() => completeSuggestion(quote, suggestion, undefined)).toThrow("Pass --replace");
  expect(completeSuggestion(quote, suggestion, quote)).toBe(suggestion);
});

it("never takes a corrected part of a sentence for the whole sentence", () => {
  const words = step.split(" ");
  const parts = words.flatMap((_, start) => words.slice(start).map((__, size) => words.slice(start, start + size + 1)));
  for (const part of parts.filter(({ length }) => length < words.length)) {
    for (const index of part.keys()) {
      const suggestion = part.with(index, "corrected").join(" ").replace(/\.?$/, ".");
      expect(() => completeSuggestion(step, suggestion, undefined), suggestion).toThrow("Pass --replace");
    }
  }
});

it.each([
  ["If", "When", '"If"'],
  ["stop the old primary and ", "", "old primary"],
  ["replica.", "standby.", '"replica'],
])("replaces the whole quote when %j becomes %j, and names the removed words", (from, to, removed) => {
  const suggestion = step.replace(from, to);
  expect(completeSuggestion(step, suggestion, undefined)).toBe(suggestion);
  expect(describeRemovals(step, suggestion)).toContain(removed);
});

it("reports no removals for added text", () => {
  expect(describeRemovals(step, completeSuggestion(step, `${step} Then wait.`, undefined))).toBe("");
});
