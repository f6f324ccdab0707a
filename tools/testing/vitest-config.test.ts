import { expect, it, onTestFinished, vi } from "vitest";
import { listTestFiles } from "./tiers.mjs";

// A shard doesn't check that every file ran, and GitHub only runs shards.
it("includes every file in a nightly run of the package", async () => {
  vi.stubEnv("TEST_TIERS", "slow,nightly");
  vi.stubEnv("TEST_INSTALLED_CLI", "/installed/fieldbook.js");
  onTestFinished(() => void vi.unstubAllEnvs());
  const { default: config } = (await import(new URL("../../vitest.config.ts?nightly", import.meta.url).href)) as {
    default: { test: { projects: { test: { include: string[] } }[] } };
  };
  const included = config.test.projects.flatMap(({ test }) => test.include);
  expect(included.toSorted()).toEqual(listTestFiles(["slow", "nightly"], true).toSorted());
});
