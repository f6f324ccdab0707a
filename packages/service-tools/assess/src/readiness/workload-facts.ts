import { identifyContainer, runsScript } from "@fieldbook/input";
import type { Fact, DocumentFacts } from "./fact.ts";
import { distances, precedences } from "./fact.ts";
import { isSidecar, listChanges, listWrites, toPatchFacts } from "./patch-facts.ts";
import { extractSelectorFacts, readRoutingInfo, stripTagAndDigest } from "./peers.ts";
import { extractClientFacts } from "./service-traffic.ts";
import { isComposeLimit, isKubernetesLimit, readWithDefaults } from "./setting-values.ts";
import type { Data, Locate } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";

/** The Kubernetes kinds that run a service. */
export const workloads = new Set(["Deployment", "StatefulSet", "DaemonSet", "Rollout"]);

/** Returns a workload's names: its own and those in its labels. */
function listNames(metadata: Data, selector: Data = {}): readonly string[] {
  const labels = { ...selector, ...asData(metadata["labels"]) };
  return [
    ...new Set([asText(labels["app.kubernetes.io/name"]), asText(metadata["name"]), asText(labels["app"])]),
  ].filter((name) => name !== "");
}

type FactSubject = Pick<
  Fact,
  | "kind"
  | "isMet"
  | "value"
  | "image"
  | "mentions"
  | "mayBeTask"
  | "mayBeUnmet"
  | "isScript"
  | "containers"
  | "fields"
  | "routing"
  | "precedence"
  | "replicas"
>;

const describeReplicas = (count: number): string => `it runs ${count === 1 ? "a single replica" : `${count} replicas`}`;

export const createReplicasFact = (count: number): FactSubject => ({
  kind: "copies",
  isMet: count > 1,
  replicas: count,
  value: describeReplicas(count),
});

const isSet = (value: unknown): boolean => value !== undefined && value !== null && value !== "";

/** A patch only has the fields it changes. A full manifest has a selector, which older APIs take from the pod's labels. */
const isFullManifest = ({ apiVersion, spec }: Data): boolean =>
  asData(spec)["selector"] !== undefined ||
  (asText(apiVersion).endsWith("/v1beta1") &&
    asData(asData(asData(spec)["template"])["metadata"])["labels"] !== undefined);

const getMemoryLimit = ({ resources }: Data): unknown => asData(asData(resources)["limits"])["memory"];
const hasMemoryLimit = (owner: Data): boolean => isKubernetesLimit(getMemoryLimit(owner));

/** A limit on the whole pod covers every container. An init container that exits can't leak, so it needs none. */
function extractLimitFact(pod: Data): FactSubject {
  const init = asList(pod["initContainers"]).map(asData);
  const running = [...asList(pod["containers"]).map(asData), ...init.filter(isSidecar)];
  const common = {
    kind: "limit",
    containers: running.map(({ name }) => asText(name)),
    fields: init.some(isSidecar) ? ["containers", "initContainers"] : ["containers"],
  } as const;
  const invalid = [pod, ...running, ...init]
    .map((owner) => readWithDefaults(getMemoryLimit(owner)))
    .find((limit) => Number.parseFloat(limit) > 0 && !isKubernetesLimit(limit));
  if (invalid !== undefined) {
    const value = `its memory limit of ${invalid} is under 1 MiB or has an invalid unit; use a unit such as Mi or Gi`;
    return { ...common, isMet: false, value };
  }
  const findUnlimited = (containers: readonly Data[]): Data | undefined =>
    hasMemoryLimit(pod) ? undefined : containers.find((container) => !hasMemoryLimit(container));
  const [unlimited, unlimitedInit] = [findUnlimited(running), findUnlimited(init)];
  if (unlimited !== undefined)
    return { ...common, isMet: false, value: `container ${asText(unlimited["name"])} has no memory limit` };
  const note = unlimitedInit === undefined ? "" : `, though init container ${asText(unlimitedInit["name"])} doesn't`;
  return { ...common, isMet: true, value: `it has a memory limit${note}` };
}

const mainContainerAnnotation = "kubectl.kubernetes.io/default-container";

type Containers = readonly [Data, ...Data[]];

const hasPorts = ({ ports }: Data): boolean => asList(ports).length > 0;

/**
 * Lists the containers that may be the application, since a sidecar's probe says nothing about it. Declaring a port is
 * optional, so the first container with a port may be a metrics exporter.
 */
