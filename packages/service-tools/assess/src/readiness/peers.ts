/**
 * Finds a workload's peers: the workloads that can serve its requests, so that their replicas count as its own.
 *
 * - If a Service selects `app: shop`, then `shop` and `shop-canary` are peers, as long as both have that label and run
 *   the same application.
 * - If it selects `app: shop, color: blue`, then `shop-blue` is the live side and `shop-green` is the idle side.
 *
 * A caveat is a reason that a peer may not count, such as "they run different images."
 */
import type { Data } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";
import type { Fact, PodRouting, ServiceRouting } from "./fact.ts";
import { mayShareNamespace } from "./fact.ts";
import { kustomizeHint } from "./patch-facts.ts";
import { getsRequests, readExposure } from "./service-traffic.ts";
import { formatWorkload, getName } from "./workloads.ts";

const listPorts = (values: readonly unknown[]): readonly string[] =>
  values.filter((value) => typeof value === "number" || typeof value === "string").map(String);

export const stripTagAndDigest = (image: unknown): string => asText(image).replace(/(?::[^/:@]*)?(?:@.*)?$/, "");

/** Serializes a value so that the order of its keys doesn't matter. */
const serialize = (value: unknown): string =>
  JSON.stringify(value, (_, item: unknown) =>
    item === asData(item) ? Object.entries(asData(item)).toSorted(([a], [b]) => a.localeCompare(b)) : item,
  );

const listSorted = (values: unknown): readonly string[] => asList(values).map(serialize).toSorted();

const readCommand = ({ command, args }: Data): string => serialize([command, args].flatMap(asList));

const readConfig = ({ workingDir, env, envFrom, volumeMounts, ...container }: Data): string =>
  serialize([readCommand(container), workingDir, ...[env, envFrom, volumeMounts].map(listSorted)]);

/** Reads a pod template's labels, what its containers run, and the ports that its containers declare or probe. */
export function readRoutingInfo(template: Data): PodRouting {
  const containers = asList(asData(template["spec"])["containers"]).map(asData);
  const declared = containers
    .flatMap(({ ports }) => asList(ports).map(asData))
    .map(({ name, containerPort }) => listPorts([name, containerPort]));
  const probes = containers.flatMap(({ readinessProbe }) => Object.values(asData(readinessProbe)));
  const probedPorts = listPorts(probes.map((action) => asData(action)["port"])).flatMap(
    (port) => declared.find((aliases) => aliases.includes(port)) ?? port,
  );
  return {
    labels: asData(asData(template["metadata"])["labels"]),
    ports: [...declared.flat(), ...probedPorts],
    probedPorts,
    images: containers.map(({ image }) => stripTagAndDigest(image)).toSorted(),
    taggedImages: containers.map(({ image }) => asText(image)).toSorted(),
    commands: serialize(containers.map(readCommand).toSorted()),
    config: serialize([containers.map(readConfig).toSorted(), listSorted(asData(template["spec"])["volumes"])]),
  };
}

/** Reads a Service's selector and target ports. Without a selector, it has no pods. */
export function extractSelectorFacts(metadata: Data, spec: Data, location: Fact["location"]): readonly Fact[] {
  const labels = asData(spec["selector"]);
  if (Object.keys(labels).length === 0 || spec["type"] === "ExternalName") return [];
  const ports = listPorts(asList(spec["ports"]).map((port) => asData(port)["targetPort"] ?? asData(port)["port"]));
  const selection = { labels, ports, isHeadless: spec["clusterIP"] === "None" };
  const value = JSON.stringify(selection);
  const routing = { ...selection, exposure: readExposure(metadata, spec) };
  const name = asText(metadata["name"]);
  return [{ kind: "selector", service: "", workload: name, appliesTo: () => false, value, location, routing }];
}

/** Whether a fact is a Service, one of its clients, or a patch that may change which pods it selects. */
export const isSelector = ({ kind }: Fact): boolean => kind === "selector";

type ServiceFact = Fact & { readonly routing: ServiceRouting };
export type PodFact = Fact & { readonly routing: PodRouting };

export const isService = (fact: Fact): fact is ServiceFact =>
  fact.isPatch !== true && fact.routing !== undefined && "isHeadless" in fact.routing;

export const describesPod = (fact: Fact): fact is PodFact => fact.routing !== undefined && "images" in fact.routing;

/** Whether a fact has a workload's pod template. Each label repeats the fact, so only the one under its own name counts. */
export const hasPodTemplate = (fact: Fact): fact is PodFact =>
  fact.kind === "copies" && describesPod(fact) && fact.workload === undefined;

export const selects = (service: ServiceFact, pod: PodFact): boolean =>
  mayShareNamespace(service, pod) &&
  Object.entries(service.routing.labels).every(([key, value]) => pod.routing.labels[key] === value);

