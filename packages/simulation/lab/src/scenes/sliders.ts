import { unitSuffix } from "../metric-text.ts";
import type { ParameterSpecs } from "../parameters.ts";
import type { ClaimScene, SceneSlider } from "./scene.ts";

/** A slider with its defaults filled in. */
export type Slider = SceneSlider & Required<Pick<SceneSlider, "label" | "from" | "to" | "step" | "unit">>;

const maxSliders = 3;

/** Checks sliders against an experiment's parameters. Returns an error message, or undefined. */
export function validateSliders(specs: ParameterSpecs, sliders: readonly SceneSlider[]): string | undefined {
  if (sliders.length > maxSliders) return `there's room for ${maxSliders} sliders, not ${sliders.length}.`;
  const numeric = Object.keys(specs).filter((name) => "min" in specs[name]!);
  for (const { parameter, from, to, step = 1, atMost, onlyIf = {} } of sliders) {
    const spec = numeric.includes(parameter) ? specs[parameter] : undefined;
    if (spec === undefined || !("min" in spec)) {
      return `"${parameter}" can't have a slider. The numeric parameters are ${numeric.join(", ") || "(none)"}.`;
    }
    const [low, high] = [from ?? spec.min, to ?? spec.max];
    if (!(spec.min <= low && low < high && high <= spec.max && step > 0)) {
      return `the slider for "${parameter}" must rise in positive steps, within ${spec.min} to ${spec.max}.`;
    }
    const unknown = [...Object.keys(onlyIf), atMost ?? parameter].find((name) => !Object.hasOwn(specs, name));
    if (unknown !== undefined) return `the slider for "${parameter}" refers to "${unknown}", which isn't a parameter.`;
  }
  return undefined;
}

/** Fills in a valid slider's defaults from its parameter. */
function completeSlider(specs: ParameterSpecs, slider: SceneSlider): Slider {
  const spec = specs[slider.parameter];
  if (spec === undefined || !("min" in spec)) throw new RangeError(`"${slider.parameter}" isn't a numeric parameter.`);
  const label = spec.label.charAt(0).toUpperCase() + spec.label.slice(1);
  return { label, from: spec.min, to: spec.max, step: spec.step ?? 1, unit: unitSuffix(spec.unit), ...slider };
}

/** Returns a scene's sliders. One that declares none gets its claim's slider and the parameters that its fixes set. */
export function listSceneSliders(specs: ParameterSpecs, scene: ClaimScene, claimSlider?: SceneSlider): Slider[] {
  const names = [...scene.fixes.flatMap(({ parameters = {} }) => Object.keys(parameters)), ...Object.keys(specs)];
  const others = [...new Set(names)].filter((name) => name !== claimSlider?.parameter && "min" in specs[name]!);
  const fallback = [...(claimSlider ? [claimSlider] : []), ...others.map((parameter) => ({ parameter }))].slice(0, 2);
  return (scene.sliders ?? fallback).map((slider) => completeSlider(specs, slider));
}
