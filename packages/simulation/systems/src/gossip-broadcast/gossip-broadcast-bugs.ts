import { call, copied, crash, cutOneWay, scene } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, scheduleRumors } from "./gossip-broadcast.ts";
import type { GossipBroadcastConfig, GossipBroadcastState, Replies, Requests } from "./gossip-broadcast.ts";

type GossipBug = KnownBug<GossipBroadcastState, Requests, Replies, GossipBroadcastConfig>;

export const gossipBroadcastBugs: readonly GossipBug[] = [
  {
    id: "starts-twice",
    description: "A node starts its timers twice, so it gossips and runs anti-entropy twice as often from then on.",
    seen: "A common bug: rescheduling a periodic task without canceling the old one.",
    overrides: ({ start }) => ({
      start(state, ctx) {
        start(state, ctx);
        start(state, ctx);
      },
    }),
    // Nothing is ever broadcast, but node 2 still sends twice as many messages.
    shows: scene({ nodes: 2, calm: true, shown: [0, 1_500] }),
  },
  {
    id: "rumours-without-anti-entropy",
    description:
      "There's no anti-entropy, so a rumor that dies out or is lost early never reaches the remaining nodes.",
    seen: "The paper warns about this (sections 1.4 and 1.5): rumor mongering leaves a residue and needs a backup.",
    report: {
      description: "Omnia Protocol, pull request 320",
      url: "https://github.com/Willow7737/omnia-protocol/pull/320",
    },
    config: { interest: 1 },
    overrides: () => ({ start: scheduleRumors }),
    shows: scene({ nodes: 8, settles: 4_000, shown: [0, 220] }, call(20, "c1 broadcast n1")),
    card: {
      property: "recovers",
      title: "No anti-entropy",
      impact: "Some servers never get the update.",
      description:
        "The servers that have A stop spreading it before it reaches servers 2 and 8. Without anti-entropy, those two never get it.",
    },
  },
  {
    id: "digest-is-a-count",
    description: "Two nodes with the same message count assume they have the same messages.",
    seen: "A common shortcut for the digest; the paper compares checksums and recent updates instead (section 1.3).",
    overrides: ({ on }) => ({
      on: {
        compare(state, message, ctx) {
          if (message.body.values.length !== state.delivered.length) on.compare(state, message, ctx);
        },
      },
    }),
  },
  {
    id: "anti-entropy-only-pushes",
    description: "A node that starts anti-entropy pushes what its peer is missing, but doesn't pull.",
    seen: "Section 1.3 compares push, pull, and push-pull. With push alone, a node that starts every exchange learns nothing.",
    overrides: ({ replies }) => ({
      replies: {
        compared(state, { body, ...response }, data, ctx) {
          const pushed = body.type === "compared" ? { ...body, values: [] } : body;
          replies.compared!(state, { ...response, body: pushed }, data, ctx);
        },
      },
    }),
  },
  {
    id: "anti-entropy-only-pulls",
    description: "A node that starts anti-entropy pulls what it's missing, but doesn't push.",
    seen: "The other half of the same bug: with pull alone, a node that never starts an exchange learns nothing.",
    overrides: ({ replies }) => ({
      replies: {
        compared(state, { body, ...response }, data, ctx) {
          const pulled = body.type === "compared" ? { ...body, wanted: [] } : body;
          replies.compared!(state, { ...response, body: pulled }, data, ctx);
        },
      },
    }),
  },
  {
    id: "answers-not-checked",
    description: "A message from anti-entropy is delivered even if a rumor or another reply has already delivered it.",
    seen: "A common bug: check-then-act with a network round trip in between.",
    overrides: ({ replies }) => ({
      on: {
        missing(state, message) {
          state.delivered.push(...message.body.values);
        },
      },
      replies: {
        compared(state, { body, ...response }, data, ctx) {
          if (body.type !== "compared") return;
          state.delivered.push(...body.values);
          replies.compared!(state, { ...response, body: { ...body, values: [] } }, data, ctx);
        },
      },
    }),
    shows: scene({ nodes: 8, shown: [0, 140] }, call(20, "c1 broadcast n1")),
    card: {
      property: "delivered-once",
      title: "Received twice, delivered twice",
      impact: "You get the same update twice.",
      description:
        "Server 6 asks a peer what it missed, and meanwhile receives A as a rumor. Then the reply arrives, and A is delivered again.",
    },
  },
  {
    id: "feedback-ignored",
    description: "A node doesn't count the peers that already knew a rumor, so it spreads the rumor forever.",
    seen: "Section 1.4 relies on nodes losing interest. Without that, rumors flood the network forever.",
    overrides: () => ({ replies: { told: () => undefined } }),
  },
  {
    id: "delivers-before-it-looks",
    description:
      "A node stores a rumor before checking whether it's new, so no rumor ever is. Rumors die out before they reach every node.",
    seen: "A common bug: two steps in the wrong order.",
    overrides: ({ on }) => ({
      on: {
        rumour(state, message, ctx) {
          for (const value of message.body.values) {
            if (state.delivered.includes(value)) continue;
            state.delivered.push(value);
            state.hot.set(value, 0);
          }
          on.rumour(state, message, ctx);
        },
      },
    }),
    // The rumor dies out before reaching node 5, which has to wait for anti-entropy.
    shows: scene({ nodes: 5, seed: 3510, settles: 180, calm: true, shown: [0, 4] }, call(0, "c1 broadcast n1")),
  },
  {
    id: "copies-not-answered",
    description:
      "A duplicate client message is ignored without an acknowledgment. If the first acknowledgment was lost, the client never gets one.",
    seen: "A common bug: a duplicate must not take effect again, but it still needs a reply.",
    overrides: ({ on }) => ({
      on: {
        broadcast(state, message, ctx) {
          if (!state.delivered.includes(message.body.value)) on.broadcast(state, message, ctx);
        },
      },
    }),
    // The acknowledgment is lost, and the retransmitted message doesn't get another.
    shows: scene(
      { nodes: 2, answersAll: true, calm: true, shown: [0, 400] },
      call(10, "c1 broadcast n1"),
      copied([5, 12], "c1 > n1", 30),
      cutOneWay([12, 22], "n1 > c1"),
    ),
  },
  {
    id: "deliveries-not-on-disk",
    description: "A message is acknowledged before it's on disk, so after a crash it's lost or delivered again.",
    seen: "A common bug: acknowledging data that isn't durable.",
    overrides: () => ({ durable: [] }),
    shows: scene(
      { nodes: 8, shown: [232, 420] },
      call(20, "c1 broadcast n1"),
      call(250, "c2 broadcast n5"),
      crash([254, 300], "n5"),
    ),
    card: {
      property: "acknowledged-delivered",
      title: "Stored in memory only",
      impact: "Your update was acknowledged, but nobody has it.",
      description: "Server 5 accepts B and acknowledges it. It crashes before gossiping B, and restarts with nothing.",
    },
  },
];

/** Gossip broadcast, with mutants. */
export const gossipBroadcastSystem = withBugs(correctSystem, gossipBroadcastBugs);
