/** Decides which facts are known to be deployed. The others can only make a result unknown. */
import type { Fact } from "./fact.ts";
import { precedences } from "./fact.ts";
import type { ListedFile } from "./kustomize/listed-builds.ts";
import { formatWorkload, isFromManifest, mayShareWorkload, toPossibleOverride } from "./workloads.ts";

/** An override has to identify its target: one that only names "web" can't count for both eu/web and us/web. */
function isTarget(manifest: Fact, override: Fact, candidates: readonly Fact[]): boolean {
  const workload = formatWorkload(manifest);
  const matches = new Set(candidates.filter((fact) => mayShareWorkload(fact, override)).map(formatWorkload));
  return formatWorkload(override) === workload || (matches.size === 1 && matches.has(workload));
}

/** Checks that every way of deploying a workload overrides its replica count to the same effect. */
function isAlwaysApplied(override: Fact, units: readonly ListedFile[]): boolean {
  const related = units.map(({ facts, isBuild = false }) => {
    const counts = facts.filter(
      (fact) => fact.kind === "copies" && fact.workload === undefined && mayShareWorkload(fact, override),
    );
    return {
      isBuild,
      manifests: counts.filter(isFromManifest),
      // A patch that's listed by itself isn't applied by anything.
      overrides: counts.filter((fact) => fact.isMet === override.isMet && fact.precedence === precedences.autoscaler),
    };
  });
  const standalone = related.flatMap(({ isBuild, manifests, overrides }) =>
    isBuild || manifests.length > 0 ? [] : overrides,
  );
  const allManifests = related.flatMap(({ manifests }) => manifests);
  return (
    related.some(({ overrides }) => overrides.includes(override)) &&
    related.every(({ isBuild, manifests, overrides }) =>
      manifests.every(
        (manifest) =>
          overrides.some((fact) => isTarget(manifest, fact, manifests)) ||
          (!isBuild && standalone.some((fact) => isTarget(manifest, fact, allManifests))),
      ),
    )
  );
}

/** Combines the listed files' facts. Each file, chart, or Kustomization is one way of deploying its workloads. */
export const listDeployedFacts = (files: readonly ListedFile[]): readonly Fact[] =>
  files
    .flatMap(({ facts }) => facts)
    .map((fact) => (fact.precedence === undefined || isAlwaysApplied(fact, files) ? fact : toPossibleOverride(fact)));
