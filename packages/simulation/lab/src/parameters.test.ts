import { describe, expect, it } from "vitest";
import { valueText } from "./claim-scope.ts";
import { describeRange, fitParameters, integer, ParameterError, writeValue } from "./parameters.ts";
import type { ParameterSpecs } from "./parameters.ts";

const specs = {
  nodes: { kind: "integer", label: "nodes", unit: "", min: 1, max: 7, default: 3, help: "Node count." },
  loss: { kind: "number", label: "loss", unit: "%", min: 0, max: 100, default: 0.5, help: "Loss rate." },
  repair: { kind: "flag", label: "time to repair", default: true, help: "Enables repair." },
  policy: {
    kind: "choice",
    label: "policy",
    options: [
      { value: "none", label: "None" },
      { value: "budget", label: "Budget" },
    ],
    default: "none",
    help: "Retry policy.",
  },
} as const satisfies ParameterSpecs;

describe("fitParameters", () => {
  it("fills in defaults", () => {
    expect(fitParameters(specs, {})).toEqual({ nodes: 3, loss: 0.5, repair: true, policy: "none" });
  });

  it("parses values from URLs and command lines, and round-trips its own output", () => {
    const input = { nodes: " 5 ", loss: "1e1", repair: "off", policy: "budget" };
    const values = fitParameters(specs, input);
    expect(values).toEqual({ nodes: 5, loss: 10, repair: false, policy: "budget" });
    const serialized = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, writeValue(value)]));
    expect(fitParameters(specs, serialized)).toEqual(values);
  });

  it.each([
    [{ nodes: 8 }, 'Parameter "nodes" takes an integer from 1 to 7; got 8.'],
    [{ nodes: "2.5" }, 'Parameter "nodes" takes an integer from 1 to 7; got 2.5.'],
    [{ nodes: "three" }, 'Parameter "nodes" takes an integer from 1 to 7; got "three".'],
    [{ nodes: "" }, 'Parameter "nodes" takes an integer from 1 to 7; got "".'],
    [{ nodes: "0x3" }, 'Parameter "nodes" takes an integer from 1 to 7; got "0x3".'],
    [{ nodes: true }, 'Parameter "nodes" takes an integer from 1 to 7; got true.'],
    [{ loss: -0.1 }, 'Parameter "loss" takes a number from 0 to 100%; got -0.1.'],
    [{ loss: NaN }, 'Parameter "loss" takes a number from 0 to 100%; got NaN.'],
    [{ loss: "Infinity" }, 'Parameter "loss" takes a number from 0 to 100%; got "Infinity".'],
    [{ repair: "maybe" }, 'Parameter "repair" takes on or off; got "maybe".'],
    [{ repair: 1 }, 'Parameter "repair" takes on or off; got 1.'],
    [{ policy: "hope" }, 'Parameter "policy" takes one of none, budget; got "hope".'],
    [{ quorum: 2 }, `Unknown parameter "quorum". This experiment's parameters: nodes, loss, repair, policy.`],
    [{ toString: 2 }, `Unknown parameter "toString". This experiment's parameters: nodes, loss, repair, policy.`],
  ])("rejects %o", (input, message) => {
    expect(() => fitParameters(specs, input as never)).toThrow(new ParameterError(Object.keys(input)[0]!, message));
  });
});

it("describes each kind of range", () => {
  expect(Object.values(specs).map(describeRange)).toEqual([
    "an integer from 1 to 7",
    "a number from 0 to 100%",
    "on or off",
    "one of none, budget",
  ]);
});

it("formats a value with its unit, or with its label for 0", () => {
  const wait = integer("steps down after", { unit: "ms", min: 0, max: 500, default: 0, zero: "never" }, "Timeout.");
  expect([0, 250].map((value) => valueText(wait, value))).toEqual(["never", "250 ms"]);
  expect(valueText(specs.loss, 0)).toBe("0%");
});
