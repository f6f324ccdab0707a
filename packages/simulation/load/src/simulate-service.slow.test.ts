import { constant, exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import { noRetries } from "./retry-policy.ts";
import type { ServiceModel, StationModel } from "./service-model.ts";
import { simulateService } from "./simulate-service.ts";

const station: StationModel = {
  servers: 1,
  service: constant(milliseconds(100)),
  queueBound: Infinity,
  order: "fifo",
  capacity: [],
  dropsExpired: false,
};

/** One request per second starting at 1 s, each served in 0.1 s. */
const steadyModel: ServiceModel = {
  interarrival: constant(seconds(1)),
  station,
  clients: { timeout: Infinity, retry: noRetries },
  duration: seconds(10),
};

/** A busy service with every mechanism enabled. */
const runRetryStorm = (seed: number, overrides: Partial<StationModel> = {}) =>
  simulateService(
    {
      interarrival: exponential(milliseconds(12)),
      station: {
        ...station,
        servers: 10,
        service: exponential(milliseconds(100)),
        queueBound: 300,
        capacity: [
          { from: seconds(5), share: 0.3 },
          { from: seconds(12), share: 1 },
        ],
        ...overrides,
      },
      clients: {
        timeout: milliseconds(800),
        retry: {
          retries: 3,
          delay: { kind: "exponential-jitter", base: milliseconds(50), cap: milliseconds(400) },
          budget: { percent: 50, burst: 20 },
        },
      },
      duration: seconds(40),
    },
    seed,
  );

const sumColumn = (column: Float64Array): number => column.reduce((sum, value) => sum + value, 0);

test("constant arrivals below capacity each take one service time", () => {
  const { series, totals, latencies } = simulateService(steadyModel, 1);
  expect(Array.from(series.offered)).toEqual([0, 1, 1, 1, 1, 1, 1, 1, 1, 1]);
  expect(Array.from(series.goodput)).toEqual([0, 1, 1, 1, 1, 1, 1, 1, 1, 1]);
  expect(new Set(latencies)).toEqual(new Set([milliseconds(100)]));
  expect(totals).toMatchObject({ requests: 9, succeeded: 9, attempts: 9, served: 9, wasted: 0, waited: 0 });
  expect(totals.stationArea).toBe(9 * milliseconds(100));
});

test("the server still does the work for a client that gave up, and it's wasted", () => {
  const { series, totals } = simulateService(
    { ...steadyModel, clients: { timeout: milliseconds(99), retry: noRetries } },
    1,
  );
  expect(totals).toMatchObject({ succeeded: 0, failed: 9, served: 9, wasted: 9 });
  expect(Array.from(series.wasted)).toEqual([0, 1, 1, 1, 1, 1, 1, 1, 1, 1]);
});

test("a response exactly at the timeout is too late", () => {
  const run = (timeout: number) =>
    simulateService({ ...steadyModel, clients: { timeout, retry: noRetries } }, 1).totals.succeeded;
  expect(run(milliseconds(100))).toBe(0);
  expect(run(milliseconds(100) + 1)).toBe(9);
});

test("a request that always fails is retried as often as allowed, on schedule", () => {
  const { series, totals } = simulateService(
    {
      ...steadyModel,
      station: { ...station, servers: 100, service: constant(seconds(5)) },
      clients: {
        timeout: milliseconds(300),
        retry: { retries: 2, delay: { kind: "fixed", after: milliseconds(100) } },
      },
    },
    1,
  );
  expect(totals).toMatchObject({ requests: 9, failed: 8, pending: 1, attempts: 27, succeeded: 0 });
  // Attempts at 0, 0.4, and 0.8 s after each request's arrival.
  expect(Array.from(series.attempts)).toEqual([0, 3, 3, 3, 3, 3, 3, 3, 3, 3]);
});

test("attempts that don't fit in the queue are rejected immediately", () => {
  const { totals, series } = simulateService(
    { ...steadyModel, station: { ...station, service: constant(seconds(100)), queueBound: 3 } },
    1,
  );
  expect(totals).toMatchObject({ attempts: 9, rejected: 5, failed: 5, pending: 4, inStation: 4 });
  expect(Array.from(series.queueLength)).toEqual([0, 0, 1, 2, 3, 3, 3, 3, 3, 3]);
});

test("with deadline checks, no work starts for a client that has given up", () => {
  const model = {
    ...steadyModel,
    station: { ...station, service: constant(seconds(3)) },
    clients: { timeout: milliseconds(1_500), retry: noRetries },
    duration: seconds(20),
  };
  // The server doesn't know about the timeouts, so it serves every request too late.
  expect(simulateService(model, 1).totals).toMatchObject({ succeeded: 0, wasted: 6, expired: 0 });
  const checked = simulateService({ ...model, station: { ...model.station, dropsExpired: true } }, 1).totals;
  expect(checked.expired).toBeGreaterThan(5);
  expect(checked.started).toBeLessThan(checked.attempts - checked.expired + 1);
});

test("a retry budget bounds retries at percent · requests + burst", () => {
  const { totals } = simulateService(
    {
      ...steadyModel,
      interarrival: constant(milliseconds(10)),
      station: { ...station, queueBound: 0, service: constant(seconds(100)) },
      clients: {
        timeout: Infinity,
        retry: { retries: 5, delay: { kind: "fixed", after: 0 }, budget: { percent: 10, burst: 7 } },
      },
    },
    1,
  );
  expect(totals.requests).toBe(999);
  // The first request needs no retry, and the bucket is already full, so its token is discarded.
  expect(totals.attempts - totals.requests).toBe(7 + Math.floor((998 * 10) / 100));
});

test("a run is deterministic for a seed and differs between seeds", () => {
  expect(runRetryStorm(7)).toEqual(runRetryStorm(7));
  expect(runRetryStorm(8).traceHash).not.toBe(runRetryStorm(7).traceHash);
});

test("models from the first release still give the same results", () => {
  expect(runRetryStorm(7).totals).toEqual({
    requests: 3_407,
    succeeded: 443,
    failed: 2_886,
    pending: 78,
    attempts: 4_875,
    served: 3_276,
    wasted: 2_833,
    rejected: 1_289,
    expired: 0,
    inStation: 310,
    started: 3_286,
    waited: 9_503_112_075,
    stationArea: 10_335_743_948,
  });
  expect(runRetryStorm(7, { order: "lifo", dropsExpired: true }).totals).toEqual({
    requests: 3_407,
    succeeded: 2_984,
    failed: 406,
    pending: 17,
    attempts: 3_794,
    served: 3_018,
    wasted: 34,
    rejected: 112,
    expired: 647,
    inStation: 17,
    started: 3_028,
    waited: 69_159_828,
    stationArea: 2_010_274_775,
  });
});

test("a run and its control get the same requests at the same times", () => {
  const fifo = runRetryStorm(7);
  const lifo = runRetryStorm(7, { order: "lifo" });
  expect(lifo.series.offered).toEqual(fifo.series.offered);
  expect(lifo.traceHash).not.toBe(fifo.traceHash);
});

test("series and totals agree for every queue discipline and with deadline checks", () => {
  for (const overrides of [{}, { order: "lifo" }, { dropsExpired: true }, { queueBound: 20 }] as const) {
    for (let seed = 1; seed <= 20; seed += 1) {
      const { series, totals, latencies } = runRetryStorm(seed, overrides);
      expect(sumColumn(series.offered)).toBe(totals.requests);
      expect(sumColumn(series.attempts)).toBe(totals.attempts);
      expect(sumColumn(series.goodput)).toBe(totals.succeeded);
      expect(sumColumn(series.wasted)).toBe(totals.wasted);
      expect(sumColumn(series.rejected)).toBe(totals.rejected);
      expect(latencies.length).toBe(totals.succeeded);
      expect(totals.wasted).toBeGreaterThan(0);
    }
  }
});

test("metamorphic: scaling every time by ten gives the same run, ten times longer", () => {
  const makeScaledModel = (scale: number): ServiceModel => ({
    interarrival: constant(scale * 900),
    station: {
      ...station,
      service: constant(scale * 1_000),
      queueBound: 40,
      capacity: [
        { from: scale * 50_000, share: 0.5 },
        { from: scale * 90_000, share: 2 },
      ],
    },
    clients: { timeout: scale * 9_000, retry: { retries: 2, delay: { kind: "fixed", after: scale * 700 } } },
    duration: scale * 300_000,
  });
  const short = simulateService(makeScaledModel(1), 3);
  const long = simulateService(makeScaledModel(10), 3);
  expect(long.events).toBe(short.events);
  expect(long.totals).toEqual({
    ...short.totals,
    waited: 10 * short.totals.waited,
    stationArea: 10 * short.totals.stationArea,
  });
  expect(Array.from(long.latencies)).toEqual(Array.from(short.latencies, (latency) => 10 * latency));
  expect(short.totals.wasted).toBeGreaterThan(0);
});

test("an out-of-range model is rejected with the field, its range, and its value", () => {
  expect(() => simulateService({ ...steadyModel, duration: 0 }, 1)).toThrow(
    "duration must be a positive whole number of microseconds; got 0.",
  );
  expect(() => simulateService({ ...steadyModel, station: { ...station, servers: 0.5 } }, 1)).toThrow(
    "servers must be a positive integer; got 0.5.",
  );
  expect(() => simulateService({ ...steadyModel, station: { ...station, queueBound: -1 } }, 1)).toThrow("queueBound");
  expect(() => simulateService({ ...steadyModel, clients: { timeout: 0, retry: noRetries } }, 1)).toThrow("timeout");
});
