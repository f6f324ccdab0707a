import { runsScript } from "@fieldbook/schema/internal";
import type { Fact, DocumentFacts } from "./fact.ts";
import { distances, precedences, settingKinds } from "./fact.ts";
import { isComposeDataStore, storesData } from "./data-stores.ts";
import { isUnlimited, listChanges, listWrites, readWithDefault, toPatchFacts } from "./patch-facts.ts";
import { extractSelectorFacts, readRoutingInfo } from "./peers.ts";
import type { Trait } from "./item.ts";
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

function hasMemoryLimit({ resources }: Data): boolean {
  const { memory } = asData(asData(resources)["limits"]);
  return isSet(memory) && !isUnlimited(memory);
}

/** A limit on the whole pod covers every container. Otherwise, init containers and native sidecars need one too. */
function extractLimitFact(pod: Data): FactSubject {
  const containers = [...asList(pod["containers"]), ...asList(pod["initContainers"])].map(asData);
  const unlimited = hasMemoryLimit(pod) ? undefined : containers.find((container) => !hasMemoryLimit(container));
  return {
    kind: "limit",
    containers: containers.map(({ name }) => asText(name)),
    isMet: unlimited === undefined,
    value:
      unlimited === undefined ? "it has a memory limit" : `container ${asText(unlimited["name"])} has no memory limit`,
  };
}

