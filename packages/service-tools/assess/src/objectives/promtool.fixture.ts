import type { ExpectedAlert, Labels, TimeSeries } from "@fieldbook/slo";
import { ruleCheck } from "@fieldbook/slo";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Creates an evenly spaced series starting at time 0. NaN means no sample. */
export function buildEvenSeries(labels: Labels, values: readonly number[], step = 60_000): TimeSeries {
  const present = [...values.keys()].filter((index) => !Number.isNaN(values[index]));
  return {
    labels,
    times: Float64Array.from(present, (index) => index * step),
    values: Float64Array.from(present, (index) => values[index]!),
  };
}

/** Runs `promtool test rules`. Returns its output, or an empty string if the test passes. */
export function runPromtool(rules: string, series: readonly TimeSeries[], expected: readonly ExpectedAlert[]): string {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-slo-"));
  writeFileSync(join(dir, "rules.yaml"), rules);
  writeFileSync(join(dir, "test.yaml"), ruleCheck("rules.yaml", series, expected));
  const { status, stdout, stderr } = spawnSync("promtool", ["test", "rules", "test.yaml"], {
    cwd: dir,
    encoding: "utf8",
  });
  rmSync(dir, { recursive: true });
  return status === 0 ? "" : `${stdout}${stderr}`;
}
