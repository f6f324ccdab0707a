import { readFileSync } from "node:fs";
import { repoPath } from "../shared/paths.mjs";
import { sourceFiles } from "../shared/source-files.mjs";

/** @typedef {"fast" | "slow" | "nightly"} Tier */

/** @type {readonly Tier[]} */
export const allTiers = ["fast", "slow", "nightly"];

/** @param {string} file @returns {Tier | undefined} undefined if it isn't a test file */
export function getTier(file) {
  if (file.endsWith(".nightly.test.ts")) return "nightly";
  if (file.endsWith(".slow.test.ts")) return "slow";
  return file.endsWith(".test.ts") ? "fast" : undefined;
}

/** @param {Tier} tier */
export const listTier = (tier) => sourceFiles().filter((file) => getTier(file) === tier);

/** Reports whether a test file may start the CLI. @param {string} file */
const mayStartCli = (file) =>
  file.startsWith("packages/cli/") && readFileSync(repoPath(file), "utf8").includes('.fixture.ts"');

/**
 * Lists the files in these tiers. `npm test` runs the CLI from source, so a nightly run of the installed package also
 * repeats the CLI's fast files.
 *
 * @param {readonly Tier[]} tiers
 * @param {boolean} testsPackage
 */
export function listTestFiles(tiers, testsPackage) {
  const repeated = testsPackage && tiers.includes("nightly") ? listTier("fast").filter(mayStartCli) : [];
  return [...tiers.flatMap(listTier), ...repeated];
}
