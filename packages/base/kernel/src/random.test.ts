import { describe, expect, it } from "vitest";
import { keyedRandom } from "./random.ts";

/** Pearson's chi-square statistic against a uniform distribution. */
function chiSquare(counts: readonly number[]): number {
  const expected = counts.reduce((sum, count) => sum + count, 0) / counts.length;
  return counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
}

describe("keyedRandom", () => {
  it("depends only on the seed, stream, and ID, not on call order", () => {
    const forward = keyedRandom(7);
    const backward = keyedRandom(7);
    const ids = Array.from({ length: 100 }, (_, id) => id);
    const first = ids.map((id) => forward.u32(1, id));
    const second = ids.toReversed().map((id) => backward.u32(1, id));
    expect(second.toReversed()).toEqual(first);
  });

  it("matches the recorded values", () => {
    const random = keyedRandom(20_261_123);
    expect([random.u32(1, 2, 3, 4), random.u32(0, 0), random.below(1_000_000, 5, 6)]).toMatchInlineSnapshot(`
      [
        1662301901,
        2264514680,
        237378,
      ]
    `);
  });

  it("changes with every part of the key", () => {
    const draws = [
      keyedRandom(1).u32(1, 1, 1, 1),
      keyedRandom(2).u32(1, 1, 1, 1),
      keyedRandom(1 + 2 ** 32).u32(1, 1, 1, 1),
      keyedRandom(1).u32(2, 1, 1, 1),
      keyedRandom(1).u32(1, 2, 1, 1),
      keyedRandom(1).u32(1, 1, 2, 1),
      keyedRandom(1).u32(1, 1, 1, 2),
    ];
    expect(new Set(draws).size).toBe(draws.length);
  });

  // The 99.99th percentile of chi-square with 255 degrees of freedom is 347.
  it.each([
    ["neighboring IDs", (n: number) => keyedRandom(1).u32(1, n)],
    ["neighboring seeds", (n: number) => keyedRandom(n).u32(1, 0)],
    ["neighboring streams", (n: number) => keyedRandom(1).u32(n, 5, 5)],
    ["the third part of the ID", (n: number) => keyedRandom(1).u32(1, 2, 3, n)],
  ])("spreads evenly over %s, in both the high and low bytes", (_, draw) => {
    const high = Array.from({ length: 256 }, () => 0);
    const low = Array.from({ length: 256 }, () => 0);
    for (let n = 0; n < 50_000; n += 1) {
      const value = draw(n);
      high[value >>> 24]! += 1;
      low[value & 255]! += 1;
    }
    expect(chiSquare(high)).toBeLessThan(347);
    expect(chiSquare(low)).toBeLessThan(347);
  });

  it("uses a chi-square test that fails for a repeating generator", () => {
    const counts = Array.from({ length: 256 }, () => 0);
    for (let n = 0; n < 50_000; n += 1) counts[(n * n) & 255]! += 1;
    expect(chiSquare(counts)).toBeGreaterThan(347);
  });

  it("matches each probability within four standard deviations", () => {
    const random = keyedRandom(3);
    let hits = 0;
    for (let n = 0; n < 100_000; n += 1) if (random.chance(50_000, 9, n)) hits += 1;
    expect(Math.abs(hits - 5_000)).toBeLessThan(4 * Math.sqrt(100_000 * 0.05 * 0.95));
    expect(random.chance(0, 9, 1)).toBe(false);
    expect(random.chance(1_000_000, 9, 1)).toBe(true);
  });

  it("returns the same values from a series as from individual calls", () => {
    const random = keyedRandom(2 ** 40 + 7);
    const series = random.series(8, 3);
    for (let n = 0; n < 1_000; n += 1) {
      expect(series.u32(n)).toBe(random.u32(8, 3, n));
      expect(series.unit(n)).toBe(random.unit(8, 3, n));
      expect(series.chance(300_000, n)).toBe(random.chance(300_000, 8, 3, n));
    }
  });

  it("accepts exactly the documented range of seeds", () => {
    expect(keyedRandom(Number.MAX_SAFE_INTEGER).seed).toBe(Number.MAX_SAFE_INTEGER);
    for (const seed of [-1, 0.5, NaN, 2 ** 53]) expect(() => keyedRandom(seed)).toThrow(/integer from 0 to/);
  });
});
