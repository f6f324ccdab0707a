/** Matches facts to Kubernetes workloads. A workload is identified by its kind, namespace, and name. */
import type { Fact } from "./fact.ts";
import { distances, isOverride, isSetting, mayShareNamespace } from "./fact.ts";

export const getName = ({ workload, service }: Fact): string => workload ?? service;

/** Formats a workload's identity, such as "Deployment shop/worker". */
export function formatWorkload(fact: Fact): string {
  const { workloadKind = "workload", namespace } = fact;
  return `${workloadKind} ${namespace === undefined ? "" : `${namespace}/`}${getName(fact)}`;
}

/** Whether a fact is a setting in a workload's full manifest. */
export const isFromManifest = (fact: Fact): boolean =>
  isSetting(fact) && fact.workloadKind !== undefined && !isOverride(fact);

/** Whether two facts may be about the same workload. An omitted kind or namespace matches any. */
export const mayShareWorkload = (a: Fact, b: Fact): boolean =>
  getName(a) === getName(b) &&
  mayShareNamespace(a, b) &&
  (a.workloadKind === undefined || b.workloadKind === undefined || a.workloadKind === b.workloadKind);

/** Turns a replica count override into a possible change, which can only make a result unknown. */
export const toPossibleOverride = (fact: Fact): Fact =>
  fact.isMet === undefined
    ? fact
    : {
        ...fact,
        isMet: undefined,
        precedence: undefined,
        isPatch: true,
        mayRemove: !fact.isMet,
        value:
          "an override that may not be deployed changes that; list only the production output of kustomize build or helm template",
      };

/**
 * Collects a service's facts, including the autoscalers and patches of the workloads that have its label.
 *
 * @param byName All facts, keyed by lowercase service or workload name.
 * @param declared The lowercase names of all services.
 */
export function collectServiceFacts(
  service: string,
  byName: ReadonlyMap<string, readonly Fact[]>,
  declared: ReadonlySet<string>,
): readonly Fact[] {
  const all = byName.get(service) ?? [];
  // A worker that's declared as a service has its own results.
  const isCheckedElsewhere = (fact: Fact): boolean => {
    const name = getName(fact).toLowerCase();
    return isSetting(fact) && name !== service && declared.has(name);
  };
  const remaining = all.filter((fact) => !isCheckedElsewhere(fact));
  const own = remaining.some(isFromManifest) ? remaining : all;
  const manifests = own.filter(isFromManifest);
  // A rendered file's objects all have the same line number, but only one object's facts share a location instance.
  const isOwn = (fact: Fact): boolean => manifests.some(({ location }) => location === fact.location);
  const overrides = [...new Set(manifests.flatMap(({ workload }) => workload ?? []))].flatMap((name) => {
    const related = (byName.get(name.toLowerCase()) ?? []).filter(({ workload }) => workload === undefined);
    // If another service has a workload that looks the same, the override may be for that one.
    const otherManifests = related.filter((fact) => isFromManifest(fact) && !isOwn(fact));
    return related
      .filter(isOverride)
      .map((fact) => (otherManifests.some((other) => mayShareWorkload(fact, other)) ? toPossibleOverride(fact) : fact));
  });
  return [...own, ...overrides];
}

/** Splits a service's facts about one setting by workload. Each group has the overrides that can affect it. */
export function groupByWorkload(facts: readonly Fact[]): readonly (readonly [workload: string, facts: Fact[]])[] {
  const manifests = facts.filter(isFromManifest);
  const names = new Set(manifests.map(getName));
  const overrides = facts.filter(isOverride);
  const hasTarget = (fact: Fact): boolean => fact.isForChart !== true && names.has(getName(fact));
  // A LimitRange, a release's values, or an unrendered template can affect any of the workloads.
  const shared = [
    ...overrides.filter((fact) => !hasTarget(fact)).map(toPossibleOverride),
    ...facts.filter((fact) => fact.mayBeUnmet === true && !isFromManifest(fact)),
  ];
  return [...Map.groupBy(manifests, formatWorkload)].map(([workload, own]) => {
    const targeted = overrides.filter((fact) => hasTarget(fact) && mayShareWorkload(fact, own[0]!));
    return [workload, [...own, ...targeted, ...shared].map((fact) => ({ ...fact, distance: distances.name }))];
  });
}
