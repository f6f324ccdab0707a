import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { accepted, upgrades } from "./accepted.ts";
import { cases } from "./cases/all.ts";
import { readOwnRecording } from "./own-tests/recording.ts";
import { readRecording } from "./recording.ts";
import { hashCase } from "./run-case.ts";

it("was recorded for this version, with today's cases and inputs (see record.ts)", () => {
  const recorded = Object.entries(readRecording().cases).map(([name, { input }]) => [name, input]);
  const current = Object.entries(cases).map(([name, testCase]) => [name, hashCase(testCase)]);
  expect(readRecording().release).toBe(manifest.version);
  expect(Object.fromEntries(recorded)).toEqual(Object.fromEntries(current));
});

it("gives every accepted difference a case and a reason", () => {
  const caseNames = new Set([...Object.keys(cases), ...Object.keys(readOwnRecording().invocations)]);
  for (const { because, cases: affected } of accepted) {
    expect(Object.keys(affected).filter((name) => !caseNames.has(name))).toEqual([]);
    expect(because).toMatch(/\w \w.*\.$/);
  }
});

it("only has upgrade steps for recorded command lines", () => {
  const { invocations } = readOwnRecording();
  const names = upgrades.flatMap((upgrade) => upgrade.cases);
  expect(names.filter((name) => !(name in invocations || name in cases))).toEqual([]);
});

it("won't record this checkout over a released version", () => {
  // Once the version has changed, the script would really replace the recording.
  expect(readRecording().release).toBe(manifest.version);
  const script = join(import.meta.dirname, "record.ts");
  const { status, stderr } = spawnSync(process.execPath, [script], { encoding: "utf8" });
  expect([status, stderr]).toEqual([1, expect.stringContaining(`${manifest.version} is already recorded`)]);
});
