import type { Labels } from "../promql/time-series.ts";

interface AnyRule {
  readonly name: string;
  readonly query: string;
  readonly labels: Labels;
}

/** A rule that stores a query's result as a new series. */
export interface RecordingRule extends AnyRule {
  readonly kind: "record";
}

export interface AlertingRule extends AnyRule {
  readonly kind: "alert";
  /** The `for` and `keep_firing_for` durations, in ms. */
  readonly wait: number;
  readonly keep: number;
  readonly annotations: Labels;
}

export type Rule = RecordingRule | AlertingRule;

/** Rules that Prometheus evaluates in order. */
export interface RuleGroup {
  readonly name: string;
  /** In ms. */
  readonly interval: number;
  readonly rules: readonly Rule[];
}
