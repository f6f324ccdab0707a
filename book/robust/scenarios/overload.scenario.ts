import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { markOnce } from "@fieldbook/lab/internal";
import type { Recorder } from "@fieldbook/lab/internal";
import { smallModel } from "../../modeling/small-model.ts";

interface Request {
  /** In seconds, like all times in this file. */
  readonly at: number;
  readonly work: number;
  readonly important: boolean;
}

const exponential = (random: KeyedRandom, mean: number, stream: number, index: number): number =>
  -naturalLogarithm(1 - random.unit(stream, index)) * mean;

/** Poisson arrivals at `rate` per second. `importantFraction` of them are high priority. */
function generateRequests(
  random: KeyedRandom,
  rate: number,
  duration: number,
  work: number,
  importantFraction = 1,
): Request[] {
  const requests: Request[] = [];
  for (
    let at = exponential(random, 1 / rate, 1, 0);
    at < duration;
    at += exponential(random, 1 / rate, 1, requests.length)
  )
    requests.push({
      at,
      work: exponential(random, work, 2, requests.length),
      important: random.unit(3, requests.length) < importantFraction,
    });
  return requests;
}

/** Serves requests in FIFO order. Returns, for each one, whether it was admitted and finished before its timeout. */
function serve(
  requests: readonly Request[],
  servers: number,
  timeout: number,
  admit: (request: Request, waiting: number) => boolean,
  observe?: (request: Request, start: number | undefined, isServed: boolean) => void,
): boolean[] {
  const freeAt = Array.from({ length: servers }, () => 0);
  const starts: number[] = [];
  let started = 0;
  return requests.map((request) => {
    while (started < starts.length && starts[started]! <= request.at) started += 1;
    if (!admit(request, starts.length - started)) {
      observe?.(request, undefined, false);
      return false;
    }
    const earliest = Math.min(...freeAt);
    const start = Math.max(request.at, earliest);
    starts.push(start);
    freeAt[freeAt.indexOf(earliest)] = start + request.work;
    const isServed = start + request.work <= request.at + timeout;
    observe?.(request, start, isServed);
    return isServed;
  });
}

const computeSuccessRate = (served: readonly boolean[]): number =>
  (100 * served.filter(Boolean).length) / Math.max(1, served.length);

/** The request rate stays the same, but each request takes longer. */
export const slowerWork: AnyExperiment = smallModel({
  id: "slower-work",
  title: "Slower requests, same traffic",
  summary:
    "Ten workers get 80 requests per second. Each request takes 100 ms, so they could handle 100. Then their database slows down for five minutes. Clients time out after one second. The first minute isn't counted.",
  leavesOut: "Clients don't retry, and rejections are free.",
  parameters: {
    slower: integer(
      "processing time",
      { unit: "% of normal", min: 100, max: 500, step: 10, default: 300 },
      "Applies throughout the slowdown.",
    ),
    inside: flag(
      "limit concurrency",
      false,
      "On: at most ten requests are queued. Off: at most 100 requests per second are admitted.",
    ),
  },
  metrics: { answered: { label: "served in time", unit: "%", digits: 0 } },
  chart: { metric: "answered", parameter: "slower", at: [100, 120, 130, 150, 200, 300, 400] },
  measure({ slower, inside: limitsConcurrency }, seed) {
    const requests = generateRequests(keyedRandom(seed), 80, 300, slower / 1_000);
    const window = { second: 0, count: 0 };
    const served = serve(requests, 10, 1, ({ at }, waiting) => {
      if (limitsConcurrency) return waiting < 10;
      if (Math.floor(at) !== window.second) [window.second, window.count] = [Math.floor(at), 0];
      window.count += 1;
      return window.count <= 100;
    });
    return { answered: computeSuccessRate(served.filter((_, index) => requests[index]!.at >= 60)) };
  },
});

