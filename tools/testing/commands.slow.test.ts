import { expect, it } from "vitest";
import { runProgram } from "../shared/run-program.mjs";

it("prints the times of the tests under a path", async () => {
  const args = ["run", "test:measure", "--", "tools/testing/tiers"];
  const { exitCode, output } = await runProgram("npm", args, { env: { NO_COLOR: "1" } });
  expect([exitCode, output]).toEqual([0, expect.stringMatching(/runs every test file once.* \d+ms/)]);
});

it("runs the linter without type information, and no tests", async () => {
  const { output } = await runProgram("npm", ["test", "--", "quick-lint"]);
  expect(output).toMatch(/✓ quick-lint, [\d.]+ s\n/);
  expect(output).not.toContain("passed");
});

it("exits with Vitest's exit code", async () => {
  const { exitCode, output } = await runProgram("npm", ["test", "--", "no/such/path"]);
  expect([exitCode, output]).toEqual([1, expect.stringContaining("No test files found")]);
});

it("names the slow files under a path after its fast tests have passed", async () => {
  const { exitCode, output } = await runProgram("npm", ["test", "--", "tools/testing/tiers", "tools/testing/commands"]);
  expect([exitCode, output]).toEqual([0, expect.stringContaining("  tools/testing/commands.slow.test.ts\n")]);
  expect(output).toContain("Run them with: npm run test:slow -- tools/testing/tiers tools/testing/commands\n");
});
