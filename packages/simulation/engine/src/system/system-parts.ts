import type { Microseconds } from "@fieldbook/kernel";
import type { TimedOperation } from "../simulation/run.ts";
import type { SystemMetric } from "./system-metric.ts";

/** A numeric config field that experiments can set. */
export interface SystemSetting {
  /** A display name, such as "election timeout". */
  readonly label: string;
  /** A one-sentence description. */
  readonly help: string;
  /** With `ms`, the config stores µs but users enter milliseconds. Empty for a count. */
  readonly unit: "ms" | "";
  readonly min: number;
  readonly max: number;
}

/** Observable node state, for metrics and diagrams. */
export interface NodeMeasures<State> {
  /** Returns the positive term, view, or ballot in which this node is leader, or 0 if it isn't the leader. */
  readonly leads?: (state: Readonly<State>, name: string) => number;
  /** Returns the node's replicated data, or undefined if it has none. Replicas that agree must return equal values. */
  readonly copy?: (state: Readonly<State>) => unknown;
  /**
   * Declares that clients read, write, and compare-and-set registers with unique values, so each read identifies its
   * write. "many" means one register per request `key`, rather than a single one. For richer operations, pass a
   * function that converts the history to register operations.
   */
  readonly registers?: true | "many" | ((history: readonly TimedOperation[]) => readonly TimedOperation[]);
  /** Custom metrics, by name. */
  readonly metrics?: Readonly<Record<string, SystemMetric<State>>>;
}

/**
 * Latency bounds for fault-free runs. Retries and anti-entropy can mask a missing protocol step, so some bugs only show
 * up as extra latency.
 */
export interface Promptness {
  /**
   * The maximum response time, in µs. It applies from halfway through the fault window, when leaders have been elected,
   * and for up to the default number of nodes and clients.
   */
  readonly answers: Microseconds;
  /** The maximum time from the last reply to convergence, in µs. Default: the bound in `recovers`. */
  readonly settles?: Microseconds;
}
