/** Decides which facts are known to be deployed. The others can only make a result unknown. */
import { dirname, join, resolve } from "node:path";
import type { Fact } from "./fact.ts";
import { isOverride, isSetting, precedences } from "./fact.ts";
import type { Build } from "./kustomize/builds.ts";
import { createBuildReader, findKustomization, listTopBuilds } from "./kustomize/builds.ts";
import { kustomizeHint } from "./patch-facts.ts";
import { isSelector } from "./peers.ts";
import { formatWorkload, isFromManifest, mayShareWorkload, toPossibleOverride } from "./workloads.ts";

interface ListedFile {
  readonly file: string;
  readonly facts: readonly Fact[];
}

/** Facts that are deployed together: a Kustomize build, a chart, or a file. */
interface Unit {
  readonly facts: readonly Fact[];
  readonly isBuild: boolean;
}

/** Finds the closest Kustomization above a file, if it includes the file. */
function findOwner(file: string, read: (path: string) => Build): Build | undefined {
  for (let dir = dirname(file); ; dir = join(dir, "..")) {
    const path = findKustomization(dir);
    if (path !== undefined) return read(path).files.has(resolve(file)) ? read(path) : undefined;
    if (resolve(dir) === resolve(dir, "..")) return undefined;
  }
}

const unusedReason = `no listed Kustomization uses its component; ${kustomizeHint}`;

function toUncertain(fact: Fact): readonly Fact[] {
  if (fact.isMet === undefined) return [fact];
  return [isOverride(fact) ? toPossibleOverride(fact) : { ...fact, isMet: undefined, value: unusedReason }];
}

const toUnused = (fact: Fact): readonly Fact[] =>
  fact.kind === "backup" ? toUncertain(fact) : [{ ...fact, caveat: unusedReason }];

/** An override has to identify its target: one that only names "web" can't count for both eu/web and us/web. */
function isTarget(manifest: Fact, override: Fact, candidates: readonly Fact[]): boolean {
  const workload = formatWorkload(manifest);
  const matches = new Set(candidates.filter((fact) => mayShareWorkload(fact, override)).map(formatWorkload));
  return formatWorkload(override) === workload || (matches.size === 1 && matches.has(workload));
}

/** Checks that every way of deploying a workload overrides its replica count to the same effect. */
function isAlwaysApplied(override: Fact, units: readonly Unit[]): boolean {
  const related = units.map(({ facts, isBuild }) => {
    const counts = facts.filter(
      (fact) => fact.kind === "copies" && fact.workload === undefined && mayShareWorkload(fact, override),
    );
    return {
      isBuild,
      manifests: counts.filter(isFromManifest),
      // Only a Kustomization applies a patch.
      overrides: counts.filter(
        (fact) =>
          fact.isMet === override.isMet && (isBuild ? isOverride(fact) : fact.precedence === precedences.autoscaler),
      ),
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

/** Finds the outermost Kustomizations that are listed or include a listed file. */
export function findBuilds(files: readonly ListedFile[]): readonly Build[] {
  const read = createBuildReader();
  return listTopBuilds(files.flatMap(({ file }) => findOwner(file, read) ?? []));
}

/** Combines the listed files' facts with those of the Kustomizations that include them. */
export function listDeployedFacts(files: readonly ListedFile[], builds: readonly Build[]): readonly Fact[] {
  const listed = new Set(files.map(({ file }) => resolve(file)));
  const units: Unit[] = [];
  const others = builds.flatMap(({ path, isComponent, selectors }): readonly Fact[] =>
    isComponent ? [] : selectors.map((selector) => ({ ...selector, build: path })),
  );
  for (const { path, isComponent, facts } of builds) {
    // Listing one manifest doesn't list its neighbors, but their overrides still apply to it.
    const relevant = facts
      .filter((fact) => listed.has(path) || isOverride(fact) || listed.has(resolve(fact.location.path)))
      .map((fact) => (fact.routing === undefined ? fact : { ...fact, build: path }));
    if (isComponent) others.push(...relevant.flatMap(toUncertain));
    else units.push({ facts: relevant, isBuild: true });
  }
  for (const { file, facts } of files) {
    const owners = builds.filter((build) => build.files.has(resolve(file)));
    // A build has its own version of each Service, with its namespace and labels.
    const rest = facts.filter((fact) => !isSetting(fact) && !(isSelector(fact) && owners.length > 0));
    if (owners.length === 0) units.push({ facts: facts.filter(isSetting), isBuild: false });
    const isUnused = owners.length > 0 && owners.every(({ isComponent }) => isComponent);
    others.push(...(isUnused ? rest.flatMap(toUnused) : rest));
  }
  const settings = units
    .flatMap(({ facts }) => facts)
    .flatMap((fact) => (fact.precedence === undefined || isAlwaysApplied(fact, units) ? [fact] : toUncertain(fact)));
  return [...new Set(settings), ...others];
}
