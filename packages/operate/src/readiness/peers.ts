/** Finds workloads that can replace each other, such as a Deployment and its canary, because one Service selects both. */
import type { Data } from "../input/yaml-documents.ts";
import { asData, asList } from "../input/yaml-documents.ts";
import type { Endpoint, Fact } from "./fact.ts";
import { mayShareNamespace } from "./fact.ts";
import { hasAffixesOf } from "./workloads.ts";

const listPorts = (values: readonly unknown[]): readonly string[] =>
  values.filter((value) => typeof value === "number" || typeof value === "string").map(String);

/** Reads a pod template's labels, and the ports that its containers declare or probe. */
export function readPod(template: Data): Endpoint {
  const ports = asList(asData(template["spec"])["containers"])
    .map(asData)
    .flatMap((container) => [
      ...asList(container["ports"]).flatMap((port) => [asData(port)["name"], asData(port)["containerPort"]]),
      ...Object.values(asData(container["readinessProbe"])).map((action) => asData(action)["port"]),
    ]);
  return { labels: asData(asData(template["metadata"])["labels"]), ports: listPorts(ports) };
}

/** Reads a Service's selector and target ports. Without a selector, it has no pods. */
export function extractSelectorFacts(spec: Data, location: Fact["location"]): readonly Fact[] {
  const labels = asData(spec["selector"]);
  if (Object.keys(labels).length === 0 || spec["type"] === "ExternalName") return [];
  const ports = listPorts(asList(spec["ports"]).map((port) => asData(port)["targetPort"] ?? asData(port)["port"]));
  const endpoint = { labels, ports };
  return [
    { kind: "selector", service: "", appliesTo: () => false, value: JSON.stringify(endpoint), location, endpoint },
  ];
}

export const isSelector = ({ kind }: Fact): boolean => kind === "selector";

/** Whether a fact has a workload's pod template. Each label repeats the fact, so only the one under its own name counts. */
export const isPod = ({ kind, endpoint, workload }: Fact): boolean =>
  kind === "copies" && endpoint !== undefined && workload === undefined;

export const selects = (selector: Fact, pod: Fact): boolean =>
  mayShareNamespace(selector, pod) &&
  hasAffixesOf(pod, selector) &&
  Object.entries(selector.endpoint!.labels).every(([key, value]) => pod.endpoint!.labels[key] === value);

/** Declaring a numbered port is optional. But if only some pods do, the others may be workers that share their label. */
function listServers(port: string, selected: readonly Fact[]): readonly Fact[] {
  const declaring = selected.filter(({ endpoint }) => endpoint!.ports.includes(port));
  return declaring.length > 0 || Number.isNaN(Number(port)) ? declaring : selected;
}

/**
 * Lists the workloads that share a Service with this one on every port that it serves. A Service that only collects
 * metrics from an API and an admin console doesn't make them peers.
 *
 * @param manifest The replica count in a workload's manifest.
 */
export function listPeers(manifest: Fact, selectors: readonly Fact[], pods: readonly Fact[]): readonly Fact[] {
  if (manifest.endpoint === undefined) return [];
  // One workload can be listed twice, with and without its namespace.
  const others = pods.filter(
    (pod) => pod.service !== (manifest.workload ?? manifest.service) && mayShareNamespace(pod, manifest),
  );
  const routes = selectors
    .filter((selector) => selects(selector, manifest))
    .flatMap((selector) => {
      const selected = [manifest, ...others.filter((pod) => selects(selector, pod))];
      return selector.endpoint!.ports.map((port) => ({ port, servers: listServers(port, selected) }));
    })
    .filter(({ servers }) => servers.includes(manifest));
  const byPort = [...Map.groupBy(routes, ({ port }) => port).values()];
  if (byPort.length === 0) return [];
  return others.filter((pod) => byPort.every((group) => group.some(({ servers }) => servers.includes(pod))));
}
