import { expect, it } from "vitest";
import { readServiceGraph } from "./index.ts";

const read = (keys: string) =>
  readServiceGraph(
    `name: Shop
duration: 1 min
sources: { users: { arrivals: poisson 1/s, calls: shop } }
services: { shop: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] } }
incidents: [{ slow: shop, factor: 2, at: 1 s, for: 1 s, ${keys} }]`,
    "shop.yaml",
  );

it("reads a key and its former name as the same graph", () => {
  expect(JSON.stringify(read("description: a vacuum"))).toBe(JSON.stringify(read("says: a vacuum")));
});

it("suggests the current key, and rejects both names at once", () => {
  expect(() => read("descripton: a")).toThrow("description");
  expect(() => read("description: a, says: b")).toThrow("Remove says.");
});
