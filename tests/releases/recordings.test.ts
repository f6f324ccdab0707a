import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { accepted } from "./accepted.ts";
import { cases } from "./cases/all.ts";
import { mergeInvocations, readOwnRecordings } from "./own-tests/recording.ts";
import { listReleases, readRecording } from "./recordings.ts";
import { hashCase } from "./run-case.ts";

it("has a recording of this version (node tests/releases/record.ts)", () => {
  expect(listReleases()).toContain(manifest.version);
});

it.each(listReleases())("%s was recorded with today's cases and inputs (see record.ts)", (release) => {
  const recorded = Object.entries(readRecording(release)).map(([name, { input }]) => [name, input]);
  const current = Object.entries(cases).map(([name, testCase]) => [name, hashCase(testCase)]);
  expect(Object.fromEntries(recorded)).toEqual(Object.fromEntries(current));
});

it("gives every accepted difference a case, an allowed reason, and a sentence", () => {
  const caseNames = new Set([...Object.keys(cases), ...mergeInvocations(readOwnRecordings()).keys()]);
  for (const { case: name, releases, differences, reason, because } of accepted) {
    expect(caseNames.has(name), name).toBe(true);
    expect(releases, name).not.toEqual([]);
    expect(differences, name).not.toEqual([]);
    expect(["wrong", "guess", "disagree"], name).toContain(reason);
    expect(because, name).toMatch(/\w \w.*\.$/);
  }
});

it("won't record this checkout over a released version", () => {
  const script = join(import.meta.dirname, "record.ts");
  const { status, stderr } = spawnSync(process.execPath, [script], { encoding: "utf8" });
  expect([status, stderr]).toEqual([1, expect.stringContaining(`${manifest.version} is already recorded`)]);
});
