/** Common bugs in Dynamo-style stores. */
import { call, command, crash, cut, scene, wipe } from "@fieldbook/engine";
import type { Context, Message, NodeDefinition } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem } from "./consistent-hashing-system.ts";
import { addItems, recordAck, finish, getOwners } from "./consistent-hashing.ts";
import type { HashingConfig, HashingState, Replies, Requests, PeerStatus } from "./consistent-hashing.ts";
import { listCurrentMembers } from "./membership.ts";

type HashingNode = Required<NodeDefinition<HashingState, Requests, Replies, HashingConfig>>;

/** Replaces how a node merges its peers' gossip about the ring and themselves. */
function withGossipHandler(onGossip: (state: HashingState, peer: string, status: PeerStatus) => PeerStatus) {
  const rewrite = <Received extends Message>(state: HashingState, message: Received): Received => ({
    ...message,
    body: { ...message.body, ...onGossip(state, message.src, message.body as Received["body"] & PeerStatus) },
  });
  return ({
    on,
    replies,
  }: HashingNode): Pick<HashingNode, "replies"> & { readonly on: Partial<HashingNode["on"]> } => ({
    on: {
      store: (state, message, ctx) => on.store(state, rewrite(state, message), ctx),
      fetch: (state, message, ctx) => on.fetch(state, rewrite(state, message), ctx),
    },
    replies: {
      stored: (state, response, id, ctx) => replies.stored!(state, rewrite(state, response), id, ctx),
      fetched: (state, response, id, ctx) => replies.fetched!(state, rewrite(state, response), id, ctx),
    },
  });
}

/** Counts a response toward the owner quorum even if its node has a different view of the ring. */
function countIgnoringView(
  { coordinations }: HashingState,
  { src, body }: Message,
  id: number,
  ctx: Context<Requests, Replies>,
): void {
  const operation = coordinations.get(id);
  if (operation === undefined || !operation.owners.includes(src) || operation.answered.includes(src)) return;
  if ("members" in body && ctx.checksum(body.members) !== operation.view) operation.strict += 1;
}

