import { realpathSync } from "node:fs";
import { dirname, relative, resolve, sep } from "node:path";
import type { Fact } from "../fact.ts";
import { isOverride, isSetting } from "../fact.ts";
import type { FileFacts } from "../facts.ts";
import { createBuildReader, isKustomization, listTopBuilds, renderBuild } from "./builds.ts";

/** The Kustomizations that a draft lists. Paths are relative to the repository. */
interface BuildChoice {
  /** Builds a chosen Kustomization. Returns undefined for any other file. */
  readonly readRoot: (path: string) => FileFacts | undefined;
  readonly isDeployed: (path: string) => boolean;
  /** Checks whether a chosen build's output takes a file's place. */
  readonly isReplaced: (path: string) => boolean;
  readonly isPatch: (path: string) => boolean;
  /** Checks whether a file is part of a Kustomize tree, but not of any chosen build. */
  readonly isUnused: (path: string, facts: readonly Fact[]) => boolean;
}

/**
 * @param files Each YAML file's facts, keyed by path.
 * @param isExcluded Checks a Kustomization's path and the facts in its files.
 */
export function chooseBuilds(
  repository: string,
  files: ReadonlyMap<string, readonly Fact[]>,
  isExcluded: (path: string, facts: readonly Fact[]) => boolean,
): BuildChoice {
  const root = realpathSync(repository);
  const toRelative = (path: string): string => relative(root, path).split(sep).join("/");
  const listFacts = (paths: Iterable<string>): readonly Fact[] =>
    [...paths].flatMap((path) => files.get(toRelative(path)) ?? []);
  const read = createBuildReader();
  const all = [...files.keys()].filter(isKustomization).map((file) => read(resolve(root, file)));
  const candidates = all.filter((build) => !isExcluded(toRelative(build.path), listFacts(build.files)));
  const roots = listTopBuilds(candidates).filter(({ isComponent }) => !isComponent);
  const isDeployed = (file: string): boolean => roots.some((build) => build.files.has(resolve(root, file)));
  return {
    isDeployed,
    readRoot: (file) => {
      const build = roots.find(({ path }) => path === resolve(root, file));
      if (build === undefined) return undefined;
      const rendered = renderBuild(build, file);
      if (rendered.isRendered) return rendered;
      // Its sources can still suggest the services' names.
      const sources = listFacts([...build.files].filter((path) => !build.patchFiles.has(path)));
      return { ...rendered, facts: [...rendered.facts, ...sources.filter(({ kind }) => kind === "component")] };
    },
    isReplaced: (file) => isDeployed(file) && !roots.some(({ dataFiles }) => dataFiles.has(resolve(root, file))),
    isPatch: (file) => all.some(({ patchFiles }) => patchFiles.has(resolve(root, file))),
    isUnused: (file, facts) => {
      const path = resolve(root, file);
      if (isDeployed(file)) return false;
      if (all.some((build) => build.files.has(path))) return true;
      // A stray patch or autoscaler stays listed, because it makes its workload's result unknown.
      const isEvidence = facts.some((fact) => fact.kind === "backup" || (isSetting(fact) && !isOverride(fact)));
      return isEvidence && all.some((build) => dirname(build.path) === dirname(path));
    },
  };
}
