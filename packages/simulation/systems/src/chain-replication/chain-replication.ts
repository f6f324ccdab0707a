/**
 * Chain replication: updates enter at the head, pass down the chain, and commit when they reach the tail. Only the tail
 * serves queries.
 *
 * van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability" (OSDI 2004): section 3
 * gives the protocol, and how it handles a failed head, tail, or middle server. The paper's servers are fail-stop: a
 * server that's considered failed has failed. Here it may just be partitioned without knowing, so messages carry the
 * chain's version number, and the tail only serves queries while it holds a lease from the master (Gray and Cheriton
 * 1989), which expires before the master declares it failed.
 *
 * n1 is the master.
 */
import { keyValueMap } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Message, Property } from "@fieldbook/engine";
import { chainLabels, updatePropagationWording, withFormerLabels } from "@fieldbook/engine/former-wordings";
import { milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { keyValueClients } from "../shared/key-value-clients.ts";
import type { KeyValueReply, KeyValueRequest } from "../shared/key-value-clients.ts";
import { linearizable } from "../shared/linearizable.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLossReordered } from "../shared/tolerated-faults.ts";

export interface ChainConfig {
  /** The interval between a server's pings, and between retransmissions of unacknowledged updates. */
  readonly ping: Microseconds;
  /** The master removes a server from the chain after this long without a ping. */
  readonly deadAfter: Microseconds;
  /** The tail's lease, counted from its request to the master. Shorter than `deadAfter`. */
  readonly lease: Microseconds;
}

/** The servers in the chain, head first. */
export interface Chain {
  readonly number: number;
  readonly servers: readonly string[];
}

/** The paper's update, with its position in the history and the client to reply to. */
export interface Update {
  readonly count: number;
  readonly value: number;
  readonly client: string;
  readonly id: number;
}

/** A server's durable state, in one record. */
export interface Replica {
  readonly count: number;
  readonly value: number | null;
  /** A hash of all updates applied so far. */
  readonly digest: number;
  /** The paper's Sent list: forwarded updates that the tail hasn't acknowledged, oldest first. */
  readonly sent: readonly Update[];
}

export type ChainRequest =
  | KeyValueRequest
  | (Body & { readonly type: "ping"; readonly asked: Microseconds })
  | (Body & { readonly type: "chain"; readonly chain: Chain; readonly asked: Microseconds })
  | (Body & { readonly type: "update"; readonly chain: number; readonly update: Update })
  | (Body & { readonly type: "confirm"; readonly chain: number; readonly count: number });

export type ChainReply = KeyValueReply;

export interface ChainState {
  readonly config: ChainConfig;
  /** This node's view of the chain. The master's is authoritative. Durable. */
  chain: Chain;
  replica: Replica;
  /** Each client's last request number, for deduplication. Durable. */
  readonly seen: Map<string, number>;
  /** Master only: when it last heard from each server, on its monotonic clock. */
  readonly heard: Map<string, Microseconds>;
  /** Tail only: when its lease expires, on its monotonic clock. */
  leaseUntil: Microseconds;
}

type Ctx = Context<ChainRequest, ChainReply>;

const master = "n1";

export const chainReplication = defineNode<ChainState, ChainRequest, ChainReply, ChainConfig>({
  name: "chain-replication",
  durable: ["chain", "replica", "seen"],
  init: (config, _self, nodes) => ({
    config,
    chain: { number: 1, servers: nodes.filter((name) => name !== master) },
    replica: { count: 0, value: null, digest: 0, sent: [] },
    seen: new Map(),
    heard: new Map(),
    leaseUntil: 0,
  }),
  start(state, ctx) {
    if (ctx.self === master) {
      // After a restart, give every server time to send a ping before declaring it failed.
      for (const name of ctx.peers) state.heard.set(name, ctx.monotonic());
      ctx.timer("watch", state.config.ping);
      return;
    }
    ctx.timer("ping", 0);
    // A crash may have happened between writing the chain and writing the replica.
    reconfigure(state, ctx);
  },
  on: {
    read(state, message, ctx) {
      if (getSuccessor(state, ctx) !== null) return reject(message, ctx);
      if (ctx.monotonic() >= state.leaseUntil) {
        ctx.mark("a tail without a lease did not answer");
        return reject(message, ctx);
      }
      ctx.reply(message, { type: "read_ok", value: state.replica.value });
    },
    write(state, message, ctx) {
      const id = message.body.msg_id ?? 0;
      if (id <= (state.seen.get(message.src) ?? -1)) return;
      state.seen.set(message.src, id);
      if (state.chain.servers[0] !== ctx.self) return reject(message, ctx);
      apply(state, { count: state.replica.count + 1, value: message.body.value, client: message.src, id }, ctx);
    },
    cas: (_state, message, ctx) => reject(message, ctx),
    ping(state, message, ctx) {
      state.heard.set(message.src, ctx.monotonic());
      removeFailedServers(state, ctx);
      ctx.send(message.src, { type: "chain", chain: state.chain, asked: message.body.asked });
    },
    chain(state, message, ctx) {
      const { chain, asked } = message.body;
      if (chain.number < state.chain.number) return;
      if (chain.number > state.chain.number) {
        state.chain = chain;
        reconfigure(state, ctx);
      }
      // Counted from the request, because the reply may have been delayed.
      if (chain.servers.includes(ctx.self)) state.leaseUntil = Math.max(state.leaseUntil, asked + state.config.lease);
    },
    update(state, message, ctx) {
      const { chain, update } = message.body;
      if (chain !== state.chain.number || getPredecessor(state, ctx) !== message.src) {
        return ctx.mark("an update of another chain was refused");
      }
      const { count } = state.replica;
      if (update.count === count + 1) apply(state, update, ctx);
      // An older update is retransmitted if its acknowledgment was lost.
      else if (update.count <= count) ackUpstream(state, ctx);
    },
    confirm(state, message, ctx) {
      const { chain, count } = message.body;
      if (chain !== state.chain.number) return;
      const { replica } = state;
      const sent = replica.sent.filter((update) => update.count > count);
      if (sent.length === replica.sent.length) return;
      state.replica = { ...replica, sent };
      ackUpstream(state, ctx);
    },
  },
  timers: {
    watch(state, _data, ctx) {
      removeFailedServers(state, ctx);
      ctx.timer("watch", state.config.ping);
    },
    ping(state, _data, ctx) {
      ctx.send(master, { type: "ping", asked: ctx.monotonic() });
      for (const update of state.replica.sent) forward(state, update, ctx);
      ctx.timer("ping", state.config.ping);
    },
  },
  view: ({ replica, chain }) =>
    replica.count === 0
      ? `chain ${chain.number}`
      : `${replica.value} (${replica.count}), ${replica.sent.length} in flight`,
  describe(body) {
    if (body.type === "update") return `update ${body.update.count}: ${body.update.value}`;
    if (body.type === "confirm") return `confirm ${body.count}`;
    if (body.type === "ping") return "alive";
    return body.type === "chain" ? `chain ${body.chain.number}` : body.type;
  },
});

const reject = (message: Message, ctx: Ctx): void =>
  ctx.reply(message, { type: "error", code: 11, text: "another server of the chain answers this" });

/** The master treats a server that stops pinging as failed (section 3). */
function removeFailedServers(state: ChainState, ctx: Ctx): void {
  const { chain, config, heard } = state;
  const now = ctx.monotonic();
  const servers = chain.servers.filter((name) => now - (heard.get(name) ?? now) < config.deadAfter);
  // Never remove the last server, because no other server has the history.
  if (servers.length > 0 && servers.length < chain.servers.length) {
    state.chain = { number: chain.number + 1, servers };
    if (servers[0] !== chain.servers[0]) ctx.mark("a head was taken out");
    if (servers.at(-1) !== chain.servers.at(-1)) ctx.mark("a tail was taken out");
  }
}

/** Returns the successor, null for the tail, or "" for a server outside the chain. */
function getSuccessor({ chain }: ChainState, ctx: Ctx): string | null {
  const position = chain.servers.indexOf(ctx.self);
  return position < 0 ? "" : (chain.servers[position + 1] ?? null);
}

const getPredecessor = ({ chain }: ChainState, ctx: Ctx): string | undefined =>
  chain.servers[chain.servers.indexOf(ctx.self) - 1];

/** Applies an update (section 3). At the tail, this commits it. */
function apply(state: ChainState, update: Update, ctx: Ctx): void {
  const { replica } = state;
  const isTail = getSuccessor(state, ctx) === null;
  const sent = isTail ? replica.sent : [...replica.sent, update];
  const digest = ctx.checksum([replica.digest, update.value]);
  state.replica = { count: update.count, value: update.value, digest, sent };
  if (!isTail) return forward(state, update, ctx);
  replyToClient(update, ctx);
  ackUpstream(state, ctx);
}

function forward(state: ChainState, update: Update, ctx: Ctx): void {
  const next = getSuccessor(state, ctx);
  if (next !== null && next !== "") ctx.send(next, { type: "update", chain: state.chain.number, update });
}

/** Sends the tail's acknowledgment to the predecessor. */
function ackUpstream(state: ChainState, ctx: Ctx): void {
  const predecessor = getPredecessor(state, ctx);
  const count = state.replica.count - state.replica.sent.length;
  if (predecessor !== undefined) ctx.send(predecessor, { type: "confirm", chain: state.chain.number, count });
}

/** Section 3: a new tail commits the updates it has sent, and a new successor gets the unacknowledged ones. */
function reconfigure(state: ChainState, ctx: Ctx): void {
  if (!state.chain.servers.includes(ctx.self)) return;
  const { sent } = state.replica;
  if (getSuccessor(state, ctx) !== null) {
    for (const update of sent) forward(state, update, ctx);
    return;
  }
  for (const update of sent) replyToClient(update, ctx);
  state.replica = { ...state.replica, sent: [] };
  ackUpstream(state, ctx);
}

/** The tail replies to the client that requested the update. */
function replyToClient({ client, id }: Update, ctx: Ctx): void {
  ctx.reply({ src: client, dest: ctx.self, body: { type: "write", msg_id: id } }, { type: "write_ok" });
}

/** Section 3: the update propagation invariant. */
const updatePropagation: Property<ChainState> = {
  id: "update-propagation",
  kind: "step",
  description: "A server's history is a prefix of its predecessor's (section 3).",
  formerWording: updatePropagationWording,
  watch() {
    const histories = new Map<number, number>();
    const counts = new Map<string, number>();
    return ({ name, state }, nodes) => {
      const { count, digest } = state.replica;
      if (count < (counts.get(name) ?? 0))
        return `${name} went from ${formatCount(counts.get(name)!, "update")} to ${count}.`;
      counts.set(name, count);
      const chain = nodes[0]!.state.chain.servers;
      const position = chain.indexOf(name);
      const predecessor = nodes.find((node) => node.name === chain[position - 1]);
      if (position > 0 && predecessor !== undefined && predecessor.state.replica.count < count) {
        return `${name} has ${formatCount(count, "update")}, but its predecessor ${predecessor.name} has ${predecessor.state.replica.count}.`;
      }
      // A failed head may have left the chain with a history that diverges from that point.
      if (position < 0) return undefined;
      if (position === 0) histories.set(count, digest);
      else if (histories.has(count) && histories.get(count) !== digest) {
        return `After ${formatCount(count, "update")}, ${name}'s history differs from the head's.`;
      }
      return undefined;
    };
  },
};

export const correctSystem: CorrectSystem<ChainState, ChainRequest, ChainReply, ChainConfig> = {
  id: "chain-replication",
  title: "Chain replication",
  description: "Updates travel from the head down the chain and take effect at the tail, which serves all queries.",
  leavesOut:
    "The master is a single node. A server that's removed from the chain never rejoins. The data is a single register.",
  source: "van Renesse and Schneider, Chain Replication (OSDI 2004)",
  node: chainReplication,
  config: { ping: milliseconds(25), deadAfter: milliseconds(110), lease: milliseconds(90) },
  nodes: { default: 4, min: 3, max: 6 },
  clients: 3,
  operations: 14,
  workload: ({ nodes, clients, operations }) =>
    keyValueClients({
      clients,
      nodes,
      operations,
      keys: 1,
      writes: 50,
      maxThink: milliseconds(80),
      timeout: milliseconds(250),
      nodeOf: (_client, _k, draws) => 1 + draws.below(nodes - 1, 1),
    }),
  survives: allExceptDiskLossReordered,
  limits: { down: 4 },
  properties: [
    withFormerLabels(
      asTheProtocolSays(
        "the-silent-are-taken-out",
        "only-the-silent-go",
        "the-tail-answers",
        "told-at-once",
        "only-news-goes-on",
      ),
      chainLabels,
    ),
    updatePropagation,
    linearizable(keyValueMap),
  ],
  recovers: {
    within: milliseconds(6_000),
    settled(core) {
      const chain = core[0]!.state.chain.servers;
      const servers = core.filter(({ name }) => chain.includes(name));
      const [first] = servers;
      return servers.every(
        ({ state: { replica } }) => replica.sent.length === 0 && replica.count === first!.state.replica.count,
      );
    },
  },
  prompt: { answers: milliseconds(20), settles: milliseconds(5) },
  settings: {
    ping: { label: "ping interval", unit: "ms", min: 1, max: 1000, help: "How often each server pings the master." },
    deadAfter: {
      label: "failure timeout",
      unit: "ms",
      min: 5,
      max: 10000,
      help: "A server that has been silent for this long is removed from the chain.",
    },
    lease: {
      label: "tail lease",
      unit: "ms",
      min: 0,
      max: 10000,
      help: "How long the tail may serve reads after its last request to the master. Must be shorter than the failure timeout.",
    },
  },
  measures: {
    // The head accepts updates.
    leads: ({ chain }, name) => (chain.servers[0] === name ? chain.number : 0),
    copy: ({ replica }) => (replica.count === 0 ? undefined : replica.value),
    registers: true,
  },
  sometimes: [
    "a head was taken out",
    "a tail was taken out",
    "a tail without a lease did not answer",
    "an update of another chain was refused",
  ],
};

/** "1 update", "2 updates" */
const formatCount = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`;
