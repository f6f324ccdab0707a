import { expect, it } from "vitest";
import { repoPath } from "../shared/paths.mjs";
import { describeLeftOut, describeOtherTier, isInOtherTier, planRun } from "./plan-run.ts";

it.each([
  ["", "fast", "sources", ""],
  ["packages/base/kernel", "fast", "sources", "packages/base/kernel"],
  ["packages/cli --package", "fast", "package", "packages/cli"],
  ["--slow", "slow", "package", ""],
  ["--slow --shard=1/4", "slow", "package", "--shard=1/4"],
  ["--slow --maxWorkers 2 -t backup", "slow", "package", "--maxWorkers 2 -t backup"],
  ["--slow packages/server -t backup", "slow,nightly", "sources", "packages/server -t backup"],
  ["--slow --package packages/cli", "slow,nightly", "package", "packages/cli"],
  ["--slow --nightly --shard=1/4", "slow,nightly", "package", "--shard=1/4"],
  ["--nightly", "slow,nightly", "package", ""],
  ["--slow --help", "fast", "sources", "--help"],
])('"%s" runs %s against the %s', (line, tiers, target, vitestArgs) => {
  const split = (text: string) => text.split(" ").filter(Boolean);
  expect(planRun(split(line))).toMatchObject({
    tiers: tiers.split(","),
    testsPackage: target === "package",
    vitestArgs: split(vitestArgs),
  });
});

it.each([
  [["packages/server/src/crash"], "npm run test:slow -- packages/server/src/crash"],
  [["--slow", "tools/testing/tiers"], "npm test -- tools/testing/tiers"],
  [["--slow", "testing/tiers", "-t", "every $test"], "npm test -- testing/tiers -t 'every $test'"],
  [["--package", "packages/server/src/crash"], "npm run test:slow -- --package packages/server/src/crash"],
])("for %j, which would run nothing, suggests %s", (args, command) => {
  expect(isInOtherTier(planRun(args))).toBe(true);
  expect(describeOtherTier(planRun(args))).toContain(`Run them with: ${command}\n`);
});

it.each([[["tools/testing"]], [["no/such/path"]], [[]]])("leaves %j to Vitest", (args) => {
  expect(isInOtherTier(planRun(args))).toBe(false);
});

it.each(["tools/testing", "./tools/testing/", "Testing/Commands", repoPath("tools", "testing")])(
  "names the slow files under %s",
  (path) => {
    expect(describeLeftOut(planRun([path]))).toContain("  tools/testing/commands.slow.test.ts\n");
  },
);

it("names nightly files too, and no fast ones", () => {
  const text = describeLeftOut(planRun(["packages/cli/src/commands/propose"]));
  expect(text).toContain("propose.nightly.test.ts");
  expect(text).not.toContain("complete-suggestion.test.ts");
});

it.each([[[]], [["tools/testing/tiers"]], [["--slow", "tools/testing"]]])("names no files for %j", (args) => {
  expect(describeLeftOut(planRun(args))).toBeUndefined();
});
