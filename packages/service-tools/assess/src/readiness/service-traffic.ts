/**
 * Decides whether a Service sends requests to a pod that declares no port. That's what a Service is for, but a worker
 * often has one only so that Prometheus can scrape it, and then it needs no readiness probe. So for each port:
 *
 * 1. If an Ingress or a Gateway route forwards requests to it, it counts.
 * 2. Otherwise, if it's named for metrics, it's unknown. A name is never enough for a pass or a failure.
 * 3. Otherwise, if it's scraped and only reachable inside the cluster, it's unknown too, since it may serve both.
 * 4. Any other port counts.
 */
import type { Data } from "../input/yaml-documents.ts";
import { asData, asList, asText } from "../input/yaml-documents.ts";
import type { Fact, ServiceClient, ServiceExposure, ServicePort } from "./fact.ts";
import { mayShareNamespace } from "./fact.ts";
import { getName } from "./workloads.ts";

const toPort = (value: unknown): string | undefined =>
  typeof value === "number" || typeof value === "string" ? String(value) : undefined;

/** Reads the parts of a Service that show who uses it. */
export function readExposure(metadata: Data, spec: Data): ServiceExposure {
  const annotations = asData(metadata["annotations"]);
  const isScraped = String(annotations["prometheus.io/scrape"]) === "true";
  const scrapedPort = toPort(annotations["prometheus.io/port"]);
  const readPort = ({ name, port, targetPort }: Data): ServicePort => {
    const number = toPort(port) ?? "";
    const target = toPort(targetPort) ?? number;
    const isAnnotated = isScraped && (scrapedPort === undefined || [number, target].includes(scrapedPort));
    return { name: asText(name), number, target, isAnnotated };
  };
  return {
    labels: asData(metadata["labels"]),
    isExternal: spec["type"] === "LoadBalancer" || spec["type"] === "NodePort",
    ports: asList(spec["ports"]).map(asData).map(readPort),
  };
}

function listIngressClients(spec: Data): readonly ServiceClient[] {
  const paths = asList(spec["rules"]).flatMap((rule) => asList(asData(asData(rule)["http"])["paths"]));
  const backends = [spec["defaultBackend"], spec["backend"], ...paths.map((path) => asData(path)["backend"])];
  return backends.map(asData).flatMap(({ service, serviceName, servicePort }) => {
    const { name = serviceName, port } = asData(service);
    const { number, name: portName } = asData(port);
    if (name === undefined) return [];
    return { kind: "route", service: asText(name), port: toPort(number ?? portName ?? servicePort) };
  });
}

const listRouteClients = (spec: Data): readonly ServiceClient[] =>
  asList(spec["rules"])
    .flatMap((rule) => asList(asData(rule)["backendRefs"]).map(asData))
    .filter(({ kind = "Service", namespace }) => kind === "Service" && namespace === undefined)
    .map(({ name, port }) => ({ kind: "route", service: asText(name), port: toPort(port) }));

const listMonitorClients = (spec: Data): readonly ServiceClient[] =>
  asList(spec["endpoints"])
    .map(asData)
    .map(({ port, targetPort }) => ({
      kind: "monitor",
      selector: asData(spec["selector"]),
      port: toPort(port ?? targetPort),
    }));

function listClients(kind: string, spec: Data): readonly ServiceClient[] {
  if (kind === "Ingress") return listIngressClients(spec);
  if (kind === "HTTPRoute" || kind === "GRPCRoute") return listRouteClients(spec);
  return kind === "ServiceMonitor" ? listMonitorClients(spec) : [];
}

/** Reads the Services that an object forwards requests to, or scrapes. */
export const extractClientFacts = (
  kind: string,
  name: string,
  spec: Data,
  location: Fact["location"],
): readonly Fact[] =>
  listClients(kind, spec).map((client) => ({
    kind: "selector",
    service: "",
    workload: name,
    appliesTo: () => false,
    value: JSON.stringify(client),
    location,
    client,
  }));

function routesTo(fact: Fact, service: Fact, port: ServicePort): boolean {
  const { client } = fact;
  if (client?.kind !== "route" || client.service !== getName(service)) return false;
  const isSamePort = client.port === undefined || [port.name, port.number].includes(client.port);
  return isSamePort && mayShareNamespace(fact, service);
}

function meetsExpression({ key, operator, values }: Data, labels: Data): boolean {
  const value = labels[asText(key)];
  if (operator === "In") return asList(values).includes(value);
  if (operator === "NotIn") return !asList(values).includes(value);
  return operator === "DoesNotExist" ? value === undefined : value !== undefined;
}

const matchesSelector = ({ matchLabels, matchExpressions }: Data, labels: Data): boolean =>
  Object.entries(asData(matchLabels)).every(([key, value]) => labels[key] === value) &&
  asList(matchExpressions).every((expression) => meetsExpression(asData(expression), labels));

/** A ServiceMonitor can select Services in any namespace. */
function mayScrape({ client }: Fact, labels: Data, port: ServicePort): boolean {
  if (client?.kind !== "monitor") return false;
  const isSamePort = client.port === undefined || [port.name, port.target].includes(client.port);
  return isSamePort && matchesSelector(client.selector, labels);
}

const metricsWords = ["metrics", "prometheus", "monitoring", "telemetry", "exporter"];

/** @param clients The routes and monitors that are deployed with the Service. */
export function getsRequests(service: Fact, exposure: ServiceExposure, clients: readonly Fact[]): boolean {
  // A Service skips a pod that doesn't declare a named target port.
  const reachable = exposure.ports.filter(({ target }) => Number(target) > 0);
  return reachable.some((port) => {
    if (clients.some((client) => routesTo(client, service, port))) return true;
    const name = port.name || getName(service);
    if (name.split("-").some((word) => metricsWords.includes(word))) return false;
    const isScraped = port.isAnnotated || clients.some((client) => mayScrape(client, exposure.labels, port));
    return exposure.isExternal || !isScraped;
  });
}
