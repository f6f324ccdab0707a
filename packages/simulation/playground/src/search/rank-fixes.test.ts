import { expect, it } from "vitest";
import { rankFixes } from "./rank-fixes.ts";
import type { Fix } from "./report.ts";
import { createFault, createResult } from "./scripted-runs.fixture.ts";

const fault = createFault("slow");

const createFix = (title: string, effort: Fix["effort"], failed: number, added = 0): Fix => ({
  title,
  effort,
  effect: "",
  tradeoff: "",
  chapter: { title: "", path: "" },
  text: "",
  fixedFaults: 1,
  outcome: createResult({ failed }).outcome,
  sideEffects: added === 0 ? [] : [{ fault, failedBefore: 0, failedAfter: added, summary: "" }],
});

it("ranks by failures prevented and then by effort, and rejects a fix that adds more elsewhere", () => {
  const { recommended, backfired } = rankFixes(
    { kind: "overload", faults: [fault], outcome: createResult({ failed: 900 }).outcome },
    [
      createFix("queue", "config", 700),
      createFix("budget", "config", 600, 400),
      createFix("bulkhead", "code", 0),
      createFix("timeout", "config", 0),
    ],
  );
  expect(recommended.map(({ title }) => title)).toEqual(["timeout", "bulkhead", "queue"]);
  expect(backfired).toMatchObject([{ title: "budget", result: "harmful" }]);
});
