/**
 * Gossip broadcast: rumors spread fast and die out, and anti-entropy repairs what they missed.
 *
 * Demers et al., "Epidemic Algorithms for Replicated Database Maintenance" (PODC 1987): rumor mongering, section 1.4, in
 * the feedback-and-counter variant (a node loses interest in a rumor after `interest` redundant contacts); push-pull
 * anti-entropy, section 1.3, as the backup that section 1.5 calls for. An exchange serves both sides, so only the later
 * node in the list starts one. Deliveries are on disk. Rumors aren't, because anti-entropy repairs whatever a crash
 * interrupts.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Property } from "@fieldbook/engine";
import { antiEntropyRateWording } from "@fieldbook/engine/former-wordings";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { createBroadcastClients, createBroadcastProperties } from "../shared/broadcast.ts";
import type { BroadcastReply, BroadcastRequest } from "../shared/broadcast.ts";
import { createDivergenceMetric, createLogDigest, createUndeliveredMetric } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss, allButOne } from "../shared/tolerated-faults.ts";

export interface GossipBroadcastConfig {
  /** The interval between sends of hot rumors, in µs. */
  readonly rumour: number;
  /** The interval between a node's anti-entropy exchanges, in µs. */
  readonly antiEntropy: number;
  /** The number of redundant contacts before a rumor is dropped: the paper's k. */
  readonly interest: number;
}

export type Requests =
  | BroadcastRequest
  | (Body & { readonly type: "rumour"; readonly values: readonly number[] })
  /** Anti-entropy: all of the sender's values. */
  | (Body & { readonly type: "compare"; readonly values: readonly number[] })
  /** The values that the peer requested during anti-entropy. */
  | (Body & { readonly type: "missing"; readonly values: readonly number[] });
export type Replies =
  | BroadcastReply
  /** Feedback: the rumors the recipient already knew. */
  | (Body & { readonly type: "known"; readonly values: readonly number[] })
  /** The values that the initiator is missing, and the values requested from it. */
  | (Body & { readonly type: "compared"; readonly values: readonly number[]; readonly wanted: readonly number[] });

export interface GossipBroadcastState {
  readonly config: GossipBroadcastConfig;
  /** Values in delivery order. This is the only durable field. */
  readonly delivered: number[];
  /** Hot rumors, each with its count of redundant contacts. */
  readonly hot: Map<number, number>;
}

type State = GossipBroadcastState;
type Ctx = Context<Requests, Replies>;

export const gossipBroadcast = defineNode<State, Requests, Replies, GossipBroadcastConfig>({
  name: "gossip-broadcast",
  durable: ["delivered"],
  init: (config) => ({ config, delivered: [], hot: new Map() }),
  start(state, ctx) {
    scheduleRumors(state, ctx);
    if (listEarlierNodes(ctx).length > 0) scheduleComparison(state, ctx);
  },
  on: {
    read(state, message, ctx) {
      ctx.reply(message, { type: "read_ok", values: state.delivered });
    },
    broadcast(state, message, ctx) {
      const { value } = message.body;
      if (isNew(state, value)) deliverHot(state, value);
      ctx.reply(message, { type: "broadcast_ok" });
    },
    rumour(state, message, ctx) {
      const { values } = message.body;
      const known = values.filter((value) => !isNew(state, value));
      for (const value of values) {
        if (isNew(state, value)) deliverHot(state, value);
      }
      ctx.reply(message, { type: "known", values: known });
    },
    compare(state, message, ctx) {
      const { values } = message.body;
      const missing = state.delivered.filter((value) => !values.includes(value));
      const wanted = values.filter((value) => isNew(state, value));
      if (missing.length === 0 && wanted.length === 0) return;
      ctx.mark("anti-entropy found a difference");
      ctx.reply(message, { type: "compared", values: missing, wanted });
    },
    missing(state, message, ctx) {
      addMissing(state, message.body.values, ctx);
    },
  },
  replies: {
    /** Section 1.4, feedback and counter. */
    told(state, { body }, _data, ctx) {
      if (body.type !== "known") return;
      for (const value of body.values) {
        const contacts = state.hot.get(value);
        if (contacts === undefined) continue;
        if (contacts + 1 < state.config.interest) {
          state.hot.set(value, contacts + 1);
        } else {
          state.hot.delete(value);
          ctx.mark("a rumour died out");
        }
      }
    },
    compared(state, { src, body }, _data, ctx) {
      if (body.type !== "compared") return;
      addMissing(state, body.values, ctx);
      if (body.wanted.length > 0) ctx.send(src, { type: "missing", values: body.wanted });
    },
  },
  timers: {
    monger(state, _data, ctx) {
      if (state.hot.size > 0) {
        const values = [...state.hot.keys()].toSorted((a, b) => a - b);
        ctx.call(ctx.choose(ctx.peers, "rumour-peer"), { type: "rumour", values }, "told", 0);
      }
      scheduleRumors(state, ctx);
    },
    compare(state, _data, ctx) {
      const peer = ctx.choose(listEarlierNodes(ctx), "anti-entropy-peer");
      ctx.call(peer, { type: "compare", values: state.delivered }, "compared", 0);
      scheduleComparison(state, ctx);
    },
  },
  view({ delivered, hot }) {
    const text = delivered.length === 0 ? "empty" : delivered.map(String).join(" ");
    return hot.size === 0 ? text : `${text}, ${hot.size} hot`;
  },
  describe(body) {
    if (body.type === "compared") return `gives ${body.values.join(" ")}, asks for ${body.wanted.join(" ")}`;
    if ("values" in body) return `${body.type} ${body.values.join(" ")}`;
    return body.type === "broadcast" ? `broadcast ${body.value}` : body.type;
  },
});

