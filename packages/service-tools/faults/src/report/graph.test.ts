import { readServiceGraph } from "@fieldbook/load";
import { expect, it } from "vitest";
import type { CheckFinding, Facts } from "../finding.ts";
import { createFinding, makeRun } from "../records.fixture.ts";
import { formatGraph } from "./graph.ts";

/** Returns a valid graph without its sources, which have timeouts too. */
function format(facts: Facts, ...others: CheckFinding[]): string {
  const hang = createFinding("timeout", "passed", { facts: { timeoutMs: 300, responseMs: 1400, ...facts } });
  const text = formatGraph(makeRun([hang, ...others]), 2000)!;
  readServiceGraph(text, "graph.yaml");
  return text.replace(/^sources:.*^services:/ms, "");
}

it.each([0, 900])("leaves out a timeout of %i ms after a longer stall, and says so", (timeoutMs) => {
  const text = format({ timeoutMs, noiseMs: 1100 });
  expect(text).not.toContain("timeout:");
  expect(text).toMatch(/# Not measured for .*: timeout/);
});

it.each([
  [{ noiseMs: 5 }, "timeout: 300 ms\n"],
  [{ noiseMs: 150 }, "timeout: 300 ms # guessed: ± 150 ms"],
  [{ noiseMs: 150, pausesMs: [16, 33] }, "backoff: fixed 0 ms # guessed"],
  [{ noiseMs: 0, pausesMs: [2, 3] }, "backoff: fixed 0 ms # guessed"],
  [{ noiseMs: 50, pausesMs: [100, 100] }, "backoff: fixed 100 ms # guessed"],
  [{ noiseMs: 5, pausesMs: [100, 100] }, "backoff: fixed 100 ms\n"],
  [{ pausesMs: [100] }, "attempts: 2\n"],
  [{ pausesMs: [100], responseMs: undefined }, "attempts: 2 # guessed"],
])("writes %j as %j", (facts, line) => {
  expect(format(facts)).toContain(line);
});

it("doesn't take a lack of retries for a measured budget", () => {
  const budget = createFinding("budget", "passed", { facts: { callsPerRequest: 1 } });
  expect(format({ pausesMs: [100] }, budget)).toContain("budget: 1% # guessed");
  const single = createFinding("retries", "noted", { facts: { attempts: 1 } });
  expect(format({ pausesMs: [100] }, budget, single)).not.toContain("budget:");
  expect(format({ pausesMs: [100] }, { ...budget, facts: { callsPerRequest: 1.1 } }, single)).toContain(
    "budget: 10%\n",
  );
});
