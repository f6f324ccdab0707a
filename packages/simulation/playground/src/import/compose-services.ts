import type { ContainerRole } from "@fieldbook/input";
import { identifyContainer, runsScript } from "@fieldbook/input";
import { rankBy } from "../numbers.ts";
import type { Fields } from "./draft.ts";
import { asFields, asList, asText, ImportError } from "./draft.ts";

/**
 * The strongest sign that one container calls another. Only an `address` shows a call. A `name` may or may not be used as
 * a host, an `origin` may be a backend's address or a client's, `startup` is `depends_on` or `links`, and an `inbound` or `telemetry` address isn't on the request path.
 */
export type Evidence = "address" | "origin" | "name" | "startup" | "inbound" | "telemetry";

const strongestFirst: readonly Evidence[] = ["address", "origin", "startup", "name", "inbound", "telemetry"];

/** The parts of a Compose service that matter for a graph. */
export interface Container {
  readonly name: string;
  readonly role: ContainerRole;
  readonly replicas: number;
  /** Whether `replicas` is a guess, because it's set by a variable without a default. */
  readonly isGuessed: boolean;
  readonly hasPorts: boolean;
  readonly isOptional: boolean;
  /** Whether another service waits for it to exit, as with a migration. */
  readonly isJob: boolean;
  /** Whether it runs a script instead of its image's server, and has no port. */
  readonly isScript: boolean;
  /** The services in its `depends_on` and `links`. */
  readonly startsAfter: readonly string[];
  /** The hosts in its URLs that the file doesn't define. */
  readonly outsideHosts: readonly string[];
  /** The other services that its settings or routes mention, by name. */
  readonly mentions: ReadonlyMap<string, Evidence>;
}

type Mention = readonly [host: string, evidence: Evidence];

/** Replaces `${NAME:-default}` with its default. */
const interpolate = (value: unknown): string => asText(value).replaceAll(/\$\{\w+:?-([^${}]*)\}/g, "$1");

/** Reads a list of `KEY=value` strings, or the equivalent map. */
const listSettings = (value: unknown): string[] =>
  Array.isArray(value)
    ? value.map(interpolate)
    : Object.entries(asFields(value)).map(
        ([key, item]) => `${key}=${typeof item === "boolean" ? String(item) : interpolate(item)}`,
      );

