import { expect, it } from "vitest";
import { chooseHeavyFiles, formatHeavyList } from "./test-costs.ts";
import type { FileCost } from "./test-costs.ts";

const makeCosts = (dir: string, ...seconds: number[]): FileCost[] =>
  seconds.map((value, index) => ({ file: `${dir}/${index}.test.ts`, seconds: value, tests: [] }));

const choose = (costs: readonly FileCost[]): string[] => chooseHeavyFiles(costs).map(({ file }) => file);

it("moves the heaviest files, and stops when the rest fit", () => {
  const costs = [...makeCosts("packages/a", 1, 50, 2, 1), ...makeCosts("packages/b", 40, 3, 1, 1)];
  expect(choose(costs)).toEqual(["packages/a/1.test.ts", "packages/b/0.test.ts"]);
});

it("keeps the cheaper half of a package, even if the rest don't fit", () => {
  const costs = [...makeCosts("packages/a", 30, 50, 40), ...makeCosts("packages/b", 90), ...makeCosts("book", 2, 1)];
  expect(choose(costs)).toEqual(["packages/a/1.test.ts", "book/0.test.ts"]);
});

it("keeps the architecture test", () => {
  const costs = [{ file: "tests/architecture/architecture.test.ts", seconds: 99, tests: [] }, ...makeCosts("tests", 1)];
  expect(choose(costs)).toEqual(["tests/0.test.ts"]);
});

it("lists files by path, with rounded times", () => {
  expect(formatHeavyList([...makeCosts("tools", 1.26), ...makeCosts("book", 7)])).toBe(
    '{\n  "book/0.test.ts": 7,\n  "tools/0.test.ts": 1.3\n}\n',
  );
});
