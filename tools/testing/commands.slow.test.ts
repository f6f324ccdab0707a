import { expect, it } from "vitest";
import { runProgram } from "../shared/run-program.mjs";
import { readTimes } from "./tiers.mjs";

it("prints the times of the tests under a path, and leaves the recorded times alone", async () => {
  const before = readTimes();
  const args = ["run", "test:measure", "--", "tools/testing/test-times"];
  const { exitCode, output } = await runProgram("npm", args, { env: { NO_COLOR: "1" } });
  expect([exitCode, output]).toEqual([0, expect.stringMatching(/starts the longest files first.* \d+ms/)]);
  expect(readTimes()).toEqual(before);
});

it("runs the linter without type information, and no tests", async () => {
  const { output } = await runProgram("npm", ["test", "--", "quick-lint"]);
  expect(output).toMatch(/✓ quick-lint, [\d.]+ s\n/);
  expect(output).not.toContain("passed");
});
