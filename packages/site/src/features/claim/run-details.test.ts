import { expect, it } from "vitest";
import { describeChecks, renderMetricsList } from "./run-details.ts";

const specs = {
  answered: { label: "answered operations", unit: "%", digits: 1 },
  readLatency: { label: "read latency", unit: "ms", digits: 1 },
};
const stripTags = (html: string): string => html.replaceAll(/<[^>]*>/g, "");

it("lists each metric for this run and on average, with a space between label and value", () => {
  const html = renderMetricsList(specs, { answered: 96.67, readLatency: 27.84 }, { answered: 91.5 });
  expect(stripTags(html)).toBe(
    "answered operations 96.7% in this run, 91.5% on average\nread latency 27.8 ms in this run",
  );
});

it("omits unmeasured metrics and renders nothing if there are none", () => {
  expect(stripTags(renderMetricsList(specs, {}, { readLatency: 3 }))).toBe("read latency 3.0 ms on average");
  expect(renderMetricsList(specs, {})).toBe("");
});

it.each([
  ["holds", "All checks passed."],
  ["violated", "Failed check: At most 1% time out."],
  ["unknown", "Undecided check: At most 1% time out."],
] as const)("says whether a check passed: %s", (verdict, text) => {
  expect(describeChecks({ verdicts: { fast: { verdict, message: "At most 1% time out." } } })).toEqual([text]);
});
