import { expect, it } from "vitest";
import { agrees, claim, controlProblem, differs, holds, violated } from "./claim.ts";
import type { Claim } from "./claim.ts";
import { coin } from "./coin.fixture.ts";

const valid: Claim = {
  id: "a-coin-lands-heads",
  description: "A coin sometimes lands heads.",
  experiment: coin,
  parameters: { heads: 50 },
  expect: violated("tails", { seeds: 100 }),
  control: {
    parameters: { heads: 0 },
    label: "Two tails",
    description: "It never lands heads.",
    expect: holds("tails", { seeds: 100 }),
  },
  knobs: ["heads"],
  sources: [],
  leavesOut: "The edge.",
  breaksWhen: "The coin is bent.",
};

it("accepts a valid claim with any kind of expectation", () => {
  expect(claim(valid)).toEqual(valid);
  const prediction = { value: 110, formula: "100 + 20/2", seeds: 100 };
  const control = { ...valid.control, expect: differs("height", { ...prediction, by: 1 }) };
  expect(claim({ ...valid, expect: agrees("height", { ...prediction, within: 1 }), control }).id).toBe(valid.id);
});

it("needs a description", () => {
  expect(() => claim({ ...valid, description: undefined as never })).toThrow('needs a "description"');
});

it.each<[string, Partial<Claim>, string]>([
  ["id", { id: "A coin" }, "an ID must be lowercase, with hyphens between words."],
  [
    "parameter out of range",
    { parameters: { heads: 101 } },
    'Parameter "heads" takes a number from 0 to 100%; got 101.',
  ],
  [
    "unknown parameter",
    { parameters: { tails: 1 } },
    `Unknown parameter "tails". This experiment's parameters: heads, unsure.`,
  ],
  ["combination of values", { parameters: { heads: 13 } }, "13% is unlucky."],
  ["name in `whatever`", { whatever: ["tails"] }, `"whatever" names "tails", which isn't a parameter.`],
  ["unknown property", { expect: violated("edge", { seeds: 9 }) }, 'experiment "coin" has no property "edge".'],
  [
    "unknown metric",
    { expect: agrees("weight", { value: 1, within: 1, formula: "", seeds: 9 }) },
    'experiment "coin" has no metric "weight".',
  ],
  [
    "number of seeds",
    { expect: violated("tails", { seeds: 0 }) },
    'an expectation of "violated" needs a whole number of seeds, at least 1.',
  ],
  [
    "violation count",
    { expect: violated("tails", { seeds: 9, atLeast: 0 }) },
    '"atLeast" must be from 1 to the number of seeds; got 0.',
  ],
  [
    "tolerance",
    { expect: agrees("height", { value: 1, within: Infinity, formula: "", seeds: 99 }) },
    '"within" must be a positive finite number; got Infinity.',
  ],
  [
    "sample size for a mean",
    { expect: agrees("height", { value: 1, within: 1, formula: "", seeds: 9 }) },
    'an expectation of "agrees" needs a whole number of seeds, at least 30.',
  ],
  [
    "control with nothing changed",
    { control: { ...valid.control, parameters: { heads: 50 } } },
    "the control has the same parameters as the claim.",
  ],
  ["knob", { knobs: ["bend"] }, `"knobs" names "bend", which isn't a parameter.`],
])("rejects a bad %s", (_, change, problem) => {
  expect(() => claim({ ...valid, ...change })).toThrow(`Claim "${change.id ?? valid.id}": ${problem}`);
});

it("requires a control with the opposite expectation for the same property or metric", () => {
  const tails = violated("tails", { seeds: 9 });
  expect(controlProblem(tails, holds("tails", { seeds: 5 }))).toBeUndefined();
  expect(controlProblem(tails, violated("tails", { seeds: 9 }))).toContain(
    `the control expects "violated" for tails, which isn't the opposite of "violated" for tails`,
  );
  expect(controlProblem(tails, holds("tossed", { seeds: 9 }))).toContain('expects "holds" for tossed');
});

it.each<[string, object]>([
  ["it", { says: "Old" }],
  ["its control", { control: { ...valid.control, says: "Old" } }],
])("rejects a claim if %s has the old name for its description", (subject, changes) => {
  expect(() => claim({ ...valid, ...changes })).toThrow(
    `${subject} uses the old name \`says\`. Rename it to \`description\`.`,
  );
});
