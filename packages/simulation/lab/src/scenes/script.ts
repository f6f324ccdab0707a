import type { AnyExperiment } from "../experiment.ts";
import { filledText } from "../fill-text.ts";
import type { PlaceholderValues } from "../fill-text.ts";
import { fitParameters } from "../parameters.ts";
import type { AnyValues } from "../parameters.ts";
import type { Recording } from "./recording.ts";
import type { ClaimScene, SceneClock, ScenePicture, ScenePlayback, SceneStep } from "./scene.ts";

/** The parts of a claim that its scene uses. */
export interface SceneClaim {
  readonly experiment: AnyExperiment;
  readonly parameters: AnyValues;
  readonly control: { readonly parameters: AnyValues };
}

/** A scene's step with its defaults and placeholders filled in. */
export interface Shot extends Required<ScenePlayback> {
  readonly values: AnyValues;
  readonly seed: number;
  readonly picture: ScenePicture;
  readonly captions: Readonly<Record<string, string>>;
  readonly title: string;
  readonly text: string;
}

export interface ChoiceShot extends Shot {
  readonly label: string;
  readonly result?: string;
  readonly price?: string;
}

/** Everything that a player needs, apart from the recordings. */
export interface SceneScript {
  readonly description: string;
  readonly clock: SceneClock;
  readonly frequency?: string | undefined;
  readonly watch: Shot;
  readonly why: ChoiceShot;
  readonly fixes: readonly ChoiceShot[];
}

/** Returns a run's recording. Callers can cache it. */
export type RecordRun = (values: AnyValues, seed: number) => Recording;

const defaultSeconds = 12;

/** Returns all parameter values of a step's run. */
export const getStepValues = (claim: SceneClaim, step: Pick<SceneStep, "side" | "parameters">): AnyValues =>
  fitParameters(claim.experiment.parameters, {
    ...(step.side === "control" ? claim.control : claim).parameters,
    ...step.parameters,
  });

/** Applies `change` to every string in plain data. */
export function mapStrings<Data>(data: Data, change: (text: string) => string): Data {
  if (typeof data === "string") return change(data) as Data;
  if (Array.isArray(data)) return data.map((item: unknown) => mapStrings(item, change)) as Data;
  if (typeof data !== "object" || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, mapStrings(value, change)])) as Data;
}

/** Runs each of a scene's steps and fills its text in with the results. */
export function buildScript(claim: SceneClaim, scene: ClaimScene, record: RecordRun): SceneScript {
  const { parameters, metrics } = claim.experiment;
  const getContext = (values: AnyValues, seed: number): PlaceholderValues => {
    return { parameters, values, metrics, measured: record(values, seed).metrics };
  };
  const buildShot = <Step extends SceneStep & { readonly seed?: number }>(step: Step) => {
    const { side: _side, parameters: _parameters, ...rest } = step;
    const values = getStepValues(claim, step);
    const { from = scene.from, until = scene.until, seed = scene.seed ?? 1 } = step;
    const still = step.still ?? (step.until === undefined ? scene.still : undefined) ?? until;
    const seconds = step.seconds ?? scene.seconds ?? defaultSeconds;
    const picture = { ...scene.picture, ...step.picture } as ScenePicture;
    const context = getContext(values, seed);
    const text = { ...rest, picture, captions: { ...scene.captions, ...step.captions } };
    return {
      ...mapStrings(text, (template) => filledText(template, context)),
      values,
      seed,
      from,
      until,
      still,
      seconds,
    };
  };
  const watch = buildShot(scene.watch);
  const why = buildShot(scene.why);
  const context = getContext(why.values, why.seed);
  return {
    description: filledText(scene.description, context),
    clock: scene.clock,
    frequency: scene.frequency && filledText(scene.frequency, context),
    watch,
    why,
    fixes: scene.fixes.map((fix) => buildShot(fix)),
  };
}