/** Reports each request to a scene, with times in ms. */
function observeLogins(record: Recorder): (request: Request, start: number | undefined, isServed: boolean) => void {
  const mark = markOnce(record);
  return ({ at, work, important }, start, isServed) => {
    const group = important ? "logins" : "stats";
    const end = start === undefined ? at : start + work;
    const outcome = start === undefined ? "rejected" : isServed ? "ok" : "late";
    record({ kind: "attempt", at: at * 1_000, start: (start ?? at) * 1_000, end: end * 1_000, outcome, group });
    if (start === undefined) mark(`${group}-rejected`, at * 1_000);
  };
}

/** User logins compete with device statistics. */
export const loginsAndStatistics: AnyExperiment = smallModel({
  id: "logins-and-statistics",
  title: "Logins and statistics",
  summary:
    "Users log in, 40 per second by default. Access points send statistics to the same service, which can handle 100 requests per second in total. The queue holds 20 requests, and clients time out after 3 s. The run lasts two minutes.",
  leavesOut: "Clients don't retry. Both request types take the same time.",
  parameters: {
    statistics: integer(
      "statistics per second",
      { min: 10, max: 400, default: 160 },
      "With 40 logins per second, there's capacity for 60.",
    ),
    ranked: flag("prioritize logins", false, "Statistics are rejected once five requests are queued."),
    loginRate: integer(
      "logins per second",
      { min: 10, max: 200, default: 40 },
      "Above 100, logins alone overload the service.",
    ),
  },
  metrics: {
    logins: { label: "logins served", unit: "%", digits: 0 },
    statistics: { label: "statistics served", unit: "%", digits: 0 },
  },
  chart: { metric: "logins", parameter: "statistics", at: [10, 40, 60, 100, 160, 250, 400] },
  measure({ statistics, ranked: prioritizes, loginRate }, seed, record) {
    record?.({ kind: "state", at: 0, of: "capacity", value: 100 });
    const rate = loginRate + statistics;
    const requests = generateRequests(keyedRandom(seed), rate, 120, 0.2, loginRate / rate);
    const served = serve(
      requests,
      20,
      3,
      ({ important }, waiting) => waiting < (prioritizes && !important ? 5 : 20),
      record && observeLogins(record),
    );
    const computeRateForPriority = (isImportant: boolean): number =>
      computeSuccessRate(served.filter((_, index) => requests[index]!.important === isImportant));
    return { logins: computeRateForPriority(true), statistics: computeRateForPriority(false) };
  },
});

/** Pages that make several calls to one service. */
export const pagesOfFourCalls: AnyExperiment = smallModel({
  id: "pages-of-four-calls",
  title: "Several calls per page",
  summary:
    "Every 100 ms, 100 users open a page. The page makes several sequential calls to one service and needs all of them to succeed. The service handles 100 calls per 100 ms and rejects the rest immediately.",
  leavesOut: "Clients don't retry, and rejections are free.",
  parameters: {
    calls: integer("calls per page", { min: 1, max: 10, default: 4 }, "Calls are sequential."),
    byPerson: flag(
      "shed load by user",
      false,
      "Each user gets a random number for the hour, and the highest numbers are shed first.",
    ),
  },
  metrics: { complete: { label: "complete pages", unit: "%", digits: 0 } },
  chart: { metric: "complete", parameter: "calls", at: [1, 2, 3, 4, 6, 8, 10] },
  measure({ calls, byPerson: shedsByUser }, seed) {
    const random = keyedRandom(seed);
    const rounds = 200;
    const measuredRounds = 150;
    const capacity = 100;
    let pages: { readonly user: number; done: number }[] = [];
    let complete = 0;
    for (let round = 0; round < rounds; round += 1) {
      for (let page = 0; page < 100; page += 1) pages.push({ user: random.unit(1, round, page), done: 0 });
      const order = pages.map((page, index) => ({
        page,
        rank: shedsByUser ? page.user : random.unit(2, round, index),
      }));
      const served = order.toSorted((a, b) => a.rank - b.rank).slice(0, capacity);
      for (const { page } of served) page.done += 1;
      if (round >= rounds - measuredRounds) complete += served.filter(({ page }) => page.done === calls).length;
      pages = served.map(({ page }) => page).filter(({ done }) => done < calls);
    }
    return { complete: complete / measuredRounds };
  },
});

