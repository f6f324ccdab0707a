import { keyedRandom, seconds } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import type { Dependency } from "./dependencies.ts";
import { simulateDependencies } from "./dependencies.ts";
import { availabilityOf, failureAndRepair, simulateOutages } from "./failure-and-repair.ts";
import { totalLength } from "./outages.ts";

const hour = seconds(3_600);
const year = 8_760 * hour;
const baseDependency: Dependency = {
  availability: 0.99,
  meanTimeToRepair: hour,
  copies: 1,
  commonCause: 0,
  kind: "hard",
};
const repeat = (count: number, overrides: Partial<Dependency> = {}): Dependency[] =>
  Array.from({ length: count }, () => ({ ...baseDependency, ...overrides }));

/** Returns the mean and the 99% half-width (Student's t, 29 degrees of freedom) over 30 seeds. */
function averageOver30Seeds(measure: (seed: number) => number): { mean: number; halfWidth: number } {
  const values = Array.from({ length: 30 }, (_, seed) => measure(seed));
  const mean = values.reduce((sum, value) => sum + value, 0) / 30;
  const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0);
  return { mean, halfWidth: 2.756 * Math.sqrt(squares / 29 / 30) };
}

const measureAvailability = (dependencies: readonly Dependency[], length = 5 * year) =>
  averageOver30Seeds((seed) => 1 - totalLength(simulateDependencies(dependencies, length, seed).down) / length);

test("one process is up for MTTF / (MTTF + MTTR) of the time, for any MTTF and MTTR", () => {
  for (const meanTimeToRepair of [hour / 4, hour, 8 * hour]) {
    const model = { meanTimeToFailure: 99 * hour, meanTimeToRepair };
    const up = averageOver30Seeds((seed) => 1 - totalLength(simulateOutages(model, year, keyedRandom(seed), 0)) / year);
    expect(up.halfWidth).toBeLessThan(0.01);
    expect(Math.abs(up.mean - availabilityOf(model))).toBeLessThan(up.halfWidth);
    // This catches a formula that leaves the repair time out of the denominator.
    if (meanTimeToRepair > hour) {
      expect(Math.abs(up.mean - (1 - meanTimeToRepair / model.meanTimeToFailure))).toBeGreaterThan(up.halfWidth / 2);
    }
  }
});

test("outages are ordered, don't overlap, and end with the run", () => {
  const outages = simulateOutages(failureAndRepair(0.5, hour), 1_000 * hour, keyedRandom(3), 0);
  expect(outages.length).toBeGreaterThan(300);
  let previousEnd = -1;
  for (const { from, to } of outages) {
    expect(from).toBeGreaterThan(previousEnd);
    expect(to).toBeGreaterThan(from);
    previousEnd = to;
  }
  expect(previousEnd).toBeLessThanOrEqual(1_000 * hour);
});

test("the mean outage lasts the mean time to repair", () => {
  const length = averageOver30Seeds((seed) => {
    const outages = simulateOutages(failureAndRepair(0.99, 2 * hour), 10 * year, keyedRandom(seed), 0);
    return totalLength(outages) / outages.length / hour;
  });
  expect(Math.abs(length.mean - 2)).toBeLessThan(length.halfWidth);
  expect(length.halfWidth).toBeLessThan(0.1);
});

test("availabilities of hard dependencies multiply, so summing their downtime would overcount", () => {
  const service = measureAvailability(repeat(10));
  expect(Math.abs(service.mean - 0.99 ** 10)).toBeLessThan(service.halfWidth);
  expect(Math.abs(service.mean - (1 - 10 * 0.01))).toBeGreaterThan(service.halfWidth);
});

test("soft dependencies only degrade the service, and perfect ones change nothing", () => {
  const mixed = [...repeat(3), ...repeat(4, { kind: "soft" }), ...repeat(5, { availability: 1 })];
  const service = measureAvailability(mixed);
  expect(Math.abs(service.mean - 0.99 ** 3)).toBeLessThan(service.halfWidth);
  const degraded = averageOver30Seeds((seed) => simulateDependencies(mixed, year, seed).degraded / year);
  expect(Math.abs(degraded.mean - 0.99 ** 3 * (1 - 0.99 ** 4))).toBeLessThan(degraded.halfWidth);
});

test("replicas fail together only by chance or from a common cause", () => {
  const independent = measureAvailability(repeat(1, { availability: 0.9, copies: 2 }));
  expect(Math.abs(independent.mean - 0.99)).toBeLessThan(independent.halfWidth);
  const common = 1 - 0.2 * 0.1;
  const shared = measureAvailability(repeat(1, { availability: 0.9, copies: 2, commonCause: 0.2 }));
  expect(Math.abs(shared.mean - common * (1 - (1 - 0.9 / common) ** 2))).toBeLessThan(shared.halfWidth);
  const correlated = measureAvailability(repeat(1, { availability: 0.9, copies: 3, commonCause: 1 }));
  expect(Math.abs(correlated.mean - 0.9)).toBeLessThan(correlated.halfWidth);
});

test("a common cause changes nothing for a single replica", () => {
  const split = measureAvailability(repeat(1, { availability: 0.95, commonCause: 0.5 }));
  expect(Math.abs(split.mean - 0.95)).toBeLessThan(split.halfWidth);
});

test("a dependency's outages don't change when the others do", () => {
  const before = simulateDependencies(repeat(5), year, 11);
  const after = simulateDependencies(
    [{ ...baseDependency, availability: 1 }, ...repeat(4, { kind: "soft" })],
    year,
    11,
  );
  expect(after.outages[0]).toEqual([]);
  expect(after.outages.slice(1)).toEqual(before.outages.slice(1));
  expect(after.down).toEqual([]);
});

test("a run is deterministic for a seed and differs between seeds", () => {
  expect(simulateDependencies(repeat(3), year, 1)).toEqual(simulateDependencies(repeat(3), year, 1));
  expect(simulateDependencies(repeat(3), year, 2).traceHash).not.toBe(
    simulateDependencies(repeat(3), year, 1).traceHash,
  );
});

test("downtime is between that of the worst hard dependency and the sum of all of them", () => {
  for (let seed = 1; seed <= 50; seed += 1) {
    const run = simulateDependencies(repeat(6), year / 4, seed);
    const downtimes = run.outages.map(totalLength);
    expect(totalLength(run.down)).toBeGreaterThanOrEqual(Math.max(...downtimes));
    expect(totalLength(run.down)).toBeLessThanOrEqual(downtimes.reduce((sum, length) => sum + length, 0));
  }
});

test("rejects out-of-range values", () => {
  expect(() => simulateDependencies(repeat(2, { availability: 0 }), year, 1)).toThrow(
    "Dependency 1: availability must be above 0",
  );
  expect(() => simulateDependencies(repeat(1, { commonCause: 2 }), year, 1)).toThrow(
    "commonCause must be from 0 to 1; got 2",
  );
  expect(() => simulateDependencies(repeat(1, { copies: 0 }), year, 1)).toThrow("copies must be an integer from 1");
  expect(() => failureAndRepair(1, hour)).toThrow("Availability must be between 0 and 1; got 1.");
});
