import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { findPitfalls } from "./pitfalls.ts";

it.each([
  ["if ([term, index] < [own, last]) return;", "arrays as strings"],
  ["const reached = members.map(indexOf).sort();", "10 before 9"],
  ["if (read.answers === ctx.nodes.length / 2 + 1) finish();", "2.5"],
])("reports a pitfall for users of other languages: %s", (code, message) => {
  expect(findPitfalls(`// The first line.\n${code}`)).toEqual([
    { line: 2, message: expect.stringContaining(message) as string },
  ]);
});

it("finds none in the solutions", () => {
  const dir = fileURLToPath(new URL("../../../../simulation/exercises/code/", import.meta.url));
  const solutions = readdirSync(dir, { recursive: true, encoding: "utf8" }).filter((name) =>
    /solution|correct-/.test(name),
  );
  expect(solutions.length).toBeGreaterThan(0);
  expect(solutions.flatMap((name) => findPitfalls(readFileSync(dir + name, "utf8")))).toEqual([]);
  expect(findPitfalls("const half = Math.floor(nodes.length / 2) + 1; list.sort((a, b) => a - b);")).toEqual([]);
});
