import type { Call, ServiceGraph } from "./declaration.ts";
import { listServiceCalls } from "./steps.ts";

/** Returns warnings for parts of a graph that a run never reaches. They're valid, but rarely intended. */
export function listUnusedPartWarnings(graph: ServiceGraph): readonly string[] {
  const { duration, incidents = [], rollouts = [], credentials = {} } = graph;
  const late = [
    ...incidents.flatMap(({ at, kind }, index) => (at >= duration ? [`incidents[${index}] (${kind})`] : [])),
    ...rollouts.flatMap(({ at, service }, index) => (at >= duration ? [`rollouts[${index}] (${service})`] : [])),
  ];
  const calls: readonly Pick<Call, "to" | "request">[] = [
    ...Object.values(graph.sources).map((source) => source.calls),
    ...Object.values(graph.services).flatMap((service) => listServiceCalls(service, "").map(([, call]) => call)),
    ...Object.values(credentials).flatMap(({ issuer }) => (issuer === undefined ? [] : [{ to: issuer }])),
  ];
  const uncalled = Object.keys(graph.services).filter((name) => !calls.some(({ to }) => to === name));
  const unusedRequests = Object.entries(graph.services).flatMap(([name, { requests = {} }]) =>
    Object.keys(requests)
      .filter((kind) => !uncalled.includes(name) && !calls.some(({ to, request }) => to === name && request === kind))
      .map((kind) => `${name}: no call uses request: ${kind}.`),
  );
  const lateArrivals = Object.entries(graph.sources).flatMap(([name, { arrivals }]) => {
    const times = arrivals.kind === "trace" ? arrivals.times.filter((time) => time >= duration).length : 0;
    return times === 0 ? [] : [`${name}: ${times} of its arrival times are after the end of the run.`];
  });
  return [
    ...late.map((part) => `${part} starts after the end of the run: increase \`duration\`, or start it earlier.`),
    ...uncalled.map((name) => `${name}: nothing calls it.`),
    ...unusedRequests,
    ...lateArrivals,
  ];
}
