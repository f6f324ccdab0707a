/**
 * Group membership with failure detection, at a per-member cost that doesn't grow with the group.
 *
 * Das, Gupta, Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol" (DSN 2002):
 * the failure detector of section 3.1 (ping, and ping-req through k others), updates piggybacked on its messages (section
 * 4.1), suspicion with incarnation numbers (4.2) and probing in rounds (4.3).
 *
 * Here the group is fixed and faulty members are still probed, so a member that was only partitioned is found again:
 * it learns that it's considered faulty and refutes that. In the paper, "faulty" is final, and a returning member
 * needs a new identity. The incarnation number is on disk; the paper doesn't cover restarts.
 */
import { defineNode } from "@fieldbook/engine";
import type { Body, Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { overrides } from "./membership.ts";
import type { Belief, Update } from "./membership.ts";

export interface SwimConfig {
  /** T′, the protocol period, in µs. */
  readonly period: Microseconds;
  /** The timeout for a direct ping before indirect probing starts, in µs. */
  readonly silence: Microseconds;
  /** k, the number of members asked to probe indirectly. */
  readonly helpers: number;
  /** Periods after which a suspect is declared faulty. */
  readonly suspicion: number;
  /** The maximum updates per message, not counting those about its sender and receiver. */
  readonly piggyback: number;
  /** The number of times an update is piggybacked: λ log n. */
  readonly retell: number;
}

export type SwimRequest = Body & { readonly type: "members" };
export type Requests =
  | SwimRequest
  | (Body & { readonly type: "ping"; readonly updates: readonly Update[] })
  | (Body & { readonly type: "ping_req"; readonly target: string; readonly updates: readonly Update[] });
export type SwimReply = Body & { readonly type: "members_ok"; readonly members: readonly string[] };
export type Replies = SwimReply | (Body & { readonly type: "ack"; readonly updates: readonly Update[] });

export interface SwimState {
  readonly config: SwimConfig;
  /** Only this member increments it, to refute a suspicion. */
  incarnation: number;
  /** Protocol periods since it started. */
  period: number;
  /** This period's probe target, or "" before the first period. */
  target: string;
  /** Whether the target has acknowledged, directly or indirectly. */
  acknowledged: boolean;
  /** Members still to be probed in this round. */
  round: string[];
  readonly beliefs: Map<string, Belief>;
  /** Indirect probes in progress, each with its request and the period in which it started. */
  readonly relays: Map<number, { readonly request: Message; readonly target: string; readonly period: number }>;
  relayed: number;
}

type State = SwimState;
type Ctx = Context<Requests, Replies>;

export const swim = defineNode<State, Requests, Replies, SwimConfig>({
  name: "swim",
  durable: ["incarnation"],
  init: (config, self, nodes) => ({
    config,
    incarnation: 0,
    period: 0,
    target: "",
    acknowledged: false,
    round: [],
    beliefs: new Map(
      nodes
        .filter((name) => name !== self)
        .map((member) => [member, { member, incarnation: 0, status: "alive", since: 0, told: config.retell }]),
    ),
    relays: new Map(),
    relayed: 0,
  }),
  start(state, ctx) {
    // Members start their periods at different times.
    ctx.timer("period", 1 + ctx.random(state.config.period, "first-period"));
  },
  on: {
    members(state, message, ctx) {
      // Section 4.2: a suspect is a member until it is declared faulty.
      const members = ctx.nodes.filter((name) => state.beliefs.get(name)?.status !== "faulty");
      ctx.reply(message, { type: "members_ok", members });
    },
    ping(state, message, ctx) {
      mergeUpdates(state, message.body.updates, ctx);
      ctx.reply(message, { type: "ack", updates: pickUpdates(state, message.src, ctx) });
    },
    /** Section 3.1: M_k pings M_j for M_i and forwards the acknowledgment. */
    ping_req(state, message, ctx) {
      const { target, updates } = message.body;
      mergeUpdates(state, updates, ctx);
      state.relayed += 1;
      state.relays.set(state.relayed, { request: message, target, period: state.period });
      ctx.call(target, { type: "ping", updates: pickUpdates(state, target, ctx) }, "relayed", state.relayed);
    },
  },
  replies: {
    acknowledged(state, { src, body }, period, ctx) {
      if (body.type !== "ack") return;
      mergeUpdates(state, body.updates, ctx);
      if (period !== state.period) return ctx.mark("an acknowledgement came too late");
      if (!state.acknowledged && src !== state.target) ctx.mark("others reached whom the prober could not");
      state.acknowledged = true;
    },
    relayed(state, { body }, relay, ctx) {
      if (body.type !== "ack") return;
      mergeUpdates(state, body.updates, ctx);
      const waiting = state.relays.get(relay);
      if (waiting === undefined) return;
      state.relays.delete(relay);
      const updates = [state.beliefs.get(waiting.target)!, ...pickUpdates(state, waiting.request.src, ctx)].map(
        toUpdate,
      );
      ctx.reply(waiting.request, { type: "ack", updates });
    },
  },
  timers: {
    period(state, _data, ctx) {
      endPeriod(state, ctx);
      beginPeriod(state, ctx);
    },
    /** Section 3.1: the ping timed out, so k other members get the rest of the period to probe the target. */
    silence(state, _data, ctx) {
      const { target, period, config } = state;
      ctx.timer("period", config.period - config.silence);
      if (state.acknowledged) return;
      const targetUpdate = toUpdate(state.beliefs.get(target)!);
      const helpers = shuffle(
        ctx.peers.filter((peer) => peer !== target),
        "helper",
        ctx,
      ).slice(0, config.helpers);
      for (const helper of helpers) {
        const updates = [targetUpdate, ...pickUpdates(state, helper, ctx)];
        ctx.call(helper, { type: "ping_req", target, updates }, "acknowledged", period);
      }
    },
  },
  view({ beliefs }) {
    const others = [...beliefs.values()].filter(({ status }) => status !== "alive");
    return others.length === 0
      ? "all alive"
      : others
          .map(({ member, status }) => `${member} ${status}`)
          .toSorted()
          .join(", ");
  },
  describe(body) {
    if (body.type === "ping_req") return `ping-req ${body.target}`;
    if (body.type === "members_ok") return `members ${body.members.join(" ")}`;
    const notable = "updates" in body ? body.updates.filter(({ status }) => status !== "alive") : [];
    return [body.type, ...notable.map(({ member, status }) => `${member} ${status}`)].join(", ");
  },
});

/** Suspects a target that no member reached, and declares timed-out suspects faulty (section 4.2). */
function endPeriod(state: State, ctx: Ctx): void {
  const { target, period, config } = state;
  const belief = state.beliefs.get(target);
  if (belief?.status === "alive" && !state.acknowledged) setBelief(state, { ...belief, status: "suspect" });
  for (const peer of ctx.peers) {
    const suspect = state.beliefs.get(peer)!;
    if (suspect.status !== "suspect" || suspect.since + config.suspicion > period) continue;
    setBelief(state, { ...suspect, status: "faulty" });
    ctx.mark("a suspect was declared faulty");
  }
  for (const [relay, { period: since }] of state.relays) {
    if (since < period) state.relays.delete(relay);
  }
}

/** Section 4.3: members are probed round by round, each round in a new random order. */
function beginPeriod(state: State, ctx: Ctx): void {
  if (state.round.length === 0) state.round = shuffle(ctx.peers, "round", ctx);
  const target = state.round.shift()!;
  state.period += 1;
  state.target = target;
  state.acknowledged = false;
  ctx.call(target, { type: "ping", updates: pickUpdates(state, target, ctx) }, "acknowledged", state.period);
  ctx.timer("silence", state.config.silence);
}

/** Merges a message's updates about other members, and refutes any about this one. */
function mergeUpdates(state: State, updates: readonly Update[], ctx: Ctx): void {
  for (const update of updates) {
    const belief = state.beliefs.get(update.member);
    if (belief === undefined) refute(state, update, ctx);
    else if (overrides(update, belief)) {
      if (belief.status === "faulty") ctx.mark("a faulty member came back");
      setBelief(state, update);
    }
  }
}

/** Section 4.2: a member that's suspected in its current incarnation moves to the next one. */
function refute(state: State, { status, incarnation }: Update, ctx: Ctx): void {
  if (status === "alive" || incarnation < state.incarnation) return;
  state.incarnation = incarnation + 1;
  ctx.mark("a suspicion was refuted");
}

function setBelief(state: State, { member, incarnation, status }: Update): void {
  state.beliefs.set(member, { member, incarnation, status, since: state.period, told: 0 });
}

/**
 * Picks the updates for a message: that its sender is alive, any suspicion of its receiver, and the updates sent
 * the fewest times so far (section 4.1).
 */
function pickUpdates(state: State, receiver: string, ctx: Ctx): readonly Update[] {
  const { config, beliefs } = state;
  const selfUpdate: Update = { member: ctx.self, incarnation: state.incarnation, status: "alive" };
  const receiverBelief = beliefs.get(receiver)!;
  const fresh = ctx.peers
    .map((peer) => beliefs.get(peer)!)
    .filter(({ member, told }) => told < config.retell && member !== receiver)
    .toSorted((a, b) => a.told - b.told)
    .slice(0, config.piggyback);
  for (const belief of fresh) belief.told += 1;
  return [selfUpdate, ...(receiverBelief.status === "alive" ? [] : [toUpdate(receiverBelief)]), ...fresh.map(toUpdate)];
}

const toUpdate = ({ member, incarnation, status }: Update): Update => ({ member, incarnation, status });

function shuffle(names: readonly string[], label: string, ctx: Ctx): string[] {
  const rest = [...names];
  return names.map(() => rest.splice(ctx.random(rest.length, label), 1)[0]!);
}