export const consistentHashingBugs: readonly KnownBug<HashingState, Requests, Replies, HashingConfig>[] = [
  {
    id: "dropped-when-told",
    description:
      "A fallback node deletes its hinted replica after sending it to the owner, without waiting for an acknowledgment.",
    seen: "A common misreading of section 4.6, which only lets the fallback node delete once the transfer succeeds.",
    report: {
      description: "Affinidi’s TDK, pull request 606",
      url: "https://github.com/affinidi/affinidi-tdk-rs/pull/606",
    },
    overrides: ({ timers }) => ({
      timers: {
        repair(state, data, ctx) {
          timers.repair!(state, data, ctx);
          for (const key of state.carts.keys()) {
            if (!getOwners(state, key).includes(ctx.self)) state.carts.delete(key);
          }
        },
      },
    }),
    shows: scene(
      { nodes: 5, shown: [92, 400] },
      call(150, "c1 put n1 k0"),
      crash([100, 320], "n2"),
      crash([100, 320], "n3"),
      wipe([290, 300], "n1"),
    ),
    card: {
      property: "writes-are-kept",
      title: "Hand off without an ack",
      impact: "Two servers come back without what you added.",
      description:
        "Server 4 stands in for two owners that are down. It sends them A and deletes its copy immediately. Then server 1's disk fails.",
    },
  },
  {
    id: "conflict-by-arrival",
    description: "When a cart has two versions, the last to arrive wins.",
    seen: "A common bug. Section 4.4 keeps both versions so that no added item is lost.",
    report: { description: "Riak, tested by Jepsen in 2013", url: "https://aphyr.com/posts/285-call-me-maybe-riak" },
    overrides: ({ on }) => ({
      on: {
        put(state, message, ctx) {
          const { key } = message.body;
          if (getOwners(state, key).includes(ctx.self)) state.carts.delete(key);
          on.put(state, message, ctx);
        },
        store(state, message, ctx) {
          for (const [key] of message.body.carts) state.carts.delete(key);
          on.store(state, message, ctx);
        },
      },
    }),
    shows: scene({ nodes: 5, shown: [0, 80] }, call(20, "c1 put n1 k0"), call(21, "c2 put n3 k0")),
    card: {
      property: "writes-are-kept",
      title: "The last cart wins",
      impact: "Two people each add an item, but only one item survives.",
      description:
        "Two people add items concurrently. Each server keeps the cart that arrives last, and none of those carts has B.",
    },
  },
  {
    id: "hint-counted-at-home",
    description: "The coordinator stores the hint for an unresponsive owner itself and counts it toward the quorum.",
    seen: "A common bug. Cassandra's consistency level ANY counts such hints, and its documentation warns about it.",
    report: {
      description: "Cassandra, with consistency level ANY",
      url: "https://docs.datastax.com/en/cassandra-oss/2.1/cassandra/dml/dml_about_hh_c.html",
    },
    overrides: () => ({
      timers: {
        impatient(state, id, ctx) {
          const operation = state.coordinations.get(id);
          if (operation === undefined) return;
          if (operation.kind === "put") addItems(state, operation.key, operation.items);
          operation.answered.push(ctx.self);
          finish(state, id, operation, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 5, shown: [92, 360] },
      call(150, "c1 put n1 k0"),
      crash([100, 320], "n2"),
      crash([100, 320], "n3"),
      wipe([230, 250], "n1"),
    ),
    card: {
      property: "writes-are-kept",
      title: "Two replicas on one disk",
      impact: "Your item has two replicas, and one disk failure destroys both.",
      description:
        "Two owners are down, so server 1 stores A once for itself and once as a hint. It counts that as two replicas, and then its disk fails.",
    },
  },
  {
    id: "removed-node-keeps-its-keys",
    description: "A node that's removed from the ring doesn't hand off its keys.",
    seen: "A common mistake: removing a node without decommissioning it, which would stream its ranges to the others.",
    overrides: ({ timers }) => ({
      timers: {
        repair(state, data, ctx) {
          const hiddenCarts = listCurrentMembers(state.members).includes(ctx.self) ? [] : [...state.carts];
          for (const [key] of hiddenCarts) state.carts.delete(key);
          timers.repair!(state, data, ctx);
          for (const [key, items] of hiddenCarts) state.carts.set(key, items);
        },
      },
    }),
  },
  {
    id: "empty-disk-not-noticed",
    description: "A node that returns with an empty disk is assumed to still have everything it acknowledged.",
    seen: "A common bug: tracking a peer's data by its name alone.",
    overrides: withGossipHandler(({ disks }, peer, { members, disk }) => ({ members, disk: disks.get(peer) ?? disk })),
  },
  {
    id: "views-not-compared",
    description:
      "A reply counts toward the quorum even if its sender has a different view of the ring and may no longer own the key.",
    seen: "A common bug during membership changes: quorums from two different rings may not overlap.",
    overrides: ({ on, replies }) => ({
      on: {
        store(state, message, ctx) {
          on.store(state, message, ctx);
          const { src, body } = message;
          for (const [key, items] of body.carts) recordAck(state, src, key, ctx.checksum(items), state.view, ctx);
        },
      },
      replies: {
        stored(state, response, id, ctx) {
          countIgnoringView(state, response, id, ctx);
          replies.stored!(state, response, id, ctx);
          const { src, body } = response;
          if (body.type !== "store_ok") return;
          for (const [key, digest] of body.stored) recordAck(state, src, key, digest, state.view, ctx);
        },
        fetched(state, response, id, ctx) {
          countIgnoringView(state, response, id, ctx);
          replies.fetched!(state, response, id, ctx);
        },
      },
    }),
    // Node 4 doesn't know it has joined, so it leaves the cart to the old owners. Node 1, a former owner, drops its replica.
    shows: scene(
      { nodes: 4, seed: 843, calm: true, settles: 2300, shown: [0, 250] },
      call(55, "c1 put n4"),
      command(15, "n2 add n4"),
    ),
  },
  {
    id: "ring-by-arrival",
    description: "A received view of the ring replaces the current one, even if it's older.",
    seen: "A common bug in gossip without version numbers.",
    overrides: withGossipHandler((state, _peer, status) => {
      for (const [node, version, present] of status.members) state.members.set(node, { version, present });
      return status;
    }),
  },
  {
    id: "one-copy-is-enough",
    description: "A write is acknowledged as soon as one replica stores it.",
    seen: "W = 1, a common configuration for speed. Section 6.1 describes the risk.",
    config: { write: 1 },
    shows: scene(
      { nodes: 5, shown: [0, 120] },
      call(20, "c1 put n1 k0"),
      cut([0, 60], "n1 | n2 n3 n4 n5"),
      wipe([40, 60], "n1"),
    ),
    card: {
      property: "writes-are-kept",
      title: "One replica is enough",
      impact: "One disk fails, and the item you added is gone.",
      description:
        "Server 1 acknowledges A as soon as it has stored it locally. Its disk fails before A reaches another replica.",
    },
  },
  {
    id: "carts-not-durable",
    description: "Writes are acknowledged before they're on disk.",
    seen: "A common bug. Section 6.1 gives up some durability this way, but still makes one of the N writes durable.",
    overrides: () => ({ durable: ["members", "disk"] }),
  },
];

export const consistentHashingSystem = withBugs(correctSystem, consistentHashingBugs);
