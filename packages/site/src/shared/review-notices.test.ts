import { expect, it } from "vitest";
import { describeNotice } from "./review-notices.ts";

it.each([
  ["briefs", 0, "No human has reviewed these briefs yet."],
  ["briefs", 1, "No human has reviewed 2 of these briefs yet."],
  ["briefs", 3, "A person has reviewed each of these briefs."],
  ["lessons", 0, "no person has reviewed it yet"],
  ["lessons", 1, "a person has reviewed 1 of its lessons"],
] as const)("describes three %s, with %i reviewed", (kind, reviewed, text) => {
  const chapters = ["a", "b", "c"].map((id, index) => ({ id, day: index < reviewed ? "2027-01-05" : undefined }));
  expect(describeNotice({ kind, chapters })).toBe(text);
});
