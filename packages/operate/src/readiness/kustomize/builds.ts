/** Follows a Kustomization's references, to find out which files it deploys. */
import { UserError } from "@fieldbook/kernel";
import { decodeInput } from "@fieldbook/schema/internal";
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Data, YamlDocument } from "../../input/yaml-documents.ts";
import { asData, asList, asText, readDocuments } from "../../input/yaml-documents.ts";
import type { Fact } from "../fact.ts";
import { isOverride, isSetting, precedences } from "../fact.ts";
import { extractObjectFacts } from "../object-facts.ts";
import type { Change } from "../patch-facts.ts";
import { anyChange, kustomizeHint, toPatchFacts } from "../patch-facts.ts";
import { isSelector } from "../peers.ts";
import { mayShareWorkload } from "../workloads.ts";
import { readPatches } from "./read-patches.ts";

/** A Kustomization and everything that it includes. Paths are absolute. */
export interface Build {
  readonly path: string;
  /** A component is only deployed as part of another build. */
  readonly isComponent: boolean;
  readonly files: ReadonlySet<string>;
  readonly patchFiles: ReadonlySet<string>;
  /** The probes, limits, and replica counts in those files. */
  readonly facts: readonly Fact[];
  /** The Services in those files, and the patches that may change which pods they select. */
  readonly selectors: readonly Fact[];
}

const fileNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const maxBytes = 10_000_000;

export const isKustomization = (path: string): boolean => fileNames.includes(basename(path));

export const findKustomization = (dir: string): string | undefined =>
  fileNames.map((name) => join(dir, name)).find((path) => existsSync(path));

/** Returns the builds that no other build includes. */
export const listTopBuilds = (builds: readonly Build[]): readonly Build[] =>
  [...new Set(builds)].filter(
    (build) => !builds.some((other) => other.files.has(build.path) && !build.files.has(other.path)),
  );

