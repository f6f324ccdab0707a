import { keyedRandom } from "@fieldbook/kernel";
import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import { meanDuration } from "@fieldbook/load/internal";
import { expect, it } from "vitest";
import { listCallSites } from "../topology.ts";
import { importGraph } from "./import-graph.ts";
import type { Flat, Tree } from "./traces.fixture.ts";
import { buildResource, flatten, repeat, span, toJaeger, toOtlp } from "./traces.fixture.ts";

const formats: Record<string, (spans: readonly Flat[]) => string> = {
  OTLP: toOtlp,
  "older OTLP": (spans) => toOtlp(spans).replaceAll("scopeSpans", "instrumentationLibrarySpans"),
  "Collector lines": (spans) => spans.map((item) => toOtlp([item])).join("\n"),
  Tempo: (spans) => JSON.stringify({ batches: spans.map(buildResource) }),
  "Tempo v2": (spans) => `{"trace":${toOtlp(spans)}}`,
  Jaeger: toJaeger,
  "Jaeger v3": (spans) => `{"result":${toOtlp(spans)}}`,
};

function load(trees: readonly Tree[], write = toOtlp) {
  const imported = importGraph(write(flatten(trees)), "traces.json");
  const graph = readServiceGraph(imported.text, "graph.yaml");
  const background = listCallSites(graph).filter(({ call }) => call.async === true);
  return { ...imported, graph, unawaited: [...new Set(background.map(({ call }) => call.to))] };
}

/** Builds a call from the shop. The callee's clock is `skew` ms ahead. */
const callTo = (service: string, from: number, to: number, skew = 0): Tree => ({
  ...span("shop", from, to, span(service, from + skew, to + skew)),
  kind: "client",
});

const near = (expected: number): unknown =>
  expect.toSatisfy((actual: number) => Math.abs(actual / expected - 1) <= 0.1, `within 10% of ${expected}`);

/** Generates a shop whose routes share their callees, but differ in speed, order of calls, and clock skew. */
function generateRoutes(seed: number) {
  const random = keyedRandom(seed);
  return [1, 8, 64].map((scale, route) => {
    let draws = 0;
    const draw = (min: number, max: number): number => min + random.below(max - min + 1, route, (draws += 1));
    const [work, query, lookup] = [scale * draw(3, 6), scale * draw(3, 6), scale * draw(3, 6)];
    const lookupStart = work + draw(0, 1) * query;
    const latency = Math.max(work + query, lookupStart + lookup);
    const calls = [
      callTo("db", work, work + query, draw(-500, 500)),
      callTo("stock", lookupStart, lookupStart + lookup, draw(-5, 5)),
      callTo("mailer", draw(1, latency + 5), latency + draw(200, 900), draw(-500, 500)),
    ];
    return { latency, requests: draw(20, 25), tree: { ...span("shop", 0, latency, ...calls), name: `route${route}` } };
  });
}

it.each(Object.keys(formats).entries().toArray())("recovers a generated system (%i: %s)", (index, format) => {
  for (let seed = 3 * index; seed < 3 * index + 3; seed += 1) {
    const routes = generateRoutes(seed);
    const trees = routes.flatMap(({ requests, tree }) => repeat(requests, tree));
    const { latency, unknown, unawaited } = load(trees, formats[format]);
    expect({ seed, unknown, unawaited }).toEqual({ seed, unknown: [], unawaited: ["mailer"] });
    expect(latency!.toSorted((a, b) => a.tracesMs - b.tracesMs)).toEqual(
      routes.map((route) => ({
        source: `shop-${route.tree.name}-users`,
        requests: route.requests,
        tracesMs: near(route.latency),
        modelMs: near(route.latency),
      })),
    );
  }
});

it.each<[string, Tree]>([
  ["starts after the response", callTo("mailer", 25, 829)],
  ["ends after the response", callTo("mailer", 5, 805)],
  ["has no client span", span("mailer", 5, 805)],
  ["has no server span", { ...span("shop", 5, 805), kind: "client", tags: { "peer.service": "mailer" } }],
  ["is made by a background task", { ...span("shop", 5, 900, callTo("mailer", 30, 40)), kind: "internal" }],
])("doesn't make users wait for a call that %s", (_, call) => {
  const { graph, summary, unknown, unawaited } = load(repeat(20, span("shop", 0, 20, call)));
  expect(summary).toContain("20 ms in the traces, 20 ms in the unloaded model");
  expect([unknown, unawaited]).toEqual([[], ["mailer"]]);
  const hang = { kind: "speed", service: "mailer", factor: 0, at: 0, until: 1_000_000 } as const;
  const run = simulateGraph({ ...graph, duration: hang.until, incidents: [hang] }, 1);
  expect(run.sources["users"]!.totals.successes).toBeGreaterThan(20);
});

it("still waits for a call whose span closes just after the response", () => {
  expect(load([span("shop", 0, 100, callTo("db", 1, 101))]).unawaited).toEqual([]);
});

it("doesn't know whether a caller waited if clock skew could explain the times", () => {
  expect(load([span("shop", 0, 20, span("db", 50, 60))]).unknown).toEqual([expect.stringContaining("clocks differ")]);
});

it("keeps fast and slow routes apart", () => {
  const health = { ...span("api", 0, 1), name: "health" };
  const { graph, summary } = load([...repeat(70, health), ...repeat(30, { ...span("api", 0, 400), name: "render" })]);
  expect(Object.keys(graph.services["api"]!.requests!)).toEqual(["health", "render"]);
  expect(summary).toContain("121 ms in the traces, 121 ms in the unloaded model");
});

it.each([
  [7, 3],
  [30, 45],
  [332, 1],
])("keeps the mean work of one route with %i fast and %i slow requests", (fast, slow) => {
  const { graph, unknown } = load([...repeat(fast, span("api", 0, 1)), ...repeat(slow, span("api", 0, 400))]);
  const times = graph.services["api"]!.steps.map((step) => step.kind === "work" && meanDuration(step.time) / 1_000);
  expect([times, unknown]).toEqual([[near((fast + 400 * slow) / (fast + slow))], []]);
});

it("says that latency is unknown if one route doesn't match, even if the overall mean does", () => {
  const queries = Array.from({ length: 40 }, (_, index) => span("db", index, index + 1));
  const list = { ...span("shop", 0, 41, ...queries), name: "list" };
  const { unknown } = load([...repeat(20, span("shop", 0, 900)), list]);
  expect(unknown).toEqual([expect.stringMatching(/^Latency.*: shop-list-users \(2[.\d]* ms instead of 41 ms\)\.$/)]);
});

it("merges routes rather than exceed a service's step limit", () => {
  const calls = Array.from({ length: 35 }, (_, index) => span(`s${index}`, index, index + 1));
  const { graph } = load([50, 500].map((end) => ({ ...span("shop", 0, end, ...calls), name: `route${end}` })));
  expect(graph.services["shop"]!.steps).toHaveLength(36);
});
