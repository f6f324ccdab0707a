import { pluralize } from "@fieldbook/kernel/internal";
import { formatAccount } from "@fieldbook/input";
import { groupBy } from "@fieldbook/kernel";
import { mean, rankBy } from "../numbers.ts";
import { guess } from "../document/guesses.ts";
import type { Draft, Fields } from "./draft.ts";
import { createNamer, guessArrivals, ImportError, formatNote } from "./draft.ts";
import type { Callees } from "./fit-steps.ts";
import { fitSteps } from "./fit-steps.ts";
import { minSamples } from "./fit-work.ts";
import type { RequestType } from "./request-types.ts";
import { listRequestTypes } from "./request-types.ts";
import type { Span } from "./spans.ts";
import type { Visit, Visits } from "./visits.ts";
import { flattenVisits, readVisits } from "./visits.ts";
import { createDefaultRetry, guessTimeout } from "../document/defaults.ts";

const maxSteps = 64;

class StepLimitError extends ImportError {}

function buildService(types: readonly RequestType[], callees: Callees<RequestType>): Fields {
  const size = { instances: guess(2), concurrency: guess(16) };
  for (const isCompact of [false, true]) {
    const steps = types.map(({ visits }) => fitSteps(visits, callees, isCompact));
    if (steps.flat().length > maxSteps) continue;
    if (types.length === 1) return { ...size, steps: steps[0] };
    return { ...size, requests: Object.fromEntries(types.map(({ name }, index) => [name!, steps[index]])) };
  }
  throw new StepLimitError(
    `${types[0]!.service} needs more than ${maxSteps} steps. Export traces for fewer endpoints.`,
  );
}

function buildDraft({ entries, traces, omitted, unknown, input }: Visits, splitsByLatency: boolean): Draft {
  const byService = [...groupBy(flattenVisits(entries), ({ service }) => service)];
  const services = byService.map(([service, visits]) => ({
    service,
    types: listRequestTypes(service, visits, splitsByLatency),
  }));
  const typeByVisit = new Map<Visit, RequestType>();
  for (const type of services.flatMap(({ types }) => types))
    for (const visit of type.visits) typeByVisit.set(visit, type);
  const getName = createNamer();
  const buildCall = ({ service, name, p99 }: RequestType): Fields => ({
    to: getName(service),
    request: name,
    timeout: guessTimeout(Math.ceil(3 * p99)),
  });
  const collapsed: string[] = [];
  const getRequestType = (visit: Visit): RequestType => typeByVisit.get(visit)!;
  const callees = {
    getRequestType,
    callTo: buildCall,
    onCollapse: ({ service }: RequestType) => void collapsed.push(service),
  };
  const serviceEntries = services.map(
    ({ service, types }) => [getName(service), buildService(types, callees)] as const,
  );
  const entryTypes = rankBy([...groupBy(entries, getRequestType)], ([, { length }]) => length);
  const sources = entryTypes.map(([type, { length }]) => {
    // The leading space keeps a source's label from colliding with a service name.
    const label = entryTypes.length === 1 ? " users" : ` ${type.service} ${type.name ?? ""} users`;
    return [
      getName(label),
      { arrivals: guessArrivals(length / entries.length), calls: { ...buildCall(type), retry: createDefaultRetry() } },
    ] as const;
  });
  const traced = entryTypes.map(([type, visits], index) => ({
    source: sources[index]![0],
    requests: visits.length,
    tracesMs: mean(visits.map(({ duration }) => duration)) / 1_000,
    visitsPerRequest: flattenVisits(visits).length / visits.length,
    durations: visits.map(({ duration }) => duration),
    entry: { to: getName(type.service), request: type.name },
    reached: visits.map((visit) => new Set(flattenVisits([visit]).map(({ service }) => getName(service)))),
  }));
  const rare = services
    .flatMap(({ types }) => types)
    .filter(({ visits }) => visits.length < minSamples)
    .map(({ service }) => service);
  return {
    sources: Object.fromEntries(sources),
    services: Object.fromEntries(serviceEntries),
    summary: `Imported ${pluralize(services.length, "service")} from ${pluralize(traces, "trace")}.`,
    traced,
    input,
    unknown,
    guessed: [
      "Load. Traces are usually sampled, so they don't show the real rate.",
      "Instances, workers, timeouts, and retries.",
      ...formatNote(`The p99 of services with fewer than ${minSamples} requests of a type`, rare),
    ],
    omitted: [
      ...omitted,
      ...formatNote("The order of repeated calls to these services, which run in parallel instead", collapsed),
      "Retry policies, queue limits, and caches. Network and queueing time count as work.",
    ],
  };
}

/** Builds a graph from traces. Calls and times are measured, and everything else is a guess. */
export function fromTraces(spans: readonly Span[]): Draft {
  const visits = readVisits(spans);
  if (visits.entries.length === 0) {
    const reasons = visits.input.map((account) => ` ${formatAccount(account)}`).join("");
    throw new ImportError(`It has no usable trace.${reasons} Export complete traces that include a server span.`);
  }
  try {
    return buildDraft(visits, true);
  } catch (error) {
    if (!(error instanceof StepLimitError)) throw error;
    // Fewer request types need fewer steps.
    return buildDraft(visits, false);
  }
}
