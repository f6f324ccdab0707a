import { expect, it } from "vitest";
import { runChunk } from "./campaign.ts";
import { agrees, claim, differs, holds, violated } from "./claim.ts";
import { coin } from "./coin.fixture.ts";
import { sideEvidence } from "./evidence.ts";
import { judge } from "./judge.ts";

const shared = {
  experiment: coin,
  knobs: [],
  sources: [],
  leavesOut: "",
  breaksWhen: "",
} as const;
const controlText = { label: "Bent", description: "It never lands heads." };

it("stores the violation count and every metric with its interval, so the text can quote them", () => {
  const propertyClaim = claim({
    ...shared,
    id: "a-property",
    description: "It sometimes lands heads.",
    parameters: { heads: 50 },
    expect: violated("tails", { seeds: 100 }),
    control: { ...controlText, parameters: { heads: 0 }, expect: holds("tails", { seeds: 100 }) },
  });
  const tally = runChunk(coin, propertyClaim.parameters, 1, 100, ["tails"]);
  const stored = sideEvidence(propertyClaim, propertyClaim, tally, judge(coin, propertyClaim.expect, tally));
  expect(stored.violated).toBe(tally.properties["tails"]!.violated);
  const { mean, interval, runs } = stored.metrics["height"]!;
  expect([mean, runs]).toEqual([tally.metrics["height"]!.mean, 100]);
  expect(interval!.low).toBeLessThan(mean);
  expect(interval!.high).toBeGreaterThan(mean);
});

it("omits the violation count for a claim about a metric", () => {
  const prediction = { value: 110, formula: "100 + 20/2", seeds: 100 };
  const metricClaim = claim({
    ...shared,
    id: "a-metric",
    description: "It is 110 cm high.",
    parameters: {},
    expect: agrees("height", { ...prediction, within: 2 }),
    control: { ...controlText, parameters: { heads: 1 }, expect: differs("height", { ...prediction, by: 1 }) },
  });
  const tally = runChunk(coin, {}, 1, 100, []);
  const stored = sideEvidence(metricClaim, metricClaim, tally, judge(coin, metricClaim.expect, tally));
  expect(stored).not.toHaveProperty("violated");
  expect(Object.keys(stored.metrics)).toEqual(["height"]);
});
