/**
 * A key-value store that runs its commands through a sequence of Paxos instances, one for each slot of a log.
 *
 * Lamport, "Paxos Made Simple" (2001), section 3; Van Renesse and Altinbuken, "Paxos Made Moderately Complex" (ACM
 * Computing Surveys 47(3), 2015), which supplies the names: slots, ballots, replicas that decide and perform, and leaders
 * that are preempted. Each node is a replica, acceptor, and leader. Phase 1 runs once for all slots. While the leader is
 * stable, a command costs one round of phase 2. Messages for several slots are batched.
 */
import { keyValueMap } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Message } from "@fieldbook/engine";
import { multiPaxosLabels, withFormerLabels } from "@fieldbook/engine/former-wordings";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { keyValueClients } from "../shared/key-value-clients.ts";
import type { KeyValueRequest } from "../shared/key-value-clients.ts";
import { linearizable } from "../shared/linearizable.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { chosenIsStable, majority, oneDecisionPerSlot, sameState } from "./multi-paxos-properties.ts";
import { decide } from "./replica.ts";
import type {
  Accepted,
  Ctx,
  Leadership,
  MultiPaxosConfig,
  Replies,
  Requests,
  SlotCommand,
  State,
} from "./multi-paxos-state.ts";

export const multiPaxos = defineNode<State, Requests, Replies, MultiPaxosConfig>({
  name: "multi-paxos",
  durable: ["promised", "accepted"],
  init: (config) => ({
    config,
    promised: 0,
    accepted: new Map(),
    decided: new Map(),
    performed: 0,
    store: new Map(),
    sessions: new Map(),
    leading: null,
    election: 0,
  }),
  start(state, ctx) {
    // Accepting a proposal also promises its ballot. The two records are written separately.
    for (const { ballot } of state.accepted.values()) state.promised = Math.max(state.promised, ballot);
    awaitLeader(state, ctx);
  },
  on: {
    read: request,
    write: request,
    cas: request,
    forward(state, { body }, ctx) {
      if (state.leading?.active === true) submit(state, state.leading, body.request, ctx);
    },
    prepare(state, { src, body }, ctx) {
      // Phase 1 (b), for all slots at once.
      if (body.ballot <= state.promised) return;
      follow(state, body.ballot, ctx);
      ctx.send(src, { type: "promise", ballot: body.ballot, accepted: listAcceptedFrom(state, body.from) });
    },
    promise(state, { src, body }, ctx) {
      const { leading } = state;
      if (leading === null || leading.ballot !== body.ballot || leading.active) return;
      leading.promisedBy.add(src);
      recordProposals(leading, body.accepted);
      if (leading.promisedBy.size >= majority(ctx)) lead(state, leading, recoverSlots(state, leading, ctx), ctx);
    },
    accept(state, { src, body: { ballot, entries } }, ctx) {
      // Phase 2 (b).
      if (ballot < state.promised) return;
      follow(state, ballot, ctx);
      for (const { slot, command } of entries) state.accepted.set(slot, { ballot, command });
      ctx.send(src, { type: "accepted", ballot, slots: entries.map(({ slot }) => slot) });
    },
    accepted(state, { src, body }, ctx) {
      const { leading } = state;
      if (leading === null || leading.ballot !== body.ballot) return;
      const entries: SlotCommand[] = [];
      for (const slot of body.slots) {
        const proposal = leading.proposals.get(slot);
        if (proposal === undefined) continue;
        proposal.acceptedBy.add(src);
        if (proposal.acceptedBy.size < majority(ctx)) continue;
        leading.proposals.delete(slot);
        entries.push({ slot, command: proposal.command });
      }
      if (entries.length === 0) return;
      ctx.broadcast({ type: "decision", entries });
      decide(state, entries, ctx);
    },
    decision(state, { body }, ctx) {
      decide(state, body.entries, ctx);
    },
    heartbeat(state, { src, body }, ctx) {
      if (body.ballot < state.promised) return;
      follow(state, body.ballot, ctx);
      if (body.performed <= state.performed) return;
      ctx.mark("a replica that had missed decisions asked for them");
      ctx.send(src, { type: "catch-up", from: state.performed + 1 });
    },
    "catch-up"(state, { src, body }, ctx) {
      const missed = [...state.decided].filter(([slot]) => slot >= body.from);
      const entries = missed.map(([slot, command]) => ({ slot, command })).toSorted(bySlot);
      ctx.send(src, { type: "decision", entries });
    },
  },
  timers: {
    election: startPhaseOne,
    heartbeat(state, ballot, ctx) {
      const { leading } = state;
      if (leading === null || leading.ballot !== ballot) return;
      ctx.broadcast({ type: "heartbeat", ballot, performed: state.performed });
      const entries = [...leading.proposals].map(([slot, { command }]) => ({ slot, command })).toSorted(bySlot);
      if (entries.length > 0) ctx.broadcast({ type: "accept", ballot, entries });
      ctx.timer("heartbeat", state.config.heartbeat, ballot);
    },
  },
  view({ leading, performed, promised }) {
    const role = leading === null ? "following" : leading.active ? "leading" : "preparing";
    return promised === 0 ? "starting" : `${role} ballot ${promised}, ${performed} executed`;
  },
  describe(body) {
    switch (body.type) {
      case "prepare":
      case "promise":
      case "heartbeat":
        return `${body.type} (${body.ballot})`;
      case "accept":
        return `accept ${body.entries.map(({ slot }) => String(slot)).join(", ")} (${body.ballot})`;
      case "accepted":
        return `accepted ${body.slots.join(", ")}`;
      case "decision":
        return `decision ${body.entries.map(({ slot }) => String(slot)).join(", ")}`;
      case "write":
        return `write ${body.value}`;
      case "read_ok":
        return `read_ok ${body.value ?? "empty"}`;
      default:
        return body.type;
    }
  },
});

