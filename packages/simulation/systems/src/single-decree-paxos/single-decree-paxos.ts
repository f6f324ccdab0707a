/**
 * Consensus on a single value, despite crashes and lost messages.
 *
 * Lamport, "Paxos Made Simple" (ACM SIGACT News 32(4), 2001), section 2. Each node is a proposer, acceptor, and
 * learner. A client asks a node to propose its value and gets back the chosen one. A node that has learned the value
 * could reply immediately, but here each request issues its own proposal to test that the choice never changes.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Message, Property, SystemMetric, Workload, WorkloadSize } from "@fieldbook/engine";
import { milliseconds, seconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { AcceptanceTracker, PromiseTracker } from "./acceptances.ts";

export interface PaxosConfig {
  /** How long a proposer waits before retrying with a higher number, plus random jitter of up to the same amount. */
  readonly retry: Microseconds;
}

/** A numbered value. Number 0 is lower than any proposal. */
export interface Proposal {
  readonly number: number;
  readonly value: number;
}

export type ProposeRequest = Body & { readonly type: "propose"; readonly value: number };
export type ProposeReply = Body & { readonly type: "chosen"; readonly value: number };

export type PaxosRequest =
  | ProposeRequest
  | (Body & { readonly type: "prepare"; readonly number: number })
  | (Body & { readonly type: "promise"; readonly number: number; readonly accepted: Proposal | null })
  | (Body & { readonly type: "accept"; readonly proposal: Proposal })
  | (Body & { readonly type: "accepted"; readonly number: number })
  | (Body & { readonly type: "rejected"; readonly promised: number });

/** A proposer's attempt in progress. */
interface Attempt {
  /** The value to propose if no promise constrains it. */
  readonly wish: number;
  /** The clients waiting for a decision. */
  readonly waiting: Message[];
  number: number;
  readonly promisedBy: Set<string>;
  /** The highest-numbered proposal reported in the promises. */
  highest: Proposal | null;
  /** The phase 2 proposal, or null in phase 1. */
  proposal: Proposal | null;
  readonly acceptedBy: Set<string>;
}

export interface PaxosState {
  readonly config: PaxosConfig;
  /** Acceptor state on stable storage: the highest number it has promised. */
  promised: number;
  /** Acceptor state on stable storage: the highest-numbered proposal it has accepted. */
  accepted: Proposal | null;
  attempt: Attempt | null;
  /** The highest number that other nodes have reported. */
  heard: number;
  learned: number | null;
}

type State = PaxosState;
type Ctx = Context<PaxosRequest, ProposeReply>;

export const singleDecreePaxos = defineNode<State, PaxosRequest, ProposeReply, PaxosConfig>({
  name: "single-decree-paxos",
  durable: ["promised", "accepted"],
  init: (config) => ({ config, promised: 0, accepted: null, attempt: null, heard: 0, learned: null }),
  on: {
    propose(state, message, ctx) {
      if (state.attempt !== null) return void state.attempt.waiting.push(message);
      state.attempt = {
        wish: message.body.value,
        waiting: [message],
        number: 0,
        promisedBy: new Set(),
        highest: null,
        proposal: null,
        acceptedBy: new Set(),
      };
      prepare(state, state.attempt, ctx);
    },
    prepare(state, { src, body: { number } }, ctx) {
      // Phase 1 (b): a number greater than that of any prepare request it has answered.
      if (number <= getMinAcceptable(state)) return reject(state, src, ctx);
      state.promised = number;
      ctx.send(src, { type: "promise", number, accepted: state.accepted });
    },
    promise(state, { src, body }, ctx) {
      const { attempt } = state;
      if (attempt === null || attempt.number !== body.number || attempt.proposal !== null) return;
      attempt.promisedBy.add(src);
      if ((body.accepted?.number ?? 0) > (attempt.highest?.number ?? 0)) attempt.highest = body.accepted;
      if (attempt.promisedBy.size >= majority(ctx)) propose(state, attempt, ctx);
    },
    accept(state, { src, body: { proposal } }, ctx) {
      // Phase 2 (b): unless it has promised a greater number.
      if (proposal.number < getMinAcceptable(state)) return reject(state, src, ctx);
      state.accepted = proposal;
      ctx.send(src, { type: "accepted", number: proposal.number });
    },
    accepted(state, { src, body }, ctx) {
      const { attempt } = state;
      if (attempt === null || attempt.proposal?.number !== body.number) return;
      attempt.acceptedBy.add(src);
      if (attempt.acceptedBy.size >= majority(ctx)) learn(state, attempt, attempt.proposal.value, ctx);
    },
    rejected(state, { body }) {
      state.heard = Math.max(state.heard, body.promised);
    },
  },
  timers: {
    retry(state, number, ctx) {
      if (state.attempt?.number === number) prepare(state, state.attempt, ctx);
    },
  },
  view({ promised, accepted, learned }) {
    if (learned !== null) return `chosen: ${learned}`;
    if (accepted === null) return promised === 0 ? "free" : `promised ${promised}`;
    return `accepted ${accepted.value} (${accepted.number})`;
  },
  describe(body) {
    switch (body.type) {
      case "propose":
      case "chosen":
        return `${body.type} ${body.value}`;
      case "accept":
        return `accept ${body.proposal.value} (${body.proposal.number})`;
      case "rejected":
        return `rejected, promised ${body.promised}`;
      default:
        return `${body.type} (${body.number})`;
    }
  },
});

