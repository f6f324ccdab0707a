import type { AnyExperiment } from "@fieldbook/lab";

/** A bound that a metric must satisfy in every run. */
export interface Bound {
  readonly description: string;
  readonly metric: string;
  readonly atMost: number;
}

/** Adds a property to a small model, so a claim can say that it holds or is violated. */
export function withBound(model: AnyExperiment, id: string, { description, metric, atMost }: Bound): AnyExperiment {
  return {
    ...model,
    properties: { [id]: { description } },
    run(values, seed) {
      const run = model.run(values, seed);
      return {
        ...run,
        verdicts: { [id]: { verdict: run.metrics[metric]! <= atMost ? "holds" : "violated", message: description } },
      };
    },
  };
}
