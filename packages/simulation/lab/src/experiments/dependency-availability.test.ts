import { expect, test } from "vitest";
import type { AnyValues } from "../parameters.ts";
import type { OutageChart } from "../visualization.ts";
import { dependencyAvailability } from "./dependency-availability.ts";

function buildChart(values: AnyValues, comparison?: { values: AnyValues; name: string }): OutageChart {
  const diagram = dependencyAvailability.picture(values, 1, comparison);
  if (diagram.kind !== "outages") throw new Error(`Expected an outage chart; got ${diagram.kind}.`);
  return diagram;
}

test("monthly downtime is 720 hours times the unavailability", () => {
  const { metrics } = dependencyAvailability.run({}, 1);
  expect(metrics["hoursDown"]).toBeCloseTo((720 * (100 - metrics["availability"]!)) / 100, 9);
  expect(metrics["hoursDegraded"]).toBe(0);
});

test("a perfect store, soft dependencies, and a second replica each raise availability under the same failures", () => {
  const measureAvailability = (values: AnyValues): number =>
    dependencyAvailability.run(values, 1).metrics["availability"]!;
  expect(measureAvailability({ perfectStore: true })).toBeGreaterThan(measureAvailability({}));
  expect(measureAvailability({ soft: 10 })).toBeGreaterThan(measureAvailability({ perfectStore: true }));
  expect(measureAvailability({ copies: 2 })).toBeGreaterThan(measureAvailability({ copies: 2, commonCause: 20 }));
  expect(measureAvailability({ soft: 20 })).toBe(100);
});

test("rejects more soft dependencies than dependencies", () => {
  expect(() => dependencyAvailability.run({ dependencies: 5, soft: 6 }, 1)).toThrow("at most 5 can be soft; got 6");
});

test("the figure has a row per dependency, then one for the service, which is down whenever a hard dependency is", () => {
  const { rows, duration, unit, description } = buildChart({ soft: 2 });
  expect([duration, unit]).toEqual([720, "h"]);
  expect(rows.map((row) => row.role)).toEqual([
    "store",
    ...Array.from({ length: 17 }, () => "hard"),
    "soft",
    "soft",
    "service",
  ]);
  const service = rows.at(-1)!;
  const hard = rows.filter((row) => row.role === "hard" || row.role === "store").flatMap((row) => row.down);
  expect(hard.length).toBeGreaterThan(0);
  for (const { from, to } of hard) {
    expect(service.down.some((outage) => outage.from <= from && to <= outage.to)).toBe(true);
  }
  expect(description).toContain(`the service is up ${service.up} of the time`);
});

test("with 100 dependencies, the figure shows the store and the worst ones, summarizes the rest, and ends with the control", () => {
  const comparison = { values: { dependencies: 100, soft: 99 }, name: "with fallbacks" };
  const { rows, description } = buildChart({ dependencies: 100, perfectStore: true }, comparison);
  expect(rows.length).toBe(22);
  expect(rows[0]).toMatchObject({ label: "store", down: [], up: "100.00%" });
  expect(rows.slice(-2).map((row) => row.label)).toEqual(["the service", "with fallbacks"]);
  expect(description).toContain("80 dependencies with the least downtime aren't shown.");
  expect(description).toMatch(/ With fallbacks: over 10 years it's up 99\.\d\d% of the time/);
});

test("doesn't round high availability to 100%, or minutes of downtime to 0.0 h", () => {
  const { description } = buildChart({ copies: 2, commonCause: 0 });
  expect(description).toMatch(/it's up 99\.99\d+% of the time: \d\.\d min down per month/);
});
