import { suggest } from "../../declare/nearest-name.ts";
import { graph as schema } from "../../declare/read-graph.ts";
import { ParseContext } from "../../declare/parse-context.ts";
import { toYamlTree } from "../../declare/value-to-tree.ts";
import type { ServiceGraph } from "../declaration.ts";
import { estimateRequestCount } from "../offered-load.ts";
import { isAsync, listServiceCalls } from "../steps.ts";
import { checkFields } from "./check-fields.ts";
import type { GraphProblem } from "./graph-error.ts";
import { GraphError } from "./graph-error.ts";

/** At about a million requests per second, more than this would take most of an hour. */
const maxRequests = 1_000_000_000;

interface CheckResult {
  /** `undefined` if there are problems. */
  readonly graph: ServiceGraph | undefined;
  readonly problems: readonly GraphProblem[];
}

function check(input: ServiceGraph): CheckResult {
  const context = new ParseContext("", {
    service: Object.keys(input.services),
    source: Object.keys(input.sources),
    zone: Object.keys(input.zones ?? {}),
    credential: Object.keys(input.credentials ?? {}),
  });
  const graph = schema.read(toYamlTree(input), "", context);
  if (graph !== undefined && context.problems.length === 0) checkGraphStructure(graph, context);
  const problems = context.problems.map(({ path, message, hint }) => ({ path, message, hint }));
  return { graph: problems.length === 0 ? graph : undefined, problems };
}

/** Returns every problem with a graph. Load above capacity isn't a problem, so such a graph still runs. */
export const checkGraph = (graph: ServiceGraph): readonly GraphProblem[] => check(graph).problems;

/**
 * Returns the graph as it would be parsed from an equivalent file.
 *
 * @throws GraphError listing every problem.
 */
export function validateGraph(input: ServiceGraph): ServiceGraph {
  const { graph, problems } = check(input);
  if (graph === undefined) throw new GraphError(problems);
  return graph;
}

/** Runs the checks that need the whole graph, whether it came from YAML or TypeScript. */
export function checkGraphStructure(graph: ServiceGraph, context: ParseContext): void {
  checkRequests(graph, context);
  checkSourceCalls(graph, context);
  checkCacheSizes(graph, context);
  checkCycles(graph, context);
  checkInstances(graph, context);
  checkFields(graph, context);
  (graph.incidents ?? []).forEach((incident, index) => {
    if (incident.kind !== "speed" || graph.services[incident.service]?.concurrency !== "processor-sharing") return;
    const message = `${incident.service} uses processor sharing, so its speed can't change.`;
    context.rejectAt(`incidents[${index}].service`, message, "Use `slow`.");
  });
  if (context.problems.length > 0) return;
  const expected = estimateRequestCount(graph);
  if (expected <= maxRequests) return;
  const message = `The sources send about ${expected.toPrecision(2)} requests in that time; the limit is ${maxRequests.toPrecision(1)}.`;
  context.rejectAt("duration", message, "Shorten it, or lower the rates.");
}

function checkSourceCalls({ sources }: ServiceGraph, context: ParseContext): void {
  for (const [name, { calls }] of Object.entries(sources)) {
    const hint = `Add a service between ${name} and ${calls.to}, and move this key to its call.`;
    const reject = (key: string, message: string): void =>
      context.rejectAt(`sources.${name}.calls.${key}`, message, hint);
    if (isAsync(calls)) reject("async", "A source waits for its response.");
    if (calls.cache?.store !== undefined) reject("cache.store", "A source calls only one service.");
    if (calls.cache?.perInstance === true) reject("cache.perInstance", "A source has no instances.");
  }
}

/** An entry takes about 40 bytes. */
const maxCacheEntries = 50_000_000;

function checkCacheSizes({ sources, services }: ServiceGraph, context: ParseContext): void {
  const keys = Math.max(1, ...Object.values(sources).map((source) => source.keys?.count ?? 1));
  for (const [name, service] of Object.entries(services)) {
    for (const [path, { cache }] of listServiceCalls(service, `services.${name}`)) {
      if (cache === undefined || (cache.store === undefined && cache.perInstance !== true)) continue;
      const { instances } = services[cache.store?.to ?? name]!;
      if (instances * Math.min(keys, cache.capacity ?? keys) <= maxCacheEntries) continue;
      context.rejectAt(
        `${path}.cache`,
        `The caches of these ${instances} instances can hold over 50 million entries.`,
        "Lower `capacity` or the number of keys.",
      );
    }
  }
}

/** Checks that a call names a request type if its service has several. */
function checkRequests({ sources, services }: ServiceGraph, context: ParseContext): void {
  const allCalls = [
    ...Object.entries(sources).map(([name, { calls }]) => [`sources.${name}.calls`, calls] as const),
    ...Object.entries(services).flatMap(([name, service]) => listServiceCalls(service, `services.${name}`)),
  ];
  for (const [path, { to, request, share }] of allCalls) {
    if (share !== undefined && path.startsWith("sources.")) {
      context.rejectAt(`${path}.share`, "A source sends all of its requests.", "Remove the share, and lower the rate.");
    }
    const { steps, requests = {} } = services[to]!;
    const requestNames = Object.keys(requests);
    if (request === undefined && steps.length === 0) {
      context.rejectAt(path, `${to} has several request types.`, `Add request: ${requestNames.join(" or ")}.`);
    }
    if (request === undefined || Object.hasOwn(requests, request)) continue;
    const hint = requestNames.length === 0 ? `Add it to services.${to}.requests.` : suggest(request, requestNames);
    context.rejectAt(`${path}.request`, `${to} has no request "${request}".`, hint);
  }
}

/** Rejects an incident on an instance that never exists, which would be reported but have no effect. */
function checkInstances({ services, incidents = [] }: ServiceGraph, context: ParseContext): void {
  incidents.forEach((incident, index) => {
    if (!("instance" in incident) || incident.instance === undefined) return;
    const { instances, autoscaling } = services[incident.service]!;
    // An autoscaler gives each instance that it starts a new number.
    if (autoscaling !== undefined) return;
    const maxInstances = incidents.reduce(
      (sum, other) =>
        other.kind === "add-instances" && other.service === incident.service ? sum + other.instances : sum,
      instances,
    );
    if (incident.instance <= maxInstances) return;
    const message = `${incident.service} has ${maxInstances} ${maxInstances === 1 ? "instance" : "instances"}, so there's no instance ${incident.instance}.`;
    context.rejectAt(`incidents[${index}].instance`, message, `Use a number from 1 to ${maxInstances}.`);
  });
}

/** Rejects call cycles, which would never end. Optional calls count too, because they're still made. */
function checkCycles({ services }: ServiceGraph, context: ParseContext): void {
  const done = new Set<string>();
  const visit = (name: string, stack: readonly string[]): void => {
    const service = services[name];
    if (service === undefined || done.has(name)) return;
    for (const [path, call] of listServiceCalls(service, `services.${name}`)) {
      const start = stack.indexOf(call.to);
      if (start < 0) visit(call.to, [...stack, call.to]);
      else {
        const cycle = [...stack.slice(start), call.to].join(" → ");
        context.rejectAt(`${path}.to`, `Calls form a cycle: ${cycle}.`, "Remove one of these calls.");
      }
    }
    done.add(name);
  };
  for (const name of Object.keys(services)) visit(name, [name]);
}
