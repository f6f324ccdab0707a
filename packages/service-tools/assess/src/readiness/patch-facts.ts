/** Finds the settings that a patch may add or remove, without applying it. */
import type { Data } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";
import type { Fact } from "./fact.ts";
import { precedences, settingKinds } from "./fact.ts";
import { isKubernetesLimit } from "./setting-values.ts";

export const kustomizeHint = "list the output of kustomize build instead";

/** A possible change to a setting. */
export type Change = Pick<
  Fact,
  | "kind"
  | "mayRemove"
  | "containers"
  | "fields"
  | "onlyReconfigures"
  | "precedence"
  | "workloadKind"
  | "namespace"
  | "isForChart"
>;

export const anyChange: readonly Change[] = settingKinds.map((kind) => ({ kind, mayRemove: true }));

/** @param service The workload that may change, or an empty string if it could be any. */
export const toPatchFacts = (
  changes: readonly Change[],
  service: string,
  location: Fact["location"],
  value = `a patch may change that; ${kustomizeHint}`,
): readonly Fact[] =>
  changes.map((change) => ({
    ...change,
    service,
    ...(service === "" && { appliesTo: () => true }),
    value,
    location,
    isPatch: true,
  }));

const pod = ["spec", "template", "spec"];
const container = [...pod, "containers", "*"];
const initContainer = [...pod, "initContainers", "*"];
const memoryLimit = ["resources", "limits", "memory"];

/** `isOptional`: a patch that replaces the pod can omit this field. */
const settingPaths: readonly (Change & { readonly path: readonly string[]; readonly isOptional?: true })[] = [
  { kind: "probe", path: [...container, "readinessProbe"] },
  { kind: "limit", path: [...container, ...memoryLimit] },
  { kind: "limit", path: [...initContainer, ...memoryLimit], isOptional: true, fields: ["initContainers"] },
  { kind: "limit", path: [...pod, ...memoryLimit], isOptional: true },
  { kind: "copies", path: ["spec", "replicas"], precedence: precedences.patch },
  { kind: "copies", path: ["spec", "minReplicas"] },
  { kind: "copies", path: ["spec", "scaleTargetRef", "name"] },
];

/** Lists the values that a patch writes at a path, with null for a deletion. A replacement deletes what it omits. */
export function listWrites(value: unknown, [key, ...rest]: readonly string[], replaces: boolean): readonly unknown[] {
  const directive = asData(value)["$patch"];
  if (value === undefined) return replaces ? [null] : [];
  if (value === null || directive === "delete") return [null];
  if (key === undefined) return [value];
  const children = key === "*" ? asList(value) : [asData(value)[key]];
  return children.flatMap((child) => listWrites(child, rest, replaces || directive === "replace"));
}

const routingPaths = [
  ["spec", "selector"],
  ["spec", "ports"],
  ["spec", "template", "metadata", "labels"],
];

const rolePaths = [
  ...["command", "args", "env", "envFrom", "volumeMounts", "workingDir"].map((key) => [...container, key]),
  [...pod, "volumes"],
];

/** Whether a JSON Patch operation's keys are the start of a path, in which "*" stands for any item of a list. */
const leadsTo = (keys: readonly string[], path: readonly string[]): boolean =>
  keys.every((key, index) => path[index] === key || path[index] === "*");

function mayWrite(patch: Data, paths: readonly (readonly string[])[]): boolean {
  if (patch["op"] === "test") return false;
  if (patch["op"] === "move") return [patch["from"], patch["path"]].some((path) => mayWrite({ path }, paths));
  const isOperation = typeof patch["path"] === "string";
  const keys = asText(patch["path"]).split("/").filter(Boolean);
  return paths.some(
    (path) =>
      leadsTo(keys.slice(0, path.length), path) &&
      listWrites(isOperation ? patch["value"] : patch, path.slice(keys.length), isOperation).length > 0,
  );
}

/** Lists a patch's changes to which pods a Service sends requests to, or to what those pods run. */
export function listSelectorChanges(patch: Data): readonly Change[] {
  if (mayWrite(patch, routingPaths)) return [{ kind: "selector" }];
  return mayWrite(patch, rolePaths) ? [{ kind: "selector", onlyReconfigures: true }] : [];
}

/** Whether an init container is a native sidecar, which keeps running. */
export const isSidecar = ({ restartPolicy }: Data): boolean => restartPolicy === "Always";

/** Lists the long-running containers that a patch may add without a memory limit. */
function listUnlimitedContainers(patch: Data, keys: readonly string[]): readonly string[] {
  const listAt = (path: readonly string[]): readonly Data[] =>
    leadsTo(keys, path)
      ? listWrites(keys.length > 0 ? patch["value"] : patch, path.slice(keys.length), false).map(asData)
      : [];
  const becomesSidecar = keys.at(-1) === "restartPolicy" && keys.includes("initContainers");
  const containers = [
    ...listAt(container).filter(({ image }) => image !== undefined),
    ...listAt(initContainer).filter(isSidecar),
    ...(becomesSidecar && patch["value"] === "Always" ? [{} as Data] : []),
  ];
  return containers
    .filter((item) => !listWrites(item, memoryLimit, false).some(isKubernetesLimit))
    .map(({ name }) => asText(name));
}

/** Lists the changes from one JSON Patch operation or one strategic merge patch. */
export function listChanges(patch: Data): readonly Change[] {
  if (patch["op"] === "test") return [];
  if (patch["op"] === "move") return [patch["from"], patch["path"]].flatMap((path) => listChanges({ path }));
  const isOperation = typeof patch["path"] === "string";
  const keys = asText(patch["path"]).split("/").filter(Boolean);
  const changes = settingPaths.flatMap(({ path, isOptional, ...change }): readonly Change[] => {
    if (!leadsTo(keys, path)) return [];
    // Appending a container leaves the others' probes alone, and a merge patch often restates its autoscaler's target.
    if ((change.kind === "probe" && keys.includes("-")) || (!isOperation && path.includes("scaleTargetRef"))) return [];
    const written = isOperation ? patch["value"] : patch;
    const toPart = path.slice(keys.length, pod.length + 1);
    const omitsOptionalPart =
      isOptional === true && toPart.length > 0 && listWrites(written, toPart, false).length === 0;
    if (omitsOptionalPart) return [];
    const writes = listWrites(written, path.slice(keys.length), isOperation);
    const isUnmet = (value: unknown): boolean =>
      change.kind === "copies"
        ? !(Number(value) > 1)
        : value === null || (change.kind === "limit" && !isKubernetesLimit(value));
    return writes.length === 0 ? [] : [{ ...change, mayRemove: writes.some(isUnmet) }];
  });
  const containers = listUnlimitedContainers(patch, keys);
  return containers.length === 0 ? changes : [...changes, { kind: "limit", mayRemove: true, containers }];
}
