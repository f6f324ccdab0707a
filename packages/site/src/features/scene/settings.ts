import type { AnyValues } from "@fieldbook/lab";
import type { ScenePicture } from "@fieldbook/lab/internal";
import { getHealthyRun } from "./scene-data.ts";
import type { SceneData, ScriptedRun, Settings } from "./scene-data.ts";
import { isEnabled, limitValues } from "./slider.ts";

/** How the sliders and the fix switch interact. */

export function getValues({ runs, sliders }: SceneData, { run, changes }: Settings): AnyValues {
  const scripted = runs[run]!.values;
  const active = sliders.filter((slider) => slider.parameter in changes && isEnabled(slider, scripted));
  const moved = Object.fromEntries(active.map(({ parameter }) => [parameter, changes[parameter]!]));
  return limitValues(sliders, { ...scripted, ...moved });
}

const keepsFix = ({ sets, values: own }: ScriptedRun, values: AnyValues): boolean =>
  sets.every((name) => values[name] === own[name]);

export function isScripted(data: SceneData, settings: Settings): boolean {
  const values = getValues(data, settings);
  return data.sliders.every(({ parameter }) => values[parameter] === data.runs[settings.run]!.values[parameter]);
}

/** Moves a slider. If that undoes the chosen fix, the switch moves to a run that still applies. */
export function moveSlider(data: SceneData, { run, changes }: Settings, parameter: string, value: number): Settings {
  const moved = { run, changes: { ...changes, [parameter]: value } };
  const values = getValues(data, moved);
  if (run !== getHealthyRun(data) && keepsFix(data.runs[run]!, values)) return moved;
  return {
    run: data.runs.slice(0, -1).findLastIndex((candidate) => keepsFix(candidate, values)),
    changes: Object.fromEntries(data.sliders.map((slider) => [slider.parameter, values[slider.parameter]!])),
  };
}

/** Chooses a run. A fix keeps the reader's sliders, except for those that it sets. */
export function chooseRun(data: SceneData, { changes }: Settings, run: number): Settings {
  const chosen = data.runs[run]!;
  const kept = Object.fromEntries(Object.entries(changes).filter(([name]) => !chosen.sets.includes(name)));
  const canKeep = run !== getHealthyRun(data) && keepsFix(chosen, getValues(data, { run, changes: kept }));
  return { run, changes: canKeep ? kept : {} };
}

/** Gives the picture the values of the sliders that it depends on. */
export function applySliders(picture: ScenePicture, sliders: SceneData["sliders"], values: AnyValues): ScenePicture {
  const entries = sliders
    .filter((slider) => slider.sets !== undefined && isEnabled(slider, values))
    .map(({ sets, parameter, scale = 1 }) => [sets, Number(values[parameter]) * scale]);
  return { ...picture, ...Object.fromEntries(entries) } as ScenePicture;
}
