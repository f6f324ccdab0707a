// Runs Vitest with our reporter, because a pass that's recorded by mistake would hide a failure from then on.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { binPath, pinnedNode, repoPath, root } from "../../shared/paths.mjs";
import { runProgram } from "../../shared/run-program.mjs";
import { readPasses } from "./passes.ts";
import { makePlan } from "./plan.ts";

const [passing, failing] = ["tools/testing/skipping/testdata/passes.ts", "tools/testing/skipping/testdata/fails.ts"];

it("records a file that passed, and then only skips it if it's asked to", { timeout: 240_000 }, async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-recording-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [passesFile, planFile, config] = [join(dir, "passes.json"), join(dir, "plan.json"), join(dir, "config.mjs")];
  const suites = [passing, failing];
  writeFileSync(passesFile, JSON.stringify({ [failing]: "an earlier pass" }));
  writeFileSync(planFile, JSON.stringify(await makePlan(suites, true, passesFile)));
  writeFileSync(config, `export default ${JSON.stringify({ test: { root, include: suites } })};`);

  const args = ["run", `--config=${config}`, `--reporter=${repoPath("tools", "testing", "test-reporter.ts")}`];
  const env = { TEST_PLAN: planFile, TEST_WHOLE_TIER: "false" };
  const { exitCode, output } = await runProgram(pinnedNode, [binPath("vitest"), ...args], { env });
  expect([exitCode, output]).toEqual([1, expect.stringContaining("2 passed, 1 failed")]);

  expect(Object.keys(readPasses(passesFile))).toEqual([passing]);
  expect((await makePlan(suites, true, passesFile)).skipped).toEqual([passing]);
  expect((await makePlan(suites, false, passesFile)).skipped).toEqual([]);
});
