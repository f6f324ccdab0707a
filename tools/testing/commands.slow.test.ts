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
