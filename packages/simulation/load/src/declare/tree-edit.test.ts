import { describe, expect, it } from "vitest";
import type { ServiceGraph } from "../graph/declaration.ts";
import { readServiceGraph } from "./read-service-graph.ts";
import type { DeclarationEdit } from "./tree-edit.ts";

const text = `
name: Shop
duration: 10 min
sources:
  shoppers: { arrivals: poisson 120/s, calls: shop }
services:
  shop:
    instances: 2
    concurrency: 8
    steps:
      - work: 8 ms
      - call: { to: stock, timeout: 1 s }
  stock: { instances: 1, concurrency: 8, steps: [{ work: 1 ms }] }
`;

const read = (...edits: readonly DeclarationEdit[]): ServiceGraph => readServiceGraph(text, "shop.yaml", edits);
const set = (path: string, value: string): DeclarationEdit => ({ kind: "set", path, value });
const without = (path: string): DeclarationEdit => ({ kind: "without", path });

describe("setting a value", () => {
  it("overrides the value in the file", () => {
    expect(read(set("services.shop.instances", "5")).services["shop"]?.instances).toBe(5);
    expect(read(set("services.shop.steps[0].work", "2 ms")).services["shop"]?.steps[0]).toEqual({
      kind: "work",
      time: { kind: "constant", value: 2_000 },
    });
  });

  it("can add a new key or a map", () => {
    const { shop } = read(set("services.shop.queue", "{ bound: 3, order: lifo }")).services;
    expect(shop?.queue).toEqual({ bound: 3, order: { kind: "lifo" } });
  });

  it("is validated like any other value", () => {
    expect(() => read(set("services.shop.instances", "none"))).toThrow(
      /services\.shop\.instances: "none" isn't a number/,
    );
  });
});

describe("removing a key", () => {
  it("is the same as never having written it", () => {
    expect(read(without("services.shop.steps[1].call.timeout")).services["shop"]?.steps[1]).toEqual({
      kind: "call",
      call: { to: "stock" },
    });
    expect(read(without("services.shop.steps[1]")).services["shop"]?.steps).toHaveLength(1);
  });
});

describe("an invalid edit reports where and why:", () => {
  it.each([
    ["an unknown key", without("services.shop.instance"), 'services.shop has no key "instance". Use instances.'],
    ["an unknown key mid-path", set("services.shp.instances", "1"), 'services has no key "shp". Use shop.'],
    [
      "an index out of range",
      without("services.shop.steps[7]"),
      "services.shop.steps has 2 entries; the first is [0].",
    ],
    ["a list with no index", set("services.shop.steps.work", "1 ms"), "Choose an entry: services.shop.steps[0]."],
    [
      "a key under a scalar",
      set("sources.shoppers.calls.timeout", "1 s"),
      'sources.shoppers.calls is a single value ("shop").',
    ],
    ["an invalid path", set("services..shop", "1"), "isn't a valid path."],
    ["a value that isn't YAML", set("name", "[1"), "The value of name isn't valid YAML"],
  ])("%s", (_, edit, message) => {
    expect(() => read(edit)).toThrow(message);
  });
});
