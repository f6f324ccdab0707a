import fc from "fast-check";
import { expect, it } from "vitest";
import { findPartialDrop } from "./summed-counters.ts";

const find = (values: readonly number[], labels = {}): number | undefined =>
  findPartialDrop({
    labels,
    times: Float64Array.from(values.keys(), (index) => 60_000 * index),
    values: Float64Array.from(values),
  });

it.each([
  ["one of three pods restarts", [9_000, 9_030, 9_060, 6_050, 6_080], 3],
  ["a pod misses a scrape and returns", [9_000, 9_030, 6_040, 9_090, 9_120], 2],
  ["a pod returns just after the history starts", [6_000, 9_030, 9_060, 9_090, 6_080, 6_110], 4],
  ["an idle sum drops", [900, 900, 600, 600], 2],
  ["a pod restarts", [9_000, 9_030, 9_060, 20, 50], undefined],
  ["a quiet pod restarts and counts one event", [7, 7, 7, 1, 1], undefined],
  ["a pod is in a crash loop", [100, 200, 100, 200, 100, 200], undefined],
])("finds the right drop when %s", (_, values, expected) => {
  expect(find(values)).toBe(expected);
});

it("trusts a series that Prometheus scraped from one target", () => {
  expect(find([9_000, 9_030, 6_040], { instance: "10.0.0.7:8080" })).toBeUndefined();
});

it("tells an old pod's restart from the same restart in a sum", () => {
  const rises = fc.array(fc.integer({ min: 50, max: 150 }), { minLength: 30, maxLength: 30 });
  const property = fc.property(rises, fc.integer({ min: 1, max: 29 }), (perMinute, restart) => {
    let count = 1_000_000;
    const pod = perMinute.map((rise, minute) => (count = (minute === restart ? 0 : count) + rise));
    expect(find(pod)).toBeUndefined();
    expect(find(pod.map((value, minute) => value + 500_000 + 100 * minute))).toBe(restart);
  });
  fc.assert(property, { seed: 1 });
});
