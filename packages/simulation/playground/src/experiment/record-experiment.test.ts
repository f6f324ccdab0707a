import { readServiceGraph } from "@fieldbook/load";
import { describe, expect, it } from "vitest";
import { timeline } from "./fault.ts";
import { listFaults } from "./faults.ts";
import { recordExperiment } from "./record-experiment.ts";

const buildGraph = (queue: number, arrivals = "poisson 70/s") =>
  readServiceGraph(
    `
name: Retries
duration: 1 min
sources:
  users:
    arrivals: ${arrivals}
    calls: { to: api, timeout: 1 s, retry: { attempts: 3, backoff: full-jitter 20 ms to 200 ms } }
services:
  api: { instances: 2, concurrency: 5, queue: ${queue}, steps: [{ work: exponential 100 ms }] }
`,
    "graph.yaml",
  );

describe("recordExperiment", () => {
  it("lists the faults that apply to the graph", () => {
    expect(listFaults(buildGraph(10)).map(({ id }) => id)).toEqual([
      "traffic",
      "slow:api",
      "unresponsive:api",
      "instance-down:api",
      "instance-errors:api",
    ]);
  });

  it("records every second of a normal day", () => {
    const { verdict, calls, outcome } = recordExperiment(buildGraph(10), []);
    expect(verdict.kind).toBe("healthy");
    expect(calls).toHaveLength(timeline.end + 1);
    expect(outcome.goodput).toHaveLength(timeline.end);
  });

  it("stays down with a long queue and recovers with a short one", () => {
    expect(recordExperiment(buildGraph(500), ["slow:api"]).verdict.kind).toBe("stays-down");
    expect(recordExperiment(buildGraph(10), ["slow:api"]).verdict.kind).toBe("recovers");
  });

  it("reports overload without a fault", () => {
    expect(recordExperiment(buildGraph(10, "poisson 150/s"), []).verdict.kind).toBe("overloaded");
  });

  it("rejects a graph that has no users or is too big", () => {
    const job = buildGraph(10, "job of 100 requests with 2 at a time from 1 s");
    expect(() => recordExperiment(job, [])).toThrow("All sources are background jobs");
    expect(() => recordExperiment(buildGraph(10, "poisson 30000/s"), [])).toThrow("too big");
  });
});
