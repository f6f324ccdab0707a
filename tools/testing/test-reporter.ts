import type { Reporter, SerializedError, TestCase, TestModule, TestRunEndReason } from "vitest/node";
import { sourceFiles } from "../shared/source-files.mjs";
import { readPasses, updatePasses, writePasses } from "./skipping/passes.ts";
import { computeCurrentDigests } from "./skipping/plan.ts";
import { readPlan } from "./skipping/plan-file.ts";
import type { Plan } from "./skipping/plan-file.ts";
import { isCleanPass, summarize } from "./test-summary.ts";
import type { TestRecord } from "./test-summary.ts";
import { listShard, recordTimes } from "./test-times.ts";
import { getTier, listSlowFiles } from "./tiers.mjs";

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

/** @param isComplete Whether the run ended normally, with no error that can't be traced to a file. */
async function recordPasses(
  { digests, passesFile }: Plan,
  files: readonly TestModule[],
  isComplete: boolean,
): Promise<void> {
  const results = new Map(files.map((file) => [file.relativeModuleId, isComplete && isCleanPass(toRecords(file))]));
  const after = await computeCurrentDigests(Object.keys(digests));
  writePasses(passesFile, updatePasses(readPasses(passesFile), { results, before: digests, after }));
}

/** A Vitest reporter that prints the tier's summary last, and fails the run if a required test was skipped. */
// oxlint-disable-next-line import/no-default-export -- Vitest loads a reporter's default export.
export default class TierReporter implements Reporter {
  async onTestRunEnd(
    files: readonly TestModule[],
    unhandledErrors: readonly SerializedError[],
    reason: TestRunEndReason,
  ): Promise<void> {
    const { CI = "", TEST_INSTALLED_CLI, TEST_RECORD_TIMES, TEST_TIER, TEST_WHOLE_TIER } = process.env;
    const tier = TEST_TIER === "slow" ? "slow" : "fast";
    const plan = readPlan();
    const shard = files[0]?.project.globalConfig.shard;
    const selected = shard === undefined ? listSlowFiles(TEST_INSTALLED_CLI !== undefined) : listShard(shard);
    const { passed, text } = summarize({
      tier,
      isWholeTier: TEST_WHOLE_TIER === "true",
      isCI: !["", "0", "false"].includes(CI),
      tests: [
        ...files.flatMap(toRecords),
        ...unhandledErrors.map(({ message }) => ({ name: `Unhandled error: ${message}`, state: "failed" as const })),
      ],
      files: files.length,
      unchanged: selected.filter((file) => plan?.skipped.includes(file)),
      filesInTier: {
        fast: sourceFiles().filter((file) => getTier(file) === "fast").length,
        slow: listSlowFiles(TEST_INSTALLED_CLI !== undefined).length,
      },
    });
    process.stdout.write(text);
    if (!passed) process.exitCode = 1;
    if (plan !== undefined) await recordPasses(plan, files, reason !== "interrupted" && unhandledErrors.length === 0);
    if (TEST_RECORD_TIMES === "true" && TEST_WHOLE_TIER === "true") recordTimes(files, tier);
  }
}
