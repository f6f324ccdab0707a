import { expect, it } from "vitest";
import { isCleanPass, summarize } from "./test-summary.ts";
import type { TestRecord, TestRun } from "./test-summary.ts";

const passing: TestRecord = { name: "a.test.ts > adds", state: "passed" };
const needsNginx: TestRecord = { name: "b.slow.test.ts > proxies (nginx isn't installed)", state: "skipped" };
const needsEnvoy: TestRecord = { name: "b.slow.test.ts > routes (Envoy isn't installed)", state: "skipped" };

const run = (tests: readonly TestRecord[], options: Partial<TestRun> = {}) =>
  summarize({
    tier: "slow",
    isCI: false,
    isWholeTier: false,
    files: 2,
    unchanged: [],
    filesInTier: { fast: 30, slow: 4 },
    tests,
    ...options,
  });

it("ends with the tier that didn't run and the counts", () => {
  expect(run([passing], { tier: "fast", files: 30 })).toEqual({
    passed: true,
    text: `Ran 30 of the 30 files in the fast tier.
Not run: the 4 files in the slow tier (npm run test:slow) and the slow claims (npm run verify).
1 passed, 0 failed, 0 skipped
`,
  });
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
  expect(run([passing, needsEnvoy], { tier: "fast" }).passed).toBe(false);
});

it("fails an unfiltered run that left out a file", () => {
  expect(run([passing], { isWholeTier: true, files: 4 }).passed).toBe(true);
  expect(run([passing], { isWholeTier: true, files: 3 }).passed).toBe(false);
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

it("prints every unchanged file with its reason, and leaves them out of the counts", () => {
  const unchanged = ["c.slow.test.ts", "d.slow.test.ts"];
  expect(run([passing], { isWholeTier: true, unchanged })).toEqual({
    passed: true,
    text: `Skipped c.slow.test.ts: a recorded pass had the same inputs.
Skipped d.slow.test.ts: a recorded pass had the same inputs.
Ran 2 of the 4 files in the slow tier.
Skipped 2 unchanged files. .ci/run all runs them.
Not run: the 30 files in the fast tier (npm test) and the slow claims (npm run verify).
1 passed, 0 failed, 0 skipped
`,
  });
  expect(run([passing], { isWholeTier: true, unchanged: unchanged.slice(1) }).passed).toBe(false);
});

it.each<[string, TestRecord[], boolean]>([
  ["all passed", [passing], true],
  ["one needs an optional program", [passing, needsEnvoy], true],
  ["one needs a required program", [passing, needsNginx], false],
  ["one needs outside data", [passing, { name: "reads (../shared is missing)", state: "skipped" }], false],
  ["one needed a retry", [passing, { ...passing, state: "flaky" }], false],
  ["one failed", [passing, { ...needsEnvoy, state: "failed" }], false],
  ["none ran", [needsEnvoy], false],
])("decides whether to record a file's tests when %s", (_, tests, expected) => {
  expect(isCleanPass(tests)).toBe(expected);
});
