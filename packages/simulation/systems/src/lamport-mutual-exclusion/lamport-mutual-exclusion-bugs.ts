import { call, scene, slow } from "@fieldbook/engine";
import type { Context } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, enter, receive, release, handlePayload } from "./lamport-mutual-exclusion.ts";
import type {
  EnterReply,
  MutualExclusionConfig,
  MutualExclusionState,
  Process,
  Request,
  Requests,
} from "./lamport-mutual-exclusion.ts";
import { accept, acceptOutOfOrder } from "./reliable-links.ts";

type ExclusionBug = KnownBug<MutualExclusionState, Requests, EnterReply, MutualExclusionConfig>;
type Override = NonNullable<ExclusionBug["overrides"]>;

/** Builds a process with a different handler for incoming link messages. */
const withReceiver =
  (handle: typeof receive, acceptFrame = accept): Override =>
  () => ({
    on: {
      frame(state, message, ctx) {
        for (const payload of acceptFrame(state.process.links, message, ctx)) handle(state, message.src, payload, ctx);
      },
    },
  });

/** Builds a process that runs an extra action after each event that could let it enter. */
const afterEach =
  (action: (state: MutualExclusionState, wasInside: boolean, ctx: Context<Requests, EnterReply>) => void): Override =>
  ({ on, timers }) => ({
    on: {
      enter(state, message, ctx) {
        const { inSection } = state.process;
        on.enter(state, message, ctx);
        action(state, inSection, ctx);
      },
      frame(state, message, ctx) {
        const { inSection } = state.process;
        on.frame(state, message, ctx);
        action(state, inSection, ctx);
      },
    },
    timers: {
      leave(state, data, ctx) {
        timers.leave!(state, data, ctx);
        action(state, false, ctx);
      },
    },
  });

/** Builds a process that also enters under a different rule 5. */
const withEntryRule = (
  mayEnter: (ownRequest: Request, others: readonly Request[], process: Process) => boolean,
): Override =>
  afterEach((state, _wasInside, ctx) => {
    const { own: ownRequest, queue, inSection } = state.process;
    const others = queue.filter(({ node }) => node !== ctx.self);
    if (ownRequest !== null && !inSection && mayEnter(ownRequest, others, state.process)) enter(state, ctx);
  });

export const lamportMutualExclusionBugs: readonly ExclusionBug[] = [
  {
    id: "no-tie-break",
    description: "Timestamp ties aren't broken by process ID, so two processes each think they're first.",
    seen: "A common misreading of the paper: the clocks alone give a partial order, and “⇒” also needs an order on processes.",
    overrides: withEntryRule(
      ({ time }, others, { latest }) =>
        others.every((other) => time <= other.time) && [...latest.values()].every((received) => received > time),
    ),
    shows: scene(
      { nodes: 3, shown: [0, 80] },
      call(20, "c1 enter n1"),
      call(22, "c2 enter n3"),
      slow([42, 60], "n1 > n3", 30),
    ),
    card: {
      property: "numbers-differ",
      title: "No tiebreaker",
      impact: "Two people get the same page number.",
      description: "Both requests have timestamp 1, and each server thinks its own comes first. Both print at once.",
    },
  },
  {
    id: "head-of-own-queue-suffices",
    description:
      "A process enters when its request is first in its own queue, without waiting for a later message from every other process.",
    seen: "A common misreading of rule 5: condition (i) without condition (ii).",
    overrides: withEntryRule(({ time, node }, others) =>
      others.every((other) => time < other.time || (time === other.time && node < other.node)),
    ),
    shows: scene({ nodes: 3, shown: [0, 70] }, call(20, "c1 enter n1"), call(22, "c2 enter n3")),
    card: {
      property: "numbers-differ",
      title: "First in my own queue",
      impact: "Two people print at once and get the same page number.",
      description:
        "Servers 1 and 3 make concurrent requests. Each is first in its own queue and prints before hearing from the other.",
    },
  },
  {
    id: "clock-not-advanced-on-receipt",
    description: "A process doesn't advance its clock past received timestamps.",
    seen: "A common bug in exercises based on the paper: rule IR1 without IR2 (b).",
    overrides: withReceiver(handlePayload),
  },
  {
    id: "receipt-at-the-time-of-sending",
    description:
      "A process sets its clock to a received timestamp instead of past it, so the send and the receive have the same time.",
    seen: "The Status messenger removed the increment (status-im/status-legacy, pull request 7535, 2019). That's enough to order messages, but it isn't what the paper requires.",
    overrides: withReceiver((state, src, payload, ctx) => {
      state.process.clock = Math.max(state.process.clock, payload.time);
      handlePayload(state, src, payload, ctx);
    }),
  },
  {
    id: "release-before-the-end",
    description: "The release is sent on entering the critical section instead of on leaving it.",
    seen: "A common misreading of rule 3, and the same bug as unlocking before the write is done.",
    overrides: afterEach((state, wasInside, ctx) => {
      const { inSection, value } = state.process;
      if (inSection && !wasInside) release(state, value + 1, ctx);
    }),
  },
  {
    id: "links-without-order",
    description:
      "Messages are handled in arrival order instead of send order, so an acknowledgment can overtake a request.",
    seen: "The paper requires FIFO channels: messages between two processes are received in the order they were sent.",
    overrides: withReceiver(receive, acceptOutOfOrder),
    shows: scene(
      { nodes: 3, seed: 1, shown: [0, 90] },
      call(20, "c1 enter n1"),
      call(24, "c2 enter n3"),
      slow([20, 26], "n1 > n3", 25),
    ),
    card: {
      property: "numbers-differ",
      title: "Messages can be reordered",
      impact: "A message arrives late, and two people get the same page number.",
      description:
        "Server 1's request is delayed, and its later “ok” arrives first. Server 3 concludes that nobody is ahead of it.",
    },
  },
  {
    id: "process-forgets-in-a-crash",
    description: "Nothing is written to disk, so after a crash a process restarts with clock 0 and an empty queue.",
    seen: "The paper assumes that processes don't fail, and says that one failure halts the system. Restarting without state is worse.",
    overrides: () => ({ durable: [] }),
  },
  {
    id: "request-carried-out-twice",
    description: "If the network duplicates a client's request, the process enters the critical section twice.",
    seen: "A common bug when at-least-once delivery meets an increment.",
    overrides: ({ on }) => ({
      on: {
        enter(state, message, ctx) {
          state.process.lastRequests.delete(message.src);
          on.enter(state, message, ctx);
        },
      },
    }),
  },
];

/** Lamport's mutual exclusion, with mutants. */
export const lamportMutualExclusionSystem = withBugs(correctSystem, lamportMutualExclusionBugs);
