import { quoteForShell } from "@fieldbook/kernel/internal";
import { relative, resolve } from "node:path";
import { parseCLI } from "vitest/node";
import { repoPath } from "../shared/paths.mjs";
import { allTiers, listTestFiles } from "./tiers.mjs";
import type { Tier } from "./tiers.mjs";

export interface RunPlan {
  readonly tiers: readonly Tier[];
  /** True if the CLI's tests run the installed package instead of the sources. */
  readonly testsPackage: boolean;
  /** The parts of file paths that select tests. */
  readonly paths: readonly string[];
  readonly vitestArgs: readonly string[];
}

const ownFlags = new Set(["--slow", "--nightly", "--package"]);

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

/** Lists the files that paths select. Like Vitest, it ignores case, a line number, and how the path is spelled. */
function selectFiles(files: readonly string[], paths: readonly string[]): readonly string[] {
  const filters = paths
    .map((path) => path.replace(/:\d+$/, ""))
    .flatMap((path) => [path, relative(repoPath(""), resolve(repoPath(""), path)) + (path.endsWith("/") ? "/" : "")])
    .map((path) => path.toLowerCase());
  return files.filter((file) => filters.some((filter) => file.toLowerCase().includes(filter)));
}

function formatCommand(script: string, { testsPackage, vitestArgs }: RunPlan): string {
  return `${script} -- ${[...(testsPackage ? ["--package"] : []), ...vitestArgs].map(quoteForShell).join(" ")}`;
}

/** Whether a plan has paths that only select the other command's tests, so that it would run nothing. */
export const isInOtherTier = (plan: RunPlan): boolean =>
  selectFiles(listTestFiles(plan.tiers, plan.testsPackage), plan.paths).length === 0 &&
  selectFiles(listTestFiles(allTiers, false), plan.paths).length > 0;

/** Names the slow and nightly files that a fast run leaves out under its paths, and the command that runs them. */
export function describeLeftOut(plan: RunPlan): string | undefined {
  if (!plan.tiers.includes("fast")) return undefined;
  const files = selectFiles(listTestFiles(["slow", "nightly"], false), plan.paths).toSorted();
  if (files.length === 0) return undefined;
  const list = files.map((file) => `  ${file}\n`).join("");
  return `These slow and nightly files didn't run:\n${list}Run them with: ${formatCommand("npm run test:slow", plan)}\n`;
}

/** Explains a plan for which `isInOtherTier` holds. */
export const describeOtherTier = (plan: RunPlan): string =>
  describeLeftOut(plan) ?? `Those tests are in the fast tier. Run them with: ${formatCommand("npm test", plan)}\n`;
