import { readFileSync } from "node:fs";
import { repoPath } from "../shared/paths.mjs";
import { sourceFiles } from "../shared/source-files.mjs";

/** @typedef {"fast" | "slow"} Tier */

/** The seconds that each test file in the slow tier takes. `npm run test:measure` writes it. */
export const timesFile = repoPath("tools", "testing", "test-times.json");

/** @returns {Readonly<Record<string, number>>} */
export const readTimes = () => /** @type {Record<string, number>} */ (JSON.parse(readFileSync(timesFile, "utf8")));

const times = readTimes();

const minSlowSeconds = 2;

/** `npm test` runs these at any cost, because they enforce the project's rules or open a browser. */
const alwaysFast =
  /^tests\/(architecture\/architecture|book\/(evidence|numbers|snippets)|released-names\/(exports|names)|smoke\/chapter)\.test\.ts$/;

/** @param {string} file @returns {Tier | undefined} undefined if it isn't a test file */
export function getTierByName(file) {
  if (file.endsWith(".slow.test.ts")) return "slow";
  return file.endsWith(".test.ts") ? "fast" : undefined;
}

/** @param {string} file @returns {Tier | undefined} undefined if it isn't a test file */
export const getTier = (file, seconds = times[file] ?? 0) =>
  seconds >= minSlowSeconds && !alwaysFast.test(file) ? "slow" : getTierByName(file);

/** Reports whether a fast file may start the CLI. @param {string} file */
const mayStartCli = (file) =>
  getTier(file) === "fast" &&
  file.startsWith("packages/cli/") &&
  readFileSync(repoPath(file), "utf8").includes('.fixture.ts"');

/** Lists the slow tier. When it tests the installed package, it includes the fast files that ran the CLI's sources. */
export const listSlowFiles = (testsPackage = true) =>
  sourceFiles().filter((file) => getTier(file) === "slow" || (testsPackage && mayStartCli(file)));

export const commands = { fast: "npm test", slow: "npm run test:slow" };
