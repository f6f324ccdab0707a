import type { WhatIf } from "@fieldbook/load";
import { expect, it } from "vitest";
import { formatPrediction } from "./sentences.ts";

it.each([
  [1, "above its capacity"],
  [3, "retry storm"],
])("explains a collapse with %i attempts per request", (attempts, cause) => {
  const answer = { after: { success: { mean: 0.6 }, collapses: 1, runs: 3 }, least: 0.5, most: 0.7, remedies: [] };
  const result = { recorded: { success: 1 }, calibrated: { attempts }, answer } as unknown as WhatIf;
  const scenario = {
    name: "shop",
    load: 1.3,
    objective: 0.999,
    change: {},
    hasOutcomes: true,
    countsAttempts: false,
    instances: 1,
    input: [],
    warnings: [],
  };
  expect(formatPrediction(result, scenario)).toContain(cause);
});
