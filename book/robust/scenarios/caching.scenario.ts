import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";
import { smallModel } from "../../modeling/small-model.ts";

const exponential = (random: KeyedRandom, mean: number, stream: number, a: number, b = 0): number =>
  -naturalLogarithm(1 - random.unit(stream, a, b)) * mean;

interface StampedeValues {
  /** Requests per second. */
  readonly readers: number;
  readonly connections: number;
  readonly together: boolean;
}

/** A scene gets only the start of the run, which decides the rest. */
const recordedSeconds = 30;

function recordRequest(record: Recorder, at: number, start: number, end: number, outcome: "ok" | "late"): void {
  if (at < recordedSeconds)
    record({ kind: "attempt", at: at * 1_000, start: start * 1_000, end: end * 1_000, outcome });
}

function recordQuery(record: Recorder, at: number, start: number, end: number, isLate: boolean): void {
  if (at >= recordedSeconds) return;
  recordRequest(record, at, start, end, isLate ? "late" : "ok");
  record({ kind: "mark", at: end * 1_000, name: isLate ? "discarded" : "cached" });
  if (!isLate) record({ kind: "state", at: end * 1_000, of: "cache", value: "hit", tone: "ok" });
}

/** Requests one just-expired page for four minutes and yields whether each request is served in time. */
function* readPage(
  { readers: requestRate, connections, together: coalesces }: StampedeValues,
  seed: number,
  record?: Recorder,
): Generator<boolean> {
  const random = keyedRandom(seed);
  const duration = 240;
  const timeout = 2;
  const ttl = 120;
  const processors = 8;
  const work = 0.4;
  // Processor sharing: a query finishes once `progress` has grown by one query's worth of work.
  const running: { readonly at: number; readonly start: number; readonly done: number }[] = [];
  // Arrival times of the requests waiting for a connection.
  const waiting: number[] = [];
  let now = 0;
  let progress = 0;
  let first = 0;
  let next = 0;
  let freshUntil = 0;
  let requestCount = 0;
  const accept = (at: number): void => void running.push({ at, start: now, done: progress + work });
  function* advanceTo(end: number): Generator<boolean> {
    while (now < end) {
      const oldest = running[first];
      const speed = Math.min(1, processors / (running.length - first));
      if (oldest === undefined || now + (oldest.done - progress) / speed > end) {
        if (oldest !== undefined) progress += (end - now) * speed;
        now = end;
        return;
      }
      now += (oldest.done - progress) / speed;
      progress = oldest.done;
      first += 1;
      for (; next < waiting.length && now > waiting[next]! + timeout; next += 1) {
        const at = waiting[next]!;
        if (record) recordRequest(record, at, at + timeout, at + timeout, "late");
        yield false;
      }
      if (next < waiting.length) accept(waiting[next++]!);
      // A response whose client has timed out isn't cached.
      const isLate = now > oldest.at + timeout;
      yield !isLate;
      if (record) recordQuery(record, oldest.at, oldest.start, now, isLate);
      if (!isLate) freshUntil = now + ttl;
    }
  }
  for (
    let at = exponential(random, 1 / requestRate, 1, 0);
    at < duration;
    at += exponential(random, 1 / requestRate, 1, requestCount)
  ) {
    yield* advanceTo(at);
    requestCount += 1;
    if (at < freshUntil || (coalesces && first < running.length)) {
      if (record) recordRequest(record, at, at, at, "ok");
      yield true;
    } else if (running.length - first < connections) accept(at);
    else waiting.push(at);
  }
  yield* advanceTo(duration + timeout);
  for (let left = running.length - first + waiting.length - next; left > 0; left -= 1) yield false;
}

/** One popular page expires from the cache. */
export const expiredEntry: AnyExperiment = smallModel({
  id: "expired-entry",
  title: "One popular page expires",
  summary:
    "Every request is for the same page, which has a two-minute TTL and has just expired. The database needs 400 ms to rebuild it and shares its eight CPUs among all running queries. Other requests wait for a connection. Clients time out after two seconds. The run lasts four minutes.",
  leavesOut: "Clients don't retry, and the database doesn't notice when a client times out mid-query.",
  parameters: {
    readers: integer("requests", { unit: "per second", min: 1, max: 500, default: 200 }, "Arrivals are random."),
    connections: integer(
      "database connections",
      { min: 1, max: 500, default: 100 },
      "The number of queries the database runs concurrently.",
    ),
    together: flag(
      "request coalescing",
      false,
      "While the page is being rebuilt, all other requests wait for that one result.",
    ),
  },
  metrics: { answered: { label: "served in time", unit: "%", digits: 0 } },
  chart: { metric: "answered", parameter: "readers", at: [10, 40, 60, 80, 100, 150, 200, 300] },
  measure(values, seed, record) {
    record?.({ kind: "state", at: 0, of: "cache", value: "miss", tone: "bad" });
    let requestCount = 0;
    let served = 0;
    for (const isServed of readPage(values, seed, record)) {
      requestCount += 1;
      if (isServed) served += 1;
    }
    return { answered: (100 * served) / requestCount };
  },
});