/** A workload that shares a Service with another one, or that serves while the other one is idle. */
export interface PeerCandidate {
  readonly pod: PodFact;
  /** The reason that it may not replace the other workload. Undefined if the files show that it does. */
  readonly caveat: string | undefined;
  /** Set if the files can't show whether it's a worker, which makes a canary's result unknown instead of failed. */
  readonly mayReplace?: true | undefined;
  /** Set if this is the live side of a blue-green pair, and the workload being checked is the idle side. */
  readonly isLiveSide?: true;
}

const isNumbered = (port: string): boolean => Number(port) > 0;

const mayTarget = ({ service }: Fact, target: Fact): boolean => service === "" || service === getName(target);

const mayBeRerouted = (targets: readonly Fact[], patches: readonly Fact[]): boolean =>
  patches.some((patch) => patch.onlyReconfigures !== true && targets.some((target) => mayTarget(patch, target)));

/** The Services that are deployed with a pod, their clients, and the patches that may change them or their pods. */
interface Deployed {
  readonly services: readonly ServiceFact[];
  readonly clients: readonly Fact[];
  readonly patches: readonly Fact[];
}

function findDeployedWith(pod: Fact, selectors: readonly Fact[]): Deployed {
  const inBuild = selectors.filter(({ build }) => build === undefined || build === pod.build);
  return {
    services: inBuild.filter(isService),
    clients: inBuild.filter(({ client }) => client !== undefined),
    patches: inBuild.filter(({ isPatch }) => isPatch === true),
  };
}

/** Finds a Service that sends requests to a pod that declares no port. */
export function findServiceFor(pod: PodFact, selectors: readonly Fact[]): Fact | undefined {
  const { services, clients, patches } = findDeployedWith(pod, selectors);
  return services.find(
    (service) =>
      selects(service, pod) &&
      !service.routing.isHeadless &&
      getsRequests(service, service.routing.exposure, clients) &&
      !mayBeRerouted([pod, service], patches),
  );
}

/** Explains why the files may not show which pods end up behind the same Service. */
function findDeploymentCaveat(own: PodFact, peer: PodFact, deployed: Deployed): string | undefined {
  if (own.build !== peer.build) return "they aren't in the same Kustomization, so they may run in different clusters";
  const services = deployed.services.filter((service) => selects(service, own) || selects(service, peer));
  if (mayBeRerouted([own, peer, ...services], deployed.patches))
    return `a patch may change which pods the Service selects; ${kustomizeHint}`;
  const isOneFile = own.location.path === peer.location.path;
  const isRedefined = (a: Fact): boolean =>
    services.some((b) => a !== b && formatWorkload(a) === formatWorkload(b) && (a.value !== b.value || !isOneFile));
  return services.some(isRedefined)
    ? "the Service is defined more than once; list only one cluster's files"
    : undefined;
}

/** Explains why the ports don't show that a peer serves a workload's requests. The two might share only a metrics port. */
function findPortCaveat(own: PodRouting, peer: PodRouting, targetPorts: readonly string[]): string | undefined {
  // Declaring a numbered port is optional, but a Service skips pods that lack a named one.
  const ports = targetPorts.filter((port) => isNumbered(port) || own.ports.includes(port));
  if (ports.length === 0 || !ports.every((port) => own.ports.includes(port) && peer.ports.includes(port)))
    return "they don't both declare or probe the Service's target ports";
  if (own.probedPorts.some((port) => ports.includes(port))) return undefined;
  // Any port that the Service doesn't expose could be the main one, so the peer needs it too.
  const peerHasAllPorts =
    own.ports.filter(isNumbered).every((port) => peer.ports.includes(port)) &&
    own.probedPorts.filter(isNumbered).every((port) => peer.probedPorts.includes(port));
  return peerHasAllPorts ? undefined : "only one of them declares or probes a port that the Service doesn't expose";
}

/** Explains why two workloads aren't the same application. */
function findApplicationCaveat(own: PodFact, peer: PodFact): string | undefined {
  if ([own, peer].some(({ workloadKind }) => workloadKind === "StatefulSet"))
    return "a StatefulSet's pods have their own data";
  return String(own.routing.images) === String(peer.routing.images) ? undefined : "they run different images";
}

/** Explains why one application may have two roles, as it does with `shop work` or `ROLE=worker`. */
function findConfigCaveat(own: PodFact, peer: PodFact, { patches }: Deployed): string | undefined {
  if (own.routing.config !== peer.routing.config)
    return "their commands, environment variables, or volumes differ; if it's a canary, record a sign-off";
  const isPatched = patches.some(
    (patch) => patch.onlyReconfigures === true && [own, peer].some((target) => mayTarget(patch, target)),
  );
  return isPatched ? `a patch may change what one of them runs; ${kustomizeHint}` : undefined;
}

const listTargetPorts = (services: readonly ServiceFact[]): readonly string[] =>
  services.flatMap(({ routing }) => routing.ports);

