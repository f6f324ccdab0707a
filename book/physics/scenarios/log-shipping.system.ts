/**
 * A primary that ships its log to standbys, as PostgreSQL and MySQL do, with a failover tool that collects votes from
 * the other servers. n1 starts as the primary. The standbys come next, and the last servers may be vote-only
 * witnesses.
 *
 * This isn't a consensus protocol. Which writes survive depends on what a write waits for and on whether the old
 * primary stops when it's replaced.
 */
import type { Body, Context, Message } from "@fieldbook/lab";
import { defineNode, defineSystem, milliseconds, seconds } from "@fieldbook/lab";

interface Config {
  readonly standbys: number;
  /** The number of standbys that must have a write before it's acknowledged. */
  readonly copies: number;
  /** How long the primary waits for a standby before continuing alone, in µs. 0 means forever. */
  readonly patience: number;
  /**
   * How long the primary must be silent before a standby takes over, in µs. 0 means only an operator can promote it.
   */
  readonly takeover: number;
  /** Votes needed to take over, including the standby's own. */
  readonly votes: number;
  /** A primary stops accepting writes after this long without hearing from another server, in µs. 0 means never. */
  readonly stops: number;
  /** The time a standby takes to apply a write, in µs. */
  readonly apply: number;
}

type Requests =
  | (Body & { readonly type: "save"; readonly id: number })
  /** A log segment. A heartbeat asks the standby for its position. */
  | (Body & {
      readonly type: "ship";
      readonly epoch: number;
      readonly from: number;
      readonly entries: readonly number[];
      readonly beat: boolean;
    })
  | (Body & { readonly type: "has"; readonly epoch: number; readonly position: number; readonly beat: boolean })
  | (Body & { readonly type: "vote"; readonly position: number });
type Replies = Body & { readonly type: "save_ok" | "vote_ok" };

interface Waiting {
  readonly message: Message;
  readonly position: number;
  readonly since: number;
}

export interface ServerState {
  readonly config: Config;
  role: "primary" | "standby" | "promoted" | "voter";
  /** Incremented for each new primary. */
  epoch: number;
  /** IDs of the writes on disk, in order. */
  log: number[];
  /** The number of those writes that have been applied. */
  applied: number;
  /** When the last one was applied. */
  appliedAt: number;
  /** While paused by an operator, the standby receives the log but doesn't apply it. */
  isPaused: boolean;
  /** When it last heard from each peer, and that peer's log position. */
  readonly heard: Map<string, number>;
  readonly has: Map<string, number>;
  /** Writes waiting for a standby. */
  waiting: Waiting[];
  isAlone: boolean;
  votes: number;
}

type Ctx = Context<Requests, Replies>;

const heartbeatInterval = milliseconds(250);
const parseNodeNumber = (name: string): number => Number(name.slice(1));

/** Acknowledges the writes that enough standbys have. */
function acknowledge(state: ServerState, ctx: Ctx): void {
  const { copies } = state.config;
  const positions = [...state.has.values()].toSorted((a, b) => b - a);
  const safePosition = state.isAlone || copies === 0 ? Infinity : (positions[copies - 1] ?? 0);
  while (state.waiting.length > 0 && state.waiting[0]!.position <= safePosition) {
    ctx.reply(state.waiting.shift()!.message, { type: "save_ok" });
  }
}

function ship(state: ServerState, to: string, from: number, isHeartbeat: boolean, ctx: Ctx): void {
  const entries = parseNodeNumber(to) <= state.config.standbys + 1 ? state.log.slice(from) : [];
  ctx.send(to, { type: "ship", epoch: state.epoch, from, entries, beat: isHeartbeat });
}

/** Whether it has heard from a peer recently enough to keep acting as primary. */
const hasRecentContact = ({ config, heard }: ServerState, now: number): boolean =>
  config.stops === 0 || [...heard.values()].some((time) => now - time < config.stops);

/** Votes for itself and requests votes from the others. */
function startElection(state: ServerState, ctx: Ctx): void {
  state.votes = 1;
  if (state.config.votes <= 1) return promote(state, ctx);
  const { epoch, log } = state;
  for (const peer of ctx.peers) ctx.call(peer, { type: "vote", position: log.length }, "voted", epoch);
}

/** Applies everything it has received before accepting writes. */
function promote(state: ServerState, ctx: Ctx): void {
  if (state.role !== "standby") return;
  state.role = "promoted";
  state.epoch += 1;
  ctx.timer("lead", (state.log.length - state.applied) * state.config.apply);
}

