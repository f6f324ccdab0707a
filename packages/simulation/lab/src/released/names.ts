import type { ComparisonRun } from "../experiment.ts";
import type { ExpectationResult } from "../judge.ts";
import type { MutantSearch } from "../systems/mutant-search.ts";
import type { TimelineLine } from "../timeline/timeline-line.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** @deprecated Use `ExpectationResult`. */
export type Judgement = ExpectationResult;

/** @deprecated Use `MutantSearch`. */
export type Hunt = MutantSearch;

/** @deprecated Use `Timeline`. */
export type Story = Timeline;

/** @deprecated Use `TimelineLine`. */
export type StoryLine = TimelineLine;

/** @deprecated Use `LessonBug`. */
export type { LessonBug as LessonMistake } from "@fieldbook/systems";

/** @deprecated Use `ComparisonRun`. */
export type Against<Values> = ComparisonRun<Values>;

/** @deprecated Use `CallView`. */
export type { CallView as CallLook } from "@fieldbook/systems";

/** @deprecated Use `ItemView`. */
export type { ItemView as ItemLook } from "@fieldbook/systems";

/** @deprecated Use `MessageView`. */
export type { MessageView as MessageLook } from "@fieldbook/systems";

/** @deprecated Use `NodeView`. */
export type { NodeView as NodeLook } from "@fieldbook/systems";

/** @deprecated Use `DefaultFigure`. */
export type { DefaultFigure as WholeFigure } from "../claim-page.ts";

/** @deprecated Use `PlaceholderValues`. */
export type { PlaceholderValues as TextFigures } from "../fill-text.ts";

/** @deprecated Use `RecordedPartition`. */
export type { RecordedPartition as RecordedCut } from "../lessons/record-scene.ts";

/** @deprecated Use `AnimationData`. */
export type { AnimationData as Motion } from "../animation.ts";

/** @deprecated Use `AnimationScene`. */
export type { AnimationScene as MotionAct } from "../animation.ts";

/** @deprecated Use `AnimationServer`. */
export type { AnimationServer as MotionServer } from "../animation.ts";

/** @deprecated Use `AnimatedRequest`. */
export type { AnimatedRequest as MovedRequest } from "../animation.ts";

/** @deprecated Use `Visualization`. */
export type { Visualization as Picture } from "../visualization.ts";

/** @deprecated Use `SpaceTimeDiagram`. */
export type { SpaceTimeDiagram as SpaceTimePicture } from "../visualization.ts";

/** @deprecated Use `TimeSeriesChart`. */
export type { TimeSeriesChart as TimeSeriesPicture } from "../visualization.ts";

/** @deprecated Use `OutageChart`. */
export type { OutageChart as OutagesPicture } from "../visualization.ts";

/** @deprecated Use `ServiceDashboard`. */
export type { ServiceDashboard as ServicePicture } from "../visualization.ts";

/** @deprecated Use `DiagramCrash`. */
export type { DiagramCrash as DrawnCrash } from "../visualization.ts";

/** @deprecated Use `DiagramFault`. */
export type { DiagramFault as DrawnFault } from "../visualization.ts";

/** @deprecated Use `DiagramMessage`. */
export type { DiagramMessage as DrawnMessage } from "../visualization.ts";

/** @deprecated Use `DiagramOperation`. */
export type { DiagramOperation as DrawnOperation } from "../visualization.ts";

/** @deprecated Use `DiagramPartition`. */
export type { DiagramPartition as DrawnPartition } from "../visualization.ts";

/** @deprecated Use `DiagramState`. */
export type { DiagramState as DrawnState } from "../visualization.ts";

/** @deprecated Use `DiagramCall`. */
export type { DiagramCall as DrawnCall } from "../service-visualization.ts";

/** @deprecated Use `DiagramService`. */
export type { DiagramService as DrawnService } from "../service-visualization.ts";

/** @deprecated Use `ServiceGraphDiagram`. */
export type { ServiceGraphDiagram as ServiceGraphPicture } from "../service-visualization.ts";

/** @deprecated Use `HeatMapChart`. */
export type { HeatMapChart as HeatMapPicture } from "../service-visualization.ts";

/** @deprecated Use `CurveChart`. */
export type { CurveChart as CurvePicture } from "../service-visualization.ts";
