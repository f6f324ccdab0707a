/** Figure data for load models. Times are in seconds since the start of the run. */

/** A traffic source or service in a graph. */
export interface DiagramService {
  readonly id: string;
  readonly label: string;
  readonly role: "source" | "service";
  /** At most three short lines: "4 × 8 servers", "p99 82 ms". */
  readonly facts: readonly string[];
  /** Utilization from 0 to 1. Omitted for a source. */
  readonly utilisation?: number;
  /** `failing` means an error rate above 1%. `strained` means utilization above 80%. */
  readonly health: "well" | "strained" | "failing";
}

export interface DiagramCall {
  /** Service IDs. */
  readonly from: string;
  readonly to: string;
  /** "38 requests/s" */
  readonly label: string;
  /** Whether this is a soft dependency. */
  readonly soft: boolean;
}

/** The call graph and each service's health. A cycle must include a soft dependency. */
export interface ServiceGraphDiagram {
  readonly kind: "service-graph";
  readonly services: readonly DiagramService[];
  readonly calls: readonly DiagramCall[];
  /** The figure's text alternative. */
  readonly description: string;
}

/** A latency heat map with percentile lines. */
export interface HeatMapChart {
  readonly kind: "heat-map";
  readonly title: string;
  /** The start of each column, in seconds, ascending. All columns have the same width. */
  readonly x: readonly number[];
  /** Upper bounds of the rows, in ms, ascending. */
  readonly y: readonly number[];
  /** counts[column][row] */
  readonly counts: readonly (readonly number[])[];
  /** One value per column, in ms, or null for a gap. */
  readonly lines: readonly { readonly label: string; readonly values: readonly (number | null)[] }[];
  readonly spans: readonly { readonly from: number; readonly to: number; readonly label: string }[];
  readonly description: string;
}

/** An x-y plot with a closed form or published number as the reference, and measured points with intervals. */
export interface CurveChart {
  readonly kind: "curve";
  readonly title: string;
  readonly x: { readonly label: string; readonly unit: string };
  readonly y: { readonly label: string; readonly unit: string; readonly scale: "linear" | "logarithmic" };
  readonly series: readonly {
    readonly label: string;
    readonly role: "run" | "control" | "reference";
    readonly points: readonly {
      readonly x: number;
      readonly y: number;
      /** The confidence interval, if the point was sampled. */
      readonly low?: number;
      readonly high?: number;
    }[];
  }[];
  /** Marks the page's current run on the plot. */
  readonly here?: number;
  readonly description: string;
}
