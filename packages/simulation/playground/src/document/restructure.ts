import type { ServiceGraph } from "@fieldbook/load";
import { isPair, parseDocument, visit } from "yaml";
import { findOneOf, listCallSites, listUserSources } from "../topology.ts";
import type { Edit } from "./edit.ts";
import { applyEdits } from "./edit.ts";
import { ChangeError, toName, assertValid } from "./graph-document.ts";

const callKeys = new Set(["to", "call", "calls", "parallel", "one-of", "fan-out", "store"]);

/** An incident's other keys name a service or a source, including its kind, as in `slow: database`. */
const otherIncidentKeys = new Set(["description", "says", "kind", "zone", "zone-down", "credential", "issuer-down"]);

/** Returns whether a value under these keys names a service or a source. */
function isReference(keys: readonly string[]): boolean {
  const section = keys[0];
  const key = keys.at(-1) ?? "";
  if (section === "sources" || section === "services") return callKeys.has(key);
  return section === "incidents" ? !otherIncidentKeys.has(key) : key === "service" || key === "issuer";
}

/** Renames a service or a source, along with every reference to it. */
export function rename(text: string, graph: ServiceGraph, from: string, input: string): string {
  const to = toName(input);
  if (to === from) return text;
  if (Object.hasOwn(graph.services, to) || Object.hasOwn(graph.sources, to)) {
    throw new ChangeError(`The name ${to} is already taken. Choose another one.`);
  }
  const parsed = parseDocument(text);
  visit(parsed, {
    Scalar(position, node, ancestors) {
      if (node.value !== from) return;
      const keys = ancestors.filter((ancestor) => isPair(ancestor)).map(({ key }) => String(key));
      const isDeclaration = keys.length === 2 && (keys[0] === "services" || keys[0] === "sources");
      if (position === "key" ? isDeclaration : isReference(keys)) node.value = to;
    },
  });
  return assertValid(parsed.toString({ lineWidth: 120 }));
}

/** Returns the step, source, or cache that a call belongs to. */
const getOwnerPath = (path: string): string => path.replace(/\.(?:calls?(?:\[\d+\])?|store)$/, "");

/** Removes a source, a call, or a service and the calls to it. `id` is a name or a call's path. */
export function removePart(text: string, graph: ServiceGraph, id: string): string {
  const sites = listCallSites(graph);
  const isSource = Object.hasOwn(graph.sources, id);
  const removed = sites.filter(({ path, from, call }) => path === id || call.to === id || (isSource && from === id));
  const remaining = sites.filter((site) => !removed.includes(site));
  if (!remaining.some(({ path }) => path.startsWith("sources."))) {
    throw new ChangeError("That would leave no traffic. Add another source first, or start a new diagram.");
  }
  const isShared = (path: string): boolean => remaining.some((site) => getOwnerPath(site.path) === getOwnerPath(path));
  // Later steps go first, so that the indexes of earlier ones stay valid.
  const paths = new Set(removed.map(({ path }) => (isShared(path) ? path : getOwnerPath(path))).toReversed());
  if (Object.hasOwn(graph.services, id)) paths.add(`services.${id}`);
  // Every request has to go somewhere, so a `one-of` step's remaining calls split the traffic evenly.
  const choices = new Set(removed.flatMap((site) => findOneOf(graph, site) ?? []));
  const shares = remaining
    .filter((site) => site.call.share !== undefined && choices.has(findOneOf(graph, site)!))
    .map(({ path }) => `${path}.share`);
  const edits = [...shares, ...paths].map((path): Edit => [path, undefined]);
  return assertValid(applyEdits(text, edits));
}

/** Returns each user source's steady rate, or `undefined` if a source has another kind of arrivals. */
function findSteadyRates(graph: ServiceGraph): { name: string; kind: string; rate: number }[] | undefined {
  const users = listUserSources(graph);
  const rates = users.flatMap((name) => {
    const { arrivals } = graph.sources[name]!;
    return arrivals.kind === "poisson" || arrivals.kind === "constant" ? [{ name, ...arrivals }] : [];
  });
  return rates.length > 0 && rates.length === users.length ? rates : undefined;
}

/** Returns the requests per second that `setLoad` adjusts, or `undefined` if it can't adjust this graph. */
export const computeAdjustableLoad = (graph: ServiceGraph): number | undefined =>
  findSteadyRates(graph)?.reduce((total, { rate }) => total + rate, 0);

/** Scales all users' request rates to add up to `load` per second. */
export function setLoad(text: string, graph: ServiceGraph, load: number): string {
  const rates = findSteadyRates(graph);
  const total = computeAdjustableLoad(graph);
  if (rates === undefined || total === undefined) throw new ChangeError("Set these sources' arrivals in the YAML.");
  const edits = rates.map(({ name, kind, rate }): Edit => {
    return [`sources.${name}.arrivals`, `${kind} ${Number(((rate * load) / total).toPrecision(3))}/s`];
  });
  return assertValid(applyEdits(text, edits));
}
