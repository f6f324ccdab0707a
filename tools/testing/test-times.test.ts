import { expect, it } from "vitest";
import { repoPath } from "../shared/paths.mjs";
import { sortLongestFirst } from "./test-times.ts";

it("starts the longest files first, then new ones, and keeps the short ones in order", () => {
  const files = ["short", "long", "new", "medium", "longest"].map((name) => ({ name, moduleId: repoPath(name) }));
  const sorted = sortLongestFirst(files, { short: 1, medium: 9, long: 60, longest: 300 });
  expect(sorted.map(({ name }) => name)).toEqual(["longest", "long", "new", "short", "medium"]);
});
