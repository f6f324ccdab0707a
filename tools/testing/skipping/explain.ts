// Usage: explain.ts [SUITE]. Prints whether `.ci/run` would run each slow suite and why, or lists one suite's inputs.
import { root } from "../../shared/paths.mjs";
import { runCommand, UserError } from "../../shared/user-error.mjs";
import { listSlowFiles } from "../tiers.mjs";
import { InputGraph } from "./inputs.ts";
import { makePlan } from "./plan.ts";
import { Project } from "./project.ts";

async function explainPlan(): Promise<string[]> {
  const { digests, skipped } = await makePlan(listSlowFiles(), true);
  return Object.entries(digests).map(([suite, entry]) => {
    if (skipped.includes(suite)) return `skip ${suite}: a recorded pass had the same inputs`;
    return `run  ${suite}: ${"mustRun" in entry ? entry.mustRun : "no recorded pass had the same inputs"}`;
  });
}

function explainInputs(suite: string): string[] {
  if (!listSlowFiles().includes(suite)) {
    throw new UserError(`${suite} isn't in the slow tier. Give a test file's path from the project's root.`);
  }
  const { files, incompleteReason } = new InputGraph(new Project(root)).findInputs(suite);
  const lines = [...files].map(([file, referrer]) => `${file} (from ${referrer})`);
  return incompleteReason === undefined ? lines : [...lines, `This list is incomplete, because ${incompleteReason}.`];
}

await runCommand(async () => {
  const suite = process.argv[2];
  const lines = suite === undefined ? await explainPlan() : explainInputs(suite);
  process.stdout.write(`${lines.join("\n")}\n`);
  return 0;
});
