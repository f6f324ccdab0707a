import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Incident, Rollout, Service, ServiceGraph } from "../declaration.ts";
import type { GraphRun } from "../graph-run.ts";
import { makeGraph, poisson, constantWork, work } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";

const from10To20 = { at: seconds(10), until: seconds(20) };
/** Runs with 10 s slices: before, during, and after an incident that lasts from 10 s to 20 s. */
const simulateInSlices = (graph: ServiceGraph): GraphRun => simulateGraph(graph, 1, { slice: seconds(10) });
const withIncident = (
  incident: Incident,
  shop: Partial<Service> = {},
  overrides: Parameters<typeof makeGraph>[1] = {},
): GraphRun =>
  simulateInSlices(
    makeGraph({ concurrency: 20, ...shop }, { duration: seconds(30), incidents: [incident], ...overrides }),
  );
const listEventKinds = (run: GraphRun): readonly string[] => run.events.map(({ kind }) => kind);

describe("an autoscaler", () => {
  it("replaces instances that are down", () => {
    const autoscaling = {
      min: 10,
      max: 40,
      target: 0.7,
      every: seconds(5),
      startUp: seconds(1),
      coolDown: seconds(60),
    };
    const incident = { kind: "down", service: "shop", instances: 8, at: seconds(20), until: seconds(60) } as const;
    // 600 requests per second at 10 ms each keep six servers busy. The target is nine, and two are left.
    const run = simulateInSlices(
      makeGraph(
        { instances: 10, autoscaling, queue: { bound: 100 } },
        { users: { arrivals: poisson(600) }, duration: seconds(60), incidents: [incident] },
      ),
    );
    expect(run.services["shop"]!.use.instances.at(-1)).toBeGreaterThanOrEqual(8);
    expect(run.events.filter(({ kind }) => kind === "scaling").map(({ description }) => description)[0]).toMatch(
      /^shop scales out from 2 to/,
    );
    const { successes, requests } = run.sources["users"]!.series;
    expect(successes.at(-1)! / requests.at(-1)!).toBeGreaterThan(0.99);
  });
});

