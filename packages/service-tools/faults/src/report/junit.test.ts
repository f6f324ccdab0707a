import { expect, it } from "vitest";
import { createFinding, makeRun } from "../records.fixture.ts";
import { applyGate } from "./gate.ts";
import { formatJunit } from "./junit.ts";

it("reports unknown findings as errors, skips accepted ones, and escapes their text", () => {
  const findings = [
    createFinding("timeout", "failed", { summary: '<a b="c">&\0' }),
    createFinding("jitter", "unknown"),
    createFinding("budget", "failed"),
    createFinding("cancel", "noted"),
    createFinding("repeat", "passed"),
  ];
  const xml = formatJunit(
    applyGate(makeRun(findings), { accept: [{ check: "budget", reason: "Soon", until: "2099-01-01" }] }),
  );
  const firstChildren = [...xml.matchAll(/<testcase [^>]*><([\w-]+)/g)].map(([, tag]) => tag);
  expect(firstChildren).toEqual(["failure", "error", "skipped", "system-out", "system-out"]);
  expect(xml).toMatch(/tests="5" failures="1" errors="1" .*skipped="1"/);
  expect(xml).toContain('message="failed: &lt;a b=&quot;c&quot;&gt;&amp; "');
});
