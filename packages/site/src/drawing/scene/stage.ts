import type { SceneClock, SceneEvent, Shot } from "@fieldbook/lab/internal";
import type { DrawFrame, SceneView } from "./kind.ts";
import { drawPicture } from "./kinds/draw-picture.ts";

/** A caption, and the time from which it's shown. */
export interface Moment {
  readonly at: number;
  readonly caption: string;
}

/** A run that's ready to play. */
export interface Stage {
  readonly draw: DrawFrame;
  readonly clock: SceneClock;
  readonly from: number;
  readonly until: number;
  /** How long it takes to play from `from` to `until`. */
  readonly seconds: number;
  /** In time order, starting at `from`. */
  readonly moments: readonly Moment[];
}

type StageShot = Pick<Shot, "picture" | "captions" | "from" | "until" | "seconds"> & Pick<SceneView, "still">;

/** Places each caption at the first mark with its name. `start` and `end` need no mark. */
function listMoments(captions: Shot["captions"], events: readonly SceneEvent[], from: number, until: number): Moment[] {
  const findTime = (name: string): number | undefined => {
    if (name === "start") return from;
    if (name === "end") return until;
    return events.find((event) => event.kind === "mark" && event.name === name && event.at >= from)?.at;
  };
  return Object.entries({ start: "", ...captions })
    .map(([name, caption]) => ({ at: findTime(name) ?? Infinity, caption }))
    .filter(({ at, caption }, index) => at <= until && (caption !== "" || index === 0))
    .toSorted((a, b) => a.at - b.at);
}

/** Combines a run's picture and captions with its recording. */
export function setStage(
  step: SceneView["step"],
  { picture, captions, from, until, still, seconds }: StageShot,
  clock: SceneClock,
  events: readonly SceneEvent[],
): Stage {
  const draw = drawPicture(picture, { step, events, clock, from, until, still, speed: (until - from) / seconds });
  return { draw, clock, from, until, seconds, moments: listMoments(captions, events, from, until) };
}

export const findCaption = ({ moments }: Pick<Stage, "moments">, time: number): string =>
  moments.findLast(({ at }) => at <= time)?.caption ?? "";
