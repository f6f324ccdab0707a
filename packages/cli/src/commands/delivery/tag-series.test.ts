import fc from "fast-check";
import { expect, it } from "vitest";
import type { Tag } from "./git.ts";
import { findTagPatterns } from "./tag-series.ts";

/** Spaces separate commits, which are a second apart, and commas separate one commit's tags. */
const createTags = (text: string): Tag[] =>
  text
    .split(" ")
    .flatMap((names, at) => names.split(",").map((name) => ({ name, commit: `c${at}`, seconds: `${at}` })));

it.each([
  "chart-0.1.0 chart-0.2.0 chart-0.3.0 v1.0.0 v1.1.0",
  "merge-1 merge-2,v1.1.0 merge-3 merge-4,v1.2.0",
  "v1.0 v1.1,deploy-7 v1.2",
  "vk8s-api-1.0 vk8s-web-1.0 vk8s-api-1.1",
  "v0.20260901.0 shop-2026-09-02 v0.20260903.0",
  "v1.0.0 v1.1.0 3.4.0-chart",
  "v1.0.0 0.4.0 v1.1.0",
  "v1.0.0 v20260902 v1.1.0",
  "v1.0 shop-1.1 v1.2",
  "v1.0,chart-0.1 v1.1 v1.2,chart-0.2",
])("asks which of the tags %s are deployed", (tags) => {
  expect(() => findTagPatterns(createTags(tags))).toThrow(/--tags ".*repeat --tags/s);
});

it.each([
  ["v1 v1.1 v2 v2.1", ["v*"]],
  ["v1.0 v1.0-hotfix v1.5-a3f29c1", ["v*"]],
  ["via-a3f29c1 via-3f2a91c via-fe12345", ["via-*"]],
  ["api-1.0,web-1.0 api-1.1,web-1.1", ["api-*", "web-*"]],
])("counts the tags %s", (tags, patterns) => {
  expect(findTagPatterns(createTags(tags))).toEqual(patterns);
});

it("asks exactly when there are several series, in any order", () => {
  const names = fc.constantFrom("vN", "release-N.0", "shop/vN.1.0", "N.0.0-api", "build-N");
  const property = fc.property(
    fc.array(names, { minLength: 1, maxLength: 5 }),
    fc.constantFrom(1, 97, 997),
    (series, start) => {
      const tags = createTags(series.map((name, index) => name.replace("N", `${start + index}`)).join(" "));
      const count = new Set(series).size;
      if (count === 1) expect(findTagPatterns(tags)).toHaveLength(1);
      else expect(() => findTagPatterns(tags)).toThrow(`${count} tag series`);
    },
  );
  fc.assert(property, { seed: 1, numRuns: 300 });
});
