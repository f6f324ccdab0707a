import type { Reporter, SerializedError, TestCase, TestModule } from "vitest/node";
import { summarize } from "./test-summary.ts";
import type { TestRecord } from "./test-summary.ts";
import { listTestFiles, listTier } from "./tiers.mjs";
import type { Tier } from "./tiers.mjs";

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

/** A Vitest reporter that prints the run's summary last, and fails the run if a required test was skipped. */
// oxlint-disable-next-line import/no-default-export -- Vitest loads a reporter's default export.
export default class TierReporter implements Reporter {
  onTestRunEnd(files: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    const { CI = "", TEST_INSTALLED_CLI, TEST_TIERS = "fast", TEST_UNFILTERED } = process.env;
    const tiers = TEST_TIERS.split(",") as Tier[];
    const { passed, text } = summarize({
      tiers,
      isCI: !["", "0", "false"].includes(CI),
      tests: [
        ...files.flatMap(toRecords),
        ...unhandledErrors.map(({ message }) => ({ name: `Unhandled error: ${message}`, state: "failed" as const })),
      ],
      files: files.map(({ relativeModuleId }) => relativeModuleId),
      requiredFiles: TEST_UNFILTERED === "true" ? listTestFiles(tiers, TEST_INSTALLED_CLI !== undefined) : [],
      filesInTier: {
        fast: listTier("fast").length,
        slow: listTier("slow").length,
        nightly: listTier("nightly").length,
      },
    });
    process.stdout.write(text);
    if (!passed) process.exitCode = 1;
  }
}
