// Kept apart from plan.ts, because Vitest loads its config, and so this module, once per project.
import { readFileSync } from "node:fs";
import type { Digests } from "./passes.ts";

/** The suites' inputs when a run starts, and the suites that it leaves out. */
export interface Plan {
  readonly digests: Digests;
  readonly skipped: readonly string[];
  /** The file that the run records its passes in. */
  readonly passesFile: string;
}

/** Reads the plan that `tools/test.mjs` made for this run. Only a run that can record passes has one. */
export function readPlan(): Plan | undefined {
  const file = process.env["TEST_PLAN"];
  return file === undefined ? undefined : (JSON.parse(readFileSync(file, "utf8")) as Plan);
}
