import { microsecondsPerSecond } from "@fieldbook/kernel";
import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { ServiceGraph, Source } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { sum } from "../numbers.ts";
import type { ImportNotes, SourceLatency, TracedSource } from "./draft.ts";
import { formatNote } from "./draft.ts";
import { minSamples } from "./fit-work.ts";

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

/** A percentile may differ from the traces' by this factor, beyond their sampling error. */
const maxPercentileRatio = 1.5;
const percentiles = [
  ["p50", 0.5],
  ["p99", 0.99],
] as const;

interface Measurement {
  readonly means: SourceLatency;
  readonly wrongPercentiles: readonly string[];
}

/** The model draws each time independently, so it can have the right mean although slow calls come together. */
function comparePercentiles(
  { source, durations }: TracedSource,
  model: Readonly<Record<"p50" | "p99", number>>,
): string[] {
  if (durations.length < minSamples) return [];
  return percentiles.flatMap(([name, rank]) => {
    const error = 2 * Math.sqrt((rank * (1 - rank)) / durations.length);
    const low = percentileOfUnsorted(durations, 100 * (rank - error))! / maxPercentileRatio - 1_000 * minDifferenceMs;
    const high =
      percentileOfUnsorted(durations, 100 * Math.min(1, rank + error))! * maxPercentileRatio + 1_000 * minDifferenceMs;
    if (model[name] >= low && model[name] <= high) return [];
    return [
      `${source} (${name} ${formatMs(model[name] / 1_000)} instead of ${formatMs(percentileOfUnsorted(durations, 100 * rank)! / 1_000)})`,
    ];
  });
}

/** Sends each source's requests one at a time, with enough workers that nothing queues. */
function measureUnloaded(graph: ServiceGraph, traced: readonly TracedSource[], maxRequests: number): Measurement[] {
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
  return traced.map((item) => {
    const { source, requests, tracesMs } = item;
    const { latency } = run.sources[source]!.totals;
    return {
      means: { source, requests, tracesMs, modelMs: latency.mean / 1_000 },
      wrongPercentiles: comparePercentiles(item, latency),
    };
  });
}

const formatMs = (ms: number): string =>
  Number.isNaN(ms) ? "no response" : `${ms.toLocaleString("en-US", { maximumSignificantDigits: 3 })} ms`;

/** Runs an imported graph without load, and adds to its notes how its latency compares with the traces'. */
export function checkLatency(graph: ServiceGraph, traced: readonly TracedSource[], notes: ImportNotes): ImportNotes {
  const quick = measureUnloaded(graph, traced, quickRequests);
  // A difference in a short run may only be sampling noise.
  const doubtful = traced.filter(
    (_, index) => !isWithin(tolerance / 2, quick[index]!.means) || quick[index]!.wrongPercentiles.length > 0,
  );
  const results = [...quick, ...measureUnloaded(graph, doubtful, thoroughRequests)];
  const final = [...new Map(results.map((result) => [result.means.source, result])).values()];
  const latency = final.map(({ means }) => means);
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
      ...formatNote(
        "Latency percentiles, because the model only reproduces the mean for these sources",
        final.flatMap(({ means, wrongPercentiles }) => (isWithin(tolerance, means) ? wrongPercentiles : [])),
      ),
      ...(notes.unknown ?? []),
    ],
  };
}
