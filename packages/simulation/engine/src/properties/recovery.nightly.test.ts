import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { defineNode } from "../nodes/node.ts";
import { defineSystem } from "../system/define-system.ts";
import { planScene } from "../plans/plan-scene.ts";
import type { Scene } from "../plans/scene.ts";
import type { Body } from "../network/message.ts";
import { runSystem, searchSeeds } from "../system/run-system.ts";
import { shrink } from "../shrink/shrink.ts";

type Request = Body & { readonly type: "put" | "get" };
type Reply = Body & { readonly type: "done"; readonly stored: boolean };

interface StoreConfig {
  readonly servesGets: boolean;
  readonly storesPuts: boolean;
}

interface StoreState {
  readonly config: StoreConfig;
}

const store = defineNode<StoreState, Request, Reply, StoreConfig>({
  name: "store",
  durable: [],
  init: (config) => ({ config }),
  on: {
    put: ({ config }, message, ctx) => ctx.reply(message, { type: "done", stored: config.storesPuts }),
    get({ config }, message, ctx) {
      if (config.servesGets) ctx.reply(message, { type: "done", stored: true });
      else ctx.reply(message, { type: "error", code: 11, text: "temporarily unavailable" });
    },
  },
});

/** One call in ten is a get, and the rest are puts. The system needs the first node and one other. */
const stores = defineSystem<StoreState, Request, Reply, StoreConfig>({
  id: "stores",
  title: "Stores",
  description: "A minimal key-value store.",
  leavesOut: "Everything else.",
  source: "none",
  node: store,
  config: { servesGets: true, storesPuts: true },
  nodes: { default: 4, min: 2, max: 4 },
  clients: 2,
  operations: 3,
  workload: ({ clients, operations }) => ({
    clients,
    timeout: milliseconds(100),
    next(_client, k, draws) {
      if (k >= operations) return undefined;
      const f = draws.below(10, 0) === 0 ? "get" : "put";
      return { f, input: null, body: { type: f }, node: 0, think: draws.below(milliseconds(50), 1) };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.stored }),
    serves: (_invocation, reply) => reply.stored,
  }),
  survives: ["loss", "crash", "partition"],
  properties: [],
  recovers: { within: seconds(1), core: () => 2, always: 1 },
  sometimes: [],
  mutants: [
    { id: "rejects-gets", description: "Rejects every get.", seen: "made up", config: { servesGets: false } },
    { id: "drops-puts", description: "Stores nothing.", seen: "made up", config: { storesPuts: false } },
  ],
});

describe("a healed system", () => {
  it("replies regardless of earlier failures, in 300 runs", () => {
    expect(searchSeeds(stores, {}, 1, 300).found).toBeUndefined();
  });

  it("keeps a sufficient core when its counterexample is shrunk", () => {
    const runs = Array.from({ length: 20 }, (_, seed) => runSystem(stores, { mutant: "drops-puts", seed }));
    const failing = runs.filter(({ verdict, plan }) => verdict === "violated" && plan.core.length === 2);
    const shrunkPlans = failing.map((run) => shrink(stores, run, { budget: 100 }).result.plan);
    expect(shrunkPlans.length).toBeGreaterThan(3);
    for (const plan of shrunkPlans) expect(plan).toMatchObject({ nodes: 2, core: ["n1", "n2"] });
  });

  it("doesn't have to complete its clients' remaining operations", () => {
    expect(searchSeeds(stores, { operations: 100 }, 1, 20).found?.message).toBeUndefined();
  });

  it("must reply to every operation type that failed, however rare", () => {
    expect(searchSeeds(stores, { mutant: "rejects-gets" }, 1, 300).found?.property).toBe("recovers");
  });

  it("must complete the operations that the workload requires", () => {
    expect(searchSeeds(stores, { mutant: "drops-puts" }, 1, 5).found?.property).toBe("recovers");
  });

  it("must reply in time to waiting clients if the scene requires it", () => {
    const scene: Scene = {
      nodes: 2,
      calls: [{ at: 0, f: "get" }],
      faults: [{ kind: "pause", node: "n1", at: 0, until: milliseconds(20) }],
      until: milliseconds(90),
      answersAll: true,
      calm: true,
    };
    expect(stores.run(planScene(stores, scene), 1).verdict).toBe("holds");
    const partition = { kind: "partition", at: 0, until: milliseconds(20), sides: [["c1"], ["n1"]] } as const;
    expect(stores.run(planScene(stores, { ...scene, faults: [partition] }), 1)).toMatchObject({
      property: "recovers",
      message: "There are no faults after 20.0 ms, but c1's get never gets a response.",
    });
  });

  it("keeps the required nodes in its core", () => {
    const cores = Array.from({ length: 200 }, (_, seed) => stores.plan({}, seed).core);
    expect(cores.every((core) => core.includes("n1"))).toBe(true);
    expect(new Set(cores.map((core) => core.join(" ")))).toEqual(new Set(["n1 n2 n3 n4", "n1 n2", "n1 n3", "n1 n4"]));
  });
});

interface Listener {
  greeted: boolean;
}

/** The first node greets the others once. A node that crashes forgets the greeting. */
const greeting = defineSystem<Listener, Body & { readonly type: "hello" }, never, undefined>({
  id: "greeting",
  title: "Greeting",
  description: "One node greets the others.",
  leavesOut: "Everything else.",
  source: "none",
  node: defineNode({
    name: "listener",
    durable: ["greeted"],
    init: (): Listener => ({ greeted: false }),
    start(state, ctx) {
      if (ctx.self !== "n1" || state.greeted) return;
      state.greeted = true;
      ctx.broadcast({ type: "hello" });
    },
    on: {
      hello(state) {
        state.greeted = true;
      },
    },
  }),
  config: undefined,
  nodes: { default: 3, min: 2, max: 3 },
  clients: 0,
  operations: 0,
  workload: () => ({
    clients: 0,
    timeout: 1,
    next: () => undefined,
    complete: () => ({ outcome: "ok", output: null }),
  }),
  survives: ["crash"],
  properties: [],
  recovers: { within: milliseconds(500), settled: (core) => core.every(({ state }) => state.greeted) },
  sometimes: [],
  mutants: [
    {
      id: "forgetful",
      description: "Nothing is persisted.",
      seen: "a common bug",
      node: (node) => ({ ...node, durable: [] }),
    },
  ],
});

it("counts as recovered once all operations are complete and it's idle", () => {
  expect(searchSeeds(greeting, {}, 1, 100).found).toBeUndefined();
  expect(greeting.run(greeting.plan({ faults: "calm" }, 1), 1).run).toMatchObject({
    ended: "settled",
    recovered: { reached: true, at: 0 },
  });
});

it("doesn't drop messages while shrinking if the system doesn't tolerate message loss", () => {
  const { found } = searchSeeds(greeting, { mutant: "forgetful" }, 1, 100);
  const { plan } = shrink(greeting, found!).result;
  expect(plan.faults.map(({ kind }) => kind)).toEqual(["crash"]);
  expect([...(plan.deliverySchedule ?? [])].filter(([, arrivalTimes]) => arrivalTimes.length === 0)).toEqual([]);
});
