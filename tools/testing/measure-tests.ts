// `npm run test:measure`. Prints the heaviest tests, and rewrites the list of files that run in the slow tier.
// With arguments, such as a path, it measures only the tests they select and leaves the list alone.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pinnedNode, repoPath } from "../shared/paths.mjs";
import { runProgram } from "../shared/run-program.mjs";
import { chooseHeavyFiles, formatHeavyList, sortByCost, sumSeconds } from "./test-costs.ts";
import type { FileCost } from "./test-costs.ts";
import { heavyListFile } from "./tiers.mjs";
import { runCommand, UserError } from "../shared/user-error.mjs";

async function measure(args: readonly string[]): Promise<FileCost[]> {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-costs-"));
  const log = join(dir, "costs.jsonl");
  try {
    const command = [repoPath("tools", "test.mjs"), "--maxWorkers=1", ...args];
    const { exitCode } = await runProgram(pinnedNode, command, { show: true, env: { TEST_CPU_LOG: log } });
    if (exitCode !== 0)
      throw new UserError("A failed test's time is misleading. Fix the failures, then measure again.");
    const lines = readFileSync(log, "utf8").trimEnd().split("\n");
    return lines.map((line) => JSON.parse(line) as FileCost);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

function printHeaviest(title: string, costs: readonly { name: string; seconds: number }[]): void {
  const rows = sortByCost(costs)
    .slice(0, 30)
    .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(7)}  ${name}\n`);
  process.stdout.write(`\n${title}, in CPU seconds:\n${rows.join("")}`);
}

await runCommand(async () => {
  const args = process.argv.slice(2);
  const costs = await measure(args);
  const files = costs.map(({ file, seconds }) => ({ name: file, seconds }));
  const tests = costs.flatMap((cost) => cost.tests.map((test) => ({ ...test, name: `${cost.file} > ${test.name}` })));
  printHeaviest("The heaviest files", files);
  printHeaviest("The heaviest tests", tests);
  if (args.length > 0) return 0;
  const heavy = chooseHeavyFiles(costs);
  writeFileSync(heavyListFile, formatHeavyList(heavy));
  const seconds = `${Math.round(sumSeconds(heavy))} of ${Math.round(sumSeconds(costs))} CPU seconds`;
  process.stdout.write(
    `\nListed ${heavy.length} of ${costs.length} files (${seconds}) in tools/testing/heavy-tests.json.\n`,
  );
  return 0;
});
