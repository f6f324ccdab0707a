import type { WhatIf } from "@fieldbook/load";
import { expect, it } from "vitest";
import { getVerdict } from "./format-text.ts";

it.each([
  [0.9999, 0.9995, 0, "passed"],
  [0.9995, 0.998, 0, "unknown"],
  [0.998, 0.997, 0, "failed"],
  [0.9999, 0.9995, 1, "failed"],
])(
  "a mean of %s, a lower bound of %s, and %s collapses give the verdict %s",
  (mean, lowerBound, collapses, verdict) => {
    const result = { answer: { after: { success: { mean }, collapses }, least: lowerBound, isWide: false } } as WhatIf;
    expect(getVerdict(result, { objective: 0.999, hasOutcomes: true })).toBe(verdict);
    expect(getVerdict(result, { objective: 0.999, hasOutcomes: false })).toBe("unknown");
  },
);
