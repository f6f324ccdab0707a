import type { AnyExperiment, AnyValues } from "@fieldbook/lab";
import type {
  SceneClock,
  SceneExplanation,
  SceneGoal,
  ScenePicture,
  ScenePlayback,
  Slider,
} from "@fieldbook/lab/internal";

/** The steps of a stage, which is one picture that follows a chapter's text. A chapter shows one with `::step`. */

/** One FIFO queue in front of a pool of workers, with random arrivals. Rates are per second. */
export type QueueValues = {
  readonly load: number;
  readonly capacity: number;
  readonly workers: number;
  /** Default: no limit. */
  readonly queueBound?: number;
  /** Default: clients wait forever. */
  readonly timeoutMs?: number;
  /** The maximum per request, each 100 ms after a failure. Default: 0. */
  readonly retries?: number;
  /** The load of the picture's second group. Default: 0. */
  readonly background?: number;
  /** The queue length at which the second group is rejected. Default: `queueBound`. */
  readonly backgroundBound?: number;
  /** Whether every request takes the same time. By default, times are exponential. */
  readonly isUniform?: boolean;
};

/** The measurements that a goal can test: the percentages served in time, and the mean wait in ms. */
export type QueueReading = "served" | "backgroundServed" | "wait";

export interface Goal {
  readonly text: string;
  /** Inclusive ranges, which all have to hold. Omit `max` for no limit, because JSON has no `Infinity`. */
  readonly when: Readonly<Partial<Record<keyof QueueValues | QueueReading, readonly [min: number, max?: number]>>>;
  /** How long they have to hold, in simulated seconds. Default: 2. */
  readonly seconds?: number;
}

/** Text can use `{name}` or `{name:1}` for a value or a metric, `#name` for a picture's reading, and `**bold**`. */
interface StepBase extends ScenePlayback {
  /** It's hidden once a slider has moved, along with `captions`. */
  readonly title: string;
  /** The picture's text alternative. */
  readonly description: string;
  readonly picture: ScenePicture;
  /** Overrides the picture in a phone's dock. A queue needs none. */
  readonly docked?: Partial<ScenePicture>;
  readonly clock: SceneClock;
  readonly seconds: number;
  readonly sliders?: readonly Slider[];
  /** The line under the picture, by mark name, plus `start` and `end`. With only `start`, the step plays by itself. */
  readonly captions: Readonly<Record<string, string>>;
  /** The last caption once a slider has moved. It has to hold for any values. */
  readonly result?: string;
  /** Once a slider has moved, the first one that matches the run is shown. */
  readonly explanations?: readonly SceneExplanation[] | undefined;
  /** A goal for a scripted step. A hands-on step has a `challenge` instead. */
  readonly goal?: SceneGoal;
  /** Whether print, exports, and pages without JavaScript show its still frame. */
  readonly isPrinted?: boolean;
  /** Default: 1. */
  readonly seed?: number;
}

/** A step that plays a recording of a claim's experiment. */
export interface RecordedStep extends StepBase {
  readonly experiment: AnyExperiment;
  readonly values: AnyValues;
}

/** A step that plays the stage's own queue model, whose values can change during a run. */
export interface QueueStep extends StepBase {
  readonly values: QueueValues;
  /** New values, from a time in ms. They set the marks `change-1`, `change-2`, and so on. */
  readonly changes?: readonly (Partial<QueueValues> & { readonly at: number })[];
  /** Makes the step hands-on: the clock keeps running, and a slider acts from the moment it moves. */
  readonly challenge?: {
    readonly goals: readonly Goal[];
    readonly done: string;
    /** The message that challenges a colleague. */
    readonly invitation: string;
  };
}

export type Step = RecordedStep | QueueStep;

export const slider = (parameter: string, label: string, [from, to, step]: Range, unit = ""): Slider => ({
  parameter,
  label,
  from,
  to,
  step,
  unit,
});

type Range = readonly [from: number, to: number, step: number];
