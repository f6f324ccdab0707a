import type { Step } from "@fieldbook/lab";
import type { ModelId } from "./models.ts";

/** A step in a history, with its plain-language description. */
export interface ExampleStep extends Step {
  readonly description: string;
}

/** One person's operation: a read, a write, or a transaction. */
export interface ExampleOperation {
  readonly who: string;
  readonly from: number;
  readonly to: number;
  readonly steps: readonly ExampleStep[];
  readonly aborted?: boolean;
}

/** The final step of an aborted transaction. */
export const rollback = "rolls back";

/** An edge from a model to a weaker one, with a short history that only the weaker model allows. */
export interface MapEdge {
  readonly from: ModelId;
  readonly to: ModelId;
  readonly example: string;
  readonly history: readonly ExampleOperation[];
  /** Which of the two models the reader is asked about. */
  readonly quizSide: "from" | "to";
  /** Why the stronger model rejects the history and the weaker one allows it. */
  readonly reasons: { readonly from: string; readonly to: string };
  /** The newly allowed anomaly, in two or three words for the map. */
  readonly anomaly: string;
  /** Who the anomaly affects, or how to mitigate it. */
  readonly impact: string;
  /** A claim that demonstrates the anomaly. */
  readonly claim?: string;
  /** Alternative names, for search. */
  readonly aliases: readonly string[];
}

export const read = (key: string, value: Step["value"], description: string): ExampleStep => ({
  f: "read",
  key,
  value,
  description,
});
export const write = (key: string, value: Step["value"], description: string): ExampleStep => ({
  f: "write",
  key,
  value,
  description,
});
export const count = (key: string, value: number, description: string): ExampleStep => ({
  f: "count",
  key,
  value,
  description,
});

/** Creates a short operation. */
export const operation = (who: string, from: number, ...steps: readonly ExampleStep[]): ExampleOperation => ({
  who,
  from,
  to: from + 1,
  steps,
});

/** Returns an edge's ID for URLs. */
export const getEdgeId = ({ from, to }: Pick<MapEdge, "from" | "to">): string => `${from}-to-${to}`;
