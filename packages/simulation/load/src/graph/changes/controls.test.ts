import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Action } from "../action.ts";
import type { ServiceGraph } from "../declaration.ts";
import { makeGraph, work } from "../graph.fixture.ts";
import type { GraphRun } from "../graph-run.ts";
import { simulateGraph, startGraph } from "../simulate-graph.ts";

const duration = seconds(60);
const healthy = makeGraph({ instances: 3, concurrency: 50, steps: [work(200)] }, { duration });
const failing = makeGraph(
  { concurrency: 50, errorShare: 1, steps: [work(1)] },
  { duration, calls: { retry: { attempts: 5, backoff: { kind: "fixed", delay: milliseconds(1) } } } },
);
const service = Object.keys(healthy.services)[0]!;

const run = (graph: ServiceGraph, ...actions: readonly Action[]): GraphRun =>
  simulateGraph(graph, 1, { actions, perInstance: true, slice: seconds(10) });
const listRotationFlags = ({ services }: GraphRun): readonly boolean[] =>
  services[service]!.instances!.map(({ isInRotation }) => isInRotation);

describe("operator controls", () => {
  it("drain an instance without failing its requests", () => {
    const drained = run(healthy, { kind: "drain", at: seconds(5), service, instance: 2 });
    expect(listRotationFlags(drained)).toEqual([true, false, true]);
    expect(Math.max(...drained.services[service]!.series.failures)).toBe(0);
  });

  it("scale in from the last instance, and keep one", () => {
    const actions = [1, 2, 3].map((at): Action => ({ kind: "drain", at: seconds(at), service }));
    expect(listRotationFlags(run(healthy, ...actions))).toEqual([true, false, false]);
  });

  it("replace an earlier shed, including its expiry", () => {
    const { requests, failures } = run(
      healthy,
      { kind: "shed", at: seconds(10), until: seconds(30), service, share: 1 },
      { kind: "shed", at: seconds(20), until: seconds(50), service, share: 0.5 },
    ).services[service]!.series;
    expect([...failures].map((count, index) => Math.round((2 * count) / requests[index]!) / 2)).toEqual([
      0, 1, 0.5, 0.5, 0.5, 0,
    ]);
  });

  it.each([
    [{}, 5],
    [{ attempts: 2 }, 2],
    [{ budget: 0.1 }, 1.1],
  ])("limit retries with %o to %d attempts per call", (limit, expected) => {
    const { attempts, calls } = run(failing, { kind: "limit-retries", at: 0, service, ...limit }).calls[0]!;
    expect(attempts / calls).toBeCloseTo(expected, 1);
  });

  it("reject an unknown target or a bad fraction", () => {
    expect(() => run(healthy, { kind: "drain", at: 0, service, instance: 9 })).toThrow("no instance 9");
    expect(() => run(healthy, { kind: "shed", at: 0, until: 1, service, share: 80 })).toThrow("isn't a fraction");
  });
});

describe("an autoscaler that tracks CPU", () => {
  const autoscaling = { min: 2, max: 30, target: 0.5, every: seconds(5), startUp: seconds(8), coolDown: 0 };
  const blocked = makeGraph(
    {
      instances: 8,
      concurrency: 2,
      steps: [work(10), { kind: "call", call: { to: "database" } }],
      autoscaling: { ...autoscaling, metric: "cpu" },
    },
    { duration, services: { database: { concurrency: 100, steps: [work(200)] } } },
  );
  const listStates = (until: number, ...actions: readonly Action[]): readonly string[] => {
    const live = startGraph(blocked, 1, { actions, telemetry: true });
    live.continueTo(seconds(until));
    return live.look().telemetry!.services[service]!.instances.map(({ state }) => state);
  };

  it("removes instances whose workers are blocked", () => {
    expect(listStates(50)).toEqual(["up", "up", ...Array.from({ length: 6 }, () => "removed")]);
  });

  it("scales out again when it's switched to workers", () => {
    const action: Action = { kind: "scale-on", at: seconds(21), service, metric: "workers" };
    expect(listStates(26, action).slice(8)).toEqual(["starting", "starting"]);
    expect(() => run(healthy, action)).toThrow("no autoscaled service");
  });
});

describe("a job that reconnects", () => {
  const job = { kind: "job", requests: 30, together: 30, startsAt: 0 } as const;
  const countSuccesses = (reconnects: boolean): readonly number[] => {
    const graph = makeGraph(
      { instances: 3, concurrency: 50 },
      { duration, users: { arrivals: { ...job, reconnects } } },
    );
    const { sources } = run(
      graph,
      { kind: "drain", at: seconds(15), service, instance: 1 },
      { kind: "down", at: seconds(35), until: seconds(40), service, instance: 2 },
    );
    return [...sources["users"]!.series.successes];
  };

  it("resends only the requests that a stopped instance served", () => {
    expect(countSuccesses(true)).toEqual([30, 10, 0, 15, 0, 0]);
    expect(countSuccesses(false)).toEqual([30, 0, 0, 0, 0, 0]);
  });
});
