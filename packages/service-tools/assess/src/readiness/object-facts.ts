/** Reads a Kubernetes object, including the changes that it may make to other objects' settings. */
import { FileError } from "@fieldbook/kernel";
import { posix } from "node:path";
import type { Data, Locate } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";
import type { DocumentFacts, Fact } from "./fact.ts";
import { isSetting } from "./fact.ts";
import { readPatches } from "./deployer-patches.ts";
import type { Change } from "./patch-facts.ts";
import { anyChange, toPatchFacts } from "./patch-facts.ts";
import { extractWorkloadFacts } from "./workload-facts.ts";

function isCircular(value: unknown, parents: readonly unknown[] = []): boolean {
  if (typeof value !== "object" || value === null) return false;
  const path = [...parents, value];
  return parents.includes(value) || Object.values(value).some((child) => isCircular(child, path));
}

/** Lists every map in a value, at any depth. */
function listMaps(value: unknown): readonly Data[] {
  if (typeof value !== "object" || value === null) return [];
  return [...(Array.isArray(value) ? [] : [asData(value)]), ...Object.values(value).flatMap(listMaps)];
}

/** Reads the patches and chart values that a controller applies, as in a Flux or Argo CD resource. */
function listDeployerFacts(data: Data, location: Fact["location"]): readonly Fact[] {
  const maps = listMaps(data["spec"]);
  const patches = maps
    .flatMap((map) => readPatches(map, location))
    .flatMap((fact) =>
      fact.isPatch === true
        ? // The deployer may move its workloads to another namespace.
          { ...fact, namespace: undefined }
        : toPatchFacts([{ kind: "copies", mayRemove: fact.isMet === false }], fact.service, location),
    );
  const hasValues = maps.some((map) => Object.keys(map).some((key) => /^(?:helm|values|values?[A-Z]\w+)$/.test(key)));
  const charts = maps.map(({ chart, path, helm }) => posix.basename(asText(chart ?? (helm === undefined ? "" : path))));
  const changes = anyChange.map((change) => ({ ...change, isForChart: true }));
  const reason = "its release's values may change that; list the output of helm template instead";
  return [
    ...patches,
    ...charts.flatMap((chart) => (hasValues && chart !== "" ? toPatchFacts(changes, chart, location, reason) : [])),
  ];
}

/** Lists the settings that the cluster may fill in when it admits a pod. */
function listAdmissionChanges(data: Data): readonly Change[] {
  const maps = listMaps(data);
  // A maximum is also the default limit.
  if (data["kind"] === "LimitRange")
    return maps.some((map) => (asData(map["default"])["memory"] ?? asData(map["max"])["memory"]) !== undefined)
      ? [{ kind: "limit" }]
      : [];
  const isMutating = [data["kind"], data["apiVersion"], ...maps.flatMap((map) => Object.keys(map))].some((text) =>
    /^mutat/i.test(asText(text)),
  );
  if (!isMutating) return [];
  const text = JSON.stringify(data);
  // A webhook's logic isn't in its manifest.
  const isOpaque =
    data["webhooks"] !== undefined &&
    maps.some(({ resources }) => asList(resources).some((name) => name === "pods" || name === "*"));
  return [
    ...(isOpaque || text.includes("readinessProbe") ? [{ kind: "probe" } as const] : []),
    ...(isOpaque || text.includes("limits") ? [{ kind: "limit" } as const] : []),
    ...(text.includes("replicas") ? [{ kind: "copies", mayRemove: true } as const] : []),
  ];
}

function listIndirectFacts(data: Data, location: Fact["location"]): readonly Fact[] {
  const { scaleTargetRef, minReplicas, minReplicaCount, idleReplicaCount } = asData(data["spec"]);
  const reason = `the ${asText(data["kind"])} may change that; set it in the manifest, or record a sign-off`;
  if (scaleTargetRef === undefined)
    return [...toPatchFacts(listAdmissionChanges(data), "", location, reason), ...listDeployerFacts(data, location)];
  const mayRemove = !(Number(idleReplicaCount ?? minReplicaCount ?? minReplicas) > 1);
  const scales = `the ${asText(data["kind"])} scales it; check its minimum, and record a sign-off`;
  const { kind, name } = asData(scaleTargetRef);
  return toPatchFacts(
    [{ kind: "copies", mayRemove, workloadKind: asText(kind) || undefined }],
    asText(name),
    location,
    scales,
  );
}

export function extractObjectFacts(data: Data, locate: Locate): DocumentFacts {
  if (isCircular(data)) throw new FileError(locate([]), "A YAML alias is inside its own anchor.", "Remove the alias.");
  const direct = extractWorkloadFacts(data, locate);
  const isUnread =
    direct.skipped !== undefined || (data["kind"] === "HorizontalPodAutoscaler" && direct.facts.length === 0);
  const indirect = isUnread ? listIndirectFacts(data, locate(["kind"])) : [];
  // A deployer, such as an Argo CD Application, can be in a different namespace from its workloads.
  const isDeployer = isUnread && data["kind"] !== "LimitRange" && asData(data["spec"])["scaleTargetRef"] === undefined;
  const namespace = isDeployer ? "" : asText(asData(data["metadata"])["namespace"]);
  const facts = [...direct.facts, ...indirect].map((fact) =>
    (isSetting(fact) || fact.kind === "component" || fact.kind === "selector") && namespace !== ""
      ? { ...fact, namespace }
      : fact,
  );
  return { ...direct, facts };
}
