import { expect, it } from "vitest";
import { summarize } from "./test-summary.ts";
import type { TestRecord, TestRun } from "./test-summary.ts";

const passing: TestRecord = { name: "a.test.ts > adds", state: "passed" };
const needsNginx: TestRecord = { name: "b.slow.test.ts > proxies (nginx isn't installed)", state: "skipped" };
const needsEnvoy: TestRecord = { name: "b.slow.test.ts > routes (Envoy isn't installed)", state: "skipped" };

const run = (tests: readonly TestRecord[], options: Partial<TestRun> = {}) =>
  summarize({
    tiers: ["slow"],
    isCI: false,
    files: ["b.slow.test.ts"],
    requiredFiles: [],
    filesInTier: { fast: 30, slow: 4, nightly: 7 },
    tests,
    ...options,
  });

it("prints the counts, and then the tiers that didn't run", () => {
  expect(run([passing], { tiers: ["fast"], files: ["a.test.ts"] })).toEqual({
    passed: true,
    text: `Ran 1 of the 30 fast files.
1 passed, 0 failed, 0 skipped
Left out the largest claims. Run them with \`npm run verify\`.
Left out 4 slow files. Run them with \`npm run test:slow\`.
Left out 7 nightly files. Run the ones for your change with \`npm run test:slow -- PATH\`, or all of them with \`.ci/run all\`.
`,
  });
});

it("ends the slow tier with the nightly files that it left out", () => {
  expect(run([passing]).text).toMatch(/verify`\.\nLeft out 7 nightly files\..*\n$/);
});

it("counts each tier's files in a nightly run", () => {
  const files = ["a.test.ts", "c.nightly.test.ts", "d.nightly.test.ts"];
  const { text } = run([passing], { tiers: ["slow", "nightly"], files });
  expect(text).toContain("Ran 1 of the 30 fast files, 0 of the 4 slow files, and 2 of the 7 nightly files.");
  expect(text).not.toMatch(/Left out \d/);
});

it("lists a skipped test and passes outside CI", () => {
  const { passed, text } = run([passing, needsNginx]);
  expect(passed).toBe(true);
  expect(text).toContain(`Skipped:\n  ${needsNginx.name}`);
  expect(text).toContain("1 passed, 0 failed, 1 skipped");
});

it("fails on a skipped test in CI unless its program is allowlisted", () => {
  expect(run([passing, needsEnvoy], { isCI: true }).passed).toBe(true);
  const { passed, text } = run([passing, needsEnvoy, needsNginx], { isCI: true });
  expect(passed).toBe(false);
  expect(text).toContain(`skips aren't allowed in CI):\n  ${needsNginx.name}`);
  expect(text).toContain("1 passed, 1 failed, 1 skipped");
});

it("fails on any skipped test in the fast tier", () => {
  expect(run([passing, needsEnvoy], { tiers: ["fast"] }).passed).toBe(false);
});

it("fails an unfiltered run that left out a file", () => {
  expect(run([passing], { requiredFiles: ["b.slow.test.ts"] }).passed).toBe(true);
  const { passed, text } = run([passing], { requiredFiles: ["b.slow.test.ts", "c.slow.test.ts"] });
  expect(passed).toBe(false);
  expect(text).toContain("Failed: c.slow.test.ts didn't run.");
});

it("passes a flaky test, but lists it", () => {
  const { passed, text } = run([{ ...passing, state: "flaky" }]);
  expect(passed).toBe(true);
  expect(text).toContain(`Flaky (passed on a retry):\n  ${passing.name}`);
});

it("fails a run with a failed test, or with no tests", () => {
  expect(run([passing, { ...passing, state: "failed" }]).passed).toBe(false);
  expect(run([]).passed).toBe(false);
});
