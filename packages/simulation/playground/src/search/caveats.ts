import { formatPercent, pluralize } from "@fieldbook/kernel/internal";
import type { ServiceGraph } from "@fieldbook/load";
import type { Report, WeakSpot } from "./report.ts";
import { describeGuesses } from "../document/guesses.ts";
import { findUpstream, listCallSites, listUnreachedServices } from "../topology.ts";

const formatList = (items: readonly string[]): string =>
  items.length < 3 ? items.join(" and ") : `${items.slice(0, -1).join(", ")}, and ${items.at(-1)!}`;

export const hasPoison = ({ sources }: ServiceGraph): boolean =>
  Object.values(sources).some(({ unusualTenants = [] }) => unusualTenants.some(({ poison }) => poison === true));

/** Lists the risks that a graph declares and the search doesn't test. */
export const listUntestedRisks = (graph: ServiceGraph): string[] => [
  ...((graph.rollouts ?? []).length > 0 ? ["rollouts"] : []),
  ...(Object.keys(graph.credentials ?? {}).length > 0 ? ["credential expiration"] : []),
  ...(hasPoison(graph) ? ["poison requests"] : []),
];

export function listIdleNotes(graph: ServiceGraph): string[] {
  const idle = listUnreachedServices(graph);
  return idle.length === 0
    ? []
    : [
        `No source's requests reach ${formatList(idle)}, so ${idle.length === 1 ? "it wasn't" : "they weren't"} tested.`,
      ];
}

/** Returns the caveats that are known before the first run. */
export const listInitialNotes = (graph: ServiceGraph): string[] => [
  ...listIdleNotes(graph),
  ...(Object.values(graph.sources).some(({ arrivals }) => arrivals.kind === "trace")
    ? ["Recorded traffic ran at its mean rate."]
    : []),
  "The search doesn't check bad deploys or config changes, expiring credentials, poison requests, data loss, slow responses that still succeed, or combinations of faults that you didn't declare.",
];

/** Warns that spare capacity can hide a weak spot. `maxLoad` is the limit as a multiple of today's load. */
export const listHeadroomNotes = (maxLoad: number): string[] =>
  maxLoad < 5
    ? []
    : [
        `Today's load is at most ${formatPercent(1 / maxLoad)} of the limit, and that much headroom can hide weak spots. Check the worker counts and processing times, and search again at your peak load.`,
      ];

/** Lists what a search with these findings may have missed. */
export const listMaskingNotes = (weakSpots: readonly WeakSpot[], isPartial: boolean): string[] => [
  ...(weakSpots.length === 0
    ? []
    : ["A big weak spot hides smaller ones, such as a hot key behind a retry storm. Apply a fix and search again."]),
  ...(isPartial
    ? ["The other faults weren't tried, so there may be more weak spots, and a fix may make them worse."]
    : []),
];

/** Summarizes a complete search, so that its last line never reads as a pass for a known or untested risk. */
export function summarize(
  faults: number,
  {
    weakSpots,
    singlePointsOfFailure: single,
    untested,
    risks = [],
  }: Pick<Report, "risks" | "weakSpots" | "singlePointsOfFailure" | "untested">,
): string {
  const result = weakSpots.length === 0 ? "no weak spots" : pluralize(weakSpots.length, "weak spot");
  const points = single.length === 1 ? "is a single point" : "are single points";
  const exception =
    weakSpots.length === 0 && single.length > 0 ? `, but ${formatList(single)} ${points} of failure` : "";
  const others = risks.length > 0 ? ` It also lists ${pluralize(risks.length, "risk")}.` : "";
  const gaps = untested.length > 0 ? ` It didn't test this graph's ${formatList(untested)}.` : "";
  return `Tried ${pluralize(faults, "fault")} and found ${result}${exception}.${others}${gaps}`;
}

/** Names the guesses in a weak spot's service, in the target of its fault, and in everything that calls them. */
export function noteGuesses(graph: ServiceGraph, guesses: readonly string[], spot: WeakSpot): WeakSpot {
  const involved = findUpstream(listCallSites(graph), [spot.service, spot.faults[0]!.target]);
  const relevant = guesses.filter((path) => involved.has(path.split(".")[1] ?? ""));
  return relevant.length === 0 ? spot : { ...spot, restsOn: `Rests on guesses: ${describeGuesses(relevant)}.` };
}
