import { claims } from "@fieldbook/book";
import { expect, it } from "vitest";
import { moveSlider } from "./settings.ts";
import { shootScene } from "./shoot-scene.ts";
import { isEnabled } from "./slider.ts";

it.each(claims.filter(({ scene }) => scene !== undefined))("the sliders of $id work at both ends", (claim) => {
  const shot = shootScene(claim, claim.scene!);
  const { data } = shot;
  expect(data.sliders.length, "a scene needs two or three sliders").toBeGreaterThanOrEqual(2);
  for (const { values, seed } of data.runs.slice(0, -1)) {
    const { metrics, traceHash } = claim.experiment.run(values, seed);
    expect(claim.experiment.record!(values, seed)).toMatchObject({ metrics, traceHash });
  }
  for (const slider of data.sliders) {
    const run = data.runs.findIndex(({ values }) => isEnabled(slider, values));
    const [low, high] = [slider.from, slider.to].map((value) => {
      const { stage, until, result } = shot.open(moveSlider(data, { run, changes: {} }, slider.parameter, value));
      return stage.draw(until, 600).svg + result;
    });
    expect(/NaN|undefined|Infinity|–$/.exec(low! + high!)?.[0], slider.parameter).toBeUndefined();
    expect(low === high, `${slider.parameter} changes nothing`).toBe(false);
    for (const { values } of data.runs.slice(0, -1)) {
      const steps = (Number(values[slider.parameter]) - slider.from) / slider.step;
      const isReachable = Number.isInteger(steps) && steps >= 0 && Number(values[slider.parameter]) <= slider.to;
      expect(isReachable || !isEnabled(slider, values), `${slider.parameter} can't reach a scripted run`).toBe(true);
    }
  }
});
