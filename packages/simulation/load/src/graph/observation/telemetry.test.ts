import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { makeGraph, constantWork, work } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";

const sum = (values: Readonly<Float64Array>): number => values.reduce((total, value) => total + value, 0);
const withTelemetry = { slice: seconds(1), telemetry: true };

const retry = { attempts: 3, backoff: { kind: "fixed", delay: milliseconds(10) } } as const;
const overloaded = makeGraph(
  {
    instances: 2,
    concurrency: 50,
    steps: [work(1), { kind: "call", call: { to: "orders", timeout: milliseconds(100), retry } }],
  },
  { duration: seconds(20), services: { orders: { instances: 3, queue: { bound: 4 }, steps: [work(55)] } } },
);

describe("a run's telemetry", () => {
  it.each([1, 2, 3])("changes nothing else in the run (seed %i)", (seed) => {
    const { telemetry, ...rest } = simulateGraph(overloaded, seed, withTelemetry);
    expect(telemetry).toBeDefined();
    expect(rest).toStrictEqual(simulateGraph(overloaded, seed, { slice: seconds(1) }));
  });

  it.each([1, 2, 3])("adds up to the run's totals (seed %i)", (seed) => {
    const { telemetry, calls, services } = simulateGraph(overloaded, seed, withTelemetry);
    for (const [index, { attempts, retries, successes }] of calls.entries()) {
      const series = telemetry!.calls[index]!;
      expect([sum(series.attempts), sum(series.retries)]).toEqual([attempts, retries]);
      expect(sum(series.completed) - sum(series.failed)).toBe(successes);
    }
    expect(sum(telemetry!.calls[0]!.timeouts)).toBeGreaterThan(0);
    const { instances } = telemetry!.services["orders"]!;
    const { successes, failures } = services["orders"]!.series;
    expect(instances.reduce((total, { failed }) => total + sum(failed), 0)).toBe(sum(failures));
    expect(instances.reduce((total, { completed }) => total + sum(completed), 0)).toBe(sum(successes) + sum(failures));
  });

  it("includes the warm-up", () => {
    const { telemetry } = simulateGraph({ ...overloaded, warmUp: seconds(5) }, 1, withTelemetry);
    expect(telemetry).toEqual(simulateGraph(overloaded, 1, withTelemetry).telemetry);
  });

  it("has latencies when every request fails", () => {
    const graph = makeGraph({ concurrency: 99, errorShare: 1, steps: [constantWork(30)] }, { duration: seconds(10) });
    const { services, telemetry } = simulateGraph(graph, 1, withTelemetry);
    expect(services["shop"]!.series.latency.p50[5]).toBeNaN();
    expect(telemetry!.services["shop"]!.latency.p50[5]).toBe(milliseconds(30));
  });

  it("leaves instant rejections out of the latencies", () => {
    const graph = makeGraph({ queue: { bound: 0 }, steps: [constantWork(200)] }, { duration: seconds(10) });
    expect(simulateGraph(graph, 1, withTelemetry).telemetry!.services["shop"]!.latency.recent.p50).toBe(
      milliseconds(200),
    );
  });

  it("shows which instance is slow and which is down", () => {
    const period = { service: "shop", at: seconds(2), until: seconds(99) };
    const incidents = [
      { kind: "slow", instance: 2, factor: 10, ...period },
      { kind: "down", instance: 3, ...period },
    ] as const;
    const graph = makeGraph(
      { instances: 3, concurrency: 99, steps: [constantWork(10)] },
      { duration: seconds(10), incidents },
    );
    const { instances } = simulateGraph(graph, 1, withTelemetry).telemetry!.services["shop"]!;
    expect(instances.map(({ state, latency }) => [state, latency.recent.p99])).toEqual([
      ["up", milliseconds(10)],
      ["up", milliseconds(100)],
      ["down", NaN],
    ]);
  });
});
