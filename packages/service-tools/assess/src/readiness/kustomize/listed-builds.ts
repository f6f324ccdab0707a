/** Replaces the listed files that are part of a Kustomization with its output. */
import { dirname, join, relative } from "node:path";
import type { Fact } from "../fact.ts";
import { isOverride, isSetting } from "../fact.ts";
import type { FileFacts } from "../facts.ts";
import { kustomizeHint } from "../patch-facts.ts";
import { isSelector } from "../peers.ts";
import { toPossibleOverride } from "../workloads.ts";
import type { Build } from "./builds.ts";
import {
  createBuildReader,
  findKustomization,
  isKustomization,
  listTopBuilds,
  renderBuild,
  toRealPath,
} from "./builds.ts";

export interface ListedFile extends FileFacts {
  readonly file: string;
  /** Whether its facts are a Kustomization's output. */
  readonly isBuild?: boolean;
  /** Whether it's only read as a part of a Kustomization. */
  readonly isInBuild?: boolean;
}

/** Finds the closest Kustomization above a file, if it may include the file. */
export function findOwner(file: string, read = createBuildReader()): Build | undefined {
  const path = toRealPath(file);
  if (isKustomization(path)) return read(path);
  for (let dir = dirname(path); ; dir = dirname(dir)) {
    const found = findKustomization(dir);
    const build = found === undefined ? undefined : read(found);
    if (build !== undefined) return build.files.has(path) || !build.isParsed ? build : undefined;
    if (dir === dirname(dir)) return undefined;
  }
}

const unusedReason = `no listed Kustomization uses its component; ${kustomizeHint}`;

function toUnused(fact: Fact): readonly Fact[] {
  if (isSelector(fact)) return [];
  if (isOverride(fact)) return [toPossibleOverride(fact)];
  if (!isSetting(fact) && fact.kind !== "backup") return [{ ...fact, caveat: unusedReason }];
  return [fact.isMet === undefined ? fact : { ...fact, isMet: undefined, value: unusedReason }];
}

/** Builds the outermost Kustomizations that are listed, or that may change a listed manifest. */
export function applyBuilds(listed: readonly ListedFile[]): {
  readonly files: readonly ListedFile[];
  readonly builds: readonly Build[];
} {
  const read = createBuildReader();
  const labels = new Map<Build, string>();
  const ownerPaths = new Map<string, string>();
  for (const { file, facts, coveredKinds } of listed) {
    const owner = findOwner(file, read);
    const isManifest = facts.some(isSetting) || coveredKinds.has("component");
    if (owner === undefined || !(owner.isComponent || isKustomization(file) || isManifest)) continue;
    labels.set(owner, join(dirname(file), relative(dirname(toRealPath(file)), owner.path)));
    ownerPaths.set(file, owner.path);
  }
  const builds = listTopBuilds([...labels.keys()]);
  const roots = builds.filter(({ isComponent }) => !isComponent);
  const outputs = roots.map((build): ListedFile => {
    const file = labels.get(build)!;
    const { facts, ...rendered } = renderBuild(build, file);
    return { ...rendered, file, isBuild: true, facts: facts.map((fact) => ({ ...fact, build: build.path })) };
  });
  const others = listed.flatMap((entry): readonly ListedFile[] => {
    const path = toRealPath(entry.file);
    if (roots.some((build) => build.path === path)) return [];
    const owners = builds.filter(({ files }) => files.has(ownerPaths.get(entry.file) ?? path));
    if (owners.length === 0) return [entry];
    const isUnused = owners.every(({ isComponent }) => isComponent);
    if (isUnused && !isKustomization(path)) return [{ ...entry, facts: entry.facts.flatMap(toUnused) }];
    if (owners.some(({ dataFiles }) => dataFiles.has(path))) return [entry];
    return [{ file: entry.file, facts: [], coveredKinds: new Set(), skipped: [], isInBuild: true }];
  });
  return { files: [...others, ...outputs], builds };
}