/** Returns the lowest number the acceptor may accept. Accepting a proposal also promises its number. */
export const getMinAcceptable = ({ promised, accepted }: Pick<State, "promised" | "accepted">): number =>
  Math.max(promised, accepted?.number ?? 0);

/** Section 2.2: notifying a proposer of the higher number is only an optimization. */
function reject(state: State, proposer: string, ctx: Ctx): void {
  ctx.send(proposer, { type: "rejected", promised: getMinAcceptable(state) });
}

/**
 * Phase 1 (a): sends a prepare request with a number this proposer has never used. Per section 2.5, proposers draw
 * numbers from disjoint sets and store the highest one they've tried. Here, the acceptor's own promise serves as that
 * record.
 */
function prepare(state: State, attempt: Attempt, ctx: Ctx): void {
  const count = ctx.nodes.length;
  const round = Math.floor(Math.max(getMinAcceptable(state), state.heard) / count) + 1;
  attempt.number = round * count + ctx.nodes.indexOf(ctx.self);
  state.promised = attempt.number;
  attempt.promisedBy.clear();
  attempt.promisedBy.add(ctx.self);
  attempt.highest = state.accepted;
  attempt.proposal = null;
  ctx.broadcast({ type: "prepare", number: attempt.number });
  const { retry } = state.config;
  ctx.timer("retry", retry + ctx.random(retry, "retry"), attempt.number);
}

/** Phase 2 (a): the value of the highest-numbered proposal among the responses, or any value if there is none. */
function propose(state: State, attempt: Attempt, ctx: Ctx): void {
  const { number, highest, wish: ownValue } = attempt;
  if (number < getMinAcceptable(state)) return ctx.mark("a proposer was overtaken between its phases");
  if (highest !== null && highest.value !== ownValue) ctx.mark("a proposer gave up its own value");
  attempt.proposal = { number, value: highest?.value ?? ownValue };
  state.accepted = attempt.proposal;
  attempt.acceptedBy.clear();
  attempt.acceptedBy.add(ctx.self);
  ctx.broadcast({ type: "accept", proposal: attempt.proposal });
}

/** Section 2.3: a value that a majority of acceptors has accepted is chosen. A process that learns it may tell others. */
function learn(state: State, attempt: Attempt, value: number, ctx: Ctx): void {
  state.learned = value;
  state.attempt = null;
  for (const request of attempt.waiting) ctx.reply(request, { type: "chosen", value });
}

const majority = ({ nodes }: { readonly nodes: readonly unknown[] }): number => Math.floor(nodes.length / 2) + 1;

const chosenIsStable: Property<PaxosState> = {
  id: "chosen-stays",
  kind: "step",
  description:
    "Once a value is chosen, every higher-numbered proposal has that value (P2b). Each proposal number has only one value.",
  watch() {
    const acceptances = new AcceptanceTracker();
    const last = new Map<string, Proposal>();
    return ({ name, state: { accepted } }, nodes) => {
      const previous = last.get(name);
      if (accepted === null || (accepted.number === previous?.number && accepted.value === previous.value))
        return undefined;
      last.set(name, accepted);
      return acceptances.record(name, accepted.number, String(accepted.value), majority({ nodes }));
    };
  },
};

