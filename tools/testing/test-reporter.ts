import type { Reporter, SerializedError, TestCase, TestModule } from "vitest/node";
import { sourceFiles } from "../shared/source-files.mjs";
import { summarize } from "./test-summary.ts";
import type { TestRecord } from "./test-summary.ts";
import { recordTimes } from "./test-times.ts";
import { getTier, rerunsWithPackage } from "./tiers.mjs";

function getState(test: TestCase): TestRecord["state"] {
  const { state } = test.result();
  if (state === "passed") return test.diagnostic()?.flaky === true ? "flaky" : "passed";
  return state === "failed" ? "failed" : "skipped";
}

function toRecords(file: TestModule): TestRecord[] {
  // Vitest marks tests that `-t` didn't select as skipped.
  const { testNamePattern } = file.project.globalConfig;
  const isSelected = (test: TestCase): boolean =>
    getState(test) !== "skipped" || (testNamePattern?.test(test.fullName) ?? true);
  const tests = [...file.children.allTests()].filter(isSelected).map((test) => ({
    name: `${file.relativeModuleId} > ${test.fullName}`,
    state: getState(test),
  }));
  const failedOutsideTests = file.state() === "failed" && tests.every(({ state }) => state !== "failed");
  return failedOutsideTests ? [...tests, { name: file.relativeModuleId, state: "failed" }] : tests;
}

/** A Vitest reporter that prints the tier's summary last, and fails the run if a required test was skipped. */
// oxlint-disable-next-line import/no-default-export -- Vitest loads a reporter's default export.
export default class TierReporter implements Reporter {
  onTestRunEnd(files: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    const tiers = sourceFiles().map(getTier);
    const count = (tier: string): number => tiers.filter((item) => item === tier).length;
    const { passed, text } = summarize({
      tier: process.env["TEST_TIER"] === "slow" ? "slow" : "fast",
      isWholeTier: process.env["TEST_WHOLE_TIER"] === "true",
      isCI: !["", "0", "false"].includes(process.env["CI"] ?? ""),
      tests: [
        ...files.flatMap(toRecords),
        ...unhandledErrors.map(({ message }) => ({ name: `Unhandled error: ${message}`, state: "failed" as const })),
      ],
      files: files.length,
      filesInTier: { fast: count("fast"), slow: count("slow") + sourceFiles().filter(rerunsWithPackage).length },
    });
    const { TEST_TIER, TEST_WHOLE_TIER, TEST_RECORD_TIMES } = process.env;
    if (TEST_RECORD_TIMES === "true" && TEST_TIER === "slow" && TEST_WHOLE_TIER === "true") recordTimes(files);
    process.stdout.write(text);
    if (!passed) process.exitCode = 1;
  }
}
