import type { FaultFamily, FaultKind } from "@fieldbook/engine";
import type { CurveChart, HeatMapChart, ServiceGraphDiagram } from "./service-visualization.ts";

/**
 * Figure data, produced by the lab and drawn by the site. Unless noted, times are in µs of virtual time since the start
 * of the run.
 */

export interface Lane {
  readonly id: string;
  readonly label: string;
  readonly role: "client" | "node";
}

export interface DiagramMessage {
  /** Indexes into `lanes`. */
  readonly from: number;
  readonly to: number;
  readonly sentAt: number;
  /** When it arrived, or when it was lost. */
  readonly endedAt: number;
  readonly fate: "delivered" | "lost" | "in-flight";
  readonly duplicate: boolean;
  readonly label: string;
  /** Why it was lost, in a word or two: "loss", "partition", "receiver down". */
  readonly reason?: string;
}

export interface DiagramOperation {
  readonly lane: number;
  readonly calledAt: number;
  /** Omitted if there's no reply, which leaves the bar open. */
  readonly returnedAt?: number;
  /** "write 2", "read → 1", "read → ?" */
  readonly label: string;
  readonly outcome: "ok" | "fail" | "open";
  /** Whether this is one of the conflicting operations. */
  readonly contradicts: boolean;
}

export interface DiagramCrash {
  readonly lane: number;
  readonly from: number;
  readonly to: number;
}

export interface DiagramPartition {
  readonly from: number;
  readonly to: number;
  /** The partition's sides, or senders then receivers for a one-way partition. */
  readonly sides: readonly (readonly number[])[];
  readonly oneWay: boolean;
  readonly label: string;
}

/** A fault, clipped to the end of the run. */
export interface DiagramFault {
  /** Its index in the plan's faults. */
  readonly index: number;
  readonly family: FaultFamily;
  readonly kind: FaultKind;
  readonly from: number;
  readonly to: number;
  /** Whether it's instantaneous. */
  readonly instant: boolean;
  /** The affected nodes, as indexes into `lanes`. */
  readonly lanes: readonly number[];
  /** A few words: "loss 30%", "crash n2". */
  readonly label: string;
  /** The full description, such as "crash of n2 from 12.0 ms to 40.0 ms". */
  readonly description: string;
}

/** A node's state from `at` until the lane's next entry. Entries are in time order. */
export interface DiagramState {
  readonly lane: number;
  readonly at: number;
  readonly text: string;
}

export interface SpaceTimeDiagram {
  readonly kind: "space-time";
  readonly lanes: readonly Lane[];
  readonly duration: number;
  readonly messages: readonly DiagramMessage[];
  readonly operations: readonly DiagramOperation[];
  readonly crashes: readonly DiagramCrash[];
  readonly partitions: readonly DiagramPartition[];
  /** All faults, by start time. Omitted if the run didn't come from a system's plan. */
  readonly faults?: readonly DiagramFault[];
  readonly states: readonly DiagramState[];
  /** Descriptions of each lane's clock error, such as "42 ms ahead, 120 ppm fast". */
  readonly clocks: readonly { readonly lane: number; readonly text: string }[];
  /** The initial time range: around the violation, or the whole run. */
  readonly focus: { readonly from: number; readonly to: number };
  /** An explanation of the conflicting operations, if any. */
  readonly contradiction?: string;
  /** The figure's text alternative. */
  readonly description: string;
  /** A comparison run, drawn alongside on the same time scale. */
  readonly alongside?: SpaceTimeDiagram;
  /** When the two runs diverge. */
  readonly partsAt?: number;
}

export interface Series {
  readonly label: string;
  /** The run is drawn in the text color, its control in gray, and a reference line dashed. */
  readonly role: "run" | "control" | "reference";
  /** One value per entry in `x`, or null for a gap. */
  readonly values: readonly (number | null)[];
}

export interface TimeSeriesChart {
  readonly kind: "time-series";
  /** Seconds from the start. */
  readonly x: readonly number[];
  readonly panels: readonly {
    readonly title: string;
    readonly unit: string;
    readonly series: readonly Series[];
  }[];
  /** Shaded spans, in seconds: "capacity dips to 40 requests/s". */
  readonly spans: readonly { readonly from: number; readonly to: number; readonly label: string }[];
  readonly description: string;
}

/** Downtime per component, one row each, with the whole service last. */
export interface OutageChart {
  readonly kind: "outages";
  /** The length of the axis and its unit, e.g. 720 and "h". */
  readonly duration: number;
  readonly unit: string;
  readonly rows: readonly {
    readonly label: string;
    readonly role: "hard" | "soft" | "store" | "service";
    readonly down: readonly { readonly from: number; readonly to: number }[];
    /** Formatted availability, such as "99.91%". */
    readonly up: string;
  }[];
  readonly description: string;
}

/** A service graph run: topology, time series, latencies, and differences from the control. */
export interface ServiceDashboard {
  readonly kind: "service";
  readonly graph: ServiceGraphDiagram;
  readonly series: TimeSeriesChart;
  readonly latency: HeatMapChart;
  readonly changes:
    | {
        /** The control's label. */
        readonly name: string;
        readonly rows: readonly {
          /** "shop, p99" */
          readonly what: string;
          readonly control: string;
          readonly run: string;
          readonly better: "run" | "control" | "neither";
        }[];
      }
    | undefined;
  readonly description: string;
}

export type Visualization = SpaceTimeDiagram | TimeSeriesChart | OutageChart | ServiceDashboard | CurveChart;