const promisesKept: Property<PaxosState> = {
  id: "promises-kept",
  kind: "step",
  description: "An acceptor never breaks a promise or accepts a lower number, even after a crash (P1a).",
  watch() {
    const promises = new PromiseTracker();
    const last = new Map<string, number>();
    return ({ name, state }) => {
      const accepted = state.accepted?.number ?? 0;
      const isNew = accepted !== (last.get(name) ?? 0);
      last.set(name, accepted);
      // Accepting a proposal also promises its number, so a lower one must not replace it.
      return promises.record(name, Math.max(state.promised, accepted), isNew ? accepted : 0);
    };
  },
};

const learnedIsChosen: Property<PaxosState> = {
  id: "learned-is-chosen",
  kind: "step",
  description: "A process never learns that a value has been chosen unless it actually has been.",
  watch() {
    const acceptances = new AcceptanceTracker();
    return ({ name, state: { accepted, learned } }, nodes) => {
      if (accepted !== null) acceptances.record(name, accepted.number, String(accepted.value), majority({ nodes }));
      if (learned === null || String(learned) === acceptances.chosen) return undefined;
      return `${name} learned ${learned}, but ${acceptances.chosen ?? "nothing"} is chosen.`;
    };
  },
};

const agreement: Property<PaxosState> = {
  id: "agreement",
  description: "All clients get the same value, and it's a value that a client had already proposed.",
  judge({ history }) {
    const completed = history.flatMap((operation, index) =>
      operation.outcome === "ok" ? [{ index, value: operation.output, at: operation.returned }] : [],
    );
    const [first] = completed;
    if (first === undefined) return { verdict: "holds", message: "No client got a response." };
    for (const other of completed) {
      if (other.value === first.value) continue;
      const message = `One client was told ${String(first.value)}, another ${String(other.value)}.`;
      return { verdict: "violated", kind: "two values", message, operations: [first.index, other.index] };
    }
    const at = Math.min(...completed.map(({ at: returned }) => returned));
    if (history.some(({ input, called }) => input === first.value && called < at)) {
      return { verdict: "holds", message: `${completed.length} responses agree on ${String(first.value)}.` };
    }
    const message = `The chosen value ${String(first.value)} was proposed by nobody.`;
    return { verdict: "violated", kind: "value out of nowhere", message, operations: [first.index] };
  },
};

const contradictions: SystemMetric<PaxosState> = {
  label: "responses that contradict the first",
  count({ history }) {
    const responses = history.filter(({ outcome }) => outcome === "ok");
    const first = responses.toSorted((a, b) => a.returned - b.returned)[0];
    return responses.filter(({ output }) => output !== first?.output);
  },
};

/** Clients that each propose a different value. */
function createWorkload(size: WorkloadSize): Workload<ProposeRequest, ProposeReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const value = client + size.clients * k;
      return {
        f: "propose",
        input: value,
        body: { type: "propose", value },
        // Round robin, so a client that tried a dead node tries a different one next.
        node: (client + k) % size.nodes,
        think: draws.below(milliseconds(k === 0 ? 50 : 200), 0),
      };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.value }),
  };
}

/** The correct configuration. */
export const defaultConfig: PaxosConfig = { retry: milliseconds(50) };

export const correctSystem: CorrectSystem<PaxosState, PaxosRequest, ProposeReply, PaxosConfig> = {
  id: "single-decree-paxos",
  title: "Single-decree Paxos",
  description:
    "Nodes choose one of the values that clients propose, and the choice is final, despite crashes and lost messages.",
  leavesOut: "A distinguished proposer. Instead, competing proposers back off for a random time and retry.",
  source: "Lamport, Paxos Made Simple, ACM SIGACT News 32(4), 2001, section 2",
  node: singleDecreePaxos,
  config: defaultConfig,
  nodes: { default: 5, min: 3, max: 7 },
  clients: 3,
  operations: 6,
  workload: createWorkload,
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "majorities-answer",
      "rejections-are-heeded",
      "numbers-can-win",
      "attempts-have-their-time",
      "told-at-once",
    ),
    chosenIsStable,
    promisesKept,
    learnedIsChosen,
    agreement,
  ],
  recovers: {
    within: seconds(8),
    core: (nodes) => Math.floor(nodes / 2) + 1,
    // A proposer that never abandons its attempt stops responding to clients.
    settled: (core) => core.every(({ state }) => state.attempt === null),
  },
  settings: {
    retry: {
      label: "retry interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "A proposer retries with a higher number if no value is chosen within a random time between 1× and 2× this value.",
    },
  },
  measures: { metrics: { contradictions } },
  sometimes: ["a proposer was overtaken between its phases", "a proposer gave up its own value"],
};
