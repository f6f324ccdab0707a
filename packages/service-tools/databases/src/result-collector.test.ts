import { describe, expect, it } from "vitest";
import { checkExpectation, parseExpectation, resolveSetting } from "./expectations.ts";
import { controlSetting, randomTest } from "./report/report.ts";
import type { RunVerdict, Report } from "./report/report.ts";
import { ResultCollector } from "./result-collector.ts";

type Entry = readonly [test: string, setting: string, outcome: RunVerdict, anomalies?: string[]];

function makeReport(...entries: readonly Entry[]): Report {
  const collector = new ResultCollector();
  for (const [test, setting, outcome, anomalies] of entries) {
    const history = { model: "rw-register", events: [] } as const;
    collector.add({ kind: "scripted", test, setting }, { outcome, anomalies, history, detail: "", timeline: [] });
  }
  return { product: "", title: "", version: "", date: "", results: collector.results };
}

it("reports an anomaly that appeared in any run", () => {
  const runs = (["not observed", "observed", "no verdict", "not observed"] as const).map(
    (verdict) => ["a", "b", verdict] as const,
  );
  expect(makeReport(...runs).results).toMatchObject([
    { outcome: "observed", runs: { observed: 1, "not observed": 2, "no verdict": 1 } },
  ]);
});

it("keeps the shortest proof as the example, with the anomalies from every run", () => {
  const collector = new ResultCollector();
  for (const length of [3, 1, 2]) {
    const events = Array.from({ length }, () => ({ process: 0, type: "invoke", f: "txn", value: null }) as const);
    const history = { model: "rw-register", events } as const;
    const run = { outcome: "observed", history, detail: `${length}`, timeline: [], anomalies: [`G${length}`] } as const;
    collector.add({ kind: "random", test: randomTest, setting: "level" }, run);
  }
  expect(collector.results).toMatchObject([{ detail: "1", anomalies: ["G3", "G1", "G2"] }]);
});

it("gives no verdict unless the same test's control showed the anomaly", () => {
  const { results } = makeReport(
    ["a", controlSetting, "observed"],
    ["a", "level", "not observed"],
    ["b", "level", "not observed"],
  );
  expect(results.map(({ outcome }) => outcome)).toEqual(["observed", "not observed", "no verdict"]);
});

describe("an expectation", () => {
  function getStatus(text: string, ...overrides: readonly Entry[]): string {
    const tests = ["write skew", "predicate write skew", randomTest];
    const entries = tests.flatMap((test): Entry[] => [
      [test, controlSetting, "observed"],
      overrides.find(([name]) => name === test) ?? [test, "level", "not observed"],
    ]);
    return checkExpectation(parseExpectation(text), makeReport(...entries), "level").status;
  }

  it("covers the anomaly's variants and the random workload", () => {
    expect(getStatus("No Write-Skew")).toBe("met");
    expect(getStatus("write skew")).toBe("not met");
    expect(getStatus("no write skew", ["predicate write skew", "level", "observed"])).toBe("not met");
    expect(getStatus("no write skew", [randomTest, "level", "observed", ["G2-item"]])).toBe("not met");
    expect(getStatus("no write skew", [randomTest, "level", "observed", ["internal"]])).toBe("met");
  });

  it("applies to the setting that it names, or else to the default", () => {
    const resolve = (text: string): string =>
      resolveSetting(parseExpectation(text), ["read committed", "serializable"], "read committed");
    expect(resolve("no write skew at SERIALIZABLE")).toBe("serializable");
    expect(resolve("no write skew")).toBe("read committed");
    expect(() => resolve("no write skew at snapshot")).toThrow('settings: "read committed", "serializable".');
  });

  it("isn't met by a test that didn't finish or didn't run", () => {
    expect(getStatus("no write skew", ["predicate write skew", "level", "no verdict"])).toBe("no verdict");
    expect(getStatus("no anomalies")).toBe("no verdict");
  });
});
