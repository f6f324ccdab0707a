import { DeclarationError } from "@fieldbook/load";
import type { DeclarationProblem, ServiceGraph } from "@fieldbook/load";
import {
  computeAdjustableLoad,
  isDatabase,
  isLookup,
  lacksCapacities,
  listCallSites,
  listFaults,
  listGuessedPaths,
  listParts,
  parseGraph,
} from "@fieldbook/playground";
import type { CallSite, Fault, Part } from "@fieldbook/playground";

/** Everything that the page shows about a valid document. A worker builds it, so the page needs no YAML parser. */
export interface Model {
  readonly text: string;
  readonly graph: ServiceGraph;
  readonly calls: readonly CallSite[];
  readonly parts: readonly Part[];
  readonly faults: readonly Fault[];
  readonly databases: readonly string[];
  readonly caches: readonly string[];
  readonly hasGuesses: boolean;
  /** Whether its capacities are all placeholders, as after a Compose import. */
  readonly isOutline: boolean;
  /** Requests per second, if the slider can adjust them. */
  readonly load: number | undefined;
}

/** A parsed document. A blank one has neither a model nor problems. */
export interface ParsedDocument {
  readonly model?: Model;
  readonly problems: readonly DeclarationProblem[];
}

export function parse(text: string): ParsedDocument {
  try {
    const graph = parseGraph(text);
    if (graph === undefined) return { problems: [] };
    const databases = Object.keys(graph.services).filter((name) => isDatabase(graph, name));
    const calls = listCallSites(graph);
    const caches = calls.filter((site) => isLookup(site)).map(({ call }) => call.to);
    const guesses = listGuessedPaths(text);
    const hasGuesses = guesses.length > 0;
    const isOutline = lacksCapacities(text, guesses);
    const parts = listParts(text, graph);
    const faults = listFaults(graph);
    return {
      model: {
        text,
        graph,
        calls,
        parts,
        faults,
        databases,
        caches,
        hasGuesses,
        isOutline,
        load: computeAdjustableLoad(graph),
      },
      problems: [],
    };
  } catch (error) {
    if (error instanceof DeclarationError) return { problems: error.problems };
    throw error;
  }
}
