import type { Point } from "./points.ts";

/** The latency distribution during one interval. */
export type Latencies =
  /** Quantiles and their latencies: 0.95 → 120,000 µs. */
  | { readonly kind: "percentiles"; readonly shares: readonly number[]; readonly times: readonly number[] }
  /** A cumulative histogram with ascending bounds in µs. The last count is the total. */
  | { readonly kind: "buckets"; readonly bounds: readonly number[]; readonly within: readonly number[] };

/** One service's traffic during a short interval, usually a minute. */
export interface TrafficRecord {
  /** The start, in Unix ms. */
  readonly at: number;
  readonly seconds: number;
  /** User requests, not counting retries. */
  readonly requests: number;
  /** Requests that ultimately failed. */
  readonly failures: number;
  /** Total attempts, including retries. Undefined if they weren't counted. */
  readonly attempts?: number;
  readonly latencies: Latencies;
  /** The service's calls to its dependency. */
  readonly dependency?: { readonly requests: number; readonly latencies: Latencies };
}

/** Records with a similar load, combined. */
export interface Level {
  /** Requests per second. */
  readonly rate: number;
  /** The mean number of attempts per request. */
  readonly attempts: number;
  readonly seconds: number;
  readonly requests: number;
  readonly failures: number;
  readonly points: readonly Point[];
  /** The dependency's calls per second and latencies. */
  readonly dependency: { readonly rate: number; readonly points: readonly Point[] } | undefined;
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

const median = (values: readonly number[]): number => {
  const ordered = values.toSorted((a, b) => a - b);
  const middle = ordered.length >> 1;
  return ordered.length % 2 === 1 ? ordered[middle]! : (ordered[middle - 1]! + ordered[middle]!) / 2;
};

/** These quantiles describe a distribution well enough. The fastest requests don't matter. */
const keyQuantiles = [0.5, 0.75, 0.9, 0.95, 0.98, 0.99, 0.998];

/** Keeps the points closest to the key quantiles. */
function thin(points: readonly Point[]): readonly Point[] {
  const nearest = keyQuantiles.map((share) =>
    points.reduce((a, b) => (Math.abs(b.share - share) < Math.abs(a.share - share) ? b : a)),
  );
  return [...new Set(nearest)];
}

/**
 * Combines many records' latencies. Histograms are added. Percentiles can't be, so their median is used. Points based
 * on too few requests are dropped.
 */
function combineLatencies(latencyList: readonly Latencies[], requestsPerRecord: number): readonly Point[] {
  const [first] = latencyList;
  if (first === undefined) return [];
  if (first.kind === "buckets") {
    const buckets = latencyList.flatMap((entry) => (entry.kind === "buckets" ? [entry] : []));
    const total = sum(buckets.map(({ within }) => within.at(-1) ?? 0));
    const valid = first.bounds
      .map((time, index) => ({ time, share: sum(buckets.map(({ within }) => within[index]!)) / total }))
      .filter(({ time, share }) => Number.isFinite(time) && share > 0.3 && share < 0.999 && (1 - share) * total >= 20);
    return valid.length <= keyQuantiles.length + 4 ? valid : thin(valid);
  }
  return first.shares.flatMap((share, index) => {
    const times = latencyList.flatMap((entry) => (entry.kind === "percentiles" ? [entry.times[index]!] : []));
    const valid = times.filter((time) => Number.isFinite(time) && time > 0);
    return valid.length === 0 || (1 - share) * requestsPerRecord < 2 ? [] : [{ share, time: median(valid) }];
  });
}

/** This many requests give the rate to within 1.5%. With fewer, some minutes would look busy by chance. */
const minRequests = 4_500;
const maxMergedSeconds = 15 * 60;

const mergePercentiles = (latencyList: readonly Latencies[], weights: readonly number[], index: number): number => {
  const valid = latencyList.flatMap((entry, entryIndex) => {
    const time = entry.kind === "percentiles" ? entry.times[index]! : NaN;
    return time > 0 ? [{ time, weight: weights[entryIndex]! }] : [];
  });
  return sum(valid.map(({ time, weight }) => time * weight)) / sum(valid.map(({ weight }) => weight));
};

function mergeLatencies(latencyList: readonly Latencies[], weights: readonly number[]): Latencies {
  const first = latencyList[0]!;
  if (first.kind === "percentiles") {
    return { ...first, times: first.shares.map((_, index) => mergePercentiles(latencyList, weights, index)) };
  }
  const countWithin = (index: number): number =>
    sum(latencyList.map((entry) => (entry.kind === "buckets" ? (entry.within[index] ?? 0) : 0)));
  return { ...first, within: first.bounds.map((_, index) => countWithin(index)) };
}

function merge(records: readonly TrafficRecord[]): TrafficRecord {
  const [first] = records;
  if (records.length === 1) return first!;
  const sumMetric = (metric: (record: TrafficRecord) => number): number => sum(records.map(metric));
  const calls = records.flatMap(({ dependency }) => dependency ?? []);
  return {
    at: first!.at,
    seconds: sumMetric(({ seconds }) => seconds),
    requests: sumMetric(({ requests }) => requests),
    failures: sumMetric(({ failures }) => failures),
    ...(first!.attempts === undefined ? {} : { attempts: sumMetric(({ attempts, requests }) => attempts ?? requests) }),
    latencies: mergeLatencies(
      records.map(({ latencies }) => latencies),
      records.map(({ requests }) => requests),
    ),
    ...(calls.length === 0
      ? {}
      : {
          dependency: {
            requests: sum(calls.map(({ requests }) => requests)),
            latencies: mergeLatencies(
              calls.map(({ latencies }) => latencies),
              calls.map(({ requests }) => requests),
            ),
          },
        }),
  };
}

/**
 * Merges adjacent records until each has enough requests for a reliable rate, up to 15 minutes. Never merges across a
 * gap.
 *
 * @param records In time order.
 */
export function mergeRecords(records: readonly TrafficRecord[]): readonly TrafficRecord[] {
  const merged: TrafficRecord[] = [];
  let open: TrafficRecord[] = [];
  let requests = 0;
  let seconds = 0;
  const close = (): void => {
    if (requests > 0) merged.push(merge(open));
    [open, requests, seconds] = [[], 0, 0];
  };
  for (const record of records) {
    const last = open.at(-1);
    if (last !== undefined && record.at > last.at + 1_500 * last.seconds) close();
    open.push(record);
    requests += record.requests;
    seconds += record.seconds;
    if (requests >= minRequests || seconds >= maxMergedSeconds) close();
  }
  close();
  return merged;
}

function toLevel(records: readonly TrafficRecord[]): Level {
  const seconds = sum(records.map((record) => record.seconds));
  const requests = sum(records.map((record) => record.requests));
  const failures = sum(records.map((record) => record.failures));
  const counted = records.filter(({ attempts }) => attempts !== undefined);
  const attemptsPerRequest =
    sum(counted.map(({ attempts }) => attempts!)) / sum(counted.map((record) => record.requests));
  const calls = records.flatMap(({ dependency }) => dependency ?? []);
  const callCount = sum(calls.map((entry) => entry.requests));
  return {
    rate: requests / seconds,
    attempts: counted.length === 0 ? 1 : attemptsPerRequest,
    seconds,
    requests,
    failures,
    points: combineLatencies(
      records.map(({ latencies }) => latencies),
      requests / records.length,
    ),
    dependency:
      callCount === 0
        ? undefined
        : {
            rate: callCount / seconds,
            points: combineLatencies(
              calls.map(({ latencies }) => latencies),
              callCount / calls.length,
            ),
          },
  };
}

/** Level boundaries as fractions of time, finer toward the peak. */
const fineEdges = [0, 0.15, 0.3, 0.45, 0.6, 0.7, 0.8, 0.88, 0.93, 0.96, 0.98, 0.99, 1];
/** Few enough levels to simulate each one. */
const coarseEdges = [0, 0.4, 0.65, 0.8, 0.9, 0.96, 0.99, 1];

/**
 * Groups records into load levels, lowest first.
 *
 * @param minRecords The minimum number of records per level.
 */
export function groupIntoLevels(
  records: readonly TrafficRecord[],
  minRecords: number,
  isFine: boolean,
): readonly Level[] {
  const edges = isFine ? fineEdges : coarseEdges;
  const nonEmpty = records.filter(({ requests }) => requests > 0);
  const ordered = nonEmpty.toSorted((a, b) => a.requests / a.seconds - b.requests / b.seconds);
  const cuts: number[] = [0];
  for (const edge of edges.slice(1)) {
    const cut = Math.round(edge * ordered.length);
    if (cut - cuts.at(-1)! >= minRecords) cuts.push(cut);
  }
  cuts[Math.max(1, cuts.length - 1)] = ordered.length;
  return cuts.slice(1).map((cut, index) => toLevel(ordered.slice(cuts[index], cut)));
}
