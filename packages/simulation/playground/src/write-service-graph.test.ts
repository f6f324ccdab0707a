import { readServiceGraph } from "@fieldbook/load";
import { expect, it } from "vitest";
import { formatServiceGraph } from "./write-service-graph.ts";

it("writes request fields back unchanged, even if they're named like the graph's own keys", () => {
  const graph = readServiceGraph(
    `name: Fields
duration: 10 s
sources:
  users:
    arrivals: poisson 1/s
    calls: population
    population:
      - { clients: 9, fields: { kind: [work, "1.10"], os: { timeout: 0.9999999, rate: 0.0000001 } } }
services:
  population:
    instances: 1
    concurrency: 1
    steps: [{ work: 1 ms, when: { kind: work } }, { call: when, when: { kind: ["1.10"] } }]
  when: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] }
incidents: [{ set-field: kind, value: "5", source: users, when: { os: rate }, at: 1 s, for: 1 s }]
`,
    "graph.yaml",
  );
  expect(readServiceGraph(formatServiceGraph(graph), "written.yaml")).toEqual(graph);
});
