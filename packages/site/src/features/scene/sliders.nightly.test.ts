import { claims } from "@fieldbook/book";
import { expect, it } from "vitest";
import type { OpenRun } from "./open-run.ts";
import { isScripted, moveSlider } from "./settings.ts";
import { shootScene } from "./shoot-scene.ts";
import type { ShotScene } from "./shoot-scene.ts";
import { isEnabled } from "./slider.ts";

/** Returns whatever sets the scale of a picture's axes. */
function getAxes({ picture, stage, from }: OpenRun): unknown {
  if (picture.kind === "queue") return picture.chart;
  if (!["timeline", "grid", "rollout"].includes(picture.kind)) return undefined;
  // Playback can stop early, so this reads the ticks from the first frame.
  return stage.draw(from, 600).svg.match(/<text[^>]*muted[^>]*>−?[\d,.]+ (?:ms|s|min|days)</g);
}

function expectAgreement({ stage, until, result }: OpenRun, where: string): void {
  const drawn = /(\d+%) (?:in time|logins|of the last|left|overspent)/.exec(stage.draw(until, 600).svg)?.[1];
  const stated = /[\d.]+%/.exec(result)?.[0];
  if (drawn !== undefined && stated !== undefined) expect(stated, where).toBe(drawn);
}

/** Checks every run, as it's scripted and at both ends of each slider. */
function expectExplanations(shot: ShotScene): void {
  const { data } = shot;
  const axes = getAxes(shot.open({ run: 0, changes: {} }));
  // A slider that starts at an end has to move by a step to get an explanation.
  const ends = data.sliders.flatMap(({ parameter, from, to, step }) => {
    const start = data.runs[0]!.values[parameter];
    return [{ [parameter]: start === from ? from + step : from }, { [parameter]: start === to ? to - step : to }];
  });
  const all = data.runs.slice(0, -1).flatMap((_, run) => [{}, ...ends].map((changes) => ({ run, changes })));
  const endings = new Set<string>();
  for (const settings of all) {
    const [run, where] = [shot.open(settings), JSON.stringify(settings)];
    const captions = run.stage.moments.map(({ caption }) => caption);
    expect(run.text, where).not.toBe("");
    expect([run.result, run.text, run.price, ...captions].join(" "), where).not.toMatch(/#[a-z]|[{}]|NaN/);
    expect(getAxes(run), where).toEqual(axes);
    expectAgreement(run, where);
    if (!isScripted(data, settings)) endings.add(captions.at(-1)!);
  }
  expect(endings.size, "the outcome never changes the explanation").toBeGreaterThan(1);
}

it.each(claims.filter(({ scene }) => scene !== undefined))("the sliders of $id work at both ends", (claim) => {
  const shot = shootScene(claim, claim.scene!);
  const { data } = shot;
  expect(data.sliders.length, "a scene needs a slider").toBeGreaterThan(0);
  expectExplanations(shot);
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
