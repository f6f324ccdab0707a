import { agrees, claim, differs, holds, quorumRegisterExperiment, violated } from "@fieldbook/lab";
import type { Claim, Evidence, SideEvidence } from "@fieldbook/lab";
import { expect, it } from "vitest";
import { numberProblem } from "./quoted-number.ts";
import type { QuotedNumber } from "./quoted-number.ts";

const shared = {
  experiment: quorumRegisterExperiment,
  knobs: [],
  sources: [],
  leavesOut: "",
  breaksWhen: "",
} as const;
const control = { label: "Repair", description: "Never.", parameters: { readRepair: true } };

const propertyClaim = claim({
  ...shared,
  id: "reads-are-stale",
  description: "Now and then.",
  parameters: { readRepair: false },
  expect: violated("linearizable", { seeds: 2_000 }),
  control: { ...control, expect: holds("linearizable", { seeds: 2_000 }) },
});

const prediction = { value: 53.5, formula: "two round trips", seeds: 2_000 };
const metricClaim = claim({
  ...shared,
  id: "repair-costs",
  description: "A round trip.",
  parameters: { readRepair: false },
  expect: agrees("readLatency", { ...prediction, within: 0.5 }),
  control: { ...control, expect: differs("readLatency", { ...prediction, by: 20 }) },
});

function makeEvidence(subject: Claim, violatedRuns: number): Evidence {
  const side = (expected: SideEvidence["expect"], violations: number, latency: number): SideEvidence => ({
    parameters: { ...subject.parameters, loss: 0.5, operations: 1_000 },
    expect: expected,
    met: true,
    message: "",
    interval: { low: 0.042, high: 0.061 },
    ...("property" in expected ? { violated: violations } : {}),
    metrics: {
      readLatency: { mean: latency, interval: { low: latency - 0.2, high: latency + 0.2 }, runs: 2_000 },
      answered: { mean: 91.53, runs: 10 },
    },
    shownSeed: 1,
    runs: 2_000,
    events: 1,
    digest: "00000000",
  });
  const engine = { version: "0.0.0", digest: "0123456789ab" };
  const sides = { claim: side(subject.expect, violatedRuns, 53.58), control: side(subject.control.expect, 0, 27.83) };
  return { claim: subject.id, description: subject.description, engine, date: "2026-11-23", sides };
}

const quote = (text: string, overrides: Partial<QuotedNumber> = {}): QuotedNumber => ({
  text,
  claim: "any",
  of: undefined,
  side: "claim",
  path: "book/a.md",
  line: 1,
  ...overrides,
});
const findReadsProblem = (text: string, overrides?: Partial<QuotedNumber>): string | undefined =>
  numberProblem(quote(text, overrides), propertyClaim, makeEvidence(propertyClaim, 101));
const findCostProblem = (text: string, overrides?: Partial<QuotedNumber>): string | undefined =>
  numberProblem(quote(text, overrides), metricClaim, makeEvidence(metricClaim, 0));

it("accepts the violation rate, rounded or within its interval", () => {
  for (const valid of ["5%", "5.05%", "5 %", "5.0 %", "5.05 %", "4.8 %"])
    expect(findReadsProblem(valid), valid).toBeUndefined();
  expect(findReadsProblem("7%")).toContain('the text has "7%"');
  expect(findReadsProblem("0 %", { side: "control" })).toBeUndefined();
  expect(findReadsProblem("7 %")).toBe('the text has "7 %", but the evidence for "reads-are-stale" has 5.05 %');
});

it("accepts the metric's mean, or the closed form it agrees with", () => {
  for (const valid of ["53.6 ms", "54 ms", "53.5 ms"]) expect(findCostProblem(valid), valid).toBeUndefined();
  expect(findCostProblem("52 ms")).toContain("53.58 ms or 53.50 ms");
  expect(findCostProblem("27.8 ms", { side: "control" })).toBeUndefined();
  expect(findCostProblem("53.5 ms", { side: "control" })).toContain("27.83 ms");
});

it("accepts another metric or parameter by name, with thousands separators or in words", () => {
  expect(findReadsProblem("91.5 %", { of: "answered" })).toBeUndefined();
  expect(findReadsProblem("91.6 %", { of: "answered" })).toContain("91.53 %");
  expect(findReadsProblem("1,000", { of: "operations" })).toBeUndefined();
  expect(findReadsProblem("0.5 %", { of: "loss" })).toBeUndefined();
  expect(findReadsProblem("four times", { of: "operations" })).toContain(" 1000");
});

it("rejects a wrong unit, and text that isn't a number", () => {
  expect(findCostProblem("53.5 %")).toBe('"53.5 %" is in "%", but the quoted metric is in "ms"');
  expect(findReadsProblem("5")).toBe('"5" is in "", but the quoted metric is in "%"');
  expect(findReadsProblem("some")).toBe(`"some" isn't a number with a unit`);
});

it("reports what's missing", () => {
  expect(findReadsProblem("5 %", { of: "fish" })).toMatch(
    /^the claim "reads-are-stale" has no number "fish"; it has answered,/,
  );
  expect(findReadsProblem("5 %", { of: "readRepair" })).toContain('has no number "readRepair"');
  expect(findReadsProblem("5 ms", { of: "writeLatency" })).toContain(
    'doesn\'t include the metric "writeLatency"; regenerate it',
  );
  expect(numberProblem(quote("5 %"), propertyClaim, undefined)).toContain(`there's no evidence for "reads-are-stale"`);
});
