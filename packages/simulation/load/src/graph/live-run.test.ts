import { keyedRandom, milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Action } from "./action.ts";
import type { ServiceGraph } from "./declaration.ts";
import type { DurationDistribution } from "./durations/duration-distribution.ts";
import { makeGraph, work } from "./graph.fixture.ts";
import type { GraphRun } from "./graph-run.ts";
import { simulateGraph, startGraph } from "./simulate-graph.ts";

const exponential = (mean: number): DurationDistribution => ({ kind: "exponential", mean: seconds(mean) });

/** A graph with every kind of change. Many happen on whole seconds, so they coincide with actions. */
const graph: ServiceGraph = makeGraph(
  {
    instances: 3,
    queue: { bound: 20 },
    steps: [work(20), { kind: "call", call: { to: "database", credential: "token" } }],
    autoscaling: { min: 2, max: 6, target: 0.6, every: seconds(1), startUp: seconds(2), coolDown: seconds(2) },
  },
  {
    duration: seconds(30),
    calls: {
      timeout: milliseconds(200),
      retry: { attempts: 3, backoff: { kind: "fixed", delay: milliseconds(50) } },
    },
    services: {
      database: { concurrency: 4, failure: { timeToFailure: exponential(9), timeToRepair: exponential(1) } },
    },
    credentials: { token: { lifetime: seconds(4), renewAt: 0.5, retryAfter: seconds(1), issued: "together" } },
    incidents: [{ kind: "slow", service: "database", factor: 9, at: seconds(5), until: seconds(25) }],
    rollouts: [
      { service: "shop", what: "version", at: seconds(6), waves: [0.5, 1], bake: seconds(5), restart: seconds(1) },
    ],
  },
);

type ActionFactory = (at: number) => Action;
const until = seconds(28);
const candidates: readonly ActionFactory[] = [
  (at) => ({ kind: "down", service: "shop", instance: 2, at, until: at + seconds(2) }),
  (at) => ({ kind: "no-retries", service: "shop", at, until }),
  (at) => ({ kind: "add-instances", service: "database", instances: 2, at, until: at + seconds(5) }),
  (at) => ({ kind: "turn-away", source: "users", share: 0.5, at, until: at + seconds(3) }),
  (at) => ({ kind: "queue-bound", service: "shop", bound: 2, at, until: at + seconds(4) }),
  (at) => ({ kind: "end-incident", incident: 0, at }),
  (at) => ({ kind: "roll-back", rollout: 0, at }),
  (at) => ({ kind: "issuer-down", credential: "token", at, until: at + seconds(6) }),
  (at) => ({
    kind: "rollout",
    service: "database",
    what: "configuration",
    at,
    waves: [1],
    bake: seconds(1),
    defect: { errorShare: 0.5 },
  }),
];

const countServed = (run: GraphRun): number => run.sources["users"]!.totals.successes;

