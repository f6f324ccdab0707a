import { expect, it } from "vitest";
import { listDifferences } from "../compare.ts";
import { keepStableNumbers, listNumbers } from "./list-numbers.ts";
import { summarizeOutput } from "./summarize-output.ts";

const summarize = (document: unknown) => summarizeOutput({ exit: 0, stdout: JSON.stringify(document), stderr: "" });
const compare = (old: unknown, current: unknown): string[] => listDifferences(summarize(old), summarize(current));

const web = { name: "web", attained: 0.99984 };
const db = { name: "db", attained: 1 };
const graph = (instances: number) => ({ text: `services: { web: { instances: ${instances} } }` });

it.each([
  ["an availability", [web], [{ ...web, attained: 0.99983 }], "$[web].attained was 0.99984, is 0.99983"],
  ["a boolean", { canFire: true }, { canFire: false }, "$.canFire was true, is false"],
  ["a replica count", { found: "it runs 6 replicas" }, { found: "it runs 5 replicas" }, "$.found[] was 6, is 5"],
  ["an imported graph", graph(2), graph(1), "$.text.services.web.instances was 2, is 1"],
  ["a renamed client", [{ source: "users", n: 20 }], [{ source: "k6", n: 20 }], "$[users].n was 20, is gone"],
])("notices a change in %s", (_, old, current, difference) => {
  expect(compare(old, current)).toEqual([difference]);
});

it.each([
  ["a new element or key", [web], [db, { ...web, days: 30 }]],
  ["another order of named elements", [web, db], [db, web]],
  ["a rounding error", { rate: 0.3 }, { rate: 0.1 + 0.2 }],
  ["a reworded message", { found: "it runs 2 replicas" }, { found: "2 replicas run in 3 zones" }],
])("allows %s", (_, old, current) => {
  expect(compare(old, current)).toEqual([]);
});

it("notices a change at the end of a long series", () => {
  const series = Array.from({ length: 100 }, (_, index) => index);
  expect(compare(series, series.with(99, 0))).toEqual([
    expect.stringMatching(/^\$\[] was 100 values with hash \w{8}, is/),
  ]);
});

it("lists five changed numbers, and counts them all", () => {
  const report = (count: number) => Array.from({ length: 7 }, (_, index) => ({ name: `s${index}`, count }));
  expect(compare(report(1), report(2)).slice(4)).toEqual(["$[s4].count was 1, is 2", "7 numbers changed in all"]);
});

it("only records the numbers on which two runs agree", () => {
  const [first, second] = [listNumbers({ runs: 3, took: 41 }), listNumbers({ runs: 3, took: 45 })];
  expect(keepStableNumbers(first, second)).toEqual({ "$.runs": "3" });
});
