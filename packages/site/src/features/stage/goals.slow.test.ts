import { claims } from "@fieldbook/book";
import { steps } from "@fieldbook/book/stages";
import type { AnyValues } from "@fieldbook/lab";
import type { SceneGoal, Slider } from "@fieldbook/lab/internal";
import { expect, it } from "vitest";
import { matches } from "../scene/facts.ts";
import { checkGoal } from "../scene/goal.ts";
import { shootScene } from "../scene/shoot-scene.ts";
import { openStep } from "./static-step.ts";

type Play = (changes: AnyValues) => { readonly values: AnyValues; readonly facts: AnyValues };

function expectSolvable(goal: SceneGoal, sliders: readonly Slider[], start: AnyValues, play: Play): void {
  const { parameter, given, limit } = goal;
  const { from, to, step } = sliders.find((slider) => slider.parameter === parameter)!;
  const check = (value: number, others: AnyValues = {}) => {
    const { values, facts } = play({ ...given, ...others, [parameter]: value });
    return checkGoal(goal, start, values, facts);
  };
  expect(check(Number(start[parameter]))).not.toBe("reached");
  const positions = Array.from({ length: (to - from) / step + 1 }, (_, index) => from + index * step);
  const answer = positions.find((value) => value === (limit ?? value) && check(value) === "reached");
  expect(answer, "no position of the slider reaches the goal").toBeDefined();
  if (limit !== undefined) expect([check(limit - step), check(limit + step)].toSorted()).toEqual(["close", "missed"]);
  const other = sliders.find((slider) => slider.parameter !== parameter);
  if (other !== undefined) expect(check(answer!, { [other.parameter]: other.from })).toBe("otherSettings");
}

it.each(claims.filter(({ scene }) => scene?.goal))("the goal of $id starts unmet and can be reached", (claim) => {
  const shot = shootScene(claim, claim.scene!);
  const { goal, sliders, runs } = shot.data;
  // A value that has no slider comes from a fix.
  const fixed = Object.entries(goal!.given ?? {}).filter(([name]) =>
    sliders.every(({ parameter }) => parameter !== name),
  );
  const run = runs.findIndex(({ values }) => matches(Object.fromEntries(fixed), values));
  expectSolvable(goal!, sliders, runs[0]!.values, (changes) => shot.open({ run, changes }));
});

it.each(Object.entries(steps).filter(([, { goal }]) => goal))(
  "the goal of %s starts unmet and can be reached",
  (_, step) => {
    expectSolvable(step.goal!, step.sliders!, step.values, (changes) => {
      const values = { ...step.values, ...changes };
      return { values, facts: openStep(step, values).facts };
    });
  },
);
