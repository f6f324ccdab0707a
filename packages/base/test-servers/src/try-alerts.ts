import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { runProgram } from "@fieldbook/processes";
import { trial } from "./trial.ts";
import type { Trial } from "./trial.ts";

interface RuleFile {
  readonly groups?: readonly { readonly rules?: readonly { readonly alert?: string }[] }[];
}

interface AlertTest {
  readonly rule_files?: readonly string[];
  readonly tests?: readonly Scenario[];
}

interface Scenario {
  readonly name?: string;
  readonly alert_rule_test?: readonly { readonly alertname: string; readonly exp_alerts?: readonly unknown[] | null }[];
  readonly promql_expr_test?: readonly unknown[];
}

/** Prometheus 2 and 3. A range in version 3 excludes the sample at its start, so the same rule can behave differently. */
const promtools = ["promtool", "promtool3"] as const;

const parseAlertNames = (text: string): readonly string[] =>
  ((parse(text) as RuleFile | null)?.groups ?? [])
    .flatMap(({ rules = [] }) => rules)
    .flatMap(({ alert }) => alert ?? []);

/** Describes a scenario by the alerts it expects. */
function describeOutcome({ alert_rule_test: expected = [] }: Scenario): string {
  const firing = new Set(
    expected.filter(({ exp_alerts: alerts }) => (alerts ?? []).length > 0).map((item) => item.alertname),
  );
  if (firing.size > 0) return `${[...firing].join(" and ")} ${firing.size > 1 ? "fire" : "fires"}`;
  return expected.length > 0 ? "no alert fires" : "the expressions give the expected values";
}

/** @throws AssertionError unless each alert is expected to fire in one scenario and stay silent in another */
function assertFiringAndSilentScenarios(alerts: readonly string[], scenarios: readonly Scenario[]): void {
  const expectations = scenarios.flatMap(({ alert_rule_test: expected = [] }) => expected);
  for (const alert of alerts) {
    const alertExpectations = expectations.filter(({ alertname }) => alertname === alert);
    const fires = alertExpectations.some(({ exp_alerts: expected }) => (expected ?? []).length > 0);
    const isSilent = alertExpectations.some(({ exp_alerts: expected }) => (expected ?? []).length === 0);
    assert.ok(fires, `${alert} never fires. Add a scenario with the failure it should detect.`);
    assert.ok(isSilent, `${alert} always fires. Add a healthy scenario.`);
  }
}

/**
 * Creates a test from a `promtool test rules` file. Every alert in the blocks must fire in one scenario and stay silent
 * in another.
 *
 * @param file The file name to save the test as, next to the blocks.
 * @param text The test's source.
 */
export const tryAlerts = (file: string, text: string): Trial =>
  trial({
    tools: promtools,
    run: async ({ dir, blocks, testCase }) => {
      const { rule_files: ruleFiles = [], tests = [] } = parse(text) as AlertTest;
      assertFiringAndSilentScenarios(
        ruleFiles.flatMap((name) => {
          assert.ok(
            blocks[name] !== undefined,
            `${file} tests ${name}, but no block with that file name refers to this test.`,
          );
          return parseAlertNames(blocks[name]);
        }),
        tests,
      );
      writeFileSync(join(dir, file), text);
      for (const promtool of promtools) {
        const { exitCode, stdout, stderr } = await runProgram(promtool, ["test", "rules", file], {
          cwd: dir,
          timeout: 120,
        });
        assert.equal(exitCode, 0, `${promtool} test failed:\n${stdout}${stderr}`);
      }
      for (const [index, scenario] of tests.entries()) {
        await testCase(scenario.name ?? `scenario ${index + 1}`, () => describeOutcome(scenario));
      }
    },
  });
