import type { TwoBars } from "@fieldbook/content";
import type { Evidence } from "@fieldbook/lab";
import { expect, it } from "vitest";
import { renderTwoBars } from "./two-bars.ts";

const draw = (before: number, after: number, overrides: Partial<TwoBars> = {}): string => {
  const side = (mean: number) => ({ metrics: { failed: { mean } }, parameters: {}, runs: 1 });
  const evidence = { sides: { claim: side(before), control: side(after) } } as unknown as Evidence;
  const location = { path: "book/a.md", line: 1 };
  const texts = { claim: { label: "Retry all" }, control: { label: "Retry some" } };
  const bars = { shows: "Customers <b>", counts: "failed", remedy: "control", location, ...overrides } as const;
  return renderTwoBars(bars, texts, evidence);
};

const extractNumbers = (html: string): string[] => [...html.matchAll(/<b>(.*?)<\/b>/g)].map(([, number]) => number!);
const extractNames = (html: string): string[] => [...html.matchAll(/<dt>(.*?)<\/dt>/g)].map(([, name]) => name!);
const extractWidths = (html: string): string[] => [...html.matchAll(/width="(.*?)"/g)].map(([, width]) => width!);

it("rounds to whole people without hiding a small remainder", () => {
  expect(extractNumbers(draw(4_999.6, 12.9))).toEqual(["5,000", "13"]);
  expect(extractNumbers(draw(75, 0.2))).toEqual(["75", "&lt; 1"]);
  expect(extractNumbers(draw(1, 0))).toEqual(["1", "0"]);
});

it("draws labeled bars, scaled to the total or else to the longer bar", () => {
  expect(extractWidths(draw(50, 25, { outOf: 100 }))).toEqual(["50.00%", "25.00%"]);
  expect(extractWidths(draw(50, 25))).toEqual(["100.00%", "50.00%"]);
  expect(draw(2, 1)).toContain("Customers &lt;b&gt;");
  expect(extractNames(draw(2, 1, { names: ["Alone", "Shared"] }))).toEqual(["Alone", "Shared"]);
  expect(extractNames(draw(2, 1))).toEqual(["Retry all", "Retry some"]);
  expect(extractNames(draw(2, 1, { remedy: "claim" }))).toEqual(["Retry some", "Retry all"]);
});