/** Entries are deleted on write and refilled from a replica. */
export const deletedEntry: AnyExperiment = smallModel({
  id: "deleted-entry",
  title: "Invalidate on write",
  summary:
    "A shop updates 1,000 prices. Each time, it writes the new price to the database and deletes the old one from the cache. The next read refills the cache from a replica that's 100 ms behind on average.",
  leavesOut: "Nothing fails, and no price changes twice.",
  parameters: {
    reads: integer("reads per price", { unit: "per second", min: 1, max: 200, default: 40 }, "Arrivals are random."),
    again: flag(
      "delayed second delete",
      false,
      "Deletes the entry again five seconds later, after the replica has caught up.",
    ),
  },
  metrics: { old: { label: "stale prices in the cache", unit: "%", digits: 0 } },
  chart: { metric: "old", parameter: "reads", at: [1, 5, 10, 20, 40, 100, 200] },
  measure({ reads, again: deletesTwice }, seed) {
    const random = keyedRandom(seed);
    const changes = 1_000;
    let staleCount = 0;
    for (let change = 0; change < changes; change += 1) {
      const lag = exponential(random, 0.1, 1, change);
      const readAt = (deletesTwice ? 5 : 0) + exponential(random, 1 / reads, 2, change);
      if (readAt < lag) staleCount += 1;
    }
    return { old: (100 * staleCount) / changes };
  },
});

/** A cache whose origin is down. */
export const originOutage: AnyExperiment = smallModel({
  id: "source-away",
  title: "The database is down for five minutes",
  summary:
    "Access points read the settings for 1,000 sites through a cache, at 60 reads per second in total. Entries have a one-minute TTL. After ten minutes, the database goes down for five. Only reads during the outage are counted.",
  leavesOut: "Settings that have never been read, and updates during the outage.",
  parameters: {
    lifetime: integer(
      "TTL",
      { unit: "s", min: 5, max: 900, default: 60 },
      "Measured from the read that filled the entry.",
    ),
    old: flag("serve stale entries", false, "If the database doesn't respond, the cache serves the expired entry."),
  },
  metrics: { answered: { label: "successful reads", unit: "%", digits: 0 } },
  chart: { metric: "answered", parameter: "lifetime", at: [5, 30, 60, 120, 300, 600, 900] },
  measure({ lifetime: ttl, old: servesStale }, seed) {
    const random = keyedRandom(seed);
    const sites = 1_000;
    const outage = 600;
    const end = 900;
    let requestCount = 0;
    let served = 0;
    for (let site = 0; site < sites; site += 1) {
      // The cache has been running for a long time, so entry ages are spread evenly.
      let freshUntil = ttl * random.unit(2, site);
      for (let read = 1, at = exponential(random, sites / 60, 1, site); at < end; read += 1) {
        if (at < outage) {
          if (at >= freshUntil) freshUntil = at + ttl;
        } else {
          requestCount += 1;
          if (at < freshUntil || servesStale) served += 1;
        }
        at += exponential(random, sites / 60, 1, site, read);
      }
    }
    return { answered: (100 * served) / requestCount };
  },
});

/** A chain of caches, each with its own TTL. */
export const cacheChain: AnyExperiment = smallModel({
  id: "caches-in-a-row",
  title: "Layered caches",
  summary:
    "A page passes through caches in a service, a CDN, and a browser, each with a five-minute TTL. Other visitors share the service and CDN, so each cache refreshes on its own schedule. The run covers seven hours.",
  leavesOut: "Network latency and manual reloads.",
  parameters: {
    caches: integer("cache layers", { min: 1, max: 6, default: 3 }, "Each has a five-minute TTL."),
    age: flag("honor the Age header", false, "Each cache counts the time the page has spent in upstream caches."),
  },
  metrics: {
    older: { label: "pages older than five minutes", unit: "%", digits: 0 },
    oldest: { label: "oldest page", unit: "min", digits: 0 },
  },
  chart: { metric: "older", parameter: "caches", at: [1, 2, 3, 4, 5, 6] },
  measure({ caches, age: honorsAge }, seed) {
    const random = keyedRandom(seed);
    const ttl = 300;
    const chain = Array.from({ length: caches }, () => ({ until: -1, createdAt: 0 }));
    const read = (index: number, now: number): number => {
      const cache = chain[index];
      if (cache === undefined) return now;
      if (now >= cache.until) {
        cache.createdAt = read(index + 1, now);
        cache.until = (honorsAge ? cache.createdAt : now) + ttl;
      }
      return cache.createdAt;
    };
    let measured = 0;
    let older = 0;
    let oldest = 0;
    for (let request = 0, now = 0; request < 5_000; request += 1) {
      now += exponential(random, 5, 1, request);
      const index = random.below(caches, 2, request);
      const pageAge = now - read(index, now);
      if (index > 0 || now < 2_000) continue;
      measured += 1;
      if (pageAge > ttl) older += 1;
      oldest = Math.max(oldest, pageAge / 60);
    }
    return { older: (100 * older) / measured, oldest };
  },
});
