import { keyedRandom, seconds } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import type { ReconnectPolicy } from "./reconnect-policy.ts";
import { ReconnectWaits, tr369Defaults, waitBounds } from "./reconnect-policy.ts";

const base = seconds(2);
const cap = seconds(300);

function sampleWaits(policy: ReconnectPolicy, retries = 20, devices = 200): number[][] {
  const samples = new ReconnectWaits(policy, devices, keyedRandom(7), 1);
  return Array.from({ length: devices }, (_, device) =>
    Array.from({ length: retries }, (_unused, index) => samples.wait(device, index + 1, index)),
  );
}

test("TR-369's table of default waits, retry by retry", () => {
  const table = Array.from({ length: 11 }, (_, index) =>
    waitBounds(tr369Defaults, index + 1).map((wait) => wait / 1e6),
  );
  expect(table).toEqual([
    [5, 10],
    [10, 20],
    [20, 40],
    [40, 80],
    [80, 160],
    [160, 320],
    [320, 640],
    [640, 1_280],
    [1_280, 2_560],
    [2_560, 5_120],
    [2_560, 5_120],
  ]);
});

test("every delay is within its bounds and gets close to both", () => {
  const policies: ReconnectPolicy[] = [
    { kind: "range", min: seconds(5), max: seconds(10) },
    { kind: "full-jitter", base, cap },
    tr369Defaults,
  ];
  for (const policy of policies) {
    const samples = sampleWaits(policy);
    for (let retry = 1; retry <= 20; retry += 1) {
      const [min, max] = waitBounds(policy, retry);
      const retryWaits = samples.map((deviceWaits) => deviceWaits[retry - 1]!);
      expect(Math.min(...retryWaits)).toBeGreaterThanOrEqual(min);
      expect(Math.max(...retryWaits)).toBeLessThanOrEqual(max);
      expect(Math.min(...retryWaits)).toBeLessThan(min + 0.05 * (max - min));
      expect(Math.max(...retryWaits)).toBeGreaterThan(max - 0.05 * (max - min));
    }
  }
});

test("without jitter, all devices have the same delay, which doubles up to the cap", () => {
  for (const deviceWaits of sampleWaits({ kind: "exponential", base, cap }, 10, 3)) {
    expect(deviceWaits.map((wait) => wait / 1e6)).toEqual([2, 4, 8, 16, 32, 64, 128, 256, 300, 300]);
  }
});

test("a decorrelated jitter delay is between the base and three times the previous delay", () => {
  let maxRatio = 0;
  for (const deviceWaits of sampleWaits({ kind: "decorrelated", base, cap })) {
    let previous = base;
    for (const wait of deviceWaits) {
      expect(wait).toBeGreaterThanOrEqual(base);
      expect(wait).toBeLessThanOrEqual(Math.min(cap, 3 * (previous + 1_000)));
      maxRatio = Math.max(maxRatio, wait / previous);
      previous = wait;
    }
  }
  expect(maxRatio).toBeGreaterThan(2.9);
});
