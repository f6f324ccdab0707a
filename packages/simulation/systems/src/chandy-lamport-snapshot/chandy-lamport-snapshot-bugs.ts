import { call, copied, scene, slow } from "@fieldbook/engine";
import type { PlannedCall } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { accept, acceptOutOfOrder } from "../lamport-mutual-exclusion/reliable-links.ts";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { startSnapshot, correctSystem, receive, sendMarkers } from "./chandy-lamport-snapshot.ts";
import type { BankReply, Requests, SnapshotConfig, SnapshotState } from "./snapshot-state.ts";

type SnapshotBug = KnownBug<SnapshotState, Requests, BankReply, SnapshotConfig>;

/** Builds a process with a different handler for incoming link messages. */
const withReceiver =
  (handle: typeof receive): NonNullable<SnapshotBug["overrides"]> =>
  () => ({
    on: {
      frame(state, message, ctx) {
        for (const payload of accept(state.process.links, message, ctx)) handle(state, message.src, payload, ctx);
      },
    },
  });

/** A transfer to the given bank, with an amount that's easy to trace. */
export const largeTransfer = (at: number, spec: string, to: string): PlannedCall => ({
  ...call(at, spec),
  fits: (input) => Array.isArray(input) && input[0] === to && Number(input[1]) >= 20,
});

export const slowLink = slow([10, 60], "n2 > n3", 25);

export const chandyLamportSnapshotBugs: readonly SnapshotBug[] = [
  {
    id: "marker-after-later-messages",
    description: "A process records its state but delays its markers, so it may send money in between.",
    seen: "A common misreading of the marker-sending rule, which requires the marker to precede any further message.",
    overrides: () => ({
      on: {
        snapshot(state, message, ctx) {
          startSnapshot(state, message, ctx);
          ctx.timer("markers", milliseconds(30), state.process.begun);
        },
      },
      timers: { markers: (state, snapshotNumber, ctx) => sendMarkers(state, `${ctx.self}/${snapshotNumber}`, ctx) },
    }),
    shows: scene({ nodes: 3, shown: [0, 130] }, call(22, "c2 snapshot n1"), call(38, "c3 transfer n1")),
    card: {
      property: "snapshots-show-the-total",
      title: "Snapshot now, marker later",
      impact: "The books show more money than actually exists.",
      description:
        "Bank 1 records its balance but sends its markers a little later. Money it sends in between is counted at both ends.",
    },
  },
  {
    id: "channels-not-recorded",
    description:
      "Money that arrives between recording the state and receiving a channel's marker isn't counted as in transit.",
    seen: "A common misreading of the marker-receiving rule: process states alone aren't a global state.",
    overrides: withReceiver((state, src, payload, ctx) => {
      receive(state, src, payload, ctx);
      for (const recording of state.process.recordings.values()) recording.inTransit = 0;
    }),
    shows: scene(
      { nodes: 3, shown: [0, 130] },
      largeTransfer(10, "c1 transfer n2", "n3"),
      call(22, "c2 snapshot n1"),
      slowLink,
    ),
    card: {
      property: "snapshots-show-the-total",
      title: "Count only the balances",
      impact: "The books show less money than actually exists.",
      description:
        "The banks record their balances, but nobody records the money in transit. The total is wrong even though no money was lost.",
    },
  },
  {
    id: "record-after-the-marker",
    description: "A channel is recorded until every channel's marker has arrived, not just its own.",
    seen: "A common misreading of the marker-receiving rule; aligned checkpoints in stream processors must stop each input at its own barrier.",
    overrides: withReceiver((state, src, payload, ctx) => {
      const { recordings } = state.process;
      const closedRecordings = [...recordings.values()].filter(({ open }) => !open.includes(src));
      if (payload.kind === "money") for (const recording of closedRecordings) recording.inTransit += payload.amount;
      receive(state, src, payload, ctx);
    }),
    shows: scene(
      { nodes: 3, shown: [0, 110] },
      call(22, "c2 snapshot n1"),
      largeTransfer(40, "c1 transfer n2", "n1"),
      slow([20, 60], "n3 > n1", 60),
    ),
    card: {
      property: "snapshots-show-the-total",
      title: "Keep recording until the end",
      impact: "Money that a bank just sent is counted twice.",
      description:
        "Bank 2 records its balance, then sends 29 to bank 1. Bank 1 still records it as in transit, so it's counted twice.",
    },
  },
  {
    id: "state-recorded-again",
    description: "A process records its state again on every later marker.",
    seen: "A common misreading of the marker-receiving rule, whose first case only applies to a process that hasn't recorded its state.",
    overrides: withReceiver((state, src, payload, ctx) => {
      const { balance, recordings } = state.process;
      const recording = payload.kind === "marker" ? recordings.get(payload.snapshot) : undefined;
      if (recording !== undefined) recording.balance = balance;
      receive(state, src, payload, ctx);
    }),
  },
  {
    id: "channels-without-order",
    description: "Messages are handled in arrival order, so money can overtake a marker that was sent before it.",
    seen: "The paper assumes FIFO channels: messages are received in the order they were sent.",
    overrides: () => ({
      on: {
        frame(state, message, ctx) {
          for (const payload of acceptOutOfOrder(state.process.links, message, ctx))
            receive(state, message.src, payload, ctx);
        },
      },
    }),
  },
  {
    id: "process-forgets-in-a-crash",
    description: "Nothing is written to disk, so a crash resets an account to its initial balance.",
    seen: "The paper assumes that processes don't fail.",
    overrides: () => ({ durable: [] }),
  },
  {
    id: "transfer-carried-out-twice",
    description: "If the network duplicates a transfer, it's executed twice.",
    seen: "A common bug when at-least-once delivery meets an operation that isn't idempotent.",
    overrides: ({ on }) => ({
      on: {
        transfer(state, message, ctx) {
          state.process.lastRequests.delete(message.src);
          on.transfer(state, message, ctx);
        },
      },
    }),
    shows: scene({ nodes: 3, shown: [0, 80] }, call(10, "c1 transfer n2"), copied([8, 15], "c1 > n2", 40)),
    card: {
      property: "transfers-once",
      title: "One transfer, paid twice",
      impact: "You send money once, and you're debited twice.",
      description: "The network delivers the transfer request a second time, and bank 2 pays again.",
    },
  },
];

/** The Chandy-Lamport snapshot algorithm on a set of bank accounts, with mutants. */
export const chandyLamportSnapshotSystem = withBugs(correctSystem, chandyLamportSnapshotBugs);
