import type { ParameterSpecs } from "@fieldbook/lab";
import { expect, it } from "vitest";
import { fillProse } from "./fill-prose.ts";

const metric = (unit: string) => ({ label: "", unit, digits: 0 });
const metrics = { share: metric("%"), lost: metric(""), down: metric("min") };
const parameters = { kept: { unit: "min", zero: "forever" }, lost: { unit: "" } } as unknown as ParameterSpecs;

function fill(template: string, value: number | undefined): string {
  const results = value !== undefined && {
    measured: { share: value, lost: value, down: value },
    counts: { violations: value, runs: 10 },
  };
  return fillProse(template, { parameters, metrics, values: { kept: value ?? 1, lost: 0 }, ...results })
    .map(({ text, isFigure }) => (isFigure ? `[${text}]` : text))
    .join("");
}

it.each([
  ["{share:0 or none}% are", 0, "[none] are"],
  ["{share:0 or none}% are", 52.8, "[53]% are"],
  ["{violations or none} of {runs}", 0, "[none] of [10]"],
  ["{violations or none} of {runs}", 3, "[3] of [10]"],
  ["{down:duration or no time}", 0, "[no time]"],
  ["{down:duration or no time}", 60, "[an hour]"],
  ["{kept:duration}", 0, "[forever]"],
  ["{share:0}% in {down} minutes", 0, "[0]% in [0] minutes"],
  ["{lost or more write|or more writes}", 0, "[0] or more writes"],
])("fills %s with %d", (template, value, text) => {
  expect(fill(template, value)).toBe(text);
});

it("doesn't say none for a result that only rounds to zero", () => {
  expect(fill("{share:0 or none}%, {lost:0 or none}", 0.3)).toBe("[0.3]%, [0]");
});

it("doesn't say none for a result that's missing", () => {
  expect(fill("{lost or none}, {violations or none}, {down:duration}", undefined)).toBe("[–], [–], [–]");
});

it("rounds a metric's duration, but not a parameter's", () => {
  expect(fill("{down:duration}, {kept:duration}", 178)).toBe("[3 hours], [178 minutes]");
});