function listMainCandidates(template: Data, containers: Containers, names: readonly string[]): readonly Data[] {
  const declared = asData(asData(template["metadata"])["annotations"])[mainContainerAnnotation];
  const chosen = containers.find(({ name }) => declared !== undefined && name === declared);
  if (chosen !== undefined) return [chosen];
  const sameImage = containers.filter(({ image }) => names.includes(stripTagAndDigest(image).split("/").at(-1)!));
  const named = containers.find(({ name }) => names.includes(asText(name))) ?? sameImage.find(hasPorts) ?? sameImage[0];
  // Order says nothing, so if no container has the workload's name, any that isn't a known tool could be it.
  const unidentified = containers.filter(
    ({ name, image }) => identifyContainer(asText(name), asText(image)) !== "tool",
  );
  const likely = named === undefined ? unidentified : [named];
  return [containers.find(hasPorts) ?? containers[0], ...(likely.length === 0 ? containers : likely)];
}

function extractProbeFact(template: Data, containers: Containers, names: readonly string[]): FactSubject {
  const hasProbe = ({ readinessProbe }: Data): boolean => isSet(readinessProbe);
  if (!containers.some(hasProbe)) {
    return containers.some(hasPorts)
      ? { kind: "probe", isMet: false, value: "no container has a readiness probe" }
      : { kind: "probe", value: "it has no readiness probe and exposes no port", routing: readRoutingInfo(template) };
  }
  const unprobed = listMainCandidates(template, containers, names).find((container) => !hasProbe(container));
  if (unprobed === undefined) return { kind: "probe", isMet: true, value: "it has a readiness probe" };
  const value = `container ${asText(unprobed["name"])} has no readiness probe, but another one does; if that's the application, name it in the ${mainContainerAnnotation} annotation`;
  return { kind: "probe", mayBeUnmet: true, value };
}

/** Reads a pod template's probes and limits. */
function extractPodFacts(template: Data, names: readonly string[]): readonly FactSubject[] {
  const pod = asData(template["spec"]);
  const [first, ...others] = asList(pod["containers"]).map(asData);
  return first === undefined ? [] : [extractProbeFact(template, [first, ...others], names), extractLimitFact(pod)];
}

function extractReplicaFacts({ replicas }: Data, isComplete: boolean): readonly FactSubject[] {
  if (typeof replicas === "number" && replicas !== 0)
    return [{ ...createReplicasFact(replicas), precedence: isComplete ? undefined : precedences.patch }];
  if (!isComplete) return [];
  if (replicas === undefined) return [createReplicasFact(1)];
  const unrendered = "its replica count isn't a number; list rendered manifests, such as the output of helm template";
  return [
    replicas === 0 ? { kind: "copies", replicas, value: "it's scaled to zero" } : { kind: "copies", value: unrendered },
  ];
}

/** Reads workloads, autoscalers, disruption budgets, ingresses, and backup jobs. */
function extractClusterFacts(kind: string, data: Data, locate: Locate): readonly Fact[] {
  const metadata = asData(data["metadata"]);
  const spec = asData(data["spec"]);
  const location = locate(["metadata", "name"]);
  const resourceName = asText(metadata["name"]);
  const buildServiceFacts = (names: readonly string[], facts: readonly FactSubject[]): readonly Fact[] =>
    names.flatMap((service) => {
      const match =
        service === resourceName ? { distance: distances.name } : { distance: distances.label, workload: resourceName };
      return facts.map((fact) => ({ ...fact, service, location, ...match }));
    });
  const clients = extractClientFacts(kind, resourceName, spec, location);
  if (clients.length > 0) return clients;
  if (kind === "Service") return extractSelectorFacts(metadata, spec, location);
  if (kind === "PodDisruptionBudget") {
    const { minAvailable = "some" } = spec;
    const value = `a disruption budget keeps ${String(minAvailable)} of its replicas, but no file has the replica count`;
    return buildServiceFacts(listNames(metadata, asData(asData(spec["selector"])["matchLabels"])), [
      { kind: "copies", isMet: undefined, value },
    ]);
  }
  if (kind === "HorizontalPodAutoscaler") {
    const minReplicas = spec["minReplicas"] ?? 1;
    const service = asText(asData(spec["scaleTargetRef"])["name"]);
    return typeof minReplicas === "number"
      ? [
          {
            ...createReplicasFact(minReplicas),
            service,
            location,
            distance: distances.name,
            precedence: precedences.autoscaler,
            workloadKind: asText(asData(spec["scaleTargetRef"])["kind"]) || undefined,
          },
        ]
      : [];
  }
  if (kind === "CronJob" || /^(?:ScheduledBackup|Schedule|ReplicationSource)$/.test(kind)) {
    const text = `${asText(metadata["name"])} ${asText(asData(metadata["labels"])["app.kubernetes.io/component"])}`;
    if (kind === "CronJob" && !/back-?up|dump|snapshot|restic/i.test(text)) return [];
    if (spec["suspend"] === true) return [];
    const cluster = asText(asData(spec["cluster"])["name"]);
    const value = `${asText(metadata["name"])} makes backups`;
    return buildServiceFacts(
      [...listNames(metadata), ...(cluster === "" ? [] : [cluster])],
      [{ kind: "backup", isMet: true, value }],
    );
  }
  if (!workloads.has(kind)) return [];
  const podLabels = asData(asData(spec["template"])["metadata"])["labels"];
  const names = [...new Set([...listNames(metadata), ...listNames({ labels: podLabels })])];
  const service = names[0] ?? "";
  const component: Fact = { kind: "component", service, value: "cluster", location, names, workload: resourceName };
  const isComplete = isFullManifest(data);
  const pod = isComplete && { routing: readRoutingInfo(asData(spec["template"])) };
  const replicaFacts =
    kind === "DaemonSet" ? [] : extractReplicaFacts(spec, isComplete).map((fact) => ({ ...fact, ...pod }));
  const allFacts = buildServiceFacts(names, [
    ...(isComplete ? extractPodFacts(asData(spec["template"]), names) : []),
    ...replicaFacts,
  ]);
  return [component, ...allFacts, ...(isComplete ? [] : toPatchFacts(listChanges(data), resourceName, location))].map(
    (fact) => ({ ...fact, workloadKind: kind }),
  );
}

