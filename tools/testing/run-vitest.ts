// Runs the tests that its arguments select. test.mjs starts it on the pinned Node, once the dependencies are installed.
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { oldNames } from "../../packages/server/src/old-settings.ts";
import { buildTarball, installTarball } from "../package/install-package.mjs";
import { compileCache } from "../serving/server.mjs";
import { binPath, pinnedNode, repoPath } from "../shared/paths.mjs";
import { runProgram } from "../shared/run-program.mjs";
import { makeMemoryDir } from "./memory-dir.mjs";
import { describeLeftOut, describeOtherTier, isInOtherTier, planRun } from "./plan-run.ts";

/** Installs the package in a directory that's deleted on exit, and returns the path of its command. */
async function installCli(): Promise<string> {
  process.stdout.write("Building and installing the package, to run the CLI's tests against it.\n");
  await buildTarball();
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-installed-"));
  process.once("exit", () => rmSync(dir, { recursive: true, force: true }));
  // Some tests run the CLI as another user.
  chmodSync(dir, 0o755);
  return installTarball(dir);
}

const plan = planRun(process.argv.slice(2));
if (isInOtherTier(plan)) {
  process.stderr.write(describeOtherTier(plan));
  process.exit(1);
}

const { tiers, testsPackage, vitestArgs } = plan;
const memoryDir = makeMemoryDir();
const env = {
  ...(testsPackage && { TEST_INSTALLED_CLI: await installCli() }),
  // The commands that tests start would inherit these, and migrate or restore over the developer's own database.
  FIELDBOOK_DATABASE_URL: undefined,
  FIELDBOOK_DATABASE_URL_FILE: undefined,
  // A server with a public URL would stop at these, and any other would connect to the database.
  ...Object.fromEntries(oldNames.map((name) => [name, undefined])),
  TEST_TIERS: tiers.join(","),
  TEST_UNFILTERED: String(vitestArgs.length === 0),
  NODE_COMPILE_CACHE: compileCache,
  ...(memoryDir && { TMPDIR: memoryDir }),
};
const reporters = ["--reporter=default", `--reporter=${repoPath("tools", "testing", "test-reporter.ts")}`];
// Simulations create a lot of short-lived garbage. A larger young generation saves about 10% of CPU time.
const command = ["--max-semi-space-size=64", binPath("vitest"), "run", ...reporters, ...vitestArgs];
process.exitCode = (await runProgram(pinnedNode, command, { show: true, env })).exitCode;
process.stdout.write(describeLeftOut(plan) ?? "");
