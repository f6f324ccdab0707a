import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import type { DeclarationEdit } from "@fieldbook/load";

/**
 * Returns the percentage of a source's requests that succeed when `fieldbook simulate` runs a chapter's service graph.
 *
 * @param edits Changes to the graph, like `--set` and `--without`.
 */
export function simulatedSuccessRate(graph: string, source: string, edits: readonly DeclarationEdit[] = []): number {
  const { requests, successes } = simulateGraph(readServiceGraph(graph, "graph.yaml", edits), 1).sources[source]!
    .totals;
  return (100 * successes) / requests;
}

/** `--set path=value` */
export const set = (path: string, value: string): DeclarationEdit => ({ kind: "set", path, value });