/** Lists every word in the environment and command that could be a host, with the evidence that it is one. */
function extractHosts({ environment, command, entrypoint }: Fields): Mention[] {
  const settings = [
    ...listSettings(environment),
    ...[entrypoint, command].flat().flatMap((part) => interpolate(part).split(/\s+/)),
  ];
  return settings.flatMap((setting) => {
    const key = setting.includes("=") ? setting.slice(0, setting.indexOf("=")) : "";
    const value = setting.slice(key === "" ? 0 : key.length + 1);
    const inUrls = value.matchAll(
      /(?:\/\/(?:[^/@]*@)?|\b(?:host|server|data source)=|@tcp\(|(?:^|,)(?=[\w.-]+:\d+(?:$|[,/])))([\w.-]+)/gi,
    );
    // The last word says what a value is: DB_HOST is a host, but SERVER_USER and SECURITY_NAME aren't.
    const isHost = /(?:host(?:name)?|addr(?:ess(?:es)?)?|server|endpoint|upstream|ur[li])s?[-_.\d]*$/i.test(key);
    const found = [
      ...[...inUrls].map(([, host]): Mention => [host!, "address"]),
      ...(isHost ? value.split(",") : []).map((item): Mention => [item.trim().replace(/:[^/]*$/, ""), "address"]),
      // Any other word may be a host too, or a database or user that's named after the service.
      ...value.split(/[^\w.-]+/).map((word): Mention => [word, "name"]),
    ];
    // These name the service's own clients.
    if (/cors|origins|allow.?origin|allowed|public|no_proxy|virtual_host|trusted|redirect/i.test(key))
      return found.map(([host]): Mention => [host, "inbound"]);
    if (/origin/i.test(key)) return found.map(([host, kind]): Mention => [host, kind === "address" ? "origin" : kind]);
    // Telemetry is exported in the background, whatever the receiver is called.
    const isTelemetry = /(?:^|[-_.])(?:otel|otlp|tracing|zipkin|jaeger|statsd)[-_.]/i.test(key);
    return isTelemetry ? found.map(([host]): Mention => [host, "telemetry"]) : found;
  });
}

/** Lists the named hosts in a service's URLs. They're printed, so anything that may be part of a password is skipped. */
function listRemoteHosts({ environment }: Fields): string[] {
  return listSettings(environment).flatMap((setting) => {
    const [, host] = /^[^=]*=[\w:+]+:\/\/(?:[^/@]*@)?([a-z][\w.-]*)(?::\d+)?(?:[/?;,][^@]*)?$/i.exec(setting) ?? [];
    const isCall = extractHosts({ environment: [setting] }).some(([, evidence]) => evidence === "address");
    return host !== undefined && host !== "localhost" && isCall ? [host] : [];
  });
}

const listStartupOrder = ({ depends_on: dependsOn, links }: Fields): string[] => [
  ...Object.keys(asFields(dependsOn)),
  ...[...asList(dependsOn), ...asList(links)].map((item) => asText(item).split(":")[0]!),
];

const listAwaitedJobs = ({ depends_on: dependsOn }: Fields): string[] =>
  Object.entries(asFields(dependsOn))
    .filter(([, options]) => asFields(options)["condition"] === "service_completed_successfully")
    .map(([name]) => name);

/** Proxies that take their routes from the labels or environment of other containers. */
const routeSettings = [
  { proxy: /traefik/, route: /^traefik\.(?:enable=true|(?:http|tcp)\.routers\.|frontend\.rule)/i },
  { proxy: /nginx-proxy(?:$|:)/, route: /^VIRTUAL_HOST=/ },
  { proxy: /caddy-docker-proxy/, route: /^caddy(?:_\d+)?\.reverse_proxy=/ },
];

function routesTo(proxyImage: string, { labels, deploy, environment }: Fields): boolean {
  const route = routeSettings.find(({ proxy }) => proxy.test(proxyImage))?.route;
  if (route === undefined) return false;
  const settings = [labels, asFields(deploy)["labels"], environment].flatMap(listSettings);
  return !settings.includes("traefik.enable=false") && settings.some((setting) => route.test(setting));
}

function parseReplicas(name: string, { deploy, scale }: Fields): number | undefined {
  const declared = asFields(deploy)["replicas"] ?? scale ?? 1;
  const text = interpolate(declared);
  if (text.includes("$")) return undefined;
  if (/^\d{1,5}$/.test(text)) return Number(text);
  throw new ImportError(`services.${name} has ${JSON.stringify(declared)} replicas. Use an integer below 100,000.`);
}

/** A name can set a container aside, because the notes list it. Only a stock image makes it a data store or proxy. */
function identify(name: string, image: string, isBuilt: boolean): ContainerRole {
  const role = identifyContainer(name, image);
  if (role === "tool" || role === "control plane") return role;
  return isBuilt ? "service" : identifyContainer("", image);
}

/** Reads the `services` of a Compose file. */
export function readContainers(services: Fields): Container[] {
  const entries = Object.entries(services).map(([name, service]) => [name, asFields(service)] as const);
  const byHost = new Map<string, string>();
  for (const [name, { container_name: container, hostname, networks }] of entries) {
    const aliases = Object.values(asFields(networks)).flatMap((network) => asList(asFields(network)["aliases"]));
    for (const host of [container, hostname, ...aliases]) if (asText(host) !== "") byHost.set(asText(host), name);
  }
  for (const [name] of entries) byHost.set(name, name);
  const awaitedJobs = new Set(entries.flatMap(([, service]) => listAwaitedJobs(service)));
  return entries.map(([name, service]) => {
    const image = interpolate(service["image"]);
    const replicas = parseReplicas(name, service);
    const routed = entries.filter(([, other]) => routesTo(image || name, other));
    const found = [
      ...extractHosts(service),
      ...routed.map(([other]): Mention => [other, "address"]),
      ...listStartupOrder(service).map((other): Mention => [other, "startup"]),
    ];
    const mentions = new Map<string, Evidence>();
    for (const [host, evidence] of rankBy(found, ([, kind]) => -strongestFirst.indexOf(kind))) {
      const other = byHost.get(host);
      if (other !== undefined && other !== name && !mentions.has(other)) mentions.set(other, evidence);
    }
    return {
      name,
      role: identify(name, image, "build" in service),
      replicas: replicas ?? 1,
      isGuessed: replicas === undefined,
      hasPorts: asList(service["ports"]).length > 0,
      isOptional: asList(service["profiles"]).length > 0 || replicas === 0,
      isJob: awaitedJobs.has(name),
      isScript: runsScript(service),
      startsAfter: listStartupOrder(service).map((host) => byHost.get(host) ?? host),
      outsideHosts: [...new Set(listRemoteHosts(service))].filter((host) => !byHost.has(host)),
      mentions,
    };
  });
}
