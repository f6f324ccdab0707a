import { expect, it } from "vitest";
import { computeIdentifier, formatModifiedTime } from "./epub-release.ts";

it.each([
  ["2026-12-03T10:20:30.400Z", "2026-12-03T10:20:30Z"],
  ["2026-11-03T10:20:30.400Z", "2026-12-01T00:00:00Z"],
  [undefined, "2026-12-01T00:00:00Z"],
])("dates an EPUB by its last commit (%s) or its book, whichever is later", (commit, expected) => {
  expect(formatModifiedTime(commit === undefined ? undefined : new Date(commit), "2026-12-01")).toBe(expected);
});

it("gives each lens its own identifier, so that an e-reader doesn't replace one with another", () => {
  const lenses = ["engineer", "manager", "executive"] as const;
  expect(new Set(lenses.map((lens) => computeIdentifier({ edition: undefined }, lens))).size).toBe(3);
});
