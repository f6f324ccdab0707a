import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { makeGraph, constantWork } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";

const sum = (values: Readonly<Float64Array> | undefined): number =>
  (values ?? new Float64Array()).reduce((total, value) => total + value, 0);

describe("a run's metrics", () => {
  it("break down failures by reason and time", () => {
    const incidents = [{ kind: "errors", service: "shop", share: 1, at: seconds(3), until: seconds(5) }] as const;
    const run = simulateGraph(makeGraph({ concurrency: 8 }, { duration: seconds(10), incidents }), 1, {
      slice: seconds(1),
    });
    const { failures, reasons } = run.sources["users"]!.series;
    expect(Object.keys(reasons)).toEqual(["error"]);
    expect(reasons.error).toEqual(failures);
    expect(sum(reasons.error?.slice(3, 5))).toBeGreaterThan(50);
  });

  it("distinguish a working server from one that's blocked on another service", () => {
    const steps = [constantWork(10), { kind: "call", call: { to: "database" } }] as const;
    const services = { database: { concurrency: 100, steps: [constantWork(90)] } };
    const run = simulateGraph(makeGraph({ concurrency: 100, steps }, { services, duration: seconds(20) }), 1);
    const { busy, calling } = run.services["shop"]!.use;
    expect(sum(calling) / sum(busy)).toBeCloseTo(0.9, 2);
    expect(sum(run.services["database"]!.use.calling)).toBe(0);
  });

  it("include per-instance series if requested", () => {
    const incidents = [{ kind: "errors", service: "shop", instance: 2, share: 1, at: 0, until: seconds(9) }] as const;
    const graph = makeGraph({ instances: 3, concurrency: 8 }, { duration: seconds(9), incidents });
    expect(simulateGraph(graph, 1).services["shop"]!.instances).toBeUndefined();
    const { series, instances = [] } = simulateGraph(graph, 1, { perInstance: true }).services["shop"]!;
    expect(instances.map(({ name, failures }) => [name, sum(failures) > 0])).toEqual([
      ["shop-1", false],
      ["shop-2", true],
      ["shop-3", false],
    ]);
    expect(instances.reduce((total, { requests }) => total + sum(requests), 0)).toBe(sum(series.requests));
  });

  it("show each attempt of a retried call", () => {
    const calls = {
      timeout: milliseconds(5),
      retry: { attempts: 3, backoff: { kind: "fixed", delay: 1_000 } },
    } as const;
    const graph = makeGraph({ concurrency: 100, steps: [constantWork(9)] }, { duration: seconds(1), calls });
    const { spans } = simulateGraph(graph, 1, { traceEvery: 1 });
    const request = spans.find(({ kind, trace }) => kind === "request" && trace === 1)!;
    const attempts = spans.filter(({ kind, trace }) => kind === "attempt" && trace === 1);
    expect(attempts.map(({ start, end, failure }) => [start - request.start, end - start, failure])).toEqual([
      [0, 5_000, "timeout"],
      [6_000, 5_000, "timeout"],
      [12_000, 5_000, "timeout"],
    ]);
  });
});
