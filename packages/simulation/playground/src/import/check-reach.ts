/** Compares which services a request reaches in the traces and in the model, whose calls are all independent. */
import type { Call, ServiceGraph, Step } from "@fieldbook/load";
import { sum } from "../numbers.ts";
import type { ImportNotes, TracedSource } from "./draft.ts";
import { formatNote } from "./draft.ts";

/** The fraction of requests by which the two may differ, unless the traces' sampling error is larger. */
const tolerance = 0.05;

const computeAny = (chances: readonly number[]): number => 1 - chances.reduce((none, chance) => none * (1 - chance), 1);

/** Returns the probability that a request reaches at least one of the targets. */
function computeReach(graph: ServiceGraph, entry: TracedSource["entry"], targets: readonly string[]): number {
  const cache = new Map<readonly Step[], number>();
  const viaCallee = ({ to, request }: TracedSource["entry"]): number => {
    if (targets.includes(to)) return 1;
    const service = graph.services[to]!;
    const steps = request === undefined ? service.steps : service.requests![request]!;
    if (!cache.has(steps)) cache.set(steps, computeAny(steps.map(viaStep)));
    return cache.get(steps)!;
  };
  const viaCall = (call: Call): number => (call.share ?? 1) * viaCallee(call);
  const viaStep = (step: Step): number => {
    switch (step.kind) {
      case "work":
        return 0;
      case "call":
        return viaCall(step.call);
      case "parallel":
        return computeAny(step.calls.map(viaCall));
      case "fan-out":
        return computeAny(Array<number>(step.count).fill(viaCall(step.call)));
      case "one-of": {
        // The importer leaves exactly one call without a share.
        const rest = 1 - (step.skip ?? 0) - sum(step.calls.map(({ share = 0 }) => share));
        return sum(step.calls.map((call) => (call.share ?? rest) * viaCallee(call)));
      }
    }
  };
  return viaCallee(entry);
}

const formatShare = (fraction: number): string => `${Math.round(100 * fraction)}%`;

function listMismatches(graph: ServiceGraph, { source, entry, reached }: TracedSource): string[] {
  const measure = (targets: readonly string[]): number =>
    reached.filter((services) => targets.some((name) => services.has(name))).length / reached.length;
  const compare = (targets: readonly string[], margin: number): string[] => {
    const [traces, model] = [measure(targets), computeReach(graph, entry, targets)];
    if (Math.abs(model - traces) <= margin) return [];
    return [
      `${targets.join(" or ")} (${formatShare(model)} of requests from ${source} instead of ${formatShare(traces)})`,
    ];
  };
  const services = [...new Set(reached.flatMap((names) => [...names]))].toSorted().map((name) => {
    const share = measure([name]);
    const variance = share * (1 - share);
    const margin = Math.max(Math.min(tolerance, share / 2), Math.sqrt(variance / reached.length));
    return { name, variance, mismatches: compare([name], margin) };
  });
  // Two services can each get the right share although the traces always, or never, call them together.
  const optional = services.filter(({ variance, mismatches }) => variance > tolerance && mismatches.length === 0);
  const pairs = optional.flatMap((a, index) =>
    optional.slice(index + 1).flatMap((b) =>
      // There are many pairs, so this allows three standard errors of their covariance.
      compare([a.name, b.name], Math.max(tolerance, 3 * Math.sqrt((a.variance * b.variance) / reached.length))),
    ),
  );
  return [...services.flatMap(({ mismatches }) => mismatches), ...pairs];
}

/** Adds the services that too many or too few of the model's requests reach to an import's notes. */
export const checkReach = (graph: ServiceGraph, traced: readonly TracedSource[], notes: ImportNotes): ImportNotes => ({
  ...notes,
  unknown: [
    ...(notes.unknown ?? []),
    ...formatNote(
      "The impact of losing these services, because their calls are independent in the model but not in the traces. The model reaches",
      traced.flatMap((source) => listMismatches(graph, source)),
    ),
  ],
});
