import type { Report } from "@fieldbook/playground";
import { expect, it } from "vitest";
import { decideSearchVerdict } from "./verdict.ts";

it.each([
  [{}, "passed", undefined],
  [{ guesses: ["sources.users.calls.timeout"] }, "passed", undefined],
  [{ weakSpots: [{}] }, "failed", undefined],
  [{ status: "overloaded" }, "failed", undefined],
  [{ timeline: { recovery: "slow" } }, "failed", undefined],
  [{ weakSpots: [{}], isTimelineSkipped: true }, "failed", undefined],
  [{ status: "structure-only" }, "unknown", undefined],
  [{ isTimelineSkipped: true }, "unknown", 'shorten "duration"'],
  [{ timeline: { recovery: "unknown" } }, "unknown", 'lengthen "duration"'],
  [{ guesses: ["services.api.instances"] }, "unknown", "capacity (api)"],
  [{ guesses: ["sources.users.arrivals"], weakSpots: [{}] }, "unknown", "load (users)"],
])("decides that a search with %j is %s", (fields, verdict, advice) => {
  const report = { status: "complete", weakSpots: [], ...fields } as unknown as Report;
  const decision = decideSearchVerdict(report);
  expect([decision.verdict, decision.toSettle]).toEqual([verdict, advice && expect.stringContaining(advice)]);
});