/** Explains why a peer may not handle a workload's requests, as a read replica can't handle its primary's. */
function findRoleCaveat(own: PodFact, peer: PodFact, deployed: Deployed): string | undefined {
  const services = deployed.services.filter((service) => selects(service, own));
  if (!services.every((service) => selects(service, peer))) return "another Service only selects one of them";
  if (services.every(({ routing }) => routing.isHeadless))
    return "a headless Service doesn't balance requests across them";
  return findPortCaveat(own.routing, peer.routing, listTargetPorts(services));
}

function comparePeer(own: PodFact, pod: PodFact, deployed: Deployed): PeerCandidate {
  const caveat =
    findDeploymentCaveat(own, pod, deployed) ?? findApplicationCaveat(own, pod) ?? findRoleCaveat(own, pod, deployed);
  if (caveat !== undefined) return { pod, caveat };
  const configCaveat = findConfigCaveat(own, pod, deployed);
  return { pod, caveat: configCaveat, ...(configCaveat !== undefined && { mayReplace: true }) };
}

/** Whether changing one label in a Service's selector would move its traffic to a twin, as from blue to green. */
export function couldSwitch(service: ServiceFact, live: PodFact, idle: PodFact): boolean {
  if (!selects(service, live) || !mayShareNamespace(service, idle)) return false;
  const { labels } = idle.routing;
  const different = Object.entries(service.routing.labels).filter(([key, value]) => labels[key] !== value);
  const hasOtherValue = different.length === 1 && different.every(([key]) => labels[key] !== undefined);
  const sharesLabel = Object.entries(labels).some(([key, value]) => live.routing.labels[key] === value);
  const hasSameCommands = idle.routing.commands === live.routing.commands;
  return hasOtherValue && sharesLabel && hasSameCommands && findApplicationCaveat(idle, live) === undefined;
}

/**
 * Checks whether a workload that no Service selects is the idle side of a blue-green pair. One with replicas could be
 * a worker, so it has to serve the Service's ports with the live side's config.
 */
function matchLiveSide(own: PodFact, pod: PodFact, deployed: Deployed): PeerCandidate | undefined {
  const services = deployed.services.filter((service) => couldSwitch(service, pod, own));
  if (services.length === 0 || findDeploymentCaveat(own, pod, deployed) !== undefined) return undefined;
  const liveSide = { pod, caveat: undefined, isLiveSide: true } as const;
  if (own.replicas === 0) return liveSide;
  const portCaveat = findPortCaveat(own.routing, pod.routing, listTargetPorts(services));
  if ((portCaveat ?? findConfigCaveat(own, pod, deployed)) !== undefined) return undefined;
  if (String(own.routing.taggedImages) === String(pod.routing.taggedImages)) return liveSide;
  const caveat = "another image tag could also be a worker; if it's the idle side, scale it to zero or record a waiver";
  return { ...liveSide, caveat, mayReplace: true };
}

/** Lists the candidates for one of a workload's manifests. */
function listCandidates(own: PodFact, selectors: readonly Fact[], pods: readonly PodFact[]): readonly PeerCandidate[] {
  const deployed = findDeployedWith(own, selectors);
  const services = deployed.services.filter((service) => selects(service, own));
  // One workload can be listed twice, with and without its namespace.
  const others = pods.filter((pod) => pod.service !== getName(own) && mayShareNamespace(pod, own));
  if (services.length === 0) return others.flatMap((pod) => matchLiveSide(own, pod, deployed) ?? []);
  return others
    .filter((pod) => services.some((service) => selects(service, pod)))
    .map((pod) => comparePeer(own, pod, deployed));
}

/** Combines the candidates for one peer into the least certain of the usable ones. Every manifest has to have one. */
function combineCandidates(
  candidates: readonly PeerCandidate[],
  perManifest: readonly (readonly PeerCandidate[])[],
): readonly PeerCandidate[] {
  const usable = candidates.filter(({ caveat, mayReplace }) => caveat === undefined || mayReplace);
  const [first] = usable;
  if (first === undefined) return candidates.slice(0, 1);
  if (!perManifest.every((found) => found.some((candidate) => usable.includes(candidate))))
    return [{ ...first, mayReplace: undefined, caveat: "they aren't always deployed together" }];
  return [usable.find(({ mayReplace }) => mayReplace) ?? first];
}

/**
 * Lists the workloads that share a Service with this one or, if it has no Service, that serve in its place.
 *
 * @param manifests The workload's replica count in each manifest or build. A peer has to be deployed with all of them.
 */
export function listPeers(
  manifests: readonly PodFact[],
  selectors: readonly Fact[],
  pods: readonly PodFact[],
): readonly PeerCandidate[] {
  const perManifest = manifests.map((own) => listCandidates(own, selectors, pods));
  const byPeer = Map.groupBy(perManifest.flat(), ({ pod }) => formatWorkload(pod));
  return [...byPeer.values()].flatMap((candidates) => combineCandidates(candidates, perManifest));
}
