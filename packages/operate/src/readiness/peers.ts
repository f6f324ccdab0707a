/** Finds workloads that can replace each other, such as a Deployment and its canary, because one Service selects both. */
import type { Data } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";
import type { Fact, RoutingInfo } from "./fact.ts";
import { mayShareNamespace } from "./fact.ts";
import { kustomizeHint } from "./patch-facts.ts";
import { formatWorkload, getName, hasAffixesOf } from "./workloads.ts";

const listPorts = (values: readonly unknown[]): readonly string[] =>
  values.filter((value) => typeof value === "number" || typeof value === "string").map(String);

const stripTagAndDigest = (image: unknown): string => asText(image).replace(/(?::[^/:@]*)?(?:@.*)?$/, "");

/** Reads a pod template's labels and images, and the ports that its containers declare or probe. */
export function readRoutingInfo(template: Data): RoutingInfo {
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
  };
}

/** Reads a Service's selector and target ports. Without a selector, it has no pods. */
export function extractSelectorFacts(name: string, spec: Data, location: Fact["location"]): readonly Fact[] {
  const labels = asData(spec["selector"]);
  if (Object.keys(labels).length === 0 || spec["type"] === "ExternalName") return [];
  const ports = listPorts(asList(spec["ports"]).map((port) => asData(port)["targetPort"] ?? asData(port)["port"]));
  const routing = { labels, ports, isHeadless: spec["clusterIP"] === "None" };
  const value = JSON.stringify(routing);
  return [{ kind: "selector", service: "", workload: name, appliesTo: () => false, value, location, routing }];
}

export const isSelector = ({ kind }: Fact): boolean => kind === "selector";

/** Whether a fact has a workload's pod template. Each label repeats the fact, so only the one under its own name counts. */
export const hasPodTemplate = ({ kind, routing, workload }: Fact): boolean =>
  kind === "copies" && routing !== undefined && workload === undefined;

export const selects = (selector: Fact, pod: Fact): boolean =>
  selector.isPatch !== true &&
  mayShareNamespace(selector, pod) &&
  hasAffixesOf(pod, selector) &&
  Object.entries(selector.routing!.labels).every(([key, value]) => pod.routing!.labels[key] === value);

/** A workload that shares a Service with another one. */
export interface PeerCandidate {
  readonly pod: Fact;
  /** The reason that it may not replace the other workload. Undefined if the files show that it does. */
  readonly caveat: string | undefined;
}

const isNumbered = (port: string): boolean => Number(port) > 0;

/** A patch can name its target with or without the prefixes and suffixes that it has gained. */
const mayTarget = ({ service }: Fact, target: Fact): boolean =>
  service === "" ||
  service === getName(target) ||
  (Boolean(target.namePrefix || target.nameSuffix) && service.includes(getName(target)));

/** Explains why the files may not show which pods end up behind the same Service. */
function findDeploymentCaveat(own: Fact, peer: Fact, selectors: readonly Fact[]): string | undefined {
  if (own.build !== peer.build) return "they aren't in the same Kustomization, so they may run in different clusters";
  const services = selectors.filter((selector) => selects(selector, own) || selects(selector, peer));
  const patches = selectors.filter(({ isPatch }) => isPatch === true);
  if (patches.some((patch) => [own, peer, ...services].some((target) => mayTarget(patch, target))))
    return `a patch may change which pods the Service selects; ${kustomizeHint}`;
  const isOneFile = own.location.path === peer.location.path;
  const isRedefined = (a: Fact): boolean =>
    services.some((b) => a !== b && formatWorkload(a) === formatWorkload(b) && (a.value !== b.value || !isOneFile));
  return services.some(isRedefined)
    ? "the Service is defined more than once; list only one cluster's files"
    : undefined;
}

/** Explains why the ports don't show that a peer serves a workload's requests. The two might share only a metrics port. */
function findPortCaveat(own: RoutingInfo, peer: RoutingInfo, targetPorts: readonly string[]): string | undefined {
  // Declaring a numbered port is optional, but a Service skips pods that lack a named one.
  const ports = targetPorts.filter((port) => isNumbered(port) || own.ports.includes(port));
  if (ports.length === 0 || !ports.every((port) => own.ports.includes(port) && peer.ports.includes(port)))
    return "they don't both declare or probe the Service's target ports";
  if (own.probedPorts!.some((port) => ports.includes(port))) return undefined;
  // Any port that the Service doesn't expose could be the main one, so the peer needs it too.
  const peerHasAllPorts =
    own.ports.filter(isNumbered).every((port) => peer.ports.includes(port)) &&
    own.probedPorts!.filter(isNumbered).every((port) => peer.probedPorts!.includes(port));
  return peerHasAllPorts ? undefined : "only one of them declares or probes a port that the Service doesn't expose";
}

/** Explains why a peer may not handle a workload's requests, as a read replica can't handle its primary's. */
function findRoleCaveat(own: Fact, peer: Fact, selectors: readonly Fact[]): string | undefined {
  if ([own, peer].some(({ workloadKind }) => workloadKind === "StatefulSet"))
    return "a StatefulSet's pods have their own data";
  if (String(own.routing!.images) !== String(peer.routing!.images)) return "they run different images";
  const services = selectors.filter((selector) => selects(selector, own));
  if (!services.every((service) => selects(service, peer))) return "another Service only selects one of them";
  if (services.every(({ routing }) => routing!.isHeadless === true))
    return "a headless Service doesn't balance requests across them";
  return findPortCaveat(
    own.routing!,
    peer.routing!,
    services.flatMap(({ routing }) => routing!.ports),
  );
}

/**
 * Lists the workloads that share a Service with this one.
 *
 * @param manifests The workload's replica count in each manifest or build. A peer has to be deployed with all of them.
 */
export function listPeers(
  manifests: readonly Fact[],
  selectors: readonly Fact[],
  pods: readonly Fact[],
): readonly PeerCandidate[] {
  const perManifest = manifests.map((own) => {
    const deployed = selectors.filter(({ build }) => build === undefined || build === own.build);
    const services = deployed.filter((selector) => selects(selector, own));
    // One workload can be listed twice, with and without its namespace.
    return pods
      .filter((pod) => pod.service !== getName(own) && mayShareNamespace(pod, own))
      .filter((pod) => services.some((service) => selects(service, pod)))
      .map((pod) => ({ pod, caveat: findDeploymentCaveat(own, pod, deployed) ?? findRoleCaveat(own, pod, deployed) }));
  });
  return [...Map.groupBy(perManifest.flat(), ({ pod }) => formatWorkload(pod)).values()].map((candidates) => {
    const certain = candidates.filter(({ caveat }) => caveat === undefined);
    if (perManifest.every((found) => found.some((candidate) => certain.includes(candidate)))) return certain[0]!;
    return certain.length === 0 ? candidates[0]! : { ...certain[0]!, caveat: "they aren't always deployed together" };
  });
}
