import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pause } from "@fieldbook/processes";
import { expect, it, onTestFinished } from "vitest";
import { simulate } from "../index.ts";
import { run } from "../programs.fixture.ts";
import { assignment } from "./worker.ts";

it("shares a slow search with another Vitest process", { timeout: 280_000 }, async () => {
  const options = { seeds: 400, faults: [], workers: 2, budget: 250_000, quiet: true };
  const summary = await simulate(() => pause(assignment === null ? 300 : 0), options);
  expect(summary).toMatchObject({ processes: 2, seeds: { tried: 400 }, warnings: [] });
});

it("replaces node:test processes that leak, and confirms their failures", { timeout: 280_000 }, () => {
  const directory = mkdtempSync(join(tmpdir(), "fieldbook-leak-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const script = `import { test } from "node:test";
    import { simulate } from "${new URL("../index.ts", import.meta.url).href}";
    const leaked = [];
    test("leaks (a lot)", () => simulate(({ seed }) => {
      leaked.push(new Array(2e6).fill(0.5));
      if (seed === 24) throw new Error("found");
    }, { workers: 1, budget: 250_000 }));`;
  writeFileSync(join(directory, "leak.test.mjs"), script);
  const { output } = run(process.execPath, ["--max-old-space-size=320", "--test", "leak.test.mjs"], {}, directory);
  expect(output).toContain("Seed 24 fails with no faults");
});
