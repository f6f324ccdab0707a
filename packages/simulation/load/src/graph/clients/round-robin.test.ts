import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Call, Service, ServiceGraph } from "../declaration.ts";
import { makeGraph, poisson, work } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";

/** Runs at 27% utilization with 1,000 requests per second, so almost nothing should time out. */
const api: Service = { instances: 75, concurrency: 4, steps: [work(80)] };
const callApi: Call = { to: "api", timeout: milliseconds(600) };

function measureSuccessRate(graph: ServiceGraph): number {
  const calls = simulateGraph(graph, 1).calls.filter(({ to }) => to === "api");
  const successes = calls.reduce((sum, call) => sum + call.successes, 0);
  const failures = calls.flatMap((call) => Object.values(call.failures)).reduce((sum, count) => sum + count, 0);
  return successes / (successes + failures);
}

const makeTwoTierGraph = (call: Call): ServiceGraph =>
  makeGraph(
    { instances: 100, concurrency: 32, steps: [{ kind: "call", call }] },
    { duration: seconds(10), users: { arrivals: poisson(1_000) }, services: { api } },
  );

describe("callers don't move through a service's instances in lockstep", () => {
  it("when they're instances of one service", () => {
    expect(measureSuccessRate(makeTwoTierGraph(callApi))).toBeGreaterThan(0.995);
  });

  it("when they're separate sources", () => {
    const times = Array.from({ length: 100 }, (_, index) => milliseconds(100 * index));
    const source = { arrivals: { kind: "trace", times }, calls: callApi } as const;
    const sources = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`source${index}`, source]));
    expect(
      measureSuccessRate({ name: "Many sources", duration: seconds(10), sources, services: { api } }),
    ).toBeGreaterThan(0.995);
  });

  it("when least-requests has to break a tie", () => {
    const graph = makeTwoTierGraph({ ...callApi, balance: { kind: "least-requests" } });
    const instant = {
      ...graph,
      duration: milliseconds(50),
      services: { ...graph.services, api: { ...api, steps: [work(0.001)] } },
    };
    const { spans } = simulateGraph(instant, 1, { traceEvery: 1 });
    const used = spans
      .filter(({ kind, place: location }) => kind === "serve" && location.startsWith("api"))
      .map(({ place: location }) => location);
    // About 50 requests, each the first one from its caller.
    expect(new Set(used).size).toBeGreaterThan(20);
  });
});
