import { allTiers, getTier } from "./tiers.mjs";
import type { Tier } from "./tiers.mjs";

/** The result of one test, or of a file or hook that failed outside any test. */
export interface TestRecord {
  /** The file and the test's full title. */
  readonly name: string;
  readonly state: "passed" | "flaky" | "failed" | "skipped";
}

export interface TestRun {
  readonly tiers: readonly Tier[];
  readonly isCI: boolean;
  readonly tests: readonly TestRecord[];
  /** The test files that ran. */
  readonly files: readonly string[];
  /** The files that fail the run if they didn't run. A filtered run has none. */
  readonly requiredFiles: readonly string[];
  /** Number of test files the project has in each tier. */
  readonly filesInTier: Readonly<Record<Tier, number>>;
}

/** The only skips CI accepts: programs that neither Debian nor conda-forge has, and data that isn't in the repository. */
const allowedInCI = ["Envoy isn't installed", "OpenTelemetry Collector isn't installed", "../shared is missing"];

const howToRun = {
  slow: "Run them with `npm run test:slow`.",
  nightly: "Run the ones for your change with `npm run test:slow -- PATH`, or all of them with `.ci/run all`.",
};

const isFastRun = ({ tiers }: TestRun): boolean => tiers.includes("fast");

function canSkip(run: TestRun, { name }: TestRecord): boolean {
  if (isFastRun(run)) return false;
  return !run.isCI || allowedInCI.some((reason) => name.includes(reason));
}

function formatFilesRun({ tiers, files, filesInTier }: TestRun): string {
  const countRun = (tier: Tier): number => files.filter((file) => getTier(file) === tier).length;
  const counts = allTiers
    .filter((tier) => tiers.includes(tier) || countRun(tier) > 0)
    .map((tier) => `${countRun(tier)} of the ${filesInTier[tier]} ${tier} files`);
  return `Ran ${new Intl.ListFormat("en").format(counts)}.`;
}

/** Names the slower tiers that the run didn't include. */
function listLeftOut({ tiers, filesInTier }: TestRun): string[] {
  return (["slow", "nightly"] as const)
    .filter((tier) => !tiers.includes(tier))
    .map((tier) => `Left out ${filesInTier[tier]} ${tier} files. ${howToRun[tier]}`);
}

const formatSection = (title: string, tests: readonly TestRecord[]): string[] =>
  tests.length === 0 ? [] : [`${title}:`, ...tests.map(({ name }) => `  ${name}`), ""];

/** Decides whether a run passed and lists everything that didn't run or needed a retry. */
export function summarize(run: TestRun): { readonly passed: boolean; readonly text: string } {
  const filterByState = (state: TestRecord["state"]) => run.tests.filter((test) => test.state === state);
  const skipped = filterByState("skipped").filter((test) => canSkip(run, test));
  const required = filterByState("skipped").filter((test) => !canSkip(run, test));
  const missedFiles = run.requiredFiles.filter((file) => !run.files.includes(file));
  const failed = filterByState("failed").length + required.length + missedFiles.length;
  const passed = filterByState("passed").length + filterByState("flaky").length;
  const lines = [
    ...formatSection("Flaky (passed on a retry)", filterByState("flaky")),
    ...formatSection("Skipped", skipped),
    ...formatSection(`Failed (skips aren't allowed in ${isFastRun(run) ? "the fast tier" : "CI"})`, required),
    ...formatSection("Failed", filterByState("failed")),
    ...missedFiles.map((file) => `Failed: ${file} didn't run. Check that vitest.config.ts includes it.`),
    formatFilesRun(run),
    `${passed} passed, ${failed} failed, ${skipped.length} skipped`,
    "Left out the largest claims. Run them with `npm run verify`.",
    ...listLeftOut(run),
  ];
  return { passed: failed === 0 && passed + skipped.length > 0, text: `${lines.join("\n")}\n` };
}