describe("an incident", () => {
  it("multiplies traffic while it lasts, without changing the other arrivals", () => {
    const run = withIncident({ kind: "traffic", source: "users", factor: 3, ...from10To20 });
    const faultFree = simulateInSlices(makeGraph({ concurrency: 20 }, { duration: seconds(30) }));
    const [before, during, after] = run.sources["users"]!.series.requests;
    const [baselineBefore, baselineDuring, baselineAfter] = faultFree.sources["users"]!.series.requests;
    expect([before, after]).toEqual([baselineBefore, baselineAfter]);
    expect(during! / baselineDuring!).toBeCloseTo(3, 0);
    expect(run.events.map(({ description }) => description)).toEqual([
      "users sends 3 times its usual traffic.",
      "Ended: users sends 3 times its usual traffic.",
    ]);
  });

  it("changes the speed of in-progress work, so a pause delays every request", () => {
    const shop = { steps: [constantWork(6_000)] };
    const pause = { kind: "speed", service: "shop", factor: 0, ...from10To20 } as const;
    const users = { arrivals: { kind: "trace", times: [seconds(7)] } } as const;
    const measureLatency = (incidents: readonly Incident[]): number =>
      simulateInSlices(makeGraph(shop, { users, duration: seconds(30), incidents })).sources["users"]!.totals.latency
        .max;
    expect(measureLatency([])).toBe(seconds(6));
    expect(measureLatency([pause])).toBe(seconds(16));
    expect(measureLatency([{ ...pause, factor: 0.5 }])).toBe(seconds(9));
    expect(() => withIncident(pause, { concurrency: "processor-sharing" })).toThrow("uses processor sharing");
  });

  it("can reduce traffic", () => {
    const run = withIncident({ kind: "traffic", source: "users", factor: 0.2, ...from10To20 });
    const [before, during] = run.sources["users"]!.series.requests;
    expect(during! / before!).toBeCloseTo(0.2, 0);
  });

  it("slows down work on the given number of instances", () => {
    const incident = { kind: "slow", service: "shop", factor: 10, instances: 1, ...from10To20 } as const;
    const run = withIncident(incident, { instances: 2, steps: [constantWork(10)] });
    const { mean } = run.services["shop"]!.series.latency;
    expect(mean[0]).toBe(10_000);
    expect(mean[1]! / 10_000).toBeCloseTo(5.5, 0);
    expect(mean[2]! / 10_000).toBeCloseTo(1, 0);
  });

  it("takes instances down and loses their work, while the others keep serving", () => {
    const run = withIncident(
      { kind: "down", service: "shop", instances: 1, ...from10To20 },
      { instances: 2, steps: [work(200)] },
    );
    const { use, totals } = run.services["shop"]!;
    expect([...use.instances]).toEqual([2, 1, 2]);
    expect(totals.failures.unavailable).toBeGreaterThan(0);
    expect(totals.failures.unavailable).toBeLessThan(20);
  });

  it.each([
    [{ kind: "down", instances: 2 }, "2 instances of shop are down."],
    [{ kind: "down", instances: 20 }, "up to 20 instances of shop are down."],
    [{ kind: "slow", factor: 0.02 }, "shop is 50 times as fast."],
  ] as const)("describes %j on two instances", (incident, expected) => {
    const run = withIncident({ ...incident, service: "shop", ...from10To20 }, { instances: 2 });
    expect(run.events.find(({ kind }) => kind === "incident")!.description).toBe(expected);
  });

  it("fails every request when all instances are down", () => {
    const run = withIncident({ kind: "down", service: "shop", ...from10To20 });
    const { requests, failures } = run.sources["users"]!.series;
    expect(requests[1]! - failures[1]!).toBeLessThan(5);
    expect(failures[2]).toBe(0);
  });

  it("takes down everything in a zone", () => {
    const graph = makeGraph(
      { instances: 4, zones: ["a", "b"] },
      { zones: { a: {}, b: {} }, duration: seconds(30), incidents: [{ kind: "zone-down", zone: "a", ...from10To20 }] },
    );
    expect([...simulateInSlices(graph).services["shop"]!.use.instances]).toEqual([4, 2, 4]);
  });

  it("injects errors at the given rate", () => {
    const run = withIncident({ kind: "errors", service: "shop", share: 0.3, ...from10To20 });
    const { requests, failures } = run.sources["users"]!.series;
    expect(failures[0]).toBe(0);
    expect(failures[1]! / requests[1]!).toBeCloseTo(0.3, 1);
  });

  it("drops everything across a partition, so callers time out", () => {
    const calls = { timeout: milliseconds(500) };
    const run = withIncident({ kind: "partition", between: ["users", "shop"], ...from10To20 }, {}, { calls });
    const { requests, failures } = run.sources["users"]!.series;
    expect(failures[1]! / requests[1]!).toBeGreaterThan(0.9);
    expect(run.sources["users"]!.totals.failures.timeout).toBeGreaterThan(400);
    expect(run.services["shop"]!.series.requests[1]).toBe(0);
  });

  it("adds latency in both directions", () => {
    const added = { kind: "constant", value: milliseconds(40) } as const;
    const run = withIncident({ kind: "latency", service: "shop", added, ...from10To20 }, { steps: [constantWork(10)] });
    const [before, during, after] = run.sources["users"]!.series.latency.mean;
    expect([before, during]).toEqual([10_000, expect.closeTo(90_000, -3)]);
    // Some requests that started during the incident finished after it.
    expect(after).toBeLessThan(11_000);
  });
});

describe("a service in a retry storm", () => {
  const slow: Incident = { kind: "slow", service: "shop", factor: 5, at: seconds(20), until: seconds(30) };
  const countFinalSuccesses = (...incidents: readonly Incident[]): number => {
    const calls = { timeout: seconds(1), retry: { attempts: 5, backoff: { kind: "fixed", delay: 0 } } } as const;
    const shop = { concurrency: 10, queue: { bound: 150 }, steps: [work(100)] };
    const overrides = {
      calls,
      users: { arrivals: poisson(80) },
      duration: seconds(100),
      incidents: [slow, ...incidents],
    };
    const { successes, requests } = simulateInSlices(makeGraph(shop, overrides)).sources["users"]!.series;
    return successes.at(-1)! / requests.at(-1)!;
  };

  it("recovers when retries are disabled for a while, but not on its own", () => {
    expect(countFinalSuccesses()).toBeLessThan(0.1);
    const pause = { kind: "no-retries", service: "shop", at: seconds(50), until: seconds(70) } as const;
    expect(countFinalSuccesses(pause)).toBeGreaterThan(0.98);
  });
});

