import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeMissingTool, getToolVersion } from "@fieldbook/test-servers";
import { describe, expect, it } from "vitest";
import type { PrometheusRelease } from "../objectives/increase.ts";
import { formatPromtoolValues } from "../objectives/rule-check.ts";
import { seriesText } from "../promql/time-series.ts";
import { lateSubqueryWarning } from "./caveats.ts";
import type { RandomCase } from "./random-rules.fixture.ts";
import { generateHistogramCase, generateRandomCase } from "./random-rules.fixture.ts";
import type { AlertRun } from "./run-rules.ts";
import { runRules } from "./run-rules.ts";

const minute = 60_000;
const step = 15_000;
const alertsPerCase = 40;
const seeds = Array.from({ length: 24 }, (_, index) => index + 1);

const missing = describeMissingTool(["promtool"]);
const [, major = 0, minor = 0] = (/(\d+)\.(\d+)/.exec(getToolVersion("promtool") ?? "") ?? []).map(Number);
const release: PrometheusRelease = major >= 3 ? "3.0" : minor >= 51 ? "2.51" : "2.0";

/** Returns the alert runs whose results should be exact. */
const backtest = ({ rules, series }: RandomCase): readonly AlertRun[] =>
  runRules([{ name: "all", interval: minute, rules }], series, release).filter(
    ({ unknown, warnings }) => unknown === undefined && !warnings.includes(lateSubqueryWarning),
  );

/** The series that should be firing at each minute. */
function buildExpectations({ alert, instances, reliableFrom }: AlertRun, minutes: number): readonly object[] {
  // The backtest doesn't evaluate an alert while its offset or @ has no data yet.
  const from = /offset|@/.test(alert.query) ? reliableFrom + alert.keep : 0;
  return Array.from({ length: minutes + 1 }, (_, index) => index * minute)
    .filter((time) => time >= from)
    .map((time) => ({
      alertname: alert.name,
      eval_time: `${time / minute}m`,
      exp_alerts: instances
        .filter(({ fired }) => fired.some((firing) => firing.from <= time && time <= firing.to))
        .map(({ labels }) => ({ exp_labels: labels })),
    }));
}

/** Returns promtool's complaints, or an empty string if it fires exactly the same alerts. */
function diffWithPromtool({ rules, series, minutes }: RandomCase, runs: readonly AlertRun[]): string {
  const comparedRules = rules.flatMap((rule): readonly object[] => {
    if (rule.kind === "record") return [{ record: rule.name, expr: rule.query }];
    if (!runs.some(({ alert }) => alert === rule)) return [];
    return [{ alert: rule.name, expr: rule.query, for: `${rule.wait}ms`, keep_firing_for: `${rule.keep}ms` }];
  });
  const test = {
    interval: `${step}ms`,
    input_series: series.map((item) => ({
      series: seriesText(item.labels),
      values: formatPromtoolValues(item, 0, step),
    })),
    alert_rule_test: runs.flatMap((run) => buildExpectations(run, minutes)),
  };
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-promtool-"));
  writeFileSync(join(dir, "rules.yml"), JSON.stringify({ groups: [{ name: "all", rules: comparedRules }] }));
  writeFileSync(join(dir, "test.yml"), JSON.stringify({ rule_files: ["rules.yml"], tests: [test] }));
  const { status, stdout, stderr } = spawnSync("promtool", ["test", "rules", "test.yml"], {
    cwd: dir,
    encoding: "utf8",
  });
  rmSync(dir, { recursive: true });
  if (status === 0) return "";
  const output = `${stdout}${stderr}`;
  const queries = rules.filter(({ name }) => output.includes(`alertname: ${name},`));
  return [...queries.map(({ name, query }) => `${name}: ${query}`), output.replaceAll(/\s+/g, " ").slice(0, 600)].join(
    "\n",
  );
}

describe.skipIf(missing !== undefined)(`generated rules, compared with promtool ${missing ?? ""}`, () => {
  it.each(seeds)("fire for the same series in the same minutes: seed %i", (seed) => {
    const generated = generateRandomCase(seed, alertsPerCase);
    const runs = backtest(generated);
    expect(runs.length).toBeGreaterThan(alertsPerCase / 2);
    expect(runs.filter(({ instances }) => instances.length > 0).length).toBeGreaterThan(alertsPerCase / 4);
    expect(diffWithPromtool(generated, runs)).toBe("");
  });

  it.each(seeds.slice(0, 6))("compute the same histogram quantiles: seed %i", (seed) => {
    const generated = generateHistogramCase(seed, 12);
    const runs = backtest(generated);
    expect(runs).toHaveLength(12);
    expect(runs.filter(({ instances }) => instances.length > 0).length).toBeGreaterThan(6);
    expect(diffWithPromtool(generated, runs)).toBe("");
  });

  it("would catch a backtest that applies lookback to an export a second time", () => {
    const generated = generateRandomCase(1, alertsPerCase);
    const series = generated.series.map(({ labels, times, values }) => ({ labels, times, values }));
    expect(diffWithPromtool(generated, backtest({ ...generated, series }))).toContain("FAILED");
  });
});