describe("a run that continues after an action", () => {
  it("matches a run in which all actions were known from the start", () => {
    const random = keyedRandom(7);
    for (let seed = 1; seed <= 15; seed += 1) {
      const pickBelow = (key: number, bound: number): number => Math.floor(random.unit(seed, key) * bound);
      const actions = [0, 1, 2]
        .map((value) => ({
          decidedAt: seconds(pickBelow(value, 20)),
          createAction: candidates[pickBelow(value + 10, candidates.length)]!,
          after: pickBelow(value + 20, 3),
        }))
        .toSorted((a, b) => a.decidedAt - b.decidedAt)
        .map(({ decidedAt, createAction, after }) => ({ decidedAt, action: createAction(decidedAt + seconds(after)) }));
      const run = startGraph(graph, seed, { slice: seconds(1) });
      for (const { decidedAt, action } of actions) {
        run.continueTo(decidedAt);
        run.act(action);
      }
      const upfront = simulateGraph(graph, seed, { slice: seconds(1), actions: actions.map(({ action }) => action) });
      expect(run.finish()).toEqual(upfront);
    }
  });

  it("shows only what has happened so far", () => {
    const run = startGraph(graph, 1, { slice: seconds(1) });
    run.continueTo(seconds(10));
    const { requests } = run.look().sources["users"]!.series;
    expect(requests.slice(0, 10).every((count) => count > 0)).toBe(true);
    expect(requests.slice(10).every((count) => count === 0)).toBe(true);
  });

  it("rejects actions that don't match the graph or are in the past", () => {
    const run = startGraph(graph, 1);
    run.continueTo(seconds(10));
    expect(() => run.act({ kind: "down", service: "shp", at: seconds(11), until })).toThrow(
      /^action.service: .* Use shop/,
    );
    expect(() => run.act({ kind: "end-incident", incident: 1, at: seconds(11) })).toThrow(/can't end incident 1/);
    expect(() => run.act({ kind: "down", service: "shop", at: seconds(9), until })).toThrow(
      /the run is already at 10000000/,
    );
  });
});

describe("a job whose requests are shed", () => {
  it("keeps trying and has most of its work left when it's admitted again", () => {
    const arrivals = { kind: "job", requests: 100_000_000, together: 4, startsAt: 0 } as const;
    const shedAll = { kind: "turn-away", source: "users", share: 1, at: 0, until: seconds(10) } as const;
    const closed = makeGraph({}, { users: { arrivals }, duration: seconds(20), incidents: [shedAll] });
    const { totals } = simulateGraph(closed, 1).sources["users"]!;
    expect(totals.failures.shed).toBe(4_000);
    expect(totals.successes).toBeGreaterThan(500);
  });
});

describe("an action", () => {
  const baseGraph = makeGraph({ instances: 2, concurrency: 2 }, { duration: seconds(30) });
  const runWithAction = (action: Action): GraphRun =>
    simulateGraph(baseGraph, 1, { slice: seconds(1), actions: [action] });

  it("sheds a fraction of requests and counts them", () => {
    const run = runWithAction({ kind: "turn-away", source: "users", share: 0.75, at: seconds(10), until: seconds(20) });
    const { series, totals } = run.sources["users"]!;
    const measureErrorRate = (from: number, to: number): number => {
      const sum = (values: Readonly<Float64Array>): number =>
        values.slice(from, to).reduce((total, value) => total + value, 0);
      return sum(series.failures) / sum(series.requests);
    };
    expect(measureErrorRate(0, 10)).toBe(0);
    expect(measureErrorRate(10, 20)).toBeCloseTo(0.75, 1);
    expect(measureErrorRate(20, 30)).toBe(0);
    expect(totals.failures.shed).toBe(totals.requests - totals.successes - run.sources["users"]!.pending);
    expect(series.requests).toEqual(
      simulateGraph(baseGraph, 1, { slice: seconds(1) }).sources["users"]!.series.requests,
    );
  });

  it("adds instances for a while", () => {
    const run = runWithAction({
      kind: "add-instances",
      service: "shop",
      instances: 3,
      at: seconds(10),
      until: seconds(20),
    });
    const { instances } = run.services["shop"]!.use;
    expect([instances[9], instances[10], instances[19], instances[21]]).toEqual([2, 5, 5, 2]);
  });

  it("can target an instance that another action adds", () => {
    const run = startGraph(baseGraph, 1, { slice: seconds(1) });
    const third = { kind: "down", service: "shop", instance: 3, at: seconds(12), until: seconds(14) } as const;
    expect(() => run.act(third)).toThrow("shop has 2 instances, so there's no instance 3.");
    run.act({ kind: "add-instances", service: "shop", instances: 1, at: seconds(10), until: seconds(20) });
    run.act(third);
    const { instances } = run.finish().services["shop"]!.use;
    expect([instances[11], instances[12], instances[14]]).toEqual([3, 2, 3]);
  });

  it("ends an incident early", () => {
    const down = { kind: "down", service: "shop", at: seconds(5), until: seconds(25) } as const;
    const run = simulateGraph({ ...baseGraph, incidents: [down] }, 1, {
      actions: [{ kind: "end-incident", incident: 0, at: seconds(10) }],
    });
    const upfront = simulateGraph({ ...baseGraph, incidents: [{ ...down, until: seconds(10) }] }, 1);
    expect(countServed(run)).toBe(countServed(upfront));
    expect(run.events).toHaveLength(2);
  });

  it("rolls back a rollout", () => {
    const rollout = {
      service: "shop",
      what: "configuration",
      at: seconds(5),
      waves: [1],
      bake: seconds(1),
      defect: { errorShare: 1 },
    } as const;
    const run = simulateGraph({ ...baseGraph, rollouts: [rollout] }, 1, {
      slice: seconds(1),
      actions: [{ kind: "roll-back", rollout: 0, at: seconds(10) }],
    });
    const { successes } = run.sources["users"]!.series;
    expect(successes[8]).toBe(0);
    expect(successes[11]).toBeGreaterThan(0);
  });
});
