import { expect, it } from "vitest";
import { faultNames } from "./anomaly-names.ts";
import { checkExpectation, parseExpectation } from "./expectations.ts";
import { loadProducts } from "./product-list.ts";
import { controlSetting, randomTest } from "./report/report.ts";
import type { Report, Result } from "./report/report.ts";
import { scripts } from "./report/scripts.ts";

const runs = { observed: 0, "not observed": 0, "no verdict": 0 };

function buildResult(test: string, setting: string, isObserved: boolean, anomalies?: readonly string[]): Result {
  const outcome = isObserved ? "observed" : "not observed";
  const kind = test === randomTest ? "random" : "scripted";
  return { kind, test, setting, outcome, detail: "", timeline: [], runs: { ...runs, [outcome]: 1 }, anomalies };
}

function check(text: string, observed: readonly string[], anomalies: readonly string[]): string {
  const results = [
    ...scripts.map(({ name }) => buildResult(name, "weak", observed.includes(name))),
    buildResult(randomTest, "weak", anomalies.length > 0, anomalies),
    buildResult(randomTest, controlSetting, true, ["internal"]),
  ];
  const report: Report = { product: "p", title: "P", version: "1", date: "2026-01-01", results };
  return checkExpectation(parseExpectation(text), report, "weak").status;
}

it.each(scripts)("finds $name by its name and its formal name", ({ name, formalName = name }) => {
  for (const text of [name, formalName]) {
    expect([check(`no ${text}`, [name], []), check(`no ${text}`, [], [])]).toEqual(["not met", "met"]);
  }
});

it.each([
  ["no dirty reads", ["intermediate read"], [], "not met"],
  ["no dirty read", [], ["G1a"], "not met"],
  ["no dirty read", ["lost update"], ["G2-item"], "met"],
  ["no G-single", [], ["G-single"], "not met"],
  ["no read skew", [], ["G-single"], "met"],
  ["no P4", [], ["lost-update"], "not met"],
  ["G2-item", ["predicate write skew"], [], "not met"],
  ["no G2", ["write skew"], [], "not met"],
  ["no internal", [], ["internal"], "not met"],
  ["no internal", [], ["G0"], "met"],
  ["G-nonadjacent", [], ["G-nonadjacent"], "met"],
  // The control didn't show it, so its absence means nothing.
  ["no G-nonadjacent", [], [], "no verdict"],
])('"%s" with scripts %j and workload %j is %s', (text, observed, anomalies, status) => {
  expect(check(text, observed, anomalies)).toBe(status);
});

it("knows every product's fault tests", async () => {
  const names = (await loadProducts()).flatMap(({ faults = [] }) => faults.map(({ name }) => name));
  expect(new Set(names)).toEqual(new Set(faultNames));
});
