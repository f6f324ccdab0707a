import { describe, expect, it } from "vitest";
import { claims } from "../index.ts";
import { findAnswer, guesses, listValues, meetsTarget, reviewGuesses } from "./index.ts";
import type { Guess } from "./index.ts";

function measure({ claim, parameters, slider, measures, runs }: Guess, value: number): number {
  const { experiment, parameters: base } = claims.find(({ id }) => id === claim)!;
  let sum = 0;
  for (let seed = 1; seed <= runs; seed += 1) {
    const { metrics, verdicts } = experiment.run({ ...base, ...parameters, [slider.parameter]: value }, seed);
    sum += metrics[measures] ?? (verdicts[measures]!.verdict === "holds" ? 100 : 0);
  }
  return Number((sum / runs).toPrecision(3));
}

describe.each([...Object.entries(guesses), ...Object.entries(reviewGuesses)])("the guess %s", (_, guess) => {
  const values = listValues(guess.slider);

  it("has the sweep that its experiment gives", () => {
    expect(values.map((value) => measure(guess, value))).toEqual(guess.sweep);
  });

  it("has one threshold, which isn't at either end of its slider", () => {
    const outcomes = guess.sweep.map((measured) => meetsTarget(guess, measured));
    expect(outcomes.slice(1).filter((outcome, index) => outcome !== outcomes[index])).toHaveLength(1);
    expect(values.slice(1, -1)).toContain(findAnswer(guess));
  });
});