/** Reads a pod template's probes and limits. */
function extractPodFacts(spec: Data): readonly FactSubject[] {
  const pod = asData(asData(spec["template"])["spec"]);
  const containers = asList(pod["containers"]).map(asData);
  if (containers.length === 0) return [];
  const exposesPort = containers.some(({ ports }) => asList(ports).length > 0);
  const hasProbe = ({ readinessProbe }: Data): boolean => isSet(readinessProbe);
  const hasAnyProbe = containers.some(hasProbe);
  // A sidecar's probe says nothing about the container that serves requests.
  const main = containers.find(({ ports }) => asList(ports).length > 0) ?? containers[0]!;
  const noProbeText = exposesPort
    ? "no container has a readiness probe"
    : "it has no readiness probe and exposes no port";
  return [
    hasAnyProbe && !hasProbe(main)
      ? {
          kind: "probe",
          mayBeUnmet: true,
          value: `container ${asText(main["name"])} has no readiness probe, but another one does`,
        }
      : {
          kind: "probe",
          isMet: hasAnyProbe || (exposesPort ? false : undefined),
          value: hasAnyProbe ? "it has a readiness probe" : noProbeText,
        },
    extractLimitFact(pod),
  ];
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
function extractClusterFacts(kind: string, data: Data, locate: Locate, isResource: boolean): readonly Fact[] {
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
  if (kind === "Ingress") return extractIngressFacts(spec, location);
  if (kind === "Service") return extractSelectorFacts(resourceName, spec, location);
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
  const isComplete = isResource || isFullManifest(data);
  const pod = isComplete && { routing: readRoutingInfo(asData(spec["template"])) };
  const replicaFacts =
    kind === "DaemonSet" ? [] : extractReplicaFacts(spec, isComplete).map((fact) => ({ ...fact, ...pod }));
  const allFacts = buildServiceFacts(names, [...(isComplete ? extractPodFacts(spec) : []), ...replicaFacts]);
  return [
    component,
    ...(storesData(kind, service, spec) ? [createTraitFact(service, "data", location)] : []),
    ...allFacts,
    ...(isComplete ? [] : toPatchFacts(listChanges(data), resourceName, location)),
  ].map((fact) => ({ ...fact, workloadKind: kind }));
}

const createTraitFact = (service: string, value: Trait, location: Fact["location"]): Fact => ({
  kind: "trait",
  service,
  value,
  location,
});

/** A service behind a TLS ingress has a certificate. */
function extractIngressFacts(spec: Data, location: Fact["location"]): readonly Fact[] {
  if (asList(spec["tls"]).length === 0) return [];
  return asList(spec["rules"])
    .flatMap((rule) => asList(asData(asData(rule)["http"])["paths"]))
    .map((path) => asData(asData(path)["backend"]))
    .map((backend) => asText(asData(backend["service"])["name"] ?? backend["serviceName"]))
    .map((service) => createTraitFact(service, "certificates", location));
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
  return isDeleted || readWithDefault(disable) === "true" || asList(test)[0] === "NONE";
}

/** Lists the settings that an entry in a Compose override file may take away from its base file. */
function listComposeRemovals(entry: unknown): readonly FactSubject[] {
  const listAt = (...paths: string[]) => paths.flatMap((path) => listWrites(entry, path.split("."), false));
  const limits = listAt("mem_limit", "deploy.resources.limits.memory");
  const isRemoved = {
    probe: mayRemoveHealthCheck(entry),
    limit: limits.some((limit) => limit === null || isUnlimited(limit)),
    // A variable, such as ${N:-1}, isn't a number.
    copies: listAt("scale", "deploy.replicas").some((count) => !(Number(count) > 1)),
  };
  return settingKinds
    .filter((kind) => isRemoved[kind])
    .map((kind) => ({ kind, isMet: false, value: "a Compose override may leave it without that" }));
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
    const limit = data["mem_limit"] ?? asData(asData(asData(data["deploy"])["resources"])["limits"])["memory"];
    const hasLimit = isSet(limit) && !isUnlimited(limit);
    const check = asData(data["healthcheck"]);
    const hasHealthCheck = Object.keys(check).length > 0 && !mayRemoveHealthCheck(config);
    const exposesPort = asList(data["ports"]).length + asList(data["expose"]).length > 0;
    const replicaCount = asData(data["deploy"])["replicas"];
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
      ...(isComposeDataStore(service, data) ? [{ kind: "trait", value: "data" } as const] : []),
      ...(hasHealthCheck ? [{ kind: "probe", isMet: true, value: "it has a health check" } as const] : []),
      ...(hasLimit ? [{ kind: "limit", isMet: true, value: "it has a memory limit" } as const] : []),
      ...(typeof replicaCount === "number" ? [createReplicasFact(replicaCount)] : []),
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
  /^(?:Deployment|StatefulSet|DaemonSet|Rollout|Ingress|HorizontalPodAutoscaler|PodDisruptionBudget|CronJob|ScheduledBackup|Schedule|ReplicationSource|Service|ServiceAccount|Secret|Namespace|NetworkPolicy|Job|PersistentVolumeClaim|CustomResourceDefinition|ServiceMonitor|PodMonitor|(?:Cluster)?Role(?:Binding)?)$/;

/** Reads Kubernetes manifests and Compose files. */
export function extractWorkloadFacts(data: Data, locate: Locate, isResource: boolean): DocumentFacts {
  const kind = asText(data["kind"]);
  if (kind === "") {
    const services = asData(data["services"]);
    // A file with only overrides can't be recognized as Compose for certain, so it can't make an item pass.
    const facts = isCompose(services)
      ? extractComposeFacts(services, locate)
      : Object.entries(services).flatMap(([name, entry]) => toComposeFacts(listComposeRemovals(entry), name, locate));
    return { facts, coveredKinds: [] };
  }
  if ((kind === "Kustomization" || kind === "Component") && data["spec"] === undefined) {
    // `readBuild` follows its references.
    const isApplied = ["patches", "patchesJson6902", "helmCharts"].every((key) => data[key] === undefined);
    return {
      facts: [],
      coveredKinds: [],
      skipped: isApplied ? undefined : "has Kustomize patches or charts, which aren't applied",
    };
  }
  const isKnative = asText(data["apiVersion"]).startsWith("serving.knative.dev/");
  const isIgnored = isKnative || !knownKinds.test(kind);
  return {
    facts: extractClusterFacts(kind, data, locate, isResource),
    coveredKinds: workloads.has(kind) ? ["component"] : [],
    skipped: isIgnored ? `has ${isKnative ? "Knative " : ""}${kind} objects, which aren't read` : undefined,
  };
}
