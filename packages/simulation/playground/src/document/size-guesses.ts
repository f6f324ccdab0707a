import type { ServiceGraph } from "@fieldbook/load";
import { readServiceGraph } from "@fieldbook/load";
import { computePeakRate, computeTotalRate } from "../experiment/normal-day.ts";
import { rankBy } from "../numbers.ts";
import { listBlockingCalls } from "../topology.ts";
import { isDatabase } from "./defaults.ts";
import type { Edit } from "./edit.ts";
import { applyEdits } from "./edit.ts";
import { estimateDemand } from "./estimate-demand.ts";
import { guess, listGuessedPaths, listPlaceholderPaths } from "./guesses.ts";

/** Utilization targets. Real systems have one tight spot, and more room elsewhere. */
const bottleneckTarget = 0.6;
const otherTarget = 0.25;
const minOtherWorkers = 16;

/** The guessed requests per second start here, and stay low enough for a quick search. */
export const baseRate = 100;
const maxRate = 400;

/** Picks the service with the most work per instance. It prefers a database, which is the hardest to scale out. */
function pickBottleneck(graph: ServiceGraph, names: readonly string[], load: number): string | undefined {
  const demands = estimateDemand(graph, load);
  const score = (name: string): number =>
    (demands.get(name)!.working / graph.services[name]!.instances) * (isDatabase(graph, name) ? 4 : 1);
  return rankBy(
    names.filter((name) => (demands.get(name)?.held ?? 0) > 0),
    score,
  )[0];
}

/**
 * Fits the guessed worker counts to the load, so that the bottleneck runs near 60% utilization. If the load and every
 * worker count are guesses, it adjusts the load too, because workers only come in whole numbers.
 */
export function sizeGuesses(text: string): string {
  const graph = readServiceGraph(text, "graph.yaml");
  const { sources, services } = graph;
  const guesses = new Set(listGuessedPaths(text));
  for (const path of listPlaceholderPaths(text)) guesses.delete(path);
  const names = Object.keys(services).filter(
    (name) => guesses.has(`services.${name}.concurrency`) && services[name]!.concurrency !== "processor-sharing",
  );
  const rate = computeTotalRate(graph);
  if (!(rate > 0)) return text;
  const isLoadFree =
    names.length === Object.keys(services).length &&
    Object.entries(sources).every(
      ([name, { arrivals }]) => arrivals.kind === "poisson" && guesses.has(`sources.${name}.arrivals`),
    );
  let load = isLoadFree ? baseRate / rate : 1;
  const bottleneck = pickBottleneck(graph, Object.keys(services), load);
  if (bottleneck === undefined || names.length === 0) return text;
  const countNeeded = (): number =>
    estimateDemand(graph, load).get(bottleneck)!.held / services[bottleneck]!.instances / bottleneckTarget;
  const workers = Math.max(1, isLoadFree ? Math.round(countNeeded()) : Math.ceil(countNeeded() - 0.15));
  // Caches hit more often at a higher load, so this takes a few rounds.
  for (let round = 0; round < (isLoadFree ? 6 : 0); round += 1)
    load = Math.min(maxRate / rate, (load * workers) / countNeeded());
  const demands = estimateDemand(graph, load);
  const called = new Set(listBlockingCalls(graph).map(({ call }) => call.to));
  const sizes = names.map((name): Edit => {
    const needed = Math.ceil((demands.get(name)?.held ?? 0) / services[name]!.instances / otherTarget);
    // A consumer uses all of its workers on a backlog, so spare ones would flood its dependencies.
    const count =
      name === bottleneck ? workers : Math.max(called.has(name) || !demands.has(name) ? minOtherWorkers : 1, needed);
    return [`services.${name}.concurrency`, guess(Math.min(1_000_000, count))];
  });
  const rates = Object.entries(isLoadFree ? sources : {}).map(([name, { arrivals }]): Edit => {
    const scaled = Number((load * computePeakRate(arrivals, graph)).toPrecision(2));
    return [`sources.${name}.arrivals`, guess(`poisson ${Math.max(0.01, scaled)}/s`)];
  });
  return applyEdits(text, [...sizes, ...rates]);
}
