import type { AnyValues, MetricSpec, ParameterSpecs } from "@fieldbook/lab";
import type { SceneClock, SceneExplanation, SceneGoal, ScenePicture, Shot, Slider } from "@fieldbook/lab/internal";

/** One of a scene's scripted runs. Its text is filled in, and only holds for exactly these values. */
export interface ScriptedRun extends Shot {
  readonly label: string;
  readonly result: string;
  readonly price?: string | undefined;
  /** The seed, the speed, and how often the outcome occurs. */
  readonly note: string;
  /** The parameters that make it a fix. */
  readonly sets: readonly string[];
  /** The templates that replace its picture and price once a slider has moved. */
  readonly live: { readonly picture: ScenePicture; readonly price?: string | undefined };
}

/** A scene's data, embedded in the page. */
export interface SceneData {
  readonly id: string;
  readonly experiment: string;
  readonly clock: SceneClock;
  readonly sliders: readonly Slider[];
  readonly goal?: SceneGoal | undefined;
  readonly stopsAt?: string | undefined;
  /** The run that goes wrong, then the fixes, and last the healthy run. */
  readonly runs: readonly ScriptedRun[];
  /** The templates that hold for any run. */
  readonly live: {
    readonly title: string;
    readonly setup: string;
    readonly result: string;
    readonly captions: Readonly<Record<string, string>>;
    readonly explanations: readonly SceneExplanation[];
    readonly from?: number;
    readonly until?: number;
  };
  /** The specs that the templates use. */
  readonly parameters: ParameterSpecs;
  readonly metrics: Readonly<Record<string, MetricSpec>>;
}

/** What the reader has chosen. */
export interface Settings {
  /** An index into the scene's runs. */
  readonly run: number;
  /** The sliders that the reader has moved. */
  readonly changes: AnyValues;
}

export const getHealthyRun = ({ runs }: Pick<SceneData, "runs">): number => runs.length - 1;
