import { hashText } from "@fieldbook/kernel";
import { SpeculativeSimulation } from "./simulation.ts";
import type { Drill } from "./drill.ts";
import type { Outcomes } from "./outcomes.ts";

/** A check's results, stored next to the drill so that the site build doesn't have to recompute them. */
export interface StoredOutcomes {
  /** Identifies the drill and the simulator behavior that produced the outcomes. */
  readonly fingerprint: string;
  /** How many seeds gave the same result for waiting, the best action, and the worst action. */
  readonly seeds: { readonly same: number; readonly all: number };
  readonly outcomes: Outcomes;
}

/**
 * Hashes everything that affects the outcomes, including simulator behavior but not the drill's text.
 *
 * @param simulation Runs up to the page. Pass the one that will play the drill, so that it can resume from there.
 */
export function computeFingerprint(drill: Drill, simulation = new SpeculativeSimulation(drill)): string {
  const run = simulation.runTo(drill.pagedAt, []);
  const variants = drill.palette
    ? [drill.waits, drill.variants.map(collectOutcomeInputs)]
    : drill.variants.map(collectOutcomeInputs);
  const inputs = JSON.stringify([collectOutcomeInputs(drill), run.traceHash, ...variants]);
  // Stored fingerprints cover an incident's description under its former key.
  return (hashText(inputs.replaceAll('"description":"', '"says":"')) >>> 0).toString(16);
}

const collectOutcomeInputs = ({ graph, customers, pagedAt, ends, returns, actions }: Drill): unknown => [
  graph,
  customers,
  pagedAt,
  ends,
  returns,
  actions.map(({ id, does, loses }) => [id, does, loses]),
];
