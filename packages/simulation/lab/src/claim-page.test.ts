import { describe, expect, it } from "vitest";
import { claim, holds, violated } from "./claim.ts";
import type { Claim } from "./claim.ts";
import { coin } from "./coin.fixture.ts";

const valid: Claim = {
  id: "a-coin-lands-heads",
  description: "A coin sometimes lands heads.",
  experiment: coin,
  parameters: { heads: 50 },
  expect: violated("tails", { seeds: 100 }),
  label: "An ordinary coin",
  control: {
    parameters: { heads: 0 },
    label: "Two tails",
    description: "It never lands heads.",
    expect: holds("tails", { seeds: 100 }),
  },
  knobs: ["heads"],
  figure: { kind: "runs", runs: 100, violated: "heads", held: "tails" },
  slider: { parameter: "heads", from: 0, to: 100, step: 10 },
  sources: [],
  leavesOut: "The edge.",
  breaksWhen: "The coin is bent.",
};

it("accepts a claim with a figure, and lists parameters in their declared order by default", () => {
  expect(claim(valid)).toEqual(valid);
  const { knobs: _knobs, ...rest } = valid;
  expect(claim(rest)).toEqual({ ...valid, knobs: ["heads", "unsure"] });
});

const { label: _, ...unlabeled } = valid;

describe("rejects", () => {
  it.each<[string, Claim, string]>([
    ["an unknown placeholder", { ...valid, label: "{weight} g" }, "`label` can't use {weight}; available: heads,"],
    ["a stray brace", { ...valid, label: "{heads now and then" }, "`label` has a stray brace"],
    [
      "a label that's too long",
      { ...valid, label: "An ordinary coin that you could find anywhere" },
      "can have at most 32 characters",
    ],
    ["identical labels", { ...valid, label: "Two tails" }, "both sides of the toggle have the same label."],
    ["a side without a label", unlabeled, "a claim with a `figure` also needs `label`."],
    [
      "a non-numeric slider",
      { ...valid, slider: { parameter: "unsure" } },
      `the slider needs a numeric parameter; "unsure" isn't numeric`,
    ],
    ["an out-of-range slider", { ...valid, slider: { parameter: "heads", to: 101 } }, '"heads" takes 0 to 100.'],
    [
      "a sweep over an unknown parameter",
      { ...valid, figure: { kind: "sweep", parameter: "bend", values: [1, 2], metrics: ["height"] } },
      `can't sweep the unknown parameter "bend".`,
    ],
    [
      "an out-of-range sweep",
      {
        ...valid,
        figure: { kind: "sweep", parameter: "heads", values: [1, 200], metrics: ["height"] },
      },
      'Parameter "heads" takes a number from 0 to 100%; got 200.',
    ],
    [
      "a metric that doesn't exist",
      { ...valid, figure: { kind: "bars", metrics: ["weight"] } },
      'experiment "coin" has no metric "weight".',
    ],
  ])("%s", (_name, invalid, problem) => expect(() => claim(invalid)).toThrow(problem));
});
