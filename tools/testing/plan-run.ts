import { parseCLI } from "vitest/node";
import type { Tier } from "./tiers.mjs";

export interface RunPlan {
  readonly tiers: readonly Tier[];
  /** True if the CLI's tests run the installed package instead of the sources. */
  readonly testsPackage: boolean;
  readonly vitestArgs: readonly string[];
}

/** `--skip-unchanged` has no effect, and is only accepted for older scripts. */
const ownFlags = new Set(["--slow", "--nightly", "--package", "--skip-unchanged"]);

/** Decides what the arguments of `npm test` run. `npm run test:slow` adds `--slow`. */
export function planRun(args: readonly string[]): RunPlan {
  const vitestArgs = args.filter((arg) => !ownFlags.has(arg));
  const wantsPackage = args.includes("--package");
  const wantsNightly = args.includes("--nightly");
  if (!args.includes("--slow") && !wantsNightly) return { tiers: ["fast"], testsPackage: wantsPackage, vitestArgs };
  // Only Vitest knows which options take a value, as in `--maxWorkers 2`.
  const hasPath = parseCLI(["vitest", "run", ...vitestArgs]).filter.length > 0;
  return {
    tiers: hasPath || wantsNightly ? ["slow", "nightly"] : ["slow"],
    testsPackage: wantsPackage || !hasPath,
    vitestArgs,
  };
}
