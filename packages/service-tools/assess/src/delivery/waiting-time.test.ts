import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Wait } from "./waiting-time.ts";
import { estimateWaitingTime } from "./waiting-time.ts";

const makeWaits = (...durations: readonly (number | string)[]): readonly Wait[] =>
  durations.map((duration, group) => ({
    duration: parseFloat(String(duration)),
    isFinished: typeof duration === "number",
    group,
  }));

describe("estimateWaitingTime", () => {
  it("is the ordinary median if nothing is censored", () => {
    expect(estimateWaitingTime(makeWaits(5, 1, 3, 2, 4))).toMatchObject({ median: 3, count: 5, open: 0 });
  });

  it("treats censored waits as longer instead of dropping them", () => {
    // Without the censored waits, the median would be 2.
    expect(estimateWaitingTime(makeWaits(1, 2, 3, "4+", "5+", "6+"))).toMatchObject({ median: 3, open: 3 });
    expect(estimateWaitingTime(makeWaits(1, "2+", "3+"))).toMatchObject({ median: Infinity, high: Infinity, open: 2 });
    expect(estimateWaitingTime([])).toBeUndefined();
  });

  it("matches the Kaplan-Meier estimate for leukemia remission under 6-MP (Freireich et al., 1963)", () => {
    const weeks = [6, 6, 6, "6+", 7, "9+", 10, "10+", "11+", 13, 16, "17+", "19+", "20+", 22, 23, "25+", "32+", "32+"];
    expect(estimateWaitingTime(makeWaits(...weeks, "34+", "35+"))).toMatchObject({ median: 23, count: 21, open: 12 });
  });

  it("has an interval with 95% coverage, even though commits ship in batches", () => {
    const random = keyedRandom(1);
    const runs = 400;
    let covered = 0;
    for (let run = 0; run < runs; run += 1) {
      const samples = Array.from({ length: 30 }, (_, group) => {
        // The ten commits in a deployment share most of their wait. The true median is 1 + 1 = 2.
        const shared = 2 * random.unit(1, run, group);
        return Array.from({ length: 10 }, (__, commit) => {
          return { duration: shared + 2 * random.unit(2, run, group, commit), isFinished: true, group };
        });
      }).flat();
      const { low, high } = estimateWaitingTime(samples)!;
      if (low <= 2 && 2 <= high) covered += 1;
    }
    expect(covered / runs).toBeGreaterThan(0.92);
    expect(covered / runs).toBeLessThan(0.99);
  });
});