/** Readings pile up while the database is down. */
export const readingsBacklog: AnyExperiment = smallModel({
  id: "late-readings",
  title: "A backlog of readings",
  summary:
    "600 access points each send one reading per minute, or ten per second in total. The database takes 90 ms on average to store a reading, so it can handle eleven per second. While it's down, readings queue up.",
  leavesOut: "The queue never fills up, and batching writes doesn't make them faster.",
  parameters: {
    standstill: integer("outage", { unit: "min", min: 1, max: 60, default: 30 }, "How long the database is down."),
    newest: flag(
      "keep only the newest",
      false,
      "A new reading replaces any queued reading from the same access point.",
    ),
  },
  metrics: { behind: { label: "time for the dashboard to catch up", unit: "min", digits: 0 } },
  chart: { metric: "behind", parameter: "standstill", at: [1, 5, 10, 20, 30, 45, 60] },
  measure({ standstill: outageMinutes, newest: keepsNewest }, seed) {
    const random = keyedRandom(seed);
    const restart = outageMinutes * 60;
    let done = restart;
    for (let reading = 0; ; reading += 1) {
      done = Math.max(done, reading / 10) + exponential(random, 0.09, 1, reading);
      // With one reading per access point, the backlog is gone after 600 writes.
      if (keepsNewest ? reading === 599 : done - reading / 10 < 60) return { behind: (done - restart) / 60 };
    }
  },
});

/** A noisy neighbor: one customer sends far more than the others. */
export const bulkImport: AnyExperiment = smallModel({
  id: "one-import",
  title: "One customer imports data",
  summary:
    "Twenty customers each send three requests per second to a service that can handle 100. Another customer starts an import. The queue holds 50 requests. The run lasts one minute.",
  leavesOut: "All requests take the same time, and clients don't retry.",
  parameters: {
    import: integer("import requests", { unit: "per second", min: 0, max: 1_000, default: 300 }, "Evenly spaced."),
    inTurn: flag(
      "fair queueing",
      false,
      "Each customer gets a queue with five slots, and the queues are served round robin.",
    ),
  },
  metrics: { others: { label: "other customers' requests served", unit: "%", digits: 0 } },
  chart: { metric: "others", parameter: "import", at: [0, 20, 40, 60, 100, 200, 300, 500] },
  measure({ import: rate, inTurn: isFair }, seed) {
    const random = keyedRandom(seed);
    const customers = 20;
    const waiting = Array.from({ length: customers + 1 }, () => 0);
    let queued = 0;
    let sent = 0;
    let rejected = 0;
    let nextQueue = 0;
    let importCredit = 0;
    // In each 10 ms slot, some requests arrive in random order and one is served.
    for (let slot = 0; slot < 6_000; slot += 1) {
      const incoming: { readonly customer: number; readonly order: number }[] = [];
      for (let customer = 0; customer < customers; customer += 1)
        if (random.unit(1, slot, customer) < 0.03) incoming.push({ customer, order: random.unit(2, slot, customer) });
      for (importCredit += rate / 100; importCredit >= 1; importCredit -= 1)
        incoming.push({ customer: customers, order: random.unit(3, slot, incoming.length) });
      for (const { customer } of incoming.toSorted((a, b) => a.order - b.order)) {
        const isFull = isFair ? waiting[customer]! >= 5 : queued >= 50;
        if (customer < customers) {
          sent += 1;
          if (isFull) rejected += 1;
        }
        if (isFull) continue;
        waiting[customer]! += 1;
        queued += 1;
      }
      if (queued === 0) continue;
      // Service order doesn't affect how full a shared queue is.
      do nextQueue = (nextQueue + 1) % waiting.length;
      while (waiting[nextQueue] === 0);
      waiting[nextQueue]! -= 1;
      queued -= 1;
    }
    return { others: (100 * (sent - rejected)) / sent };
  },
});
