import { keyedRandom, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Arrivals } from "../declaration.ts";
import { createArrivalTimes } from "./arrival-times.ts";
import type { FactorChange } from "../changes/factor-changes.ts";
import { cosTurns } from "./cosine.ts";
import { ContextSampler } from "./context-sampler.ts";

/** Counts arrivals per period of `length` seconds. */
function countArrivals(
  arrivals: Exclude<Arrivals, { readonly kind: "closed" | "job" }>,
  length: number,
  periods: number,
  changes: readonly FactorChange[] = [],
): readonly number[] {
  const result = Array.from({ length: periods }, () => 0);
  for (const times of createArrivalTimes(arrivals, changes, keyedRandom(5), 0)) {
    for (let time = times.next(); time < seconds(length * periods); time = times.next()) {
      result[Math.floor(time / seconds(length))]! += 1;
    }
  }
  return result;
}

describe("arrivals", () => {
  it("from a Poisson process have a variance equal to their mean", () => {
    const histogram = countArrivals({ kind: "poisson", rate: 100 }, 1, 2_000);
    const mean = histogram.reduce((sum, count) => sum + count, 0) / histogram.length;
    const variance = histogram.reduce((sum, count) => sum + (count - mean) ** 2, 0) / histogram.length;
    expect(mean / 100).toBeCloseTo(1, 1);
    expect(variance / mean).toBeCloseTo(1, 0);
  });

  it("at a constant rate are evenly spaced, even while traffic is multiplied", () => {
    expect(countArrivals({ kind: "constant", rate: 40 }, 1, 3)).toEqual([39, 40, 40]);
    expect(
      countArrivals({ kind: "constant", rate: 40 }, 10, 3, [{ at: seconds(10), until: seconds(20), factor: 2 }]),
    ).toEqual([399, 800, 400]);
  });

  it("in bursts use the burst rate at the start of each period", () => {
    const arrivals = { kind: "bursts", rate: 10, burstRate: 200, period: seconds(100), length: seconds(50) } as const;
    const histogram = countArrivals(arrivals, 50, 4);
    expect(histogram.map((count) => Math.round(count / 500))).toEqual([20, 1, 20, 1]);
  });

  it("with a daily pattern rise and fall over the day", () => {
    const arrivals = { kind: "daily", mean: 100, swing: 0.8, period: seconds(400), peakAt: seconds(50) } as const;
    const [peak, fall, trough, rise] = countArrivals(arrivals, 100, 4);
    // The cosine's mean over a quarter period is 1 ± 0.8 · 2√2/π around the peak and trough, and 1 in between.
    expect(peak! / 10_000).toBeCloseTo(1.72, 1);
    expect(fall! / 10_000).toBeCloseTo(1, 1);
    expect(trough! / 10_000).toBeCloseTo(0.28, 1);
    expect(rise! / 10_000).toBeCloseTo(1, 1);
  });

  it("from a trace use the recorded times and repeat when traffic is multiplied", () => {
    const arrivals = { kind: "trace", times: [1, 2, 11, 12].map(seconds) } as const;
    expect(countArrivals(arrivals, 10, 2)).toEqual([2, 2]);
    expect(countArrivals(arrivals, 10, 2, [{ at: seconds(10), until: seconds(20), factor: 1.5 }])).toEqual([2, 3]);
  });

  it("under overlapping changes are multiplied by both", () => {
    const changes = [
      { at: 0, until: seconds(200), factor: 2 },
      { at: seconds(100), until: seconds(200), factor: 3 },
    ];
    const [twice, sixTimes] = countArrivals({ kind: "poisson", rate: 100 }, 100, 2, changes);
    expect(twice! / 10_000).toBeCloseTo(2, 1);
    expect(sixTimes! / 10_000).toBeCloseTo(6, 0.5);
  });
});

describe("cosTurns", () => {
  it("is close to the true value over several turns", () => {
    for (let turns = -3; turns <= 3; turns += 0.0137) {
      expect(Math.abs(cosTurns(turns) - Math.cos(2 * Math.PI * turns))).toBeLessThan(1e-14);
    }
  });
});

describe("request keys", () => {
  it("follow Zipf's law", () => {
    const source = {
      arrivals: { kind: "poisson", rate: 1 },
      calls: { to: "x" },
      keys: { count: 100, skew: 1 },
    } as const;
    const context = new ContextSampler(source, keyedRandom(1), 0);
    const histogram = Array.from({ length: 100 }, () => 0);
    const assigned = {
      tenant: 0,
      priority: 0,
      item: 0,
      shardKey: 0,
      routeKey: 0,
      deadline: 0,
      weight: 1,
      isPoison: false,
      trace: 0,
      fields: undefined,
    };
    for (let request = 0; request < 50_000; request += 1) {
      context.assign(request, assigned);
      histogram[assigned.item]! += 1;
    }
    // 1 / H(100) and half of that.
    expect(histogram[0]! / 50_000).toBeCloseTo(1 / 5.187, 2);
    expect(histogram[1]! / 50_000).toBeCloseTo(0.5 / 5.187, 2);
  });
});

it("resumes constant arrivals after a long pause in traffic", () => {
  const pause = { at: seconds(60), until: seconds(120), factor: 0 };
  const [, during, after] = countArrivals({ kind: "constant", rate: 10 }, 60, 3, [pause]);
  // The arrival that was already scheduled when the pause began still happens.
  expect(during).toBeLessThanOrEqual(1);
  expect(after).toBe(599);
});
