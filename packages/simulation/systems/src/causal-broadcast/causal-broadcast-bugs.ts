import { call, copied, crash, scene, slow } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, publish, receive } from "./causal-broadcast.ts";
import type { BroadcastReply } from "../shared/broadcast.ts";
import type { CausalBroadcastConfig, CausalBroadcastState, Requests } from "./causal-broadcast.ts";

type CausalBug = KnownBug<CausalBroadcastState, Requests, BroadcastReply, CausalBroadcastConfig>;

/** Builds a member with a different delivery rule. */
const withDeliveryRule =
  (rule: Parameters<typeof receive>[3]): NonNullable<CausalBug["overrides"]> =>
  () => ({
    on: {
      item: (state, { body }, ctx) => receive(state, body.item, ctx, rule),
      missing(state, { body }, ctx) {
        for (const item of body.items) receive(state, item, ctx, rule);
      },
    },
  });

/** Delays messages from server 1 to server 4. */
export const slowLink = slow([10, 50], "n1 > n4", 90);

const replyBeforeQuestion = scene(
  { nodes: 4, shown: [0, 130] },
  call(20, "c1 broadcast n1"),
  call(60, "c2 broadcast n2"),
  call(85, "c3 read n4"),
  slowLink,
);

export const causalBroadcastBugs: readonly CausalBug[] = [
  {
    id: "order-of-each-sender-only",
    description:
      "A message only waits for earlier messages from the same sender, so a reply can be delivered before the question.",
    seen: "A common misreading of the delivery condition that omits its second half, which checks the other members' entries. The result is FIFO broadcast.",
    report: {
      description: "Web of Needs, issue 402",
      url: "https://github.com/researchstudio-sat/webofneeds/issues/402",
    },
    overrides: withDeliveryRule(({ vector }, { sender, vector: sent }) => sent[sender] === vector[sender]! + 1),
    shows: replyBeforeQuestion,
    card: {
      property: "causal-order",
      title: "FIFO order only",
      impact: "You see the reply, but not the question someone else asked.",
      description:
        "Server 4 delivers each sender's messages in order. But A and B have different senders, so the reply B can appear before the question A.",
    },
  },
  {
    id: "vectors-merged-not-checked",
    description: "Messages are delivered as they arrive, and vectors are merged.",
    seen: "A common bug: confusing the vector clock's update rule with the delivery rule.",
    report: {
      description: "Session, a messenger, issue 2377",
      url: "https://github.com/oxen-io/session-desktop/issues/2377",
    },
    overrides: withDeliveryRule(() => true),
    shows: replyBeforeQuestion,
    card: {
      property: "causal-order",
      title: "Deliver on arrival",
      impact: "You read a reply to a question you can't see.",
      description: "B reaches server 4 first and is delivered immediately. Users there see a reply without a question.",
    },
  },
  {
    id: "gaps-allowed",
    description: "Any later message from a sender can be delivered, not just the next one.",
    seen: "A common off-by-one in the delivery condition: accepting any higher sequence number, when the paper requires exactly the next one.",
    overrides: withDeliveryRule(({ vector }, { sender, vector: sent }) =>
      sent.every((count, member) => (member === sender ? count > vector[member]! : count <= vector[member]!)),
    ),
  },
  {
    id: "increments-on-delivery",
    description:
      "A member counts deliveries in its own vector entry, so its next message seems to depend on messages that don't exist.",
    seen: "A common bug: using a vector clock that counts all events, even though the protocol counts only broadcasts.",
    overrides: ({ on }) => ({
      on: {
        item(state, message, ctx) {
          const before = state.delivered.length;
          on.item(state, message, ctx);
          state.vector[ctx.nodes.indexOf(ctx.self)]! += state.delivered.length - before;
        },
      },
    }),
    shows: scene(
      { nodes: 4, settles: 4000, shown: [0, 130] },
      call(20, "c1 broadcast n1"),
      call(60, "c2 broadcast n2"),
    ),
    card: {
      property: "recovers",
      title: "Count received messages too",
      impact: "Everyone waits for a message that doesn't exist.",
      description:
        "Server 2 counts A, which it only received, as its own message. B then looks like its second message, and the others wait for the first.",
    },
  },
  {
    id: "deliveries-not-on-disk",
    description: "After a crash, a member forgets what it delivered and restarts its sequence numbers at one.",
    seen: "A common bug when adding restarts to a protocol that assumes failed processes never return.",
    overrides: () => ({ durable: [] }),
    shows: scene(
      { nodes: 4, shown: [0, 150] },
      call(20, "c1 broadcast n1"),
      call(50, "c3 read n4"),
      call(110, "c3 read n4"),
      crash([80, 90], "n4"),
    ),
    card: {
      property: "delivered-once",
      title: "Delivered in memory only",
      impact: "A message you've already read is gone.",
      description: "Server 4 restarts after delivering A. It remembers nothing, and nobody resends A.",
    },
  },
  {
    id: "nothing-sent-again",
    description: "Lost messages aren't retransmitted, so everything that depends on them waits forever.",
    seen: "The paper assumes lossless channels, and it's easy to take that for granted.",
    overrides: () => ({ on: { compare: () => undefined } }),
  },
  {
    id: "only-the-sender-sends-again",
    description:
      "A member only retransmits its own messages. If a sender crashes partway through a broadcast, the remaining members never receive it.",
    seen: "A common shortcut. In Isis and Horus, the survivors of a crash exchange the messages that the failed member sent to only some of them (the flush protocol).",
    overrides: ({ on }) => ({
      on: {
        compare(state, message, ctx) {
          const ownMessages = state.delivered.filter(({ sender }) => ctx.nodes[sender] === ctx.self);
          on.compare({ ...state, delivered: ownMessages }, message, ctx);
        },
      },
    }),
  },
  {
    id: "broadcast-twice",
    description: "If the network duplicates a client's request, it's broadcast twice.",
    seen: "A common bug when at-least-once delivery meets an operation that isn't idempotent.",
    overrides: () => ({
      on: {
        broadcast(state, message, ctx) {
          publish(state, message.body.value, ctx);
          ctx.reply(message, { type: "broadcast_ok" });
        },
      },
    }),
    shows: scene(
      { nodes: 4, shown: [0, 160] },
      call(20, "c1 broadcast n1"),
      call(125, "c3 read n4"),
      copied([18, 25], "c1 > n1", 50),
    ),
    card: {
      property: "delivered-once",
      title: "No deduplication",
      impact: "You read the same message twice.",
      description:
        "The network delivers the request for A a second time. Server 1 treats it as a new message with the same text.",
    },
  },
];

/** Causal broadcast, with mutants. */
export const causalBroadcastSystem = withBugs(correctSystem, causalBroadcastBugs);
