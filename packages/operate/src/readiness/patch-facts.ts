/** Finds the settings that a patch may add or remove, without applying it. */
import type { Data } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";
import type { Fact } from "./fact.ts";
import { precedences, settingKinds } from "./fact.ts";

export const kustomizeHint = "list the output of kustomize build instead";

/** A possible change to a setting. */
export type Change = Pick<
  Fact,
  "kind" | "mayRemove" | "containers" | "precedence" | "workloadKind" | "namespace" | "isForChart"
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
  { kind: "limit", path: [...initContainer, ...memoryLimit], isOptional: true },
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

/** Whether a patch may change which pods a Service sends requests to. */
export function mayReroute(patch: Data): boolean {
  if (patch["op"] === "test") return false;
  if (patch["op"] === "move") return [patch["from"], patch["path"]].some((path) => mayReroute({ path }));
  const isOperation = typeof patch["path"] === "string";
  const keys = asText(patch["path"]).split("/").filter(Boolean);
  return routingPaths.some(
    (path) =>
      keys.slice(0, path.length).every((key, index) => path[index] === key) &&
      listWrites(isOperation ? patch["value"] : patch, path.slice(keys.length), isOperation).length > 0,
  );
}

/** Returns a value as text. A Compose variable with a default, such as `${MEM:-1g}`, counts as that default. */
export const readWithDefault = (value: unknown): string =>
  typeof value === "number" || typeof value === "boolean"
    ? String(value)
    : asText(value).replace(/^\$\{\w+:?-(.*)\}$/, "$1");

/** Whether a memory limit means no limit: zero in any unit, or Docker's -1. */
export const isUnlimited = (value: unknown): boolean => Number.parseFloat(readWithDefault(value)) <= 0;

/** Lists the changes from one JSON Patch operation or one strategic merge patch. */
export function listChanges(patch: Data): readonly Change[] {
  if (patch["op"] === "test") return [];
  if (patch["op"] === "move") return [patch["from"], patch["path"]].flatMap((path) => listChanges({ path }));
  const isOperation = typeof patch["path"] === "string";
  const keys = asText(patch["path"]).split("/").filter(Boolean);
  const changes = settingPaths.flatMap(({ path, isOptional, ...change }): readonly Change[] => {
    if (!keys.every((key, index) => path[index] === key || path[index] === "*")) return [];
    // Appending a container leaves the others' probes alone, and a merge patch often restates its autoscaler's target.
    if ((change.kind === "probe" && keys.includes("-")) || (!isOperation && path.includes("scaleTargetRef"))) return [];
    const written = isOperation ? patch["value"] : patch;
    const toPart = path.slice(keys.length, pod.length + 1);
    const omitsOptionalPart =
      isOptional === true && toPart.length > 0 && listWrites(written, toPart, false).length === 0;
    if (omitsOptionalPart) return [];
    const writes = listWrites(written, path.slice(keys.length), isOperation);
    const isUnmet = (value: unknown): boolean =>
      change.kind === "copies" ? !(Number(value) > 1) : value === null || isUnlimited(value);
    return writes.length === 0 ? [] : [{ ...change, mayRemove: writes.some(isUnmet) }];
  });
  const containers = [container, initContainer]
    .flatMap((path) => listWrites(patch, path, false))
    .map(asData)
    .filter((item) => item["image"] !== undefined && listWrites(item, memoryLimit, false).length === 0)
    .map(({ name }) => asText(name));
  return containers.length === 0 ? changes : [...changes, { kind: "limit", mayRemove: true, containers }];
}
