import type { ServiceGraph } from "@fieldbook/load";
import { expect, it } from "vitest";
import { isStranded } from "./root-cause.ts";

it.each([
  [1, true],
  [2, false],
])("a service with %i instances over two zones is stranded in the first: %s", (instances, expected) => {
  const graph = { services: { api: { instances, zones: ["a", "b"] } } } as unknown as ServiceGraph;
  expect(isStranded(graph, "api", "a")).toBe(expected);
});
