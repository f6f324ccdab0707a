import { call, copied, crash, cut, scene } from "@fieldbook/engine";
import { milliseconds as ms } from "@fieldbook/kernel";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem } from "./lww-register.ts";
import type { LwwConfig, LwwState, Replies, Requests } from "./lww-register.ts";

export const lwwRegisterBugs: readonly KnownBug<LwwState, Requests, Replies, LwwConfig>[] = [
  {
    id: "ties-keep-the-local-value",
    description: "When two values have equal timestamps, each replica keeps its own, so they never converge.",
    seen: "A common misreading of section 3.2.1, which requires unique timestamps but doesn't say how to generate them.",
    overrides: ({ on }) => ({
      on: {
        merge(state, message, ctx) {
          const { registers } = state.record;
          const before = [...registers];
          on.merge(state, message, ctx);
          for (const [key, ours] of before) {
            const [time, counter] = registers.get(key)!.stamp;
            if (time === ours.stamp[0] && counter === ours.stamp[1]) registers.set(key, ours);
          }
        },
      },
    }),
    shows: scene(
      { nodes: 2, seed: 12, settles: 3000, shown: [0, 400] },
      call(21.9, "c1 write n1"),
      call(21.9, "c3 write n1"),
      call(21.9, "c4 write n2"),
    ),
  },
  {
    id: "wall-clock-only",
    description: "Timestamps are wall-clock times, so a write from a slow clock loses to the value it should replace.",
    seen: 'Kingsbury, "The trouble with timestamps" (2013), on last-write-wins in Cassandra and Riak.',
    report: {
      description: "Cassandra and Riak, as described by Kyle Kingsbury in 2013",
      url: "https://aphyr.com/posts/299-the-trouble-with-timestamps",
    },
    overrides: ({ on }) => ({
      on: {
        write(state, message, ctx) {
          state.time = Number.MIN_SAFE_INTEGER;
          on.write(state, message, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [110, 360] },
      call(120, "c1 write - k0"),
      call(170, "c2 read - k0"),
      call(200, "c2 write - k0"),
      call(320, "c2 read - k0"),
      { kind: "clock-step", at: ms(10), until: ms(900), node: "n2", by: -ms(150) },
      crash([212, 216], "n3"),
    ),
    card: {
      property: "causally-consistent",
      title: "Trust the phone's clock",
      impact: "You correct something, and the old text is back.",
      description:
        "Phone 2's clock is slow. Its user reads A and replaces it with B, but B gets an older timestamp than A.",
    },
  },
  {
    id: "clock-ignores-merges",
    description:
      "The clock doesn't advance past merged timestamps, so a client that reads a value and then writes may get an older timestamp.",
    seen: "A hybrid clock without its receive event (OPODIS 2014, figure 5), a common omission.",
    overrides: ({ on }) => ({
      on: {
        merge(state, message, ctx) {
          const { time, counter } = state;
          on.merge(state, message, ctx);
          Object.assign(state, { time, counter });
        },
      },
    }),
  },
  {
    id: "clock-not-restored",
    description: "A restart resets the clock, so timestamps go backward if the wall clock has.",
    seen: "A common bug: keeping the logical part of the clock in memory.",
    overrides: ({ start }) => ({
      start(state, ctx) {
        start(state, ctx);
        Object.assign(state, { time: 0, counter: 0 });
      },
    }),
  },
  {
    id: "writes-copies",
    description:
      "If the network duplicates a write, the duplicate gets a later timestamp and overwrites values written in between.",
    seen: "A common bug: assuming that a write is idempotent. With a new timestamp, it isn't.",
    overrides: ({ on }) => ({
      on: {
        write(state, message, ctx) {
          state.record.lastWrites.delete(message.src);
          on.write(state, message, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [0, 190] },
      call(20, "c1 write - k0"),
      call(60, "c1 write - k0"),
      call(140, "c1 read - k0"),
      copied([18, 25], "c1 > n1", 80),
    ),
    card: {
      property: "causally-consistent",
      title: "No deduplication",
      impact: "A late message arrives, and the old text is back.",
      description:
        "The network delivers the request for A a second time, after B was written. The duplicate gets a new, later timestamp.",
    },
  },
  {
    id: "register-not-durable",
    description: "Writes are acknowledged before they're on disk.",
    seen: "A common bug: a replica that plans to fetch its state from peers after a restart.",
    overrides: () => ({ durable: [] }),
    shows: scene(
      { nodes: 3, shown: [92, 230] },
      call(110, "c1 write - k0"),
      call(180, "c1 read - k0"),
      cut([100, 200], "n1 | n2 | n3"),
      crash([130, 150], "n1"),
    ),
    card: {
      property: "causally-consistent",
      title: "Stored in memory only",
      impact: "Your edit was acknowledged, but now the text is gone.",
      description: "Phone 1 stores A, and its battery dies before it syncs with the others. It restarts with nothing.",
    },
  },
];

/** Last-writer-wins registers, with mutants. */
export const lwwRegisterSystem = withBugs(correctSystem, lwwRegisterBugs);
