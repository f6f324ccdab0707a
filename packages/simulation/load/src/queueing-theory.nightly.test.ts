import type { Distribution } from "@fieldbook/kernel";
import { constant, exponential } from "@fieldbook/kernel";
import { describe, expect, test } from "vitest";
import { noRetries } from "./retry-policy.ts";
import type { ServiceTotals } from "./service-run.ts";
import { simulateService } from "./simulate-service.ts";

// Every station below has a mean service time of 1,000 µs and is compared with its textbook formula: Kleinrock,
// "Queueing Systems", vol. 1 (1975). Twenty independent replications give a mean and its 99% interval.

const meanServiceTime = 1_000;
const replications = 20;
/** Student's t for 19 degrees of freedom, two-sided 99%. */
const t99 = 2.861;

interface Station {
  readonly utilization: number;
  readonly servers?: number;
  readonly service?: Distribution;
  readonly queueBound?: number;
  readonly customers?: number;
}

function simulateTotals(station: Station, seed: number): ServiceTotals {
  const { utilization, servers = 1, service = exponential(meanServiceTime) } = station;
  const interarrival = Math.round(meanServiceTime / (utilization * servers));
  return simulateService(
    {
      interarrival: exponential(interarrival),
      station: {
        servers,
        service,
        queueBound: station.queueBound ?? Infinity,
        order: "fifo",
        capacity: [],
        dropsExpired: false,
      },
      clients: { timeout: Infinity, retry: noRetries },
      duration: interarrival * (station.customers ?? 20_000),
    },
    seed,
  ).totals;
}

interface Interval {
  readonly mean: number;
  readonly halfWidth: number;
}

function measure(station: Station, measureOne: (totals: ServiceTotals) => number, firstSeed = 1): Interval {
  const values = Array.from({ length: replications }, (_, k) => measureOne(simulateTotals(station, firstSeed + k)));
  const mean = values.reduce((sum, value) => sum + value, 0) / replications;
  const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0);
  return { mean, halfWidth: t99 * Math.sqrt(squares / (replications - 1) / replications) };
}

const contains = ({ mean, halfWidth }: Interval, value: number): boolean => Math.abs(mean - value) <= halfWidth;

/** In units of the mean service time. */
const computeMeanWait = (totals: ServiceTotals): number => totals.waited / totals.started / meanServiceTime;
const computeRejectionRate = (totals: ServiceTotals): number => totals.rejected / totals.attempts;

/** Returns the fraction of customers that wait, by the Erlang C formula, using the recursion for Erlang B. */
function erlangC(servers: number, utilization: number): number {
  const load = servers * utilization;
  let blocked = 1;
  for (let count = 1; count <= servers; count += 1) blocked = (load * blocked) / (count + load * blocked);
  return blocked / (1 - utilization * (1 - blocked));
}

const mmcWait = (servers: number, utilization: number): number =>
  erlangC(servers, utilization) / (servers * (1 - utilization));
const mm1Wait = (utilization: number): number => utilization / (1 - utilization);
const md1Wait = (utilization: number): number => utilization / (2 * (1 - utilization));
const mm1kBlocking = (utilization: number, capacity: number): number =>
  ((1 - utilization) * utilization ** capacity) / (1 - utilization ** (capacity + 1));

describe("mean wait in an unbounded queue", () => {
  const mm1 = measure({ utilization: 0.8 }, computeMeanWait);
  const md1 = measure({ utilization: 0.8, service: constant(meanServiceTime) }, computeMeanWait);
  const mm10 = measure({ utilization: 0.8, servers: 10 }, computeMeanWait);

  test("M/M/1: ρ/(1 − ρ)", () => {
    expect(mm1.halfWidth).toBeLessThan(0.2);
    expect(contains(mm1, mm1Wait(0.8))).toBe(true);
  });

  test("M/D/1 waits half as long (Pollaczek and Khinchine)", () => {
    expect(md1.halfWidth).toBeLessThan(0.1);
    expect(contains(md1, md1Wait(0.8))).toBe(true);
  });

  test("M/M/10: Erlang C", () => {
    expect(mmcWait(10, 0.8)).toBeCloseTo(0.2046, 4);
    expect(mm10.halfWidth).toBeLessThan(0.03);
    expect(contains(mm10, mmcWait(10, 0.8))).toBe(true);
  });

  test("a wrong formula is detected", () => {
    expect(contains(mm1, md1Wait(0.8))).toBe(false);
    expect(contains(mm1, mm1Wait(0.75))).toBe(false);
    expect(contains(md1, mm1Wait(0.8))).toBe(false);
    // Using the time in the system instead of the time in the queue is off by one service time.
    expect(contains(mm1, mm1Wait(0.8) + 1)).toBe(false);
    expect(contains(mm10, mm1Wait(0.8))).toBe(false);
  });
});

describe("M/M/1/K, one in service and K − 1 waiting", () => {
  test.each([
    { utilization: 0.8, capacity: 3 },
    { utilization: 0.9, capacity: 6 },
    { utilization: 1.5, capacity: 3 },
  ])("rejects (1 − ρ)ρ^K / (1 − ρ^(K + 1)) at ρ = $utilization, K = $capacity", ({ utilization, capacity }) => {
    const station = { utilization, queueBound: capacity - 1, customers: 5_000 };
    const rejected = measure(station, computeRejectionRate);
    expect(rejected.halfWidth).toBeLessThan(0.02);
    expect(contains(rejected, mm1kBlocking(utilization, capacity))).toBe(true);
    expect(contains(rejected, mm1kBlocking(utilization, capacity + 1))).toBe(false);
  });

  test("99% intervals contain the true value at their stated rate", () => {
    const expected = mm1kBlocking(0.8, 3);
    const station = { utilization: 0.8, queueBound: 2, customers: 300 };
    const covered = Array.from({ length: 100 }, (_, k) =>
      measure(station, computeRejectionRate, 1 + k * replications),
    ).filter((interval) => contains(interval, expected)).length;
    // 99 are expected. 95 or fewer out of 100 happens in less than 1 in 200 such tests.
    expect(covered).toBeGreaterThan(95);
  });
});

test("the queue discipline doesn't change the mean number in the station", () => {
  const model = {
    interarrival: exponential(1_250),
    clients: { timeout: Infinity, retry: noRetries },
    duration: 1_250 * 20_000,
  };
  const station = {
    servers: 1,
    service: constant(meanServiceTime),
    queueBound: Infinity,
    capacity: [],
    dropsExpired: false,
  };
  const fifo = simulateService({ ...model, station: { ...station, order: "fifo" } }, 5);
  const lifo = simulateService({ ...model, station: { ...station, order: "lifo" } }, 5);
  expect(lifo.totals.stationArea).toBe(fifo.totals.stationArea);
  expect(lifo.traceHash).not.toBe(fifo.traceHash);
});
