import type { ClaimSlider } from "../claim-page.ts";
import type { AnyValues } from "../parameters.ts";
import type { AddressesPicture } from "./pictures/addresses.ts";
import type { BatchPicture } from "./pictures/batch.ts";
import type { BucketPicture } from "./pictures/bucket.ts";
import type { ClusterPicture } from "./pictures/cluster.ts";
import type { GridPicture } from "./pictures/grid.ts";
import type { LogPicture } from "./pictures/log.ts";
import type { MergePicture } from "./pictures/merge.ts";
import type { MovesPicture } from "./pictures/moves.ts";
import type { PoolPicture } from "./pictures/pool.ts";
import type { QueuePicture } from "./pictures/queue.ts";
import type { RolloutPicture } from "./pictures/rollout.ts";
import type { TimelinePicture } from "./pictures/timeline.ts";

/**
 * A scene shows why a claim's result happens, on one picture with sliders. It's plain data so that editions can define
 * it too. Any text, including the picture's, can use placeholders for its run's parameters and metrics.
 * Text outside the picture can also use `#name` for a reading, which is a number in the picture's last frame.
 */

/** A kind of picture, and its labels. */
export type ScenePicture =
  | AddressesPicture
  | BatchPicture
  | BucketPicture
  | ClusterPicture
  | GridPicture
  | LogPicture
  | MergePicture
  | MovesPicture
  | PoolPicture
  | QueuePicture
  | RolloutPicture
  | TimelinePicture;

/** The unit of a recording's times. `step` is for models without a clock. */
export type ClockUnit = "ms" | "s" | "min" | "h" | "days" | "step";

export interface SceneClock {
  readonly unit: ClockUnit;
  /** The unit to display. Default: `unit`. */
  readonly show?: ClockUnit;
  /** The time that's displayed as zero. Default: 0. */
  readonly zero?: number;
}

/** The part of a run that a step plays. */
export interface ScenePlayback {
  readonly from: number;
  readonly until: number;
  /** The frame that tells the story without motion. Default: `until`. */
  readonly still?: number;
  /** How long playback takes. Default: 12. */
  readonly seconds?: number;
}

/** One step's run and text. The playback defaults to the scene's. */
export interface SceneStep<Picture extends ScenePicture = ScenePicture> extends Partial<ScenePlayback> {
  /** Default: `claim`. */
  readonly side?: "claim" | "control";
  /** Overrides that side's parameters. */
  readonly parameters?: AnyValues;
  /** Overrides the scene's picture, key by key. */
  readonly picture?: Partial<Picture>;
  /** Overrides the scene's captions. An empty one is dropped. */
  readonly captions?: Readonly<Record<string, string>>;
  readonly title: string;
  readonly text: string;
}

export interface SceneFix<Picture extends ScenePicture = ScenePicture> extends SceneStep<Picture> {
  /** The label on the switch. */
  readonly label: string;
  /** Overrides the scene's result for this run. */
  readonly result?: string;
  /** The fix's downside, as a sentence that holds for any slider values. */
  readonly price: string;
}

/** A slider for a numeric parameter. */
export interface SceneSlider extends ClaimSlider {
  /** The text after the value, such as "/s". Default: the parameter's unit. */
  readonly unit?: string;
  /** The slider is disabled unless the run has these values. */
  readonly onlyIf?: AnyValues;
  /** Another parameter that this one can't exceed. */
  readonly atMost?: string;
  /** A key of the picture that takes the slider's value, times `scale`. */
  readonly sets?: string;
  /** Default: 1. */
  readonly scale?: number;
}

/**
 * What a run has to match, by parameter, metric, or `#reading`: a value, or an inclusive range. A range's end can be
 * the name of another number.
 */
export type RunCondition = Readonly<
  Record<string, AnyValues[string] | readonly [min: number | string, max?: number | string]>
>;

/** Why a run with the reader's own values turned out as it did. */
export interface SceneExplanation {
  /** Default: any run. */
  readonly when?: RunCondition;
  /** The last caption. */
  readonly title: string;
  readonly text: string;
}

/** A result for the reader to reach with one slider. Its text has no placeholders. */
export interface SceneGoal {
  readonly text: string;
  /** The slider's parameter. */
  readonly parameter: string;
  /** Other values that the reader has to set. The rest have to stay as they start. */
  readonly given?: AnyValues;
  readonly when: RunCondition;
  /** For a goal that asks for a limit, the last value at which `when` holds. */
  readonly limit?: number;
  /** What the answer teaches. */
  readonly done: string;
}

/** `title`, `setup`, `result`, `liveCaptions`, and the picture's labels must hold for any fix and any slider values. */
export interface ClaimScene<Picture extends ScenePicture = ScenePicture> extends ScenePlayback {
  /** Default: the description. */
  readonly title?: string;
  /** A sentence or two that the reader needs to follow the picture. */
  readonly setup?: string;
  /** The outcome: "{failed:0}% of requests fail". Default: the experiment's first metric. */
  readonly result?: string;
  /** Up to three. Default: two numeric parameters, starting with the claim's slider. */
  readonly sliders?: readonly SceneSlider[];
  /** The captions once a slider has moved. Default: none. */
  readonly liveCaptions?: Readonly<Record<string, string>>;
  /** Once a slider has moved, the first one that matches the run is shown. */
  readonly explanations?: readonly SceneExplanation[];
  readonly goal?: SceneGoal;
  /** The name of a mark at which playback stops early. The axis stays the same. */
  readonly stopsAt?: string;
  /** Overrides the part that plays, once a slider has moved. Avoid it if that would rescale an axis. */
  readonly liveSpan?: Partial<Pick<ScenePlayback, "from" | "until">>;
  readonly picture: Picture;
  /** The picture's text alternative. */
  readonly description: string;
  readonly clock: SceneClock;
  /** Every step uses this seed. Default: 1. */
  readonly seed?: number;
  /** How often the outcome occurs. Required if the seed was chosen. */
  readonly frequency?: string;
  /**
   * The line under the picture, by mark name, plus `start` and `end`. `**Double asterisks**` make text bold.
   */
  readonly captions: Readonly<Record<string, string>>;
  /** The system while it's healthy, for comparison. */
  readonly watch: SceneStep<Picture> & { readonly seed?: number };
  /** The run that goes wrong, which the scene opens with. */
  readonly why: SceneStep<Picture> & { readonly label: string; readonly result?: string };
  /** One or two. */
  readonly fixes: readonly SceneFix<Picture>[];
}
