import { readFileSync } from "node:fs";
import { repoPath } from "../shared/paths.mjs";

/** @typedef {"fast" | "slow"} Tier */

/** The test files that cost too much for the fast tier, with their CPU seconds. `npm run test:measure` writes it. */
export const heavyListFile = repoPath("tools", "testing", "heavy-tests.json");

const heavyFiles = /** @type {Record<string, number>} */ (JSON.parse(readFileSync(heavyListFile, "utf8")));

/** @param {string} file @returns {Tier | undefined} undefined if it isn't a test file */
export function getTierByName(file) {
  if (file.endsWith(".slow.test.ts")) return "slow";
  return file.endsWith(".test.ts") ? "fast" : undefined;
}

/** @param {string} file @returns {Tier | undefined} undefined if it isn't a test file */
export const getTier = (file) => (Object.hasOwn(heavyFiles, file) ? "slow" : getTierByName(file));

/**
 * Reports whether a fast file may start the CLI. The fast tier runs the sources, so the slow tier runs these files again
 * when it tests the installed package.
 *
 * @param {string} file
 */
export const rerunsWithPackage = (file) =>
  process.env["TEST_INSTALLED_CLI"] !== undefined &&
  getTier(file) === "fast" &&
  file.startsWith("packages/cli/") &&
  readFileSync(repoPath(file), "utf8").includes('.fixture.ts"');

export const commands = { fast: "npm test", slow: "npm run test:slow" };
