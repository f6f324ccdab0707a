import { expect, it } from "vitest";
import { findPlaceholders, fillText, filledText } from "./fill-text.ts";
import type { PlaceholderValues } from "./fill-text.ts";

const inputs: PlaceholderValues = {
  parameters: {
    people: { kind: "integer", label: "people", unit: "requests/s", min: 0, max: 99_999, default: 1, help: "" },
    order: { kind: "choice", label: "order", options: [{ value: "lifo", label: "newest" }], default: "lifo", help: "" },
  },
  values: { people: 12_000, order: "lifo" },
  metrics: {
    served: { label: "served", unit: "requests/s", digits: 1 },
    down: { label: "down", unit: "h", digits: 1 },
    up: { label: "up", unit: "%", digits: 1 },
    one: { label: "one", unit: "", digits: 1 },
  },
  measured: { served: 0, down: 0.5, up: 99.998, one: 1.2 },
  counts: { violations: 57, runs: 1_000 },
};

it.each([
  ["{served} of {people} people", "0 of 12,000 people"],
  ["{served:2} per second", "0.00 per second"],
  ["{people:unit}, the {order} first", "12,000 requests/s, the newest first"],
  ["{down} hours, or {down:unit}", "0.5 hours, or 30.0 min"],
  ["{up}% uptime", "99.998% uptime"],
  ["lost in {violations} of {runs}", "lost in 57 of 1,000"],
  ["{people person waits|people wait}, and {served:0 is|are} served", "12,000 people wait, and 0 are served"],
  ["{one:0 call was|calls were} lost", "1 call was lost"],
])("%s", (text, expected) => expect(filledText(text, inputs)).toBe(expected));

it("shows a dash for unmeasured values and marks the filled-in ones", () => {
  expect(fillText("{served} served", { ...inputs, measured: {} })).toEqual([
    { text: "–", isFigure: true },
    { text: " served", isFigure: false },
  ]);
});

it("treats `runs` as a parameter until runs have been counted", () => {
  const runs = { ...inputs.parameters["people"]!, label: "runs" };
  const { counts: _, ...uncounted } = { ...inputs, parameters: { runs }, values: { runs: 10 } };
  expect(filledText("{runs} runs", uncounted)).toBe("10 runs");
  expect(filledText("{runs} runs", { ...uncounted, counts: inputs.counts })).toBe("1,000 runs");
});

it("finds placeholder names and stray braces", () => {
  expect(findPlaceholders("{a} of {b:1}")).toEqual({ names: ["a", "b"], stray: false });
  expect(findPlaceholders("{a of b").stray).toBe(true);
});