const isNew = (state: State, value: number): boolean => !state.delivered.includes(value);

/** A node that receives a message as a rumor passes it on. */
function deliverHot(state: State, value: number): void {
  state.delivered.push(value);
  state.hot.set(value, 0);
}

/** Messages from anti-entropy are old, so they're delivered but not spread (section 1.5 allows either). */
function addMissing(state: State, values: readonly number[], ctx: Ctx): void {
  for (const value of values) {
    if (isNew(state, value)) state.delivered.push(value);
    else ctx.mark("a rumour was faster than anti-entropy");
  }
}

const listEarlierNodes = (ctx: Ctx): readonly string[] => ctx.nodes.slice(0, ctx.nodes.indexOf(ctx.self));

export function scheduleRumors(state: State, ctx: Ctx): void {
  ctx.timer("monger", state.config.rumour);
}

function scheduleComparison(state: State, ctx: Ctx): void {
  // Jittered so that nodes don't all compare at once.
  ctx.timer("compare", state.config.antiEntropy + ctx.random(state.config.antiEntropy, "pause"));
}

const getValues = ({ delivered }: Readonly<GossipBroadcastState>): readonly number[] => delivered;

/** The number of anti-entropy exchanges checked together. */
const exchangeWindow = 20;

/** Section 1.3: both sides pay for an exchange, so the operator sets how often they happen. */
const antiEntropyRespectsInterval: Property<GossipBroadcastState> = {
  id: "as-often-as-planned",
  description:
    "Over time, a node runs anti-entropy no more often than its interval allows, since each exchange costs its peers work.",
  formerWording: antiEntropyRateWording,
  watch() {
    const startTimes = new Map<string, readonly Microseconds[]>();
    return ({ name, state: { config } }, _nodes, time, _message, event) => {
      if (event?.sent.some(({ body }) => body.type === "compare") !== true) return undefined;
      const times = [...(startTimes.get(name) ?? []), time].slice(-exchangeWindow - 1);
      startTimes.set(name, times);
      const minElapsed = exchangeWindow * config.antiEntropy;
      const elapsed = time - times[0]!;
      // Clocks may drift.
      if (times.length <= exchangeWindow || elapsed >= 0.9 * minElapsed) return undefined;
      return `${name} ran anti-entropy ${exchangeWindow} times in ${Math.round(elapsed / 1_000)} ms, which should take at least ${minElapsed / 1_000} ms.`;
    };
  },
};

/** Each client sends this many operations to random nodes, then goes round robin. */
const broadcasts = 6;

/** Gossip broadcast, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, Replies, GossipBroadcastConfig> = {
  id: "gossip-broadcast",
  title: "Gossip broadcast with anti-entropy",
  description:
    "Nodes spread new messages as rumors to random peers, and periodically compare state (anti-entropy). Every acknowledged message reaches every node.",
  leavesOut:
    "Direct mail, deletion with death certificates, and choosing peers by distance, all of which the paper covers. Logs aren't truncated.",
  source: "Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987",
  node: gossipBroadcast,
  config: { rumour: milliseconds(20), antiEntropy: milliseconds(60), interest: 2 },
  nodes: { default: 4, min: 2, max: 9 },
  clients: 2,
  operations: broadcasts,
  workload: createBroadcastClients(broadcasts, milliseconds(250)),
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(5), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 9 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "one-timer-of-a-kind",
      "nobody-is-left-out",
      "told-is-acknowledged",
      "told-at-once",
      "told-until-known",
      "feedback-is-true",
      "only-news-is-told",
    ),
    ...createBroadcastProperties(getValues),
    antiEntropyRespectsInterval,
  ],
  recovers: {
    within: seconds(4),
    core: allButOne,
    settled(core) {
      const sets = core.map(({ state }) => state.delivered.toSorted((a, b) => a - b).join(" "));
      return sets.every((set) => set === sets[0]) && core.every(({ state }) => state.hot.size === 0);
    },
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(300) },
  settings: {
    rumour: {
      label: "rumor interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a node sends its latest messages to a peer.",
    },
    antiEntropy: {
      label: "anti-entropy interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a node compares its messages with a peer's.",
    },
    interest: {
      label: "redundant contacts",
      unit: "",
      min: 1,
      max: 20,
      help: "A node stops spreading a message after this many contacts already knew it.",
    },
  },
  measures: {
    copy: ({ delivered }) => delivered.toSorted((a, b) => a - b),
    metrics: {
      undelivered: createUndeliveredMetric("acknowledged messages missing from some node at the end", getValues),
      apart: createDivergenceMetric(createLogDigest(getValues, Number)),
    },
  },
  sometimes: ["a rumour died out", "anti-entropy found a difference", "a rumour was faster than anti-entropy"],
};
