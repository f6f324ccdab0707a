import type { SceneClock, SceneEvent, ScenePicture } from "@fieldbook/lab/internal";

/** The part of a run that a picture shows. */
export interface SceneView {
  /** `why` is the run that goes wrong, whose conflicting facts are red. */
  readonly step: "why" | "fix";
  readonly events: readonly SceneEvent[];
  readonly clock: SceneClock;
  readonly from: number;
  readonly until: number;
  /** The time by which the result has happened. Default: `until`. */
  readonly still?: number | undefined;
  /** Model time per second of playback. Use it to time a dot's trip along a wire. */
  readonly speed: number;
}

export interface SceneFrame {
  readonly svg: string;
  /** It depends only on the width, so that nothing shifts between runs. */
  readonly height: number;
  /** The numbers that the frame shows, rounded as they're drawn, so that text can quote them. */
  readonly readings?: Readonly<Record<string, number | string>>;
}

/** Draws the picture at a time, for a width from 300 to 760 px. */
export type DrawFrame = (time: number, width: number) => SceneFrame;

/** A kind of picture. It indexes the events once and returns a pure function that's called for every frame. */
export type SceneKind<Picture extends ScenePicture = ScenePicture> = (picture: Picture, view: SceneView) => DrawFrame;

export const isNarrow = (width: number): boolean => width < 480;
