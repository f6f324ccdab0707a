import type { SceneRecord } from "@fieldbook/lab";

/** A scene's step, ready for display. Times are in simulated ms. */
export interface SceneStep {
  readonly at: number;
  readonly title: string;
  readonly description: string;
}

/** A recorded run with its narration. */
export interface NarratedScene {
  readonly record: SceneRecord;
  readonly steps: readonly SceneStep[];
}

/** The lesson data embedded in a page: the run that explains the protocol, and one run per bug, by mutant ID. */
export interface LessonData {
  readonly lesson: NarratedScene;
  readonly bugs: Readonly<Record<string, NarratedScene>>;
}
