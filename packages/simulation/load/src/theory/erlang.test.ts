import { describe, expect, it } from "vitest";
import { erlangB, erlangC } from "./erlang.ts";

/** Reference values from the definition, computed to 40 digits: servers, load, B, and C. */
const reference = [
  [1, 0.5, 0.333333333333333, 0.5],
  [2, 1, 0.2, 0.333333333333333],
  [10, 8, 0.121661064252952, 0.409180150796444],
  [100, 84, 0.00987252860920078, 0.0586627671127723],
  [500, 450, 0.00123445313537345, 0.0122088896349311],
] as const;

describe("Erlang's formulas", () => {
  it("match their definitions, even for hundreds of servers", () => {
    for (const [servers, load, lost, waiting] of reference) {
      expect(erlangB(servers, load) / lost).toBeCloseTo(1, 12);
      expect(erlangC(servers, load) / waiting).toBeCloseTo(1, 12);
    }
  });

  it("handle the edge cases", () => {
    expect(erlangB(0, 3)).toBe(1);
    expect(erlangB(3, 0)).toBe(0);
    expect(erlangB(1, 1e6)).toBeCloseTo(1, 5);
    expect(erlangC(1, 0.7)).toBeCloseTo(0.7, 15);
  });

  it("reject inputs outside their domain", () => {
    expect(() => erlangB(1.5, 1)).toThrow("The number of servers must be an integer of at least 0; got 1.5.");
    expect(() => erlangB(2, -1)).toThrow("The load can't be negative; got -1.");
    expect(() => erlangC(0, 0)).toThrow("; got 0");
    expect(() => erlangC(4, 5)).toThrow("There's no steady state: the load is 125% of capacity.");
    expect(() => erlangC(4, 4)).toThrow("100%");
    expect(() => erlangC(4, NaN)).toThrow("The load can't be negative; got NaN.");
  });
});
