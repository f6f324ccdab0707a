import type { Visualization } from "@fieldbook/lab";

/** Plain data for a claim's figure. A run produces it, in the browser or at build time, and `figures` draws it. */

export interface TimeDrawing {
  readonly kind: "time";
  /** Seconds from the start. */
  readonly times: readonly number[];
  readonly run: readonly (number | null)[];
  readonly runEnd: string;
  readonly reference?: { readonly values: readonly (number | null)[]; readonly end: string };
  readonly other?: { readonly values: readonly (number | null)[]; readonly name: string };
  readonly span?: { readonly from: number; readonly to: number; readonly label: string };
  readonly loss?: "below" | "above";
}

export interface SweepPoint {
  /** The display label, such as "3" or "newest first". */
  readonly label: string;
  /** The position on a numeric scale. Absent for choices. */
  readonly at?: number;
  readonly y: number;
}

export interface SweepDrawing {
  readonly kind: "sweep";
  /** The parameter: "Servers". */
  readonly title: string;
  readonly lines: readonly {
    /** The metric with its unit: "Downtime (min)". */
    readonly title: string;
    readonly run: readonly SweepPoint[];
    readonly other: readonly SweepPoint[];
    /** The value at the current point, with its unit. */
    readonly here: string;
  }[];
  /** The index of the current point. */
  readonly here: number;
  readonly otherName: string;
}

export interface BarsDrawing {
  readonly kind: "bars";
  readonly bars: readonly {
    readonly title: string;
    readonly run: number;
    readonly runText: string;
    readonly other?: number;
    readonly otherText?: string;
  }[];
  readonly otherName: string;
}

export interface RunsDrawing {
  readonly kind: "runs";
  /** The total number of runs. */
  readonly runs: number;
  readonly violated: number;
  readonly held: number;
  readonly violatedText: string;
  readonly heldText: string;
  /** The other side's result, once it has run. */
  readonly other?: { readonly violated: number; readonly name: string };
}

export interface CallSpan {
  /** Index into `clients`. */
  readonly client: number;
  readonly from: number;
  readonly to: number | undefined;
  /** "writes 7" */
  readonly label: string;
  readonly contradicts: boolean;
}

export interface OperationsDrawing {
  readonly kind: "operations";
  readonly clients: readonly string[];
  readonly calls: readonly CallSpan[];
}

export interface VisualizationDrawing {
  readonly kind: "picture";
  readonly visualization: Visualization;
}

export type ClaimDrawing =
  | TimeDrawing
  | SweepDrawing
  | BarsDrawing
  | RunsDrawing
  | OperationsDrawing
  | VisualizationDrawing;
