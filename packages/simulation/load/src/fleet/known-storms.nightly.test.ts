import { seconds } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import type { FleetModel } from "./fleet-model.ts";
import type { FleetRun } from "./fleet-run.ts";
import { reconnectPercentile } from "./fleet-run.ts";
import type { ReconnectPolicy } from "./reconnect-policy.ts";
import { tr369Defaults } from "./reconnect-policy.ts";
import { simulateFleet } from "./simulate-fleet.ts";

/**
 * Reference values from an earlier, independent program that modeled the same storms. Devices notice an outage within a
 * second, an attempt with no response costs ten seconds, and a front door serves the whole fleet in 200 s.
 */
interface Storm {
  readonly devices: number;
  readonly retry: ReconnectPolicy;
  readonly queueSeconds: number;
  readonly outageMinutes?: number;
  readonly observedMinutes?: number;
  readonly order?: "fifo" | "lifo";
}

function simulateStorm({
  devices,
  retry,
  queueSeconds,
  outageMinutes = 5,
  observedMinutes = 20,
  order = "fifo",
}: Storm): FleetRun {
  const endsAt = seconds(10 + 60 * outageMinutes);
  const connectionsPerSecond = devices / 200;
  const queueBound = connectionsPerSecond * queueSeconds;
  const model: FleetModel = {
    devices,
    duration: endsAt + seconds(60 * observedMinutes),
    sites: { devicesPerSite: 1 },
    cloud: {
      regions: 1,
      cellsPerRegion: 1,
      frontDoor: { connectionsPerSecond, queueBound, order, dropsAbandoned: false },
    },
    device: { noticesWithin: seconds(1), clientTimeout: seconds(10), syncTime: 0, bootTime: [0, 0], retry },
    faults: [{ kind: "outage", from: seconds(10), to: endsAt }],
  };
  const run = simulateFleet(model, 1);
  expect(run.invariants.filter(({ holds }) => !holds)).toEqual([]);
  return run;
}

const range: ReconnectPolicy = { kind: "range", min: seconds(5), max: seconds(10) };
const noJitter: ReconnectPolicy = { kind: "exponential", base: seconds(2), cap: seconds(300) };
const fullJitter: ReconnectPolicy = { kind: "full-jitter", base: seconds(2), cap: seconds(300) };
const relativeError = (value: number | undefined, reference: number): number => Math.abs(value! / reference - 1);

test("5–10 s retries with a 40 s queue: 10,841 of 200,000 connect, and the rest never do", () => {
  // A tenth of the devices and capacity serves a tenth as many in time.
  expect(
    relativeError(simulateStorm({ devices: 20_000, retry: range, queueSeconds: 40 }).totals.connected, 1_084),
  ).toBeLessThan(0.02);
});

test("5–10 s retries with a 5 s queue: all connect in 201 s, none wasted", () => {
  const run = simulateStorm({ devices: 20_000, retry: range, queueSeconds: 5 });
  expect(relativeError(reconnectPercentile(run, 100), 201)).toBeLessThan(0.02);
  expect(run.totals.wasted).toBe(0);
});

test("LIFO with a 40 s queue: only the attempts queued during the outage are wasted", () => {
  const run = simulateStorm({ devices: 20_000, retry: range, queueSeconds: 40, order: "lifo" });
  expect(relativeError(run.totals.wasted, 4_000)).toBeLessThan(0.001);
  expect(run.totals.connected).toBe(20_000);
});

test("exponential backoff without jitter: 50,251 and 64,598 of 200,000, one queue's worth per wave", () => {
  const long = simulateStorm({ devices: 20_000, retry: noJitter, queueSeconds: 40 });
  expect(relativeError(long.totals.connected, 5_025)).toBeLessThan(0.005);
  expect(Math.max(...long.series.attempts.subarray(310))).toBe(20_000);
  const short = simulateStorm({ devices: 20_000, retry: noJitter, queueSeconds: 5, observedMinutes: 50 });
  expect(relativeError(short.totals.connected, 6_460)).toBeLessThan(0.005);
  expect(short.totals.wasted).toBe(0);
});

test("full jitter: 310 s with a long queue, 397 s with a short one, none wasted", () => {
  for (const [queueSeconds, reference] of [
    [40, 310],
    [5, 397],
  ] as const) {
    const run = simulateStorm({ devices: 50_000, retry: fullJitter, queueSeconds });
    expect(relativeError(reconnectPercentile(run, 100), reference)).toBeLessThan(0.05);
    expect(run.totals.wasted).toBe(0);
  }
});

test("TR-369's defaults with a 40 s queue: 378 s after a five-minute outage, 40,425 wasted", () => {
  // Use the whole fleet, because with fewer devices the result depends on a single straggler.
  const run = simulateStorm({ devices: 200_000, retry: tr369Defaults, queueSeconds: 40, observedMinutes: 10 });
  expect(relativeError(reconnectPercentile(run, 100), 378)).toBeLessThan(0.01);
  expect(relativeError(run.totals.wasted, 40_425)).toBeLessThan(0.04);
});

test("TR-369's defaults with a 5 s queue: 344 s after a five-minute outage, none wasted", () => {
  const run = simulateStorm({ devices: 200_000, retry: tr369Defaults, queueSeconds: 5, observedMinutes: 10 });
  expect(relativeError(reconnectPercentile(run, 100), 344)).toBeLessThan(0.01);
  expect(run.totals.wasted).toBe(0);
});

test("TR-369's defaults after a 30-minute outage: p50 326 s, p99 2,420 s", () => {
  const longOutage = {
    devices: 20_000,
    retry: tr369Defaults,
    queueSeconds: 40,
    outageMinutes: 30,
    observedMinutes: 60,
  };
  const run = simulateStorm(longOutage);
  expect(relativeError(reconnectPercentile(run, 50), 326)).toBeLessThan(0.01);
  expect(relativeError(reconnectPercentile(run, 99), 2_420)).toBeLessThan(0.01);
});

test("full jitter after a 30-minute outage: queueing delay nears the timeout, so results are sensitive", () => {
  // The reference is 351 s for 99%, and 100,893 wasted out of 1,000,000. Outages a minute longer or shorter bracket it.
  const longOutage = { devices: 20_000, retry: fullJitter, queueSeconds: 40, observedMinutes: 20 };
  const t99 = [29, 29.5, 30, 30.5, 31].map((outageMinutes) =>
    reconnectPercentile(simulateStorm({ ...longOutage, outageMinutes }), 99)!,
  );
  expect(Math.min(...t99)).toBeLessThan(351);
  expect(Math.max(...t99)).toBeGreaterThan(351);
  // A queue that's shorter than the timeout removes the hazard.
  for (const outageMinutes of [29, 30, 31]) {
    const run = simulateStorm({ ...longOutage, queueSeconds: 5, outageMinutes });
    expect(run.totals.wasted).toBe(0);
    expect(reconnectPercentile(run, 99)).toBeLessThan(320);
  }
});