const listMentions = ({ depends_on: dependsOn, links, environment }: Data): readonly string[] =>
  [Object.keys(asData(dependsOn)), dependsOn, links, environment, Object.values(asData(environment))]
    .flatMap(asList)
    .flatMap((setting) => asText(setting).split(/[^\w.-]+/));

/** Whether a Compose entry shows that it's a service. A build tool has an entry too, but runs one command and exits. */
const keepsRunning = (data: Data): boolean =>
  ["ports", "expose", "healthcheck", "deploy", "depends_on", "links"].some((key) => isSet(data[key])) ||
  (isSet(data["restart"]) && !["no", false].includes(data["restart"] as string)) ||
  (isSet(data["build"]) && !["command", "entrypoint", "volumes"].some((key) => isSet(data[key])));

const composeCaveat = "a Compose file may not describe production; list the production manifests, or record a sign-off";

/** Whether a Compose entry turns off its health check or deletes its test. */
function mayRemoveHealthCheck(entry: unknown): boolean {
  const { disable, test } = asData(asData(entry)["healthcheck"]);
  const isDeleted = listWrites(entry, ["healthcheck", "test"], false).includes(null);
  // Compose also reads "yes" and "on" as true, and a variable with no default could be either.
  const mayBeDisabled = !/^(?:false|no?|off|)$/i.test(readWithDefaults(disable));
  return isDeleted || mayBeDisabled || readWithDefaults([test].flat()[0]) === "NONE";
}

const limitFields = ["mem_limit", "deploy.resources.limits.memory"];
const replicaFields = ["deploy.replicas", "scale"];

/** Lists the values that a Compose entry writes to these fields, with null for a deletion. */
const listFieldWrites = (entry: unknown, fields: readonly string[]) =>
  fields.flatMap((field) => listWrites(entry, field.split("."), false).map((value) => ({ field, value })));

/** Returns NaN for a variable with no default. */
const readReplicaCount = (value: unknown): number => Number(readWithDefaults(value) || Number.NaN);

/** Lists the settings that an entry in a Compose override file may take away from its base file. */
function listComposeRemovals(entry: unknown): readonly FactSubject[] {
  const removal = { isMet: false, value: "a Compose override may leave it without that" };
  const limits = listFieldWrites(entry, limitFields);
  const counts = listFieldWrites(entry, replicaFields);
  // An entry can delete one field and set the other, which only moves the setting.
  const losesLimit = limits.length > 0 && !limits.some(({ value }) => isComposeLimit(value));
  const newCounts = counts.filter(({ value }) => value !== null);
  const losesReplicas =
    newCounts.length === 0 ? counts.length > 0 : newCounts.some(({ value }) => !(readReplicaCount(value) > 1));
  const fields = limits.every(({ value }) => value === null) ? limits.map(({ field }) => field) : undefined;
  return [
    ...(mayRemoveHealthCheck(entry) ? [{ ...removal, kind: "probe" } as const] : []),
    ...(losesLimit ? [{ ...removal, kind: "limit", fields } as const] : []),
    ...(losesReplicas ? [{ ...removal, kind: "copies" } as const] : []),
  ];
}