const server = defineNode<ServerState, Requests, Replies, Config>({
  name: "log-shipping",
  durable: [],
  init(config, self, nodes) {
    const followerRole = parseNodeNumber(self) <= config.standbys + 1 ? "standby" : "voter";
    const others = nodes.filter((name) => name !== self);
    return {
      config,
      role: self === "n1" ? "primary" : followerRole,
      epoch: 1,
      log: [],
      applied: 0,
      appliedAt: 0,
      isPaused: false,
      heard: new Map(others.map((name) => [name, 0])),
      has: new Map(),
      waiting: [],
      isAlone: false,
      votes: 0,
    };
  },
  start: (_state, ctx) => void ctx.timer("beat", heartbeatInterval),
  on: {
    save(state, message, ctx) {
      const now = ctx.monotonic();
      if (state.role !== "primary" || !hasRecentContact(state, now)) {
        return ctx.reply(message, { type: "error", code: 11, text: "takes no writes" });
      }
      const from = state.log.push(message.body.id) - 1;
      state.applied = state.log.length;
      state.waiting.push({ message, position: state.log.length, since: now });
      if (state.waiting.length === 1 && state.config.patience > 0) ctx.timer("alone", state.config.patience);
      for (const peer of ctx.peers)
        if (parseNodeNumber(peer) <= state.config.standbys + 1) ship(state, peer, from, false, ctx);
      acknowledge(state, ctx);
    },
    ship(state, { src, body }, ctx) {
      state.heard.set(src, ctx.monotonic());
      if (body.epoch < state.epoch) return ctx.send(src, { type: "has", epoch: state.epoch, position: 0, beat: false });
      // A deposed primary discards its unreplicated writes and starts over from the new primary's log.
      if (body.epoch > state.epoch && state.role === "primary") {
        Object.assign(state, { role: "standby", log: [], applied: 0, waiting: [], isAlone: false });
      }
      state.epoch = body.epoch;
      const isNext = body.from <= state.log.length;
      if (isNext) state.log.push(...body.entries.slice(state.log.length - body.from));
      if (state.applied < state.log.length) ctx.timer("apply", state.config.apply);
      ctx.send(src, { type: "has", epoch: state.epoch, position: state.log.length, beat: body.beat });
    },
    has(state, { src, body }, ctx) {
      state.heard.set(src, ctx.monotonic());
      if (state.role !== "primary" || body.epoch > state.epoch || parseNodeNumber(src) > state.config.standbys + 1)
        return;
      state.has.set(src, body.position);
      if (body.position === state.log.length) state.isAlone = false;
      // A heartbeat also triggers a resend of anything that was lost.
      else if (body.beat) ship(state, src, body.position, false, ctx);
      acknowledge(state, ctx);
    },
    vote(state, message, ctx) {
      const isBehind = message.body.position < state.log.length;
      const silence = ctx.monotonic() - Math.max(...state.heard.values());
      if (state.role === "primary" || isBehind || silence < seconds(1)) return;
      ctx.reply(message, { type: "vote_ok" });
    },
  },
  replies: {
    voted(state, response, epoch, ctx) {
      if (response.body.type !== "vote_ok" || epoch !== state.epoch) return;
      state.votes += 1;
      if (state.votes >= state.config.votes) promote(state, ctx);
    },
  },
  timers: {
    beat(state, _data, ctx) {
      const now = ctx.monotonic();
      ctx.timer("beat", heartbeatInterval);
      if (state.role === "primary") {
        for (const peer of ctx.peers) ship(state, peer, state.log.length, true, ctx);
      } else if (state.role === "standby" && state.config.takeover > 0) {
        // Staggered, so the first standby goes first.
        const takeoverDelay = state.config.takeover + (parseNodeNumber(ctx.self) - 2) * seconds(1);
        if (now - Math.max(...state.heard.values()) >= takeoverDelay) startElection(state, ctx);
      }
    },
    alone(state, _data, ctx) {
      const oldest = state.waiting[0];
      if (oldest === undefined) return;
      const remaining = oldest.since + state.config.patience - ctx.monotonic();
      if (remaining > 0) return void ctx.timer("alone", remaining);
      state.isAlone = true;
      acknowledge(state, ctx);
    },
    apply(state, _data, ctx) {
      if (state.isPaused || state.applied >= state.log.length) return;
      state.applied += 1;
      state.appliedAt = ctx.monotonic();
      if (state.applied < state.log.length) ctx.timer("apply", state.config.apply);
    },
    lead(state) {
      Object.assign(state, { role: "primary", isPaused: false, applied: state.log.length });
    },
  },
  operator: {
    promote: (state, _data, ctx) => startElection(state, ctx),
    pause(state) {
      state.isPaused = true;
    },
  },
});

export const logShipping = defineSystem<ServerState, Requests, Replies, Config>({
  id: "log-shipping",
  title: "A primary and its standbys",
  description:
    "A primary ships its log to standbys. When it goes silent, a failover tool promotes the standby that’s " +
    "furthest ahead.",
  leavesOut: "A deposed primary’s log is discarded. Two standbys at the same position could both be promoted.",
  source: "PostgreSQL documentation, Log-Shipping Standby Servers",
  node: server,
  config: { standbys: 2, copies: 1, patience: 0, takeover: 0, votes: 1, stops: 0, apply: 100 },
  nodes: { default: 3, min: 2, max: 5, description: "n1 starts as the primary. The last servers may be vote-only." },
  clients: 3,
  operations: 10,
  workload: ({ clients, operations }) => ({
    clients,
    timeout: seconds(1),
    next: (client, k, draws) => {
      const id = client * operations + k;
      if (k >= operations) return undefined;
      return { f: "save", input: id, body: { type: "save", id }, node: 0, think: draws.below(milliseconds(100), 0) };
    },
    complete: () => ({ outcome: "ok" }),
  }),
  survives: ["delay"],
  properties: [
    {
      id: "acknowledged-is-kept",
      description: "The primary has every acknowledged write.",
      judge({ history, nodes }) {
        const primaries = nodes.filter(({ up, state }) => up && state.role === "primary");
        if (primaries.length === 0) {
          return { verdict: "unknown", message: "There’s no live primary, so the outcome depends on who takes over." };
        }
        const surviving = new Set(primaries.flatMap(({ state }) => state.log));
        const lost = history.findIndex(({ outcome, input }) => outcome === "ok" && !surviving.has(Number(input)));
        if (lost < 0) return { verdict: "holds", message: "No acknowledged write was lost." };
        return { verdict: "violated", message: `Write ${String(history[lost]!.input)} was lost.`, operations: [lost] };
      },
    },
  ],
  mutants: [],
});
