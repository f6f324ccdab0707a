import { parseCLI } from "vitest/node";
import { listTestFiles } from "./tiers.mjs";
import type { Tier } from "./tiers.mjs";

export interface RunPlan {
  readonly tiers: readonly Tier[];
  /** True if the CLI's tests run the installed package instead of the sources. */
  readonly testsPackage: boolean;
  /** The parts of file paths that select tests. */
  readonly paths: readonly string[];
  readonly vitestArgs: readonly string[];
}

/** `--skip-unchanged` has no effect, and is only accepted for older scripts. */
const ownFlags = new Set(["--slow", "--nightly", "--package", "--skip-unchanged"]);

/** Decides what the arguments of `npm test` run. `npm run test:slow` adds `--slow`, and `.ci/run all` adds `--nightly`. */
export function planRun(args: readonly string[]): RunPlan {
  const vitestArgs = args.filter((arg) => !ownFlags.has(arg));
  const wantsPackage = args.includes("--package");
  const wantsNightly = args.includes("--nightly");
  // Only Vitest knows which options take a value, as in `--maxWorkers 2`.
  const { filter: paths, options } = parseCLI(["vitest", "run", ...vitestArgs]);
  const isFast = !args.includes("--slow") && !wantsNightly;
  if (isFast || "help" in options) return { tiers: ["fast"], testsPackage: wantsPackage, paths, vitestArgs };
  const hasPath = paths.length > 0;
  return {
    tiers: hasPath || wantsNightly ? ["slow", "nightly"] : ["slow"],
    testsPackage: wantsPackage || !hasPath,
    paths,
    vitestArgs,
  };
}

/** Returns the command to use instead, if all of the tests under a plan's paths are in the other command's tiers. */
export function suggestCommand({ tiers, testsPackage, paths, vitestArgs }: RunPlan): string | undefined {
  const hasMatch = (files: readonly string[]) => files.some((file) => paths.some((path) => file.includes(path)));
  if (hasMatch(listTestFiles(tiers, testsPackage))) return undefined;
  const args = vitestArgs.map((arg) => (arg.includes(" ") ? JSON.stringify(arg) : arg)).join(" ");
  if (hasMatch(listTestFiles(["fast"], false))) return `npm test -- ${args}`;
  return hasMatch(listTestFiles(["slow", "nightly"], false)) ? `npm run test:slow -- ${args}` : undefined;
}
