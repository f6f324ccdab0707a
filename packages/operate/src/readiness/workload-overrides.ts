import type { Fact } from "./fact.ts";
import { distances } from "./fact.ts";

/**
 * Applies autoscalers and patches to a fact that was matched by a label. They only name the workload, so the service
 * wouldn't see them otherwise.
 *
 * @param byName All facts, keyed by lowercase service or workload name.
 */
export function applyOverrides(fact: Fact, byName: ReadonlyMap<string, readonly Fact[]>): readonly Fact[] {
  if (fact.workload === undefined || fact.isMet === undefined) return [fact];
  const related = (byName.get(fact.workload.toLowerCase()) ?? []).filter(({ kind }) => kind === fact.kind);
  const patches = related.filter(({ isPatch }) => isPatch === true);
  const counts = related.filter(({ distance, isMet }) => distance === distances.name && isMet !== undefined);
  // Dropping the precedence keeps an override from outweighing the service's other workloads.
  const overrides = counts
    .filter(({ precedence = 0 }) => precedence > (fact.precedence ?? 0))
    .map((override) => ({ ...override, distance: distances.label, precedence: undefined }));
  const manifests = counts.filter(({ precedence }) => precedence === undefined);
  // If several manifests have this name, the override may be for another one.
  const isUnique = new Set(manifests.map(({ location }) => `${location.path}:${location.line}`)).size === 1;
  const isReplaced = !fact.isMet && isUnique && overrides.length > 0;
  return [...(isReplaced ? [] : [fact]), ...overrides, ...patches];
}
