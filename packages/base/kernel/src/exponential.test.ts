import { describe, expect, it } from "vitest";
import { naturalExponential, power, roundedExponential } from "./exponential.ts";
import { keyedRandom } from "./random.ts";

describe("naturalExponential", () => {
  it("is close to the true value over its range", () => {
    for (let x = -700; x <= 700; x += 0.37) {
      expect(Math.abs(naturalExponential(x) / Math.exp(x) - 1)).toBeLessThan(1e-15);
    }
  });

  it("returns 1 at 0 and e at 1", () => {
    expect(naturalExponential(0)).toBe(1);
    expect(naturalExponential(1)).toBeCloseTo(Math.E, 15);
  });

  it.each([701, -701, NaN, Infinity])("rejects %s", (x) => {
    expect(() => naturalExponential(x)).toThrow("−700 to 700");
  });
});

describe("power", () => {
  it("is close to the true value", () => {
    for (const [base, exponent] of [
      [2, 0.5],
      [10, -3],
      [1e-9, -0.7],
      [3, 40],
      [1.0001, 1e5],
    ] as const) {
      expect(Math.abs(power(base, exponent) / base ** exponent - 1)).toBeLessThan(1e-13);
    }
  });

  it.each([0, -1])("rejects the base %s", (base) => {
    expect(() => power(base, 2)).toThrow("positive");
  });
});

it("rounds the fast exponential exactly like the full one, even near a rounding boundary", () => {
  const random = keyedRandom(7);
  const mismatches: number[][] = [];
  for (let draw = 0; draw < 100_000; draw += 1) {
    const x = 36 * random.unit(0, draw) - 18;
    const nearHalf = (random.below(1_000_000, 1, draw) + 0.5) / naturalExponential(x);
    for (const scale of [nearHalf, 1 + random.below(1e9, 2, draw)]) {
      if (roundedExponential(scale, x) !== Math.round(scale * naturalExponential(x))) mismatches.push([scale, x]);
    }
  }
  expect(mismatches).toEqual([]);
});
