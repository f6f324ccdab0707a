import type { Call, ServiceGraph, Step } from "@fieldbook/load";
import { listServiceCalls } from "@fieldbook/load/declare";
import { isAsync, listStepsByRequest } from "@fieldbook/load/internal";

export interface CallSite {
  /** The call's path, as in `CallRecord`: "sources.users.calls" or "services.shop.steps[1].call". */
  readonly path: string;
  /** The calling source or service. */
  readonly from: string;
  readonly call: Call;
}

/** Lists every call in a graph, starting with the sources' calls. */
export const listCallSites = ({ sources, services }: ServiceGraph): CallSite[] => [
  ...Object.entries(sources).map(([from, { calls }]) => ({ path: `sources.${from}.calls`, from, call: calls })),
  ...Object.entries(services).flatMap(([from, service]) =>
    listServiceCalls(service, `services.${from}`).map(([path, call]) => ({ path, from, call })),
  ),
];

/** Lists the sources that represent users, which is all of them except background jobs. */
export const listUserSources = ({ sources }: ServiceGraph): string[] =>
  Object.keys(sources).filter((name) => sources[name]!.arrivals.kind !== "job");

/** Returns the given services and everything that calls them, directly or indirectly. */
export function findUpstream(sites: readonly CallSite[], services: readonly string[]): ReadonlySet<string> {
  const upstream = new Set(services);
  // Iterating over a set also visits the entries added along the way.
  for (const name of upstream) for (const { from, call } of sites) if (call.to === name) upstream.add(from);
  return upstream;
}

/** Lists the services that no source's requests can reach. */
export function listUnreachedServices(graph: ServiceGraph): string[] {
  const sites = listCallSites(graph);
  const reached = findDownstream(
    sites,
    Object.values(graph.sources).map(({ calls }) => calls.to),
  );
  return Object.keys(graph.services).filter((name) => !reached.has(name));
}

/** Returns the given services and everything that they call, directly or indirectly. */
export function findDownstream(sites: readonly CallSite[], services: readonly string[]): ReadonlySet<string> {
  const downstream = new Set(services);
  for (const name of downstream) for (const { from, call } of sites) if (from === name) downstream.add(call.to);
  return downstream;
}

/** Formats calls as "web → api, api → database". */
export const listCalls = (sites: readonly CallSite[]): string =>
  [...new Set(sites.map(({ from, call }) => `${from} → ${call.to}`))].join(", ");

/** Reports whether a call is a lookup on a cache server. */
export const isLookup = ({ path }: Pick<CallSite, "path">): boolean => path.endsWith(".cache.store");

/** Lists the calls that a service makes while it serves the given call. */
export function listInnerCalls(sites: readonly CallSite[], { to, request }: Call): CallSite[] {
  const prefix = `services.${to}.${request === undefined ? "steps" : `requests.${request}`}[`;
  return sites.filter(({ path }) => path.startsWith(prefix));
}

/** Lists the calls whose callers wait for a response. */
export const listBlockingCalls = (graph: ServiceGraph): CallSite[] =>
  listCallSites(graph).filter(({ call }) => !isAsync(call));

const listSteps = ({ services }: ServiceGraph, name: string): Step[] =>
  services[name] === undefined ? [] : listStepsByRequest(services[name]).flatMap(([, list]) => list);

/** Returns the fan-out step that makes a call, if there is one. */
export const findFanOut = (
  graph: ServiceGraph,
  { from, call }: CallSite,
): Extract<Step, { kind: "fan-out" }> | undefined =>
  listSteps(graph, from)
    .filter((step) => step.kind === "fan-out")
    .find((step) => step.call === call);

/** Returns the `one-of` step that makes a call, if there is one. */
export const findOneOf = (
  graph: ServiceGraph,
  { from, call }: Omit<CallSite, "path">,
): Extract<Step, { kind: "one-of" }> | undefined =>
  listSteps(graph, from)
    .filter((step) => step.kind === "one-of")
    .find((step) => step.calls.includes(call));

/** Returns a service's number of shards. If it doesn't say, a fan-out to exactly all of its instances implies them. */
export function countShards(graph: ServiceGraph, name: string): number {
  const { shards, instances } = graph.services[name]!;
  if (shards !== undefined) return shards;
  return listCallSites(graph).some((site) => site.call.to === name && findFanOut(graph, site)?.count === instances)
    ? instances
    : 1;
}
