import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { ServiceGraph, Source } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { sum } from "../numbers.ts";
import type { ImportNotes, SourceLatency, TracedSource } from "./draft.ts";
import { formatNote } from "./draft.ts";

/** The model agrees with the traces if its mean is within this fraction of theirs, or within `minDifferenceMs`. */
const tolerance = 0.2;
const minDifferenceMs = 0.1;

const quickRequests = 300;
const thoroughRequests = 10_000;
/** This many simulated requests for each traced one have a tenth of the traces' own sampling error. */
const oversampling = 100;
/** Bounds a run's cost if each request makes thousands of calls. */
const maxVisits = 200_000;
const duration = 365 * 86_400 * microsecondsPerSecond;

const isWithin = (fraction: number, { tracesMs, modelMs }: SourceLatency): boolean =>
  Math.abs(modelMs - tracesMs) <= Math.max(minDifferenceMs, fraction * tracesMs);

/** Sends each source's requests one at a time, with enough workers that nothing queues. */
function measureUnloaded(graph: ServiceGraph, traced: readonly TracedSource[], maxRequests: number): SourceLatency[] {
  if (traced.length === 0) return [];
  const sources = traced.map(({ source, requests: samples, visitsPerRequest }): [string, Source] => {
    const requests = Math.min(
      maxRequests,
      oversampling * samples,
      Math.ceil(maxVisits / traced.length / visitsPerRequest),
    );
    return [source, { ...graph.sources[source]!, arrivals: { kind: "job", requests, together: 1, startsAt: 0 } }];
  });
  const services = Object.entries(graph.services).map(
    ([name, service]) => [name, { ...service, concurrency: 1_000_000 }] as const,
  );
  const unloaded = { ...graph, duration, sources: Object.fromEntries(sources), services: Object.fromEntries(services) };
  const run = simulateGraph(unloaded, 1, { slice: duration });
  return traced.map(({ source, requests, tracesMs }) => ({
    source,
    requests,
    tracesMs,
    modelMs: run.sources[source]!.totals.latency.mean / 1_000,
  }));
}

const formatMs = (ms: number): string =>
  Number.isNaN(ms) ? "no response" : `${ms.toLocaleString("en-US", { maximumSignificantDigits: 3 })} ms`;

/** Runs an imported graph without load, and adds to its notes how its latency compares with the traces'. */
export function checkLatency(graph: ServiceGraph, traced: readonly TracedSource[], notes: ImportNotes): ImportNotes {
  const quick = measureUnloaded(graph, traced, quickRequests);
  // A difference in a short run may only be sampling noise.
  const doubtful = traced.filter((_, index) => !isWithin(tolerance / 2, quick[index]!));
  const results = [...quick, ...measureUnloaded(graph, doubtful, thoroughRequests)];
  const latency = [...new Map(results.map((result) => [result.source, result])).values()];
  const formatMean = (key: "tracesMs" | "modelMs"): string =>
    formatMs(sum(latency.map((item) => item[key] * item.requests)) / sum(latency.map(({ requests }) => requests)));
  const mismatches = latency
    .filter((item) => !isWithin(tolerance, item))
    .map(({ source, tracesMs, modelMs }) => `${source} (${formatMs(modelMs)} instead of ${formatMs(tracesMs)})`);
  return {
    ...notes,
    latency,
    summary: `${notes.summary} Mean latency: ${formatMean("tracesMs")} in the traces, ${formatMean("modelMs")} in the unloaded model.`,
    unknown: [
      ...formatNote(
        "Latency and capacity, because the model doesn't reproduce the traces. Compare these sources' steps with a trace",
        mismatches,
      ),
      ...(notes.unknown ?? []),
    ],
  };
}
