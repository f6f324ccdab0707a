import type { Evidence } from "@fieldbook/lab";
import { expect, it } from "vitest";
import { parseFormula } from "../calculators/formula.ts";
import { computeBarLengths, readTwoBars } from "./two-bars.ts";
import type { TwoBars } from "./two-bars.ts";

const side = (failed: number, violated: number) => ({
  metrics: { failed: { mean: failed } },
  parameters: { sent: 200, named: true },
  violated,
  runs: 50,
});
const evidence = { sides: { claim: side(150, 5), control: side(2, 0) } } as unknown as Evidence;
const bars = (counts: string, remedy: TwoBars["remedy"] = "control"): TwoBars => ({
  shows: "Customers",
  counts: parseFormula(counts),
  remedy,
  location: { path: "book/a.md", line: 7 },
});

it.each([
  ["Customers charged twice, out of 10,000", 10_000],
  ["Devices, out of 50, that are off", 50],
  ["Customers turned away", undefined],
])("%s: the total is %s", (shows, total) => {
  const value = `shows: "${shows}"\ncounts: failed`;
  const read = (text: string) => readTwoBars({ type: "code", value: text }, { path: "book/a.md", line: 7 });
  expect(read(value).outOf).toBe(total);
  expect(read(`${value}\noutOf: 9`).outOf).toBe(9);
});

it("puts the bar without the fix first, whichever side has the fix", () => {
  expect(computeBarLengths(bars("100 * failed / sent"), evidence)).toEqual([75, 1]);
  expect(computeBarLengths(bars("failed", "claim"), evidence)).toEqual([2, 150]);
  expect(computeBarLengths(bars("violated"), evidence)).toEqual([10, 0]);
});

it("reports the line of a formula that uses a number missing from the evidence", () => {
  expect(() => computeBarLengths(bars("fish"), evidence)).toThrow(
    'book/a.md:7: The picture\'s claim has no number "fish". It has sent, failed',
  );
  expect(() => computeBarLengths(bars("failed - sent"), evidence)).toThrow("A bar would have a length of -50.");
});
