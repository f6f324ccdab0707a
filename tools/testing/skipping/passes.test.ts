import fc from "fast-check";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { listUnchanged, readPasses, updatePasses, writePasses } from "./passes.ts";
import type { Digests } from "./passes.ts";

const toDigests = (digests: Readonly<Record<string, string>>): Digests =>
  Object.fromEntries(Object.entries(digests).map(([suite, digest]) => [suite, { digest }]));

it("only skips a suite whose digest is the recorded one", () => {
  const digests = { ...toDigests({ same: "1", changed: "2", added: "3" }), doubtful: { mustRun: "it reads anything" } };
  expect(listUnchanged(digests, { same: "1", changed: "1", doubtful: "1", deleted: "1" })).toEqual(["same"]);
});

it("records passes, forgets failures, and leaves the suites that didn't run alone", () => {
  const before = toDigests({ passed: "2", failed: "1", edited: "2", bystander: "2" });
  const after = { ...before, ...toDigests({ edited: "3" }) };
  const results = new Map(Object.entries({ passed: true, failed: false, edited: true }));
  const passes = { passed: "1", failed: "1", edited: "1", bystander: "1", deleted: "1" };
  expect(updatePasses(passes, { results, before, after })).toEqual({ passed: "2", bystander: "1" });
});

it("never skips a suite unless its latest run passed with the same inputs", () => {
  const digest = fc.constantFrom("1", "2", "3");
  const run = fc.record({ start: digest, end: digest, passed: fc.boolean() });
  fc.assert(
    fc.property(fc.array(run, { minLength: 1 }), digest, (runs, now) => {
      const passes = runs.reduce(
        (recorded, { start, end, passed }) =>
          updatePasses(recorded, {
            results: new Map([["a", passed]]),
            before: toDigests({ a: start }),
            after: toDigests({ a: end }),
          }),
        {},
      );
      const { start, end, passed } = runs.at(-1)!;
      expect(listUnchanged(toDigests({ a: now }), passes)).toEqual(passed && start === now && end === now ? ["a"] : []);
    }),
    { seed: 1 },
  );
});

it("reads what it wrote, and explains a file that it can't read", () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-passes-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, "passes.json");
  expect(readPasses(file)).toEqual({});
  writePasses(file, { b: "2", a: "1" });
  expect(Object.entries(readPasses(file)).flat()).toEqual(["a", "1", "b", "2"]);
  writeFileSync(file, "<<<<<<< HEAD");
  expect(() => readPasses(file)).toThrow(`Can't read ${file}. After a merge conflict`);
});
