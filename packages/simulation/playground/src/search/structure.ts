import type { ServiceGraph } from "@fieldbook/load";
import { findDownstream, listBlockingCalls, listUserSources } from "../topology.ts";
import { unknownEntry } from "../document/guesses.ts";
import { listIdleNotes } from "./caveats.ts";
import type { Report } from "./report.ts";

/** Reports what a graph's calls and instance counts show without a simulation. */
export function reviewStructure(graph: ServiceGraph): Partial<Report> {
  const required = listBlockingCalls(graph).filter(({ call }) => call.optional !== true);
  const entries = listUserSources(graph).map((name) => graph.sources[name]!.calls.to);
  const singlePointsOfFailure = [...findDownstream(required, entries)].filter((name) => {
    const { instances, shards = 1 } = graph.services[name]!;
    return name !== unknownEntry && instances <= shards;
  });
  return {
    status: "structure-only",
    summary:
      'A Compose file has no capacities, so only the structure was checked. To search for weak spots, set a service\'s workers (`concurrency`) and remove its "# guessed" comment.',
    singlePointsOfFailure,
    notes: listIdleNotes(graph),
  };
}