const toComposeFacts = (facts: readonly FactSubject[], service: string, locate: Locate): readonly Fact[] =>
  facts.map((fact) => ({
    ...fact,
    service,
    location: locate(["services", service]),
    distance: distances.compose,
    caveat: composeCaveat,
  }));

/** Reads the services in a Compose file. */
function extractComposeFacts(services: Data, locate: Locate): readonly Fact[] {
  return Object.entries(services).flatMap(([service, config]) => {
    const data = asData(config);
    const fields = listFieldWrites(data, limitFields).flatMap(({ field, value }) =>
      isComposeLimit(value) ? field : [],
    );
    const check = asData(data["healthcheck"]);
    const hasHealthCheck = Object.keys(check).length > 0 && !mayRemoveHealthCheck(config);
    const exposesPort = asList(data["ports"]).length + asList(data["expose"]).length > 0;
    const replicaCount = readReplicaCount(asData(data["deploy"])["replicas"]);
    // An override file only contains the fields it changes.
    const isComplete = data["image"] !== undefined || data["build"] !== undefined;
    const facts: readonly FactSubject[] = [
      {
        kind: "component",
        value: "Compose",
        image: asText(data["image"]),
        mentions: listMentions(data),
        mayBeTask: !keepsRunning(data),
        isScript: runsScript(data),
      },
      ...(hasHealthCheck ? [{ kind: "probe", isMet: true, value: "it has a health check" } as const] : []),
      ...(fields.length > 0 ? [{ kind: "limit", isMet: true, fields, value: "it has a memory limit" } as const] : []),
      ...(Number.isInteger(replicaCount) ? [createReplicasFact(replicaCount)] : []),
    ];
    const missing: readonly FactSubject[] = [
      {
        kind: "probe",
        isMet: exposesPort || mayRemoveHealthCheck(config) ? false : undefined,
        value: `it has no health check${exposesPort ? "" : " and exposes no port"}`,
      },
      { kind: "limit", isMet: false, value: "it has no memory limit" },
      createReplicasFact(1),
    ];
    const presentKinds = new Set(facts.map(({ kind }) => kind));
    const unmet = isComplete ? missing.filter(({ kind }) => !presentKinds.has(kind)) : listComposeRemovals(config);
    return toComposeFacts([...facts, ...unmet], service, locate);
  });
}

const isCompose = (services: unknown): boolean =>
  Object.values(asData(services))
    .map(asData)
    .some(({ image, build }) => image !== undefined || build !== undefined);

/** Kinds that are read, or that have nothing to do with any readiness item. */
const knownKinds =
  /^(?:Deployment|StatefulSet|DaemonSet|Rollout|Ingress|HTTPRoute|GRPCRoute|HorizontalPodAutoscaler|PodDisruptionBudget|CronJob|ScheduledBackup|Schedule|ReplicationSource|Service|ServiceAccount|Secret|Namespace|NetworkPolicy|Job|PersistentVolumeClaim|CustomResourceDefinition|ServiceMonitor|PodMonitor|(?:Cluster)?Role(?:Binding)?)$/;

/** Reads Kubernetes manifests and Compose files. */
export function extractWorkloadFacts(data: Data, locate: Locate): DocumentFacts {
  const kind = asText(data["kind"]);
  if (kind === "") {
    const services = asData(data["services"]);
    // A file with only overrides can't be recognized as Compose for certain, so it can't make an item pass.
    const facts = isCompose(services)
      ? extractComposeFacts(services, locate)
      : Object.entries(services).flatMap(([name, entry]) => toComposeFacts(listComposeRemovals(entry), name, locate));
    return { facts, coveredKinds: [] };
  }
  // `renderBuild` reads these.
  if ((kind === "Kustomization" || kind === "Component") && data["spec"] === undefined)
    return { facts: [], coveredKinds: [] };
  const isKnative = asText(data["apiVersion"]).startsWith("serving.knative.dev/");
  const isIgnored = isKnative || !knownKinds.test(kind);
  return {
    facts: extractClusterFacts(kind, data, locate),
    coveredKinds: workloads.has(kind) ? ["component"] : [],
    skipped: isIgnored ? `has ${isKnative ? "Knative " : ""}${kind} objects, which aren't read` : undefined,
  };
}
