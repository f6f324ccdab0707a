import { expect, it } from "vitest";
import { sourceFiles } from "../shared/source-files.mjs";
import { getTier, listTestFiles } from "./tiers.mjs";

it.each([
  ["a.test.ts", "fast"],
  ["a.slow.test.ts", "slow"],
  ["a.nightly.test.ts", "nightly"],
  ["nightly/too-slow.test.ts", "fast"],
  ["a.fixture.ts", undefined],
])("puts %s in the tier %s", (file, tier) => {
  expect(getTier(file)).toBe(tier);
});

it("runs every test file once, between the fast tier and a nightly run", () => {
  const listed = [...listTestFiles(["fast"], false), ...listTestFiles(["slow", "nightly"], false)];
  const all = sourceFiles().filter((file) => file.endsWith(".test.ts"));
  expect(listed.toSorted()).toEqual(all.toSorted());
});

it("only repeats the CLI's fast files in a nightly run of the package", () => {
  const repeated = listTestFiles(["slow", "nightly"], true).filter((file) => getTier(file) === "fast");
  expect(repeated).toContain("packages/cli/src/json-errors.test.ts");
  expect(repeated.filter((file) => !file.startsWith("packages/cli/"))).toEqual([]);
  expect(new Set(listTestFiles(["slow"], true).map(getTier))).toEqual(new Set(["slow"]));
});
