import { findRenamedField } from "@fieldbook/kernel/internal";
import type { Microseconds } from "@fieldbook/kernel";
import type { Observed } from "../simulation/observed.ts";
import type { Run, TimedOperation } from "../simulation/run.ts";

/** A finished run, as passed to metrics. */
export interface MeasuredRun<State> extends Pick<Run, "history" | "endedAt"> {
  readonly nodes: readonly Observed<State>[];
}

/** Called after each event with the node that handled it. It may keep private state but must not mutate the node. */
export type Meter<State, Reading> = (
  node: Observed<State>,
  nodes: readonly Observed<State>[],
  time: Microseconds,
) => Reading;

/** A measure of user impact. It's only computed for runs that request metrics. */
export type SystemMetric<State> = {
  /** A display name, such as "lost records". */
  readonly label: string;
} & (
  | {
      /** Measures a finished run. Returns a number, or a list of affected operations to count. */
      readonly count: (run: MeasuredRun<State>) => number | readonly TimedOperation[];
    }
  | {
      /**
       * Creates a per-run meter that reports whether a condition is true. The metric is its total duration in seconds.
       */
      readonly duration: () => Meter<State, boolean>;
    }
  | {
      /** Creates a per-run meter that returns a count for each event. The metric is the sum. */
      readonly happens: () => Meter<State, number>;
    }
);

const metricKinds = ["count", "duration", "happens"] as const;

/** Validates a system's metrics. Returns an error message, or undefined. */
export function validateMetrics(metrics: Readonly<Record<string, object>> = {}): string | undefined {
  for (const [name, metric] of Object.entries(metrics)) {
    const problem = findRenamedField(metric, { lasts: "duration" });
    if (problem !== undefined) return `its metric "${name}" ${problem}.`;
  }
  const isValid = (metric: object): boolean => {
    const fields = Object.keys(metric);
    return fields.includes("label") && metricKinds.filter((kind) => fields.includes(kind)).length === 1;
  };
  const invalid = Object.keys(metrics).find((name) => !isValid(metrics[name]!));
  return invalid && `its metric "${invalid}" needs a \`label\`, and one of \`${metricKinds.join("`, `")}\`.`;
}
