import { describe, expect, it } from "vitest";
import type { AnyValues } from "@fieldbook/lab";
import { cacheRuns } from "../../tests/cache-runs.fixture.ts";
import { reconnectStorm } from "./reconnect-storm.scenario.ts";

const run = cacheRuns(reconnectStorm);
const seeds = [1, 2, 3, 4, 5];
const small = { devices: 2_000, connectionsPerSecond: 10 };
const ideal = 200;

const collectVerdicts = (values: AnyValues, property: string): string[] =>
  seeds.map((seed) => run({ ...small, ...values }, seed).verdicts[property]!.verdict);
const repeatPerSeed = (verdict: string): string[] => seeds.map(() => verdict);
const measureMetric = (values: AnyValues, name: string, seed = 1): number => run(values, seed).metrics[name]!;

describe("claim: with jitter and a queue shorter than the timeout, the fleet reconnects in devices / capacity", () => {
  it("holds for every seed, and the last device is within 10% plus one timeout of N / C", () => {
    expect(collectVerdicts({}, "nearIdeal")).toEqual(repeatPerSeed("holds"));
    for (const seed of seeds) {
      const last = measureMetric(small, "secondsToAll", seed);
      expect(last).toBeGreaterThanOrEqual(ideal - 0.1);
      expect(last).toBeLessThan(1.1 * ideal + 10);
    }
  });

  it("control: with a queue longer than the timeout, the fleet never reconnects", () => {
    expect(collectVerdicts({ queueSeconds: 40 }, "allBack")).toEqual(repeatPerSeed("violated"));
    for (const seed of seeds) {
      const reconnected = measureMetric({ ...small, queueSeconds: 40 }, "back", seed);
      // Few devices connect apart from those served in the first ten seconds.
      expect(reconnected / 2_000).toBeGreaterThan(0.05);
      expect(reconnected / 2_000).toBeLessThan(0.08);
    }
  });

  it("control: without jitter, the same short queue admits one full queue per wave", () => {
    expect(collectVerdicts({ policy: "exponential" }, "allBack")).toEqual(repeatPerSeed("violated"));
  });
});

describe("claim: nothing is wasted when a full queue is served within the timeout", () => {
  it("holds for every policy, but a 40 s queue violates it for policies that fill the queue", () => {
    for (const policy of ["range", "exponential", "full-jitter", "decorrelated", "tr-369"]) {
      expect(collectVerdicts({ policy }, "noWaste"), policy).toEqual(repeatPerSeed("holds"));
    }
    for (const policy of ["range", "exponential", "decorrelated", "tr-369"]) {
      expect(collectVerdicts({ policy, queueSeconds: 40 }, "noWaste"), policy).toEqual(repeatPerSeed("violated"));
    }
  });

  it("LIFO or skipping abandoned attempts rescues the long queue", () => {
    expect(collectVerdicts({ queueSeconds: 40, order: "lifo" }, "allBack")).toEqual(repeatPerSeed("holds"));
    // The rest time out while their connection is being set up.
    const both = { ...small, queueSeconds: 40, order: "lifo", dropsAbandoned: true };
    for (const seed of seeds) expect(measureMetric(both, "wasted", seed)).toBeLessThan(5);
  });
});

describe("claim: TR-369's defaults take 40 minutes to recover from a 30-minute outage", () => {
  const outage = { ...small, policy: "tr-369", outageMinutes: 30, horizonMinutes: 60, queueSeconds: 40 };

  it("has a p99 of about 2,420 s", () => {
    for (const seed of seeds)
      expect(Math.abs(measureMetric(outage, "secondsTo99", seed) / 2_420 - 1)).toBeLessThan(0.02);
  });

  it("control: full jitter capped at five minutes recovers within seven minutes", () => {
    const jitter = { ...outage, policy: "full-jitter", queueSeconds: 5 };
    for (const seed of seeds) expect(measureMetric(jitter, "secondsTo99", seed)).toBeLessThan(420);
  });
});

it("every parameter affects the run", () => {
  const base = { ...small, policy: "full-jitter", queueSeconds: 20 };
  const hash = run(base, 1).traceHash;
  const changes: AnyValues[] = [
    { policy: "range" },
    { baseSeconds: 3 },
    { capSeconds: 200 },
    { timeoutSeconds: 9 },
    { devices: 2_001 },
    { connectionsPerSecond: 11 },
    { cells: 2 },
    { outageMinutes: 6 },
    { horizonMinutes: 2 },
  ];
  for (const change of changes) {
    expect(run({ ...base, ...change }, 1).traceHash, JSON.stringify(change)).not.toBe(hash);
  }
  const full = { ...small, queueSeconds: 40 };
  for (const changed of [
    { ...full, order: "lifo" },
    { ...full, dropsAbandoned: true },
    { ...full, queueSeconds: 39 },
  ]) {
    const { traceHash } = run(changed, 1);
    expect(traceHash, JSON.stringify(changed)).not.toBe(run(full, 1).traceHash);
  }
});

it("rejects inconsistent parameters with a clear error", () => {
  expect(() => run({ capSeconds: 10, baseSeconds: 20 }, 1)).toThrow("is below the initial delay, 20 s");
});

it("the figure shows the run, control, reference lines, and outage on one time axis", () => {
  const chart = reconnectStorm.picture(small, 1, { values: { ...small, queueSeconds: 40 }, name: "with a long queue" });
  if (chart.kind !== "time-series") throw new Error("Expected a time series.");
  expect(chart.x.length).toBe(10 + 300 + 1_200);
  expect(chart.panels.map(({ title }) => title)).toEqual(["Ready", "Attempts", "Queue", "Wasted"]);
  for (const { series } of chart.panels) for (const { values } of series) expect(values.length).toBe(chart.x.length);
  expect(chart.panels[0]!.series.map(({ role }) => role)).toEqual(["control", "reference", "run"]);
  expect(chart.spans).toEqual([{ from: 10, to: 310, label: "outage of every front door" }]);
  expect(chart.description).toMatch(/^All 2000 devices are back after 20\d s; .* With a long queue: \d+ of 2000/);
});
