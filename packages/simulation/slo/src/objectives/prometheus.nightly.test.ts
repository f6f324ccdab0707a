import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeMissingTool, getToolVersion } from "@fieldbook/test-servers";
import { describe, expect, it } from "vitest";
import { createCounters } from "./counters.fixture.ts";
import type { PrometheusRelease } from "./increase.ts";
import { objectiveRules } from "./objective-rules.ts";
import type { Case } from "./prometheus-cases.fixture.ts";
import { cases, counterNames, evaluateCase, toObjective } from "./prometheus-cases.fixture.ts";
import { counterSeries } from "./records.ts";
import { ruleCheck } from "./rule-check.ts";

const missing = describeMissingTool(["promtool"]);
const [, major = 0, minor = 0] = (/(\d+)\.(\d+)/.exec(getToolVersion("promtool") ?? "") ?? []).map(Number);
const installed: PrometheusRelease = major >= 3 ? "3.0" : minor >= 51 ? "2.51" : "2.0";

/** Runs promtool on the generated rules, with the backtest's results as the expectation. Returns the exit code. */
function runPromtool(testCase: Case, transform = (text: string): string => text): number | null {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-slo-"));
  writeFileSync(join(dir, "rules.yaml"), objectiveRules([toObjective(testCase)]));
  const expected = evaluateCase(testCase, installed).map(({ name, firing }) => ({
    labels: { alertname: name },
    firing,
  }));
  const test = ruleCheck("rules.yaml", counterSeries(testCase.samples, counterNames), expected);
  writeFileSync(join(dir, "test.yaml"), transform(test));
  const checked = spawnSync("promtool", ["check", "rules", join(dir, "rules.yaml")]);
  const tested = spawnSync("promtool", ["test", "rules", join(dir, "test.yaml")], { cwd: dir });
  rmSync(dir, { recursive: true });
  return checked.status === 0 ? tested.status : -1;
}

describe.skipIf(missing !== undefined)(`the installed promtool ${missing ?? ""}`, () => {
  it.each(cases.map((testCase) => [testCase.name, testCase] as const))(
    "fires the same alerts in the same minutes: %s",
    (_, testCase) => {
      expect(runPromtool(testCase)).toBe(0);
    },
  );

  it("fails a test that expects one extra alert, which shows that the comparison works", () => {
    const addAlert = (text: string): string => text.replace('"value": 0', '"value": 1');
    expect(runPromtool({ name: "none", samples: createCounters(120, 1_000, () => 0) }, addAlert)).not.toBe(0);
  });
});
