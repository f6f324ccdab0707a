import type { ServiceGraph } from "@fieldbook/load";
import { computeOuterTimeouts } from "../experiment/normal-day.ts";
import { listCallSites } from "../topology.ts";
import type { Assessment } from "./assess.ts";
import { fixChapters } from "./chapters.ts";
import type { Diagnosis } from "./diagnose.ts";
import type { Mechanism } from "./mechanisms.ts";
import { findCpuScaling, findLongWait, findUnboundedQueue } from "./mechanisms.ts";
import type { Risk } from "./report.ts";

/** Lists the mechanisms on the paths of failed requests that no weak spot names, such as those hidden by a worse one. */
export function findRisks(
  graph: ServiceGraph,
  results: readonly Assessment[],
  diagnoses: readonly Diagnosis[],
): Risk[] {
  const named = diagnoses.flatMap(({ mechanisms, triggers }) => [
    ...mechanisms,
    ...triggers.flatMap((site) => findLongWait(graph, site)),
  ]);
  const reported = new Set(named.map(({ explanation }) => explanation));
  const sites = new Map(listCallSites(graph).map((site) => [site.path, site]));
  const outerTimeouts = computeOuterTimeouts(graph);
  const risks: Risk[] = [];
  for (const { fault, origins, usage, stalled } of results) {
    const add = (mechanisms: readonly Mechanism[], chapter: Risk["chapter"]): void => {
      for (const { explanation } of mechanisms.filter((mechanism) => !reported.has(mechanism.explanation))) {
        reported.add(explanation);
        risks.push({ summary: explanation, fault, chapter });
      }
    };
    for (const path of stalled) {
      const site = sites.get(path)!;
      if ((site.call.timeout ?? Infinity) > (outerTimeouts.get(path) ?? Infinity))
        add(findLongWait(graph, site), fixChapters.timeout);
    }
    for (const { path, reason } of origins) {
      const callee = usage.find(({ name }) => name === sites.get(path)!.call.to)!;
      if (reason === "queued") add(findUnboundedQueue(graph, callee), fixChapters.shortQueue);
      add(findCpuScaling(graph, callee), fixChapters.autoscaling);
    }
  }
  return risks;
}
