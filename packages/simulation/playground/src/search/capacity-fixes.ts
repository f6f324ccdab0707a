import type { Service, ServiceGraph } from "@fieldbook/load";
import { isDatabase } from "../document/defaults.ts";
import type { Edit } from "../document/edit.ts";
import type { CallSite } from "../topology.ts";
import { countShards } from "../topology.ts";
import type { Candidate, Family } from "./candidate.ts";
import { fixChapters } from "./chapters.ts";
import type { WeakSpot } from "./report.ts";

interface Target {
  readonly graph: ServiceGraph;
  readonly spot: WeakSpot;
  readonly name: string;
  readonly service: Service;
  readonly inbound: readonly CallSite[];
}

const maxInstances = 100_000;

const createFix = ({ name, inbound }: Target, title: string, tradeoff: string, edits: readonly Edit[]): Candidate => ({
  title,
  tradeoff,
  chapter: fixChapters.capacity,
  effort: "capacity",
  edits: edits.map(([key, value]) => [`services.${name}.${key}`, value]),
  scope: [name, ...inbound.map(({ path }) => path)],
});

function scaleOut(target: Target, count: number): Candidate {
  const {
    name,
    service: { instances, autoscaling },
  } = target;
  const tradeoff = `It costs money, and ${instances === 1 ? "any data has to be replicated or sharded" : "only lasts until the load grows"}.`;
  if (autoscaling !== undefined) {
    const edits: Edit[] = [
      ["instances", count],
      ["autoscaling.min", count],
      ["autoscaling.max", Math.max(count, autoscaling.max)],
    ];
    return createFix(
      target,
      `Raise the ${name} autoscaler's minimum from ${autoscaling.min} to ${count}`,
      tradeoff,
      edits,
    );
  }
  const fix = createFix(target, `Run ${count} ${name} instances instead of ${instances}`, tradeoff, [
    ["instances", count],
  ]);
  return instances === 1 ? { ...fix, effort: "redesign" } : fix;
}

/** Lists ways to add capacity. A service that owns data gets bigger machines, because another instance wouldn't have it. */
export function listCapacityFixes(target: Target): Family[] {
  const {
    graph,
    spot,
    name,
    service: { instances, concurrency },
  } = target;
  // A burst or a cold cache can bring many times the usual load.
  const multiples = spot.kind === "burst" || spot.kind === "cold-cache" ? [1.5, 2, 3, 4] : [1.5, 2];
  if (!isDatabase(graph, name) && countShards(graph, name) === 1) {
    const counts = new Set([instances + 1, ...multiples.map((multiple) => Math.ceil(multiple * instances))]);
    return [
      [...counts].filter((count) => count <= maxInstances).map((count) => scaleOut(target, count)),
      ...listZoneFixes(target),
    ];
  }
  const sizes =
    concurrency === "processor-sharing"
      ? []
      : multiples.filter((multiple) => multiple % 2 === 0).map((multiple) => multiple * concurrency);
  const scaleUp = (workers: number): Candidate =>
    createFix(
      target,
      `Move ${name} to bigger machines, with ${workers} workers instead of ${concurrency}`,
      "It costs money, and doesn't help if requests wait for the same locks.",
      [["concurrency", workers]],
    );
  return [sizes.filter((workers) => workers <= 1_000_000).map(scaleUp), ...listZoneFixes(target)];
}

function listZoneFixes(target: Target): Family[] {
  const {
    graph,
    spot,
    name,
    service: { zones },
  } = target;
  const isPinned = zones !== undefined && zones.length < Object.keys(graph.zones ?? {}).length;
  if (!isPinned || !spot.faults.some(({ kind }) => kind === "zone-down")) return [];
  const tradeoff = "More calls cross zones, and any data has to be replicated.";
  return [
    [
      {
        ...createFix(target, `Spread ${name} across all zones`, tradeoff, [["zones", undefined]]),
        chapter: fixChapters.zones,
      },
    ],
  ];
}

/** Lists ways to keep a service available when instances are down. */
export function listReplicaFixes(target: Target): Family[] {
  const {
    name,
    service: { instances, shards = 1, autoscaling },
  } = target;
  if (autoscaling?.min === 1) return [[scaleOut(target, Math.max(2, instances))], ...listZoneFixes(target)];
  if (instances > shards || 2 * instances > maxInstances) return listZoneFixes(target);
  const title = shards > 1 ? `Add a replica to each ${name} shard` : `Add a ${name} replica in another zone`;
  const tradeoff = "It doubles the cost. The model assumes that either replica can serve any request.";
  return [
    [
      {
        ...createFix(target, title, tradeoff, [
          ["instances", 2 * instances],
          ["zones", undefined],
        ]),
        chapter: fixChapters.zones,
      },
    ],
  ];
}