/** Returns undefined for a remote, missing, or invalid file, which makes the settings that it could change unknown. */
function loadFile(path: string): readonly YamlDocument[] | undefined {
  if (!existsSync(path) || !statSync(path).isFile() || statSync(path).size > maxBytes) return undefined;
  try {
    return readDocuments(decodeInput(readFileSync(path), path), path);
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

/** Narrows patches to a build's own workloads, whose names may have gained a prefix or suffix. */
function narrowPatches(patches: readonly Fact[], resources: readonly Fact[]): readonly Fact[] {
  const manifests = resources.filter((fact) => !isOverride(fact));
  // With a remote base, only the patches name its workloads.
  const names = new Set(
    (manifests.length > 0 ? manifests : patches).map(({ workload, service }) => workload ?? service).filter(Boolean),
  );
  const autoscalers = resources.filter(({ precedence }) => precedence === precedences.autoscaler);
  const listTargets = (patch: Fact): readonly Fact[] => manifests.filter((fact) => mayShareWorkload(fact, patch));
  const isScaled = (patch: Fact): boolean =>
    [patch, ...listTargets(patch)].every((target) => autoscalers.some((fact) => mayShareWorkload(fact, target)));
  return patches
    .flatMap((patch) => {
      if (manifests.length > 0 ? listTargets(patch).length > 0 : names.has(patch.service)) return [patch];
      const candidates = [...names].filter((name) => patch.service === "" || patch.service.includes(name));
      const { kind, containers, fields, onlyReconfigures, precedence, workloadKind } = patch;
      const mayRemove = patch.mayRemove ?? patch.isMet === false;
      const change = { kind, containers, fields, onlyReconfigures, precedence, workloadKind, mayRemove };
      const value = patch.isPatch === true ? patch.value : undefined;
      const guesses = candidates.flatMap((name) => toPatchFacts([change], name, patch.location, value));
      return patch.service === "" ? guesses : [patch, ...guesses];
    })
    .filter((patch) => patch.precedence !== precedences.patch || !isScaled(patch));
}

/** An unread resource may be a `LimitRange` or an autoscaler. */
const resourceChanges: readonly Change[] = [{ kind: "limit" }, { kind: "copies", mayRemove: true }];

/** Applies a Kustomization's name prefix and suffix, and its namespace, which replaces its objects' own. */
function rename(facts: readonly Fact[], { namespace, namePrefix, nameSuffix }: Data): readonly Fact[] {
  if ((namespace ?? namePrefix ?? nameSuffix) === undefined) return facts;
  return facts.map((fact) => ({
    ...fact,
    namespace: asText(namespace) || fact.namespace,
    namePrefix: asText(namePrefix) + (fact.namePrefix ?? ""),
    nameSuffix: (fact.nameSuffix ?? "") + asText(nameSuffix),
  }));
}

/** Applies the labels that a Kustomization adds to both pods and Services' selectors. */
function addLabels(facts: readonly Fact[], { commonLabels, labels }: Data): readonly Fact[] {
  const pairs = asList(labels)
    .map(asData)
    .filter(({ includeSelectors }) => includeSelectors === true);
  const added = [commonLabels, ...pairs.map((entry) => entry["pairs"])].flatMap((map) => Object.entries(asData(map)));
  if (added.length === 0) return facts;
  return facts.map((fact) => {
    const { routing } = fact;
    if (routing === undefined) return fact;
    return {
      ...fact,
      routing: { ...routing, labels: { ...routing.labels, ...Object.fromEntries(added) } },
    };
  });
}

function readBuild(path: string, readIncluded: (path: string) => Build): Build {
  const [document] = loadFile(path) ?? [];
  const { data, locate }: YamlDocument = document ?? { data: {}, locate: () => ({ path, line: 1 }) };
  const files = new Set([resolve(path)]);
  const patchFiles = new Set<string>();
  const resources: Fact[] = [];
  const ownPatches = readPatches(data, locate, (file) => {
    patchFiles.add(resolve(dirname(path), file));
    return loadFile(join(dirname(path), file));
  });
  const selectors = ownPatches.filter(isSelector);
  const patches = ownPatches.filter((fact) => !isSelector(fact));
  const addUnread = (changes: readonly Change[], location: Fact["location"]): void =>
    void patches.push(
      ...toPatchFacts(changes, "", location, `part of its Kustomization wasn't read; ${kustomizeHint}`),
    );
  if (document === undefined) addUnread(anyChange, locate([]));
  for (const key of ["resources", "bases", "components"]) {
    for (const [index, entry] of asList(data[key]).entries()) {
      const file = join(dirname(path), asText(entry));
      const nested = findKustomization(file);
      if (nested === undefined) {
        const documents = loadFile(file);
        files.add(resolve(file));
        if (documents === undefined)
          addUnread(key === "components" ? anyChange : resourceChanges, locate([key, index]));
        const found = documents?.flatMap((item) => extractObjectFacts(item.data, item.locate, true).facts) ?? [];
        resources.push(...found.filter(isSetting));
        selectors.push(...found.filter(isSelector));
        continue;
      }
      const build = readIncluded(nested);
      for (const name of build.files) files.add(name);
      for (const name of build.patchFiles) patchFiles.add(name);
      selectors.push(...build.selectors);
      for (const fact of build.facts)
        (build.isComponent && (fact.isPatch ?? fact.precedence === precedences.patch) ? patches : resources).push(fact);
    }
  }
  const isComponent = data["kind"] === "Component";
  // Without resources, nothing shows which workloads its patches are for.
  const facts = [
    ...new Set([...resources, ...(isComponent || files.size === 1 ? patches : narrowPatches(patches, resources))]),
  ];
  const transform = (given: readonly Fact[]): readonly Fact[] => addLabels(rename(given, data), data);
  return {
    path: resolve(path),
    isComponent,
    files: new Set([...files, ...patchFiles]),
    patchFiles,
    facts: transform(facts),
    selectors: transform([...new Set(selectors)]),
  };
}

/** Creates a function that reads each Kustomization once. */
export function createBuildReader(): (path: string) => Build {
  const builds = new Map<string, Build>();
  const read = (path: string): Build => {
    const key = resolve(path);
    if (!builds.has(key)) {
      // A Kustomization that includes itself finds this placeholder.
      builds.set(key, {
        path: key,
        isComponent: false,
        files: new Set([key]),
        patchFiles: new Set(),
        facts: [],
        selectors: [],
      });
      builds.set(key, readBuild(path, read));
    }
    return builds.get(key)!;
  };
  return read;
}
