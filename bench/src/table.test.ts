import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { formatResults, mergeResults, withResults } from "./table.ts";
import type { Results } from "./table.ts";

const read = (...path: string[]): string => readFileSync(repoPath(...path), "utf8");
const results = JSON.parse(read("bench", "results.json")) as Results;

it("has the tables that `npm run bench:table` generates from results.json", () => {
  const readme = read("bench", "README.md");
  expect(readme).toContain(results.commit);
  expect(withResults(readme, results)).toBe(readme);
});

it("shows a missed target as missed", () => {
  const ours = { median: 4, min: 4, max: 4 };
  const row = { bench: "ring", description: "five nodes", unit: "messages/s", ours, ratio: ours };
  const text = formatResults({ ...results, rows: [{ ...row, bar: { kind: "min", value: 5 } }] });
  expect(text).toContain("0 of 1 targets met");
  expect(text).toMatch(/4\.00× +\| ≥5×, \*\*missed\*\*/);
});

it("rejects a page that leaves out a benchmark", () => {
  const page = "<!-- results ring -->\n<!-- /results -->\n";
  expect(() => withResults(page, results)).toThrow("No table has raft,");
});

it("says which rows come from an earlier run", () => {
  const row = (bench: string, median: number) => ({
    bench,
    description: "",
    unit: "s",
    ours: { median, min: 0, max: 9 },
  });
  const run = (commit: string, ...rows: Results["rows"]) => ({
    ...results,
    earlier: {},
    version: "V",
    date: "D",
    commit,
    rows,
  });
  const order = ["a", "b", "c"];
  const once = mergeResults(run("one", row("a", 1), row("b", 1)), run("two", row("b", 2)), order);
  const twice = mergeResults(once, run("three", row("c", 3)), order);
  expect(twice.rows).toEqual([row("a", 1), row("b", 2), row("c", 3)]);
  expect(formatResults(twice)).toContain(
    "From version V (commit `one`) on D: a.\n\nFrom version V (commit `two`) on D: b.",
  );
});

it("drops a missing benchmark or peer once it's been measured", () => {
  const ours = { median: 1, min: 1, max: 1 };
  const row = { bench: "check", description: "", unit: "s", ours, peer: { name: "Elle", measured: ours } };
  const missing = ["check: It crashed.", "Elle, because it isn't installed.", "server: It didn't start."];
  const merged = mergeResults({ ...results, missing }, { ...results, rows: [row], missing: [] }, []);
  expect(merged.missing).toEqual(["server: It didn't start."]);
});