describe("a background job", () => {
  const runWithJob = (rate: number): readonly [users: number, moved: number] => {
    const calls = { timeout: seconds(1), retry: { attempts: 4, backoff: { kind: "fixed", delay: 0 } } } as const;
    const users = { arrivals: poisson(rate) };
    const graph = makeGraph({ concurrency: 10, steps: [work(100)] }, { calls, users, duration: seconds(200) });
    const mover = {
      arrivals: { kind: "job", requests: 1_000, together: 4, startsAt: seconds(21) },
      calls: { to: "shop" },
    } as const;
    const { sources } = simulateInSlices({ ...graph, sources: { ...graph.sources, mover } });
    const { successes, requests } = sources["users"]!.series;
    expect(sources["mover"]!.series.requests.slice(0, 2)).toEqual(new Float64Array(2));
    return [successes.at(-1)! / requests.at(-1)!, sources["mover"]!.totals.successes];
  };

  it("finishes if there's capacity for both it and user requests, and otherwise overloads the service", () => {
    expect(runWithJob(50)).toEqual([expect.closeTo(1, 1), 1_000]);
    const [users, moved] = runWithJob(90);
    expect(users).toBeLessThan(0.1);
    expect(moved).toBeLessThan(1_000);
  });
});

describe("failure and repair", () => {
  it("keep each instance down for the expected fraction of time", () => {
    const failure = {
      timeToFailure: { kind: "exponential", mean: seconds(9) },
      timeToRepair: { kind: "exponential", mean: seconds(1) },
    } as const;
    const graph = makeGraph({ instances: 20, failure }, { duration: seconds(1_000), users: { arrivals: poisson(1) } });
    const run = simulateGraph(graph, 1);
    const up = [...run.services["shop"]!.use.instances];
    const mean = up.reduce((sum, value) => sum + value, 0) / up.length;
    expect(mean / 20).toBeCloseTo(0.9, 1.5);
    expect(listEventKinds(run).filter((kind) => kind === "failure").length).toBeGreaterThan(1_500);
  });
});

describe("autoscaling", () => {
  const autoscaling = {
    min: 1,
    max: 10,
    target: 0.5,
    every: seconds(5),
    startUp: seconds(10),
    coolDown: seconds(10),
  };

  it("tracks its target utilization after the startup delay", () => {
    // 400/s at 10 ms is 4 servers of work, or 8 at 50% utilization.
    const graph = makeGraph({ autoscaling }, { users: { arrivals: poisson(400) }, duration: seconds(200) });
    const { use, means } = simulateGraph(graph, 1, { slice: seconds(10) }).services["shop"]!;
    // It scales out at 5 s, and the new instances serve from 15 s.
    expect(use.instances[0]).toBe(1);
    expect(use.instances.at(-1)).toBeGreaterThanOrEqual(8);
    expect(use.instances.at(-1)).toBeLessThanOrEqual(10);
    expect(means.cost).toBe(0);
  });

  it("scales in when the load drops, and costs less than running at the maximum", () => {
    const incidents = [{ kind: "traffic", source: "users", factor: 8, at: seconds(20), until: seconds(60) }] as const;
    const graph = makeGraph({ autoscaling, costPerHour: 3_600 }, { incidents, duration: seconds(200) });
    const run = simulateGraph(graph, 1, { slice: seconds(10) });
    const { use, means } = run.services["shop"]!;
    expect(Math.max(...use.instances)).toBeGreaterThan(4);
    expect(use.instances.at(-1)).toBeLessThanOrEqual(2);
    // One currency unit per instance-second.
    expect(means.cost).toBeCloseTo(
      [...use.instances].reduce((sum, value) => sum + value * 10, 0),
      3,
    );
    expect(listEventKinds(run)).toContain("scaling");
  });
});

