import { suggest } from "../../declare/nearest-name.ts";
import type { ParseContext } from "../../declare/parse-context.ts";
import type { Incident, ServiceGraph } from "../declaration.ts";
import type { FieldCondition } from "../request-fields.ts";
import { listValueShares } from "../request-fields.ts";
import { listStepsByRequest } from "../steps.ts";

/** The possible values of each field. */
type KnownValues = ReadonlyMap<string, ReadonlySet<string>>;

/** A client that has sent a request takes a few hundred bytes. */
const maxClients = 1_000_000;

/** @param source Default: all sources. */
function collectValues({ sources, incidents = [] }: ServiceGraph, source?: string): KnownValues {
  const known = new Map<string, Set<string>>();
  const cohorts = (source === undefined ? Object.values(sources) : [sources[source]!]).flatMap(
    ({ population = [] }) => population,
  );
  for (const [name, values] of cohorts.flatMap(({ fields }) => Object.entries(fields))) {
    if (!known.has(name)) known.set(name, new Set());
    for (const [value] of listValueShares(values)) known.get(name)!.add(value);
  }
  for (const incident of incidents) {
    if (incident.kind === "set-field" && (source ?? incident.source) === incident.source)
      known.get(incident.field)?.add(incident.value);
  }
  return known;
}

function checkField(name: string, path: string, known: KnownValues, context: ParseContext): void {
  if (known.has(name)) return;
  const hint = known.size === 0 ? "Declare it in the source's `population`." : suggest(name, [...known.keys()]);
  context.rejectAt(path, `No client has a field "${name}".`, hint);
}

function checkCondition(when: FieldCondition, path: string, known: KnownValues, context: ParseContext): void {
  for (const [name, wanted] of Object.entries(when)) {
    checkField(name, `${path}.${name}`, known, context);
    const values = known.get(name);
    const unknown = [wanted].flat().find((value) => values?.has(value) === false);
    if (unknown === undefined) continue;
    context.rejectAt(`${path}.${name}`, `No client's ${name} is ever "${unknown}".`, suggest(unknown, [...values!]));
  }
}

function checkIncident(incident: Incident, path: string, graph: ServiceGraph, context: ParseContext): void {
  const when = "when" in incident ? incident.when : undefined;
  if (when === undefined && incident.kind !== "set-field") return;
  const known = collectValues(graph, "source" in incident ? incident.source : undefined);
  checkCondition(when ?? {}, `${path}.when`, known, context);
  if (incident.kind === "set-field") checkField(incident.field, `${path}.field`, known, context);
  if (incident.kind !== "traffic") return;
  const { kind } = graph.sources[incident.source]!.arrivals;
  if (kind !== "closed" && kind !== "job" && kind !== "trace") return;
  const message = `With ${kind} arrivals, traffic can't change for only some clients.`;
  context.rejectAt(`${path}.when`, message, "Move those clients to a separate source.");
}

/** Rejects conditions on fields or values that no request can have, which would silently never apply. */
export function checkFields(graph: ServiceGraph, context: ParseContext): void {
  for (const [name, { population = [] }] of Object.entries(graph.sources)) {
    const total = population.reduce((sum, { clients }) => sum + clients, 0);
    if (total <= maxClients) continue;
    const message = `The cohorts have ${total} clients; the limit is ${maxClients}.`;
    context.rejectAt(`sources.${name}.population`, message, "Scale them down. Their size doesn't affect the rate.");
  }
  const known = collectValues(graph);
  for (const [name, service] of Object.entries(graph.services)) {
    for (const [path, steps] of listStepsByRequest(service)) {
      steps.forEach(({ when = {} }, index) =>
        checkCondition(when, `services.${name}.${path}[${index}].when`, known, context),
      );
    }
  }
  graph.incidents?.forEach((incident, index) => checkIncident(incident, `incidents[${index}]`, graph, context));
}