/** Forwards a client's request to the leader. If no leader is known, the request is dropped and the client retries. */
function request(state: State, message: Message<KeyValueRequest>, ctx: Ctx): void {
  const { leading } = state;
  if (leading?.active === true) return submit(state, leading, message, ctx);
  const leader = ctx.nodes[state.promised % ctx.nodes.length]!;
  if (leading === null && state.promised > 0) ctx.send(leader, { type: "forward", request: message });
}

/** Phase 2 (a) for a new command, in the next free slot. */
function submit(state: State, leading: Leadership, command: Message<KeyValueRequest>, ctx: Ctx): void {
  leading.lastSlot += 1;
  propose(state, leading, [{ slot: leading.lastSlot, command }], ctx);
}

function propose(state: State, leading: Leadership, entries: readonly SlotCommand[], ctx: Ctx): void {
  const { ballot } = leading;
  for (const { slot, command } of entries) {
    state.accepted.set(slot, { ballot, command });
    leading.proposals.set(slot, { command, acceptedBy: new Set([ctx.self]) });
  }
  ctx.broadcast({ type: "accept", ballot, entries });
}

/** The leader timed out, so start phase 1 (a) with a ballot higher than any this node has seen. */
function startPhaseOne(state: State, _data: number, ctx: Ctx): void {
  const count = ctx.nodes.length;
  const ballot = (Math.floor(state.promised / count) + 1) * count + ctx.nodes.indexOf(ctx.self);
  const from = state.performed + 1;
  state.promised = ballot;
  state.leading = {
    ballot,
    active: false,
    promisedBy: new Set([ctx.self]),
    found: new Map(),
    proposals: new Map(),
    lastSlot: 0,
  };
  recordProposals(state.leading, listAcceptedFrom(state, from));
  ctx.broadcast({ type: "prepare", ballot, from });
  awaitLeader(state, ctx);
}

/** Records the highest-numbered proposal for each slot across all promises. */
export function recordProposals({ found }: Leadership, accepted: readonly Accepted[]): void {
  for (const item of accepted) {
    const current = found.get(item.slot);
    if (current === undefined || item.ballot > current.ballot) found.set(item.slot, item);
  }
}

/**
 * Returns what to propose once phase 1 ends. Per section 3 of "Paxos Made Simple", the leader re-proposes the values it
 * found and fills the gaps with no-ops.
 */
export function recoverSlots(state: State, { found }: Leadership, ctx: Ctx): readonly SlotCommand[] {
  const entries: SlotCommand[] = [];
  const last = Math.max(0, ...found.keys());
  const gap = "a new leader filled a gap with a no-op";
  // With several slots to recover, one of them could be a gap, so this counts as halfway to the goal.
  if (last > state.performed + 1) ctx.mark(gap, 1, 2);
  for (let slot = state.performed + 1; slot <= last; slot += 1) {
    const proposal = found.get(slot);
    if (proposal === undefined) ctx.mark(gap);
    else if (!state.decided.has(slot)) ctx.mark("a new leader finished what another had proposed");
    entries.push({ slot, command: proposal?.command ?? null });
  }
  return entries;
}

