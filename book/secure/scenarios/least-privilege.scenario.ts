import { keyedRandom, RunningHash } from "@fieldbook/kernel";
import { controlSeries, defineExperiment, flag, integer } from "@fieldbook/lab";
import type { ValuesOf } from "@fieldbook/lab";

const streams = { grant: 2, used: 3 } as const;

const grantParameters = {
  services: integer(
    "services",
    { min: 5, max: 300, step: 5, default: 100 },
    "The number of services. Each has its own identity.",
  ),
  grants: integer(
    "grants per service",
    { min: 1, max: 20, default: 4 },
    "The number of other services that each one can access.",
  ),
  usedPercent: integer(
    "grants in use",
    { unit: "%", min: 0, max: 100, step: 5, default: 20 },
    "The rest were granted but are never used.",
  ),
  least: flag("remove unused grants", true, "Least privilege: unused grants are revoked."),
} as const;
type GrantValues = ValuesOf<typeof grantParameters>;

/** Counts the other services reachable from each one by following grants. O(services × grants). */
function countReachable(
  { services, grants, usedPercent, least: removesUnused }: GrantValues,
  seed: number,
): readonly number[] {
  const random = keyedRandom(seed);
  const edges = Array.from({ length: services }, (_, from) =>
    Array.from({ length: grants }, (_grant, index) => ({
      to: (from + 1 + random.below(services - 1, streams.grant, from, index)) % services,
      isUsed: random.below(100, streams.used, from, index) < usedPercent,
    }))
      .filter(({ isUsed }) => isUsed || !removesUnused)
      .map(({ to }) => to),
  );
  return edges.map((_, start) => {
    const seen = new Set([start]);
    const stack = [start];
    for (let index = stack.pop(); index !== undefined; index = stack.pop()) {
      for (const to of edges[index]!) {
        if (seen.has(to)) continue;
        seen.add(to);
        stack.push(to);
      }
    }
    return seen.size - 1;
  });
}

/** Measures the blast radius of one stolen identity. */
export const leastPrivilege = defineExperiment({
  id: "least-privilege",
  title: "The reach of a stolen identity",
  summary:
    "Services have random grants on each other. Some are in use, and the rest were granted once and forgotten. " +
    "An attacker who steals one identity can reach everything its grants lead to, hop by hop.",
  leavesOut:
    "All grants are equal, and each is enough to take over its target. Real grants vary, and real graphs have " +
    "hubs, which increase the reach with or without least privilege.",
  parameters: grantParameters,
  properties: {
    contained: { description: "On average, a stolen identity reaches at most a tenth of the other services." },
  },
  metrics: {
    reach: { label: "mean services reached", unit: "%", digits: 1 },
    uncontained: { label: "systems where it exceeds a tenth", unit: "%", digits: 1 },
  },
  run(values, seed) {
    const counts = countReachable(values, seed);
    const hash = new RunningHash();
    for (const count of counts) hash.add(count);
    const reach = computeMeanReach(values, counts);
    const isContained = reach <= 10;
    const message = `A stolen identity reaches ${reach.toFixed(1)}% of the other services on average, and at most ${Math.max(...counts)} of ${values.services - 1}.`;
    return {
      verdicts: { contained: { verdict: isContained ? "holds" : "violated", message } },
      metrics: { reach, uncontained: isContained ? 0 : 100 },
      traceHash: hash.digest(),
      events: values.services,
    };
  },
  picture(values, seed, comparison) {
    const buildRankedCurve = (runValues: GrantValues): readonly { readonly x: number; readonly y: number }[] =>
      countReachable(runValues, seed)
        .toSorted((a, b) => b - a)
        .map((count, index) => ({ x: index + 1, y: count }));
    const reach = computeMeanReach(values, countReachable(values, seed));
    return {
      kind: "curve",
      title: "Services reached by each identity, most dangerous first",
      x: { label: "services, by reach", unit: "" },
      y: { label: "services reached", unit: "", scale: "linear" },
      series: [
        ...controlSeries(comparison, (control) => ({ points: buildRankedCurve(control.values) })),
        { label: "this run", role: "run", points: buildRankedCurve(values) },
      ],
      description: `A stolen identity reaches ${reach.toFixed(1)}% of the other services on average.`,
    };
  },
});

const computeMeanReach = ({ services }: GrantValues, counts: readonly number[]): number =>
  (counts.reduce((sum, count) => sum + count, 0) / counts.length / (services - 1)) * 100;