describe("a rollout", () => {
  const rollout: Rollout = {
    service: "shop",
    what: "version",
    at: seconds(10),
    waves: [0.1, 0.5, 1],
    bake: seconds(10),
    restart: seconds(2),
  };
  const runRollout = (overrides: Partial<Rollout>): GraphRun =>
    simulateGraph(
      makeGraph(
        { instances: 10, concurrency: 4 },
        { users: { arrivals: poisson(500) }, rollouts: [{ ...rollout, ...overrides }] },
      ),
      1,
      { slice: milliseconds(200) },
    );

  it("reaches every instance in waves without causing errors", () => {
    const run = runRollout({});
    expect(
      run.events.filter(({ kind }) => kind === "rollout").map(({ at, description }) => [at / 1e6, description]),
    ).toEqual([
      [10, "Wave 1: the new version reaches 1 of 10 instances of shop."],
      [20, "Wave 2: the new version reaches 5 of 10 instances of shop."],
      [30, "Wave 3: the new version reaches 10 of 10 instances of shop."],
    ]);
    const { totals, pending } = run.sources["users"]!;
    expect(totals.successes + pending).toBe(totals.requests);
  });

  it("fails requests in proportion to the instances that have its bug", () => {
    const { requests, failures } = runRollout({ defect: { errorShare: 1 }, restart: 0 }).sources["users"]!.series;
    const measureErrorRate = (from: number, to: number): number => {
      const sum = (series: Readonly<Float64Array>): number =>
        series.slice(from * 5, to * 5).reduce((total, value) => total + value, 0);
      return sum(failures) / sum(requests);
    };
    // Slices of 0.2 s.
    expect(measureErrorRate(11, 20)).toBeCloseTo(0.1, 1);
    expect(measureErrorRate(21, 30)).toBeCloseTo(0.5, 1);
    expect(measureErrorRate(31, 50)).toBeCloseTo(1, 1);
  });

  it("passes its gate if the bug only shows up later", () => {
    const gate = { errorShare: 0.05, minimum: 50, rollBack: true };
    const run = runRollout({ defect: { errorShare: 0.5, after: seconds(60) }, gate, restart: 0 });
    expect(run.events.filter(({ kind }) => kind === "rollout")).toHaveLength(3);
    const { failures, requests } = run.sources["users"]!.series;
    expect(failures.slice(0, 69 * 5).every((value) => value === 0)).toBe(true);
    expect(failures.at(-1)! / requests.at(-1)!).toBeCloseTo(0.5, 0);
  });

  it("fails requests on one side of an incompatible data migration", () => {
    const measureErrorRate = (dataChangesAt: number): number => {
      const { series } = runRollout({ dataChangesAt: seconds(dataChangesAt), restart: 0 }).sources["users"]!;
      const sum = (values: Readonly<Float64Array>): number =>
        values.slice(10 * 5, 40 * 5).reduce((total, value) => total + value, 0);
      return sum(series.failures) / sum(series.requests);
    };
    // 10%, 50%, and 100% of instances are new for 10 s each.
    expect(measureErrorRate(20)).toBeCloseTo((0.1 + 0.5 + 0) / 3, 1);
    expect(measureErrorRate(0)).toBeCloseTo((0.9 + 0.5 + 0) / 3, 1);
    expect(measureErrorRate(40)).toBeCloseTo((0.1 + 0.5 + 1) / 3, 1);
  });

  it("is halted and rolled back by its gate", () => {
    const run = runRollout({ defect: { errorShare: 0.5 }, gate: { errorShare: 0.05, minimum: 50, rollBack: true } });
    const messages = run.events.filter(({ kind }) => kind === "rollout");
    expect(messages).toHaveLength(2);
    expect(messages[1]!.description).toContain("halted and rolled back");
    expect(messages[1]!.at).toBeLessThan(seconds(20));
    const { failures } = run.sources["users"]!.series;
    expect(failures.slice(25 * 5).every((value) => value === 0)).toBe(true);
  });

  it("needs no restart for a config change", () => {
    const { use } = runRollout({ what: "configuration" }).services["shop"]!;
    expect([...use.instances].every((value) => value === 10)).toBe(true);
  });
});

describe("zones", () => {
  const zones = { near: {}, far: {} };
  const links = [{ from: "near", to: "far", latency: { kind: "constant", value: milliseconds(30) } }] as const;

  it("add latency to calls between them", () => {
    const services = { database: { zones: ["far"], concurrency: 50, steps: [constantWork(1)] } };
    const steps = [{ kind: "call", call: { to: "database" } }] as const;
    const run = simulateGraph(makeGraph({ zones: ["near"], concurrency: 50, steps }, { services, zones, links }), 1);
    expect(run.services["shop"]!.totals.latency.max).toBe(61_000);
  });

  it("keep their clients' traffic local until no local instance is up", () => {
    const graph = makeGraph(
      { instances: 2, concurrency: 50, steps: [constantWork(1)] },
      {
        zones,
        links,
        users: { zone: "near" },
        duration: seconds(30),
        incidents: [{ kind: "zone-down", zone: "near", ...from10To20 }],
      },
    );
    const means = simulateInSlices(graph).sources["users"]!.series.latency.mean;
    expect([...means].map((mean) => Math.round(mean / 1_000))).toEqual([1, 61, 1]);
  });
});
