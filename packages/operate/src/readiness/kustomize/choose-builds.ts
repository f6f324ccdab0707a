import { dirname, relative, resolve, sep } from "node:path";
import type { Fact } from "../fact.ts";
import { isOverride, isSetting } from "../fact.ts";
import { createBuildReader, isKustomization, listTopBuilds } from "./builds.ts";

/** The Kustomizations that a draft lists. Paths are relative to the repository. */
interface BuildChoice {
  readonly isRoot: (path: string) => boolean;
  readonly isDeployed: (path: string) => boolean;
  readonly isPatch: (path: string) => boolean;
  /** Checks whether a file is part of a Kustomize tree, but not of any chosen build. */
  readonly isUnused: (path: string, facts: readonly Fact[]) => boolean;
}

/** @param isExcluded Checks a Kustomization's path and the settings that it deploys. */
export function chooseBuilds(
  root: string,
  files: readonly string[],
  isExcluded: (path: string, facts: readonly Fact[]) => boolean,
): BuildChoice {
  const read = createBuildReader();
  const all = files.filter(isKustomization).map((file) => read(resolve(root, file)));
  const candidates = all.filter(({ path, facts }) => !isExcluded(relative(root, path).split(sep).join("/"), facts));
  const roots = listTopBuilds(candidates).filter(({ isComponent }) => !isComponent);
  const isDeployed = (file: string): boolean => roots.some((build) => build.files.has(resolve(root, file)));
  return {
    isDeployed,
    isRoot: (file) => roots.some(({ path, facts }) => path === resolve(root, file) && facts.length > 0),
    isPatch: (file) =>
      all.some(({ patchFiles, facts }) => patchFiles.has(resolve(root, file)) && !facts.every(isOverride)),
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
