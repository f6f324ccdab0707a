/** Common bugs in SWIM. */
import { call, crash, cut, cutOneWay, pause, scene, slow } from "@fieldbook/engine";
import type { Message, NodeDefinition } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import type { Update } from "./membership.ts";
import { correctSystem } from "./swim-system.ts";
import type { Replies, Requests, SwimConfig, SwimState } from "./swim.ts";

type SwimNode = Required<NodeDefinition<SwimState, Requests, Replies, SwimConfig>>;

/** Ignores some of the updates in incoming messages. */
function withUpdateFilter(accepts: (update: Update, state: SwimState) => boolean) {
  const filterUpdates = <Received extends Message>(state: SwimState, message: Received): Received => {
    const { updates = [] } = message.body as { readonly updates?: readonly Update[] };
    return { ...message, body: { ...message.body, updates: updates.filter((update) => accepts(update, state)) } };
  };
  return ({ on, replies }: SwimNode): Pick<SwimNode, "replies"> & { readonly on: Partial<SwimNode["on"]> } => ({
    on: {
      ping: (state, message, ctx) => on.ping(state, filterUpdates(state, message), ctx),
      ping_req: (state, message, ctx) => on.ping_req(state, filterUpdates(state, message), ctx),
    },
    replies: {
      acknowledged: (state, response, period, ctx) =>
        replies.acknowledged!(state, filterUpdates(state, response), period, ctx),
      relayed: (state, response, relay, ctx) => replies.relayed!(state, filterUpdates(state, response), relay, ctx),
    },
  });
}

