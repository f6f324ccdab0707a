import type { ParameterValue } from "./parameters.ts";

/**
 * How a claim is presented on the page. It's plain data so that editions can define it too. Text can include
 * placeholders in braces. See `fill-text.ts`.
 */

/** A time series panel. */
export interface TimeFigure {
  readonly kind: "time";
  /** The panel's title in the experiment's visualization: "Goodput". */
  readonly panel: string;
  /**
   * The label at the end of the line, such as "{goodput:0} served". With no placeholder, the last value is prepended.
   */
  readonly run?: string;
  /** The label for the dotted reference line, such as "{offered} sent". */
  readonly reference?: string;
  /** The label for the shaded span, such as "10 bad seconds". */
  readonly span?: string;
  /** Which side of the reference line represents user impact. That area is shaded red. */
  readonly loss?: "below" | "above";
}

/** A parameter sweep, with the current value marked. */
export interface SweepFigure {
  readonly kind: "sweep";
  readonly parameter: string;
  readonly values: readonly ParameterValue[];
  readonly metrics: readonly string[];
  /** The number of seeds to average per point. Default: 1, which is enough for a deterministic model. */
  readonly runs?: number;
}

/** A bar for each metric, with the other side's value in gray. */
export interface BarsFigure {
  readonly kind: "bars";
  readonly metrics: readonly string[];
  /** The number of seeds to average per bar. Default: 1. */
  readonly runs?: number;
}

/** A grid with one square per run. Runs that violate the property are marked. */
export interface RunsFigure {
  readonly kind: "runs";
  readonly runs: number;
  /** The label for the marked runs: "an update is lost". */
  readonly violated: string;
  /** The label for the other runs: "all are kept". */
  readonly held: string;
}

/** The space-time diagram, limited to the conflicting operations. */
export interface OperationsFigure {
  readonly kind: "operations";
}

/** The experiment's default visualization. */
export interface DefaultFigure {
  readonly kind: "picture";
}

export type ClaimFigure = TimeFigure | SweepFigure | BarsFigure | RunsFigure | OperationsFigure | DefaultFigure;

/** The parameter that flips the claim's result. */
export interface ClaimSlider {
  readonly parameter: string;
  /** Overrides the parameter's label. */
  readonly label?: string;
  /** Overrides the parameter's range and step. */
  readonly from?: number;
  readonly to?: number;
  readonly step?: number;
}
