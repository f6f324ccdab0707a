import { commands } from "./tiers.mjs";
import type { Tier } from "./tiers.mjs";

/** The result of one test, or of a file or hook that failed outside any test. */
export interface TestRecord {
  /** The file and the test's full title. */
  readonly name: string;
  readonly state: "passed" | "flaky" | "failed" | "skipped";
}

export interface TestRun {
  readonly tier: Tier;
  readonly isCI: boolean;
  /** True if no filter was given, so every file in the tier has to run. */
  readonly isWholeTier: boolean;
  readonly tests: readonly TestRecord[];
  /** Number of test files that ran. */
  readonly files: number;
  /** The files that were left out because nothing that they read has changed since they passed. */
  readonly unchanged: readonly string[];
  /** Number of test files the project has in each tier. */
  readonly filesInTier: Readonly<Record<Tier, number>>;
}

/** Programs that neither Debian nor conda-forge has. */
const optionalPrograms = ["Envoy isn't installed", "OpenTelemetry Collector isn't installed"];

/** The only skips CI accepts: those programs, and data that isn't in the repository. */
const allowedInCI = [...optionalPrograms, "../shared is missing"];

/**
 * Reports whether a file's results can stand in for a later run. Installing an optional program changes the file's
 * inputs, so its skipped tests will run then.
 */
export const isCleanPass = (tests: readonly TestRecord[]): boolean =>
  tests.some(({ state }) => state === "passed") &&
  tests.every(
    ({ name, state }) =>
      state === "passed" || (state === "skipped" && optionalPrograms.some((reason) => name.includes(reason))),
  );

function canSkip({ tier, isCI }: TestRun, { name }: TestRecord): boolean {
  if (tier === "fast") return false;
  return !isCI || allowedInCI.some((reason) => name.includes(reason));
}

const formatSection = (title: string, tests: readonly TestRecord[]): string[] =>
  tests.length === 0 ? [] : [`${title}:`, ...tests.map(({ name }) => `  ${name}`), ""];

/** Decides whether a run passed and lists everything that didn't run or needed a retry. */
export function summarize(run: TestRun): { readonly passed: boolean; readonly text: string } {
  const filterByState = (state: TestRecord["state"]) => run.tests.filter((test) => test.state === state);
  const skipped = filterByState("skipped").filter((test) => canSkip(run, test));
  const required = filterByState("skipped").filter((test) => !canSkip(run, test));
  const missedFiles = run.isWholeTier ? Math.max(0, run.filesInTier[run.tier] - run.files - run.unchanged.length) : 0;
  const failed = filterByState("failed").length + required.length + missedFiles;
  const passed = filterByState("passed").length + filterByState("flaky").length;
  const other = run.tier === "fast" ? "slow" : "fast";
  const lines = [
    ...run.unchanged.map((file) => `Skipped ${file}: a recorded pass had the same inputs.`),
    ...formatSection("Flaky (passed on a retry)", filterByState("flaky")),
    ...formatSection("Skipped", skipped),
    ...formatSection(`Failed (skips aren't allowed in ${run.tier === "fast" ? "the fast tier" : "CI"})`, required),
    ...formatSection("Failed", filterByState("failed")),
    ...(missedFiles > 0 ? [`Failed: vitest.config.ts excludes ${missedFiles} of this tier's files.`] : []),
    `Ran ${run.files} of the ${run.filesInTier[run.tier]} files in the ${run.tier} tier.`,
    ...(run.unchanged.length > 0 ? [`Skipped ${run.unchanged.length} unchanged files. .ci/run all runs them.`] : []),
    `Not run: the ${run.filesInTier[other]} files in the ${other} tier (${commands[other]}) and the slow claims (npm run verify).`,
    `${passed} passed, ${failed} failed, ${skipped.length} skipped`,
  ];
  return { passed: failed === 0 && passed + skipped.length > 0, text: `${lines.join("\n")}\n` };
}
