import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { defineSystem } from "../system/define-system.ts";
import type { Body } from "../network/message.ts";
import { defineNode } from "../nodes/node.ts";
import { searchSeeds } from "../system/run-system.ts";
import { shrink } from "../shrink/shrink.ts";

type Request = Body & ({ readonly type: "post" } | { readonly type: "copy"; readonly posts: number });
type Reply = Body & { readonly type: "done" };

interface BoardState {
  posts: number;
  copied: number;
  readonly config: { readonly replicatesImmediately: boolean; readonly repliesImmediately: boolean };
  readonly pending: { message: Parameters<typeof board.on.post>[1]; posts: number }[];
}

/** A message board that replicates to a peer immediately, then retries every 50 ms until it gets an ack. */
const board = defineNode<BoardState, Request, Reply, BoardState["config"]>({
  name: "board",
  durable: ["posts"],
  init: (config) => ({ posts: 0, copied: 0, config, pending: [] }),
  start(_state, ctx) {
    if (ctx.self === "n1") ctx.timer("retry", milliseconds(50));
  },
  on: {
    post(state, message, ctx) {
      state.posts += 1;
      if (state.config.replicatesImmediately)
        ctx.call("n2", { type: "copy", posts: state.posts }, "copied", state.posts);
      if (state.config.repliesImmediately) ctx.reply(message, { type: "done" });
      else state.pending.push({ message, posts: state.posts });
    },
    copy(state, message, ctx) {
      state.posts = Math.max(state.posts, message.body.posts);
      ctx.reply(message, { type: "done" });
    },
  },
  replies: {
    copied(state, _reply, posts, ctx) {
      state.copied = Math.max(state.copied, posts);
      while (state.pending.length > 0 && state.pending[0]!.posts <= state.copied) {
        ctx.reply(state.pending.shift()!.message, { type: "done" });
      }
    },
  },
  timers: {
    retry(state, _data, ctx) {
      if (state.copied < state.posts) {
        ctx.call("n2", { type: "copy", posts: state.posts }, "copied", state.posts);
      }
      ctx.timer("retry", milliseconds(50));
    },
  },
});

const boards = defineSystem<BoardState, Request, Reply, BoardState["config"]>({
  id: "boards",
  title: "Boards",
  description: "A board with one replica.",
  leavesOut: "Everything else.",
  source: "none",
  node: board,
  config: { replicatesImmediately: true, repliesImmediately: false },
  nodes: { default: 3, min: 2, max: 4 },
  clients: 2,
  operations: 5,
  workload: ({ clients, operations }) => ({
    clients,
    timeout: milliseconds(300),
    next: (_client, k, draws) =>
      k >= operations
        ? undefined
        : { f: "post", input: null, body: { type: "post" }, node: 0, think: draws.below(milliseconds(200), 0) },
    complete: () => ({ outcome: "ok", output: null }),
  }),
  survives: ["loss", "partition", "crash"],
  properties: [],
  recovers: {
    within: seconds(2),
    settled: ([first, second]) => first!.state.posts === second!.state.posts,
  },
  prompt: { answers: milliseconds(20), settles: milliseconds(5) },
  mutants: [
    {
      id: "replicates-late",
      description: "Only replicates on the 50 ms retry timer.",
      seen: "made up",
      config: { replicatesImmediately: false },
    },
    {
      id: "replies-before-replicating",
      description: "Replies immediately and replicates afterward.",
      seen: "made up",
      config: { replicatesImmediately: false, repliesImmediately: true },
    },
  ],
});

describe("a system with a latency bound", () => {
  it("only has to meet it in fault-free runs, over 500 runs", () => {
    expect(searchSeeds(boards, {}, 1, 500).found).toBeUndefined();
  });

  it.each([
    ["replicates-late", "answers"],
    ["replies-before-replicating", "settles"],
  ])("%s: is reported as slow, even though it eventually succeeds", (mutant, kind) => {
    const { found } = searchSeeds(boards, { mutant }, 1, 100);
    expect(found).toMatchObject({ property: "prompt", kind, plan: { undisturbed: true, faults: [], clocks: [] } });
    const { plan, message, run } = shrink(boards, found!).result;
    expect(plan).toMatchObject({ undisturbed: true, nodes: 2, faults: [] });
    expect(plan.absent ?? []).toEqual([]);
    expect(run.history.length).toBeLessThanOrEqual(2);
    expect(message).toMatch(/^With no faults, /);
  });

  it("is fault-free in 1 in 16 runs, or whenever calm is set", () => {
    const seeds = Array.from({ length: 1_600 }, (_, seed) => seed);
    const faultFreeSeeds = seeds.filter((seed) => boards.plan({}, seed).undisturbed === true);
    expect(faultFreeSeeds.length).toBeGreaterThan(70);
    expect(faultFreeSeeds.length).toBeLessThan(130);
    expect(boards.plan({ faults: "calm" }, 1).undisturbed).toBe(true);
    expect(boards.plan({ faults: [] }, 1).undisturbed).toBeUndefined();
  });

  it("may exceed it with more clients or nodes than it declares", () => {
    expect(boards.plan({ faults: "calm", clients: 3 }, 1).undisturbed).toBeUndefined();
    expect(boards.plan({ faults: "calm", nodes: 4 }, 1).undisturbed).toBeUndefined();
  });
});