export const swimBugs: readonly KnownBug<SwimState, Requests, Replies, SwimConfig>[] = [
  {
    id: "suspects-can-not-refute",
    description:
      "A suspected member doesn't increment its incarnation number, so it's declared faulty even though it responds.",
    seen: "A common misreading of section 4.2: an “alive” message with the same incarnation doesn't override a suspicion.",
    report: {
      description: "HashiCorp’s memberlist, issue 311",
      url: "https://github.com/hashicorp/memberlist/issues/311",
    },
    // A member tracks all the others, but ignores updates about itself.
    overrides: withUpdateFilter(({ member }, { beliefs }) => beliefs.has(member)),
    shows: scene(
      { nodes: 4, seed: 1, settles: 4000, shown: [190, 760] },
      call(700, "c1 members n1"),
      pause([200, 320], "n3"),
    ),
    card: {
      property: "recovers",
      title: "Refutations are ignored",
      impact: "A healthy server is permanently removed from the cluster.",
      description:
        "Server 3 pauses briefly. It learns that it's suspected and replies that it's alive, but nobody believes it.",
    },
  },
  {
    id: "faulty-overrides-all",
    description: "“Faulty” overrides a later incarnation, so a partitioned member can never rejoin.",
    seen: "A literal reading of section 4.2, without the new identity that a rejoining member needs.",
    overrides: withUpdateFilter(({ member }, { beliefs }) => beliefs.get(member)?.status !== "faulty"),
    shows: scene(
      { nodes: 4, seed: 1, settles: 4000, shown: [190, 1200] },
      call(1150, "c1 members n1"),
      crash([200, 900], "n3"),
    ),
    card: {
      property: "recovers",
      title: "Once dead, always dead",
      impact: "A server recovers but never gets work again.",
      description:
        "Server 3 was down and is back. The others have declared it dead and ignore all later updates about it.",
    },
  },
  {
    id: "no-suspicion",
    description: "A member that doesn't respond within one protocol period is immediately declared faulty.",
    seen: "The basic protocol in section 3. Section 4.2 improves on it because lossy networks and slow processes caused too many false positives.",
    report: { description: "Percas, issue 45", url: "https://github.com/scopedb/percas/issues/45" },
    config: { suspicion: 0 },
    shows: scene({ nodes: 4, seed: 1, shown: [190, 400] }, call(330, "c1 members n1"), pause([200, 320], "n3")),
    card: {
      property: "faulty-after-suspicion",
      title: "One missed ack is enough",
      impact: "A healthy server is removed from the cluster, and its work is moved for nothing.",
      description: "Server 3 pauses briefly. The others declare it dead without suspecting it first.",
    },
  },
  {
    id: "incarnation-not-on-disk",
    description: "A restarted member goes back to incarnation 0, which is lower than the one the others know.",
    seen: "A common bug, since the protocol doesn't cover restarts.",
    overrides: () => ({ durable: [] }),
  },
  {
    id: "late-acknowledgement-counts",
    description: "An ack from an earlier target counts for the current one, so a crashed member seems to respond.",
    seen: "A common bug when acks have no sequence number.",
    overrides: ({ replies }) => ({
      replies: {
        acknowledged: (state, response, _period, ctx) => replies.acknowledged!(state, response, state.period, ctx),
      },
    }),
  },
  {
    id: "late-news-not-read",
    description:
      "An ack that arrives after its period is discarded along with its piggybacked updates, so a member that refuted in time is declared faulty.",
    seen: "A common bug: matching a reply to its request before processing the rest of the message.",
    overrides: ({ replies }) => ({
      replies: {
        acknowledged(state, response, period, ctx) {
          if (period === state.period) replies.acknowledged!(state, response, period, ctx);
        },
      },
    }),
    // One link is slow. Member 1 refutes the suspicion, but is declared faulty anyway.
    shows: scene(
      { nodes: 2, seed: 1694, calm: true, settles: 375, shown: [0, 275] },
      cutOneWay([10, 165], "n2 > n1"),
      slow([170, 9001], "n2 > n1", 110),
    ),
  },
  {
    id: "helpers-answer-themselves",
    description: "The intermediary acks a ping-req itself, so any live member vouches for a dead one.",
    seen: "A common bug with ping-req: mistaking the intermediary's ack for the target's.",
    overrides: ({ on }) => ({
      on: {
        ping_req(state, message, ctx) {
          on.ping_req(state, message, ctx);
          on.ping(state, { ...message, body: { ...message.body, type: "ping" } }, ctx);
        },
      },
    }),
    shows: scene({ nodes: 4, seed: 1, shown: [190, 950] }, call(900, "c1 members n1"), crash([200, 2_000], "n3")),
    card: {
      property: "crashed-are-suspected",
      title: "Any ack counts",
      impact: "Requests still go to a server that died long ago.",
      description:
        "Server 3 is down. The servers asked to probe it send their own acks, which are counted as acks from server 3.",
    },
  },
  {
    id: "helpers-ask-in-vain",
    description:
      "Only direct acks count. Other members are asked to ping the target, but the acks they relay are ignored.",
    seen: "A common bug: looking up an ack by its sender.",
    overrides: ({ replies }) => ({
      replies: {
        acknowledged(state, response, period, ctx) {
          if (response.src === state.target) replies.acknowledged!(state, response, period, ctx);
        },
      },
    }),
    // One link is down, but both its ends are healthy.
    shows: scene({ nodes: 3, seed: 3918, calm: true, settles: 450, shown: [0, 350] }, cut([0, 9001], "n1 | n2")),
  },
  {
    id: "nobody-else-is-asked",
    description: "There's no ping-req, so one lost message or bad link makes a member a suspect.",
    seen: "A common shortcut: pinging without section 3.1's indirect probe.",
    config: { helpers: 0 },
    shows: scene({ nodes: 3, seed: 3103, calm: true, settles: 425, shown: [0, 325] }, cut([0, 9001], "n1 | n2")),
  },
  {
    id: "suspects-are-left-out",
    description:
      "The membership list excludes suspects, so a slow member is dropped before it can refute the suspicion.",
    seen: "A common bug: treating a suspicion as a confirmed failure.",
    overrides: () => ({
      on: {
        members(state, message, ctx) {
          const isAlive = (name: string): boolean => (state.beliefs.get(name)?.status ?? "alive") === "alive";
          ctx.reply(message, { type: "members_ok", members: ctx.nodes.filter(isAlive) });
        },
      },
    }),
    shows: scene({ nodes: 4, seed: 1, shown: [190, 400] }, call(340, "c1 members n1"), pause([200, 320], "n3")),
    card: {
      property: "members-are-named",
      title: "Suspected is as good as dead",
      impact: "A healthy server is dropped before anyone knows whether it has failed.",
      description:
        "Server 3 pauses, and the others suspect it. Clients now get a membership list without it, even though nothing has been decided.",
    },
  },
  {
    id: "targets-at-random",
    description: "Targets are chosen at random in every period, so a crashed member can go unprobed indefinitely.",
    seen: "The basic protocol in section 3.1. Section 4.3 adds round-robin probing, which bounds the time.",
    overrides: ({ timers }) => ({
      timers: {
        period(state, data, ctx) {
          state.round = [ctx.choose(ctx.peers, "target")];
          timers.period!(state, data, ctx);
        },
      },
    }),
  },
];

export const swimSystem = withBugs(correctSystem, swimBugs);