/** Becomes the active leader, which is then free to propose new commands. */
export function lead(state: State, leading: Leadership, entries: readonly SlotCommand[], ctx: Ctx): void {
  leading.active = true;
  leading.lastSlot = Math.max(state.performed, ...leading.found.keys());
  ctx.cancel(state.election);
  if (entries.length > 0) propose(state, leading, entries, ctx);
  ctx.broadcast({ type: "heartbeat", ballot: leading.ballot, performed: state.performed });
  ctx.timer("heartbeat", state.config.heartbeat, leading.ballot);
}

/** Handles a ballot at least as high as the promised one: follows its leader and abandons any lower ballot of ours. */
function follow(state: State, ballot: number, ctx: Ctx): void {
  if (ballot > state.promised) {
    if (state.leading !== null && state.leading.proposals.size > 0) {
      ctx.mark("a leader was preempted with proposals under way");
    }
    state.promised = ballot;
    state.leading = null;
  }
  awaitLeader(state, ctx);
}

function awaitLeader(state: State, ctx: Ctx): void {
  const { election } = state.config;
  ctx.cancel(state.election);
  state.election = ctx.timer("election", election + ctx.random(election, "election"));
}

function listAcceptedFrom({ accepted }: State, from: number): readonly Accepted[] {
  const requested = [...accepted].filter(([slot]) => slot >= from);
  return requested.map(([slot, proposal]) => ({ slot, ...proposal })).toSorted(bySlot);
}

const bySlot = (a: SlotCommand, b: SlotCommand): number => a.slot - b.slot;

export const correctSystem: CorrectSystem<State, Requests, Replies, MultiPaxosConfig> = {
  id: "multi-paxos",
  title: "Multi-Paxos",
  description:
    "A replicated key-value store: a leader proposes commands for the slots of a log, and every replica executes them in order.",
  leavesOut:
    "Log truncation, read leases, and membership changes. Decisions aren't stored on disk, so a restarted replica fetches them again.",
  source:
    "Lamport, Paxos Made Simple, 2001, section 3; Van Renesse and Altinbuken, Paxos Made Moderately Complex, ACM Computing Surveys 47(3), 2015",
  node: multiPaxos,
  config: { heartbeat: milliseconds(50), election: milliseconds(100) },
  nodes: { default: 5, min: 3, max: 7 },
  clients: 4,
  operations: 5,
  workload: ({ nodes, clients, operations }) =>
    keyValueClients({
      clients,
      nodes,
      operations,
      keys: 2,
      writes: 45,
      cas: 15,
      maxThink: milliseconds(120),
      timeout: milliseconds(200),
      // Round robin, so a client that tried a dead node tries a different one next.
      nodeOf: (client, k) => (client + k) % nodes,
    }),
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(10), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    withFormerLabels(
      asTheProtocolSays(
        "timeouts-are-drawn",
        "promises-kept",
        "majorities-answer",
        "told-at-once",
        "only-the-missing-is-asked-for",
      ),
      multiPaxosLabels,
    ),
    chosenIsStable,
    oneDecisionPerSlot,
    sameState,
    linearizable(keyValueMap),
  ],
  recovers: {
    within: seconds(6),
    core: (nodes) => Math.floor(nodes / 2) + 1,
    settled: (core) => new Set(core.map(({ state }) => state.performed)).size === 1,
  },
  prompt: { answers: milliseconds(25), settles: milliseconds(5) },
  settings: {
    heartbeat: {
      label: "heartbeat interval",
      unit: "ms",
      min: 1,
      max: 1000,
      help: "Time between a leader’s heartbeats.",
    },
    election: {
      label: "election timeout",
      unit: "ms",
      min: 5,
      max: 10000,
      help: "A node tries to become leader if it hasn't heard from one for a random time between 1× and 2× this value.",
    },
  },
  measures: {
    leads: ({ leading }) => (leading?.active === true ? leading.ballot : 0),
    copy: ({ store }) => store,
    registers: "many",
  },
  sometimes: [
    "a new leader finished what another had proposed",
    "a new leader filled a gap with a no-op",
    "a leader was preempted with proposals under way",
    "a decision waited for those before it",
    "a replica that had missed decisions asked for them",
  ],
};
