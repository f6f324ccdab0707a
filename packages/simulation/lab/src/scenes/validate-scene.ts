import { findPlaceholders } from "../fill-text.ts";
import { ParameterError } from "../parameters.ts";
import type { ClaimScene, SceneStep } from "./scene.ts";
import { getStepValues, mapStrings } from "./script.ts";
import type { SceneClaim } from "./script.ts";

/** Character limits. All steps share one space, so the longest text pushes every step's picture down. */
const maxLengths = { title: 80, text: 220, label: 26, result: 26, price: 130, caption: 130 } as const;

/** Checks a scene without running it. Returns an error message, or undefined. */
export function validateScene(claim: SceneClaim, scene: ClaimScene): string | undefined {
  const { experiment } = claim;
  if (experiment.record === undefined) return `experiment "${experiment.id}" can't be recorded, so it has no scenes.`;
  if (scene.fixes.length === 0 || scene.fixes.length > 2) return "a scene needs one or two `fixes`.";
  if ((scene.seed ?? 1) !== 1 && scene.frequency === undefined) {
    return "a scene with its own `seed` needs `frequency`, to say how often the outcome occurs.";
  }
  const steps = [
    ["watch", scene.watch],
    ["why", scene.why],
    ...scene.fixes.map((fix) => ["fixes", fix] as const),
  ] as const;
  for (const [name, step] of steps) {
    const problem = validateStep(claim, scene, step);
    if (problem !== undefined) return `\`scene.${name}\`: ${problem}`;
  }
  return validatePlaceholders(claim, scene);
}

function validateStep(claim: SceneClaim, scene: ClaimScene, step: SceneStep): string | undefined {
  const { from = scene.from, until = scene.until, still = until, seconds = scene.seconds ?? 1 } = step;
  if (!(from < until && from <= still && still <= until)) return "`from`, `still`, and `until` must be in that order.";
  if (!(seconds > 0)) return "`seconds` must be positive.";
  const captions = Object.values({ ...scene.captions, ...step.captions }).map((text) => ["caption", text] as const);
  for (const [key, text] of [...Object.entries(step), ...captions]) {
    const maxLength = (maxLengths as Readonly<Record<string, number>>)[key] ?? Infinity;
    if (typeof text !== "string" || text.length <= maxLength) continue;
    return `a \`${key}\` can have at most ${maxLength} characters, but this has ${text.length}: "${text}"`;
  }
  try {
    return claim.experiment.validate(getStepValues(claim, step));
  } catch (error) {
    if (!(error instanceof ParameterError)) throw error;
    return error.message;
  }
}

function validatePlaceholders({ experiment }: SceneClaim, scene: ClaimScene): string | undefined {
  const known = [...Object.keys(experiment.parameters), ...Object.keys(experiment.metrics)];
  let problem: string | undefined;
  mapStrings(scene, (text) => {
    const { names, stray } = findPlaceholders(text);
    const unknown = names.find((name) => !known.includes(name));
    if (stray) problem ??= `the scene has a stray brace: "${text}"`;
    if (unknown !== undefined) problem ??= `the scene can't use {${unknown}}; available: ${known.join(", ")}.`;
    return text;
  });
  return problem;
}
