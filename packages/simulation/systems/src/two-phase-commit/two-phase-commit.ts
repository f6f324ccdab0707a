/**
 * Atomic commit: a transaction commits on all its nodes or aborts on all of them.
 *
 * Two-phase commit as in Bernstein, Hadzilacos, Goodman, "Concurrency Control and Recovery in Database Systems" (1987),
 * chapter 7, and Gray and Lamport, "Consensus on Transaction Commit" (ACM TODS 31(1), 2006), section 3. The coordinator
 * only logs commits, and replies "abort" for anything not in its log (presumed abort: Mohan, Lindsay, Obermarck, "Transaction
 * Management in the R* Distributed Database Management System", ACM TODS 11(4), 1986).
 *
 * n1 coordinates; every other node holds an account, and a transaction moves money between two of them. A participant
 * that has voted yes is in doubt until it gets the decision. If the coordinator is down, the protocol blocks.
 */
import { asTheProtocolSays, createViolation, defineNode } from "@fieldbook/engine";
import type { Body, Context, MeasuredRun, Message, Property, SystemMetric, TimedOperation } from "@fieldbook/engine";
import { atomicityWording, solvencyWording, unanimousVoteWording } from "@fieldbook/engine/former-wordings";
import { milliseconds, seconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { createOpenWorkTimeMetric } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { createTransferClients } from "./transfer-clients.ts";
import type { CommitDecision, TransferReply, TransferRequest } from "./transfer-clients.ts";

export interface TwoPhaseCommitConfig {
  /** Each account's opening balance. */
  readonly funds: number;
  /** The coordinator's vote timeout, in µs. It aborts if any votes are still missing. */
  readonly votesWithin: Microseconds;
  /** The interval at which an in-doubt participant queries the coordinator, in µs. */
  readonly askAfter: Microseconds;
}

export type Requests =
  | TransferRequest
  | (Body & { readonly type: "prepare"; readonly transaction: string; readonly change: number })
  | (Body & { readonly type: "vote"; readonly transaction: string; readonly vote: "yes" | "no" })
  | (Body & { readonly type: "decision"; readonly transaction: string; readonly outcome: CommitDecision })
  | (Body & { readonly type: "inquire"; readonly transaction: string });

/** A transaction that's still collecting votes. */
export interface Voting {
  readonly request: Message<TransferRequest>;
  readonly participants: readonly string[];
  readonly yes: Set<string>;
}

export interface TwoPhaseCommitState {
  readonly config: TwoPhaseCommitConfig;
  /** The coordinator's log of committed transactions. */
  readonly commits: string[];
  /** The request number of each client's latest transaction. It's also in the coordinator's log. */
  readonly begun: Map<string, number>;
  readonly voting: Map<string, Voting>;
  /** A participant's log of the changes it voted yes on. */
  readonly prepared: Map<string, number>;
  /** The outcomes a participant knows, also in its log. A "no" vote counts as an abort. */
  readonly outcomes: Map<string, CommitDecision>;
}

type State = TwoPhaseCommitState;
type Ctx = Context<Requests, TransferReply>;

export const twoPhaseCommit = defineNode<State, Requests, TransferReply, TwoPhaseCommitConfig>({
  name: "two-phase-commit",
  durable: ["commits", "begun", "prepared", "outcomes"],
  init: (config) => ({
    config,
    commits: [],
    begun: new Map(),
    voting: new Map(),
    prepared: new Map(),
    outcomes: new Map(),
  }),
  start(state, ctx) {
    // After a crash, a participant is in doubt about its prepared transactions.
    if (inDoubt(state).length === 0) return;
    ctx.mark("a participant came back in doubt");
    ctx.timer("ask", state.config.askAfter);
  },
  on: {
    transfer: begin,
    prepare(state, { src, body: { transaction, change } }, ctx) {
      // Phase 1: a yes vote is a binding promise that the participant can commit, whatever happens.
      if (state.prepared.has(transaction) || state.outcomes.has(transaction)) return;
      if (available(state) + Math.min(0, change) < 0) {
        state.outcomes.set(transaction, "abort");
        return ctx.send(src, { type: "vote", transaction, vote: "no" });
      }
      if (inDoubt(state).length === 0) ctx.timer("ask", state.config.askAfter);
      state.prepared.set(transaction, change);
      ctx.send(src, { type: "vote", transaction, vote: "yes" });
    },
    vote(state, { src, body: { transaction, vote } }, ctx) {
      const voting = state.voting.get(transaction);
      if (voting === undefined) return;
      if (vote === "no") return decide(state, transaction, voting, "abort", ctx);
      voting.yes.add(src);
      if (voting.yes.size === voting.participants.length) decide(state, transaction, voting, "commit", ctx);
    },
    decision(state, { body: { transaction, outcome } }, ctx) {
      if (state.outcomes.has(transaction)) return;
      if (!state.prepared.has(transaction)) ctx.mark("an abort came before the question");
      state.outcomes.set(transaction, outcome);
    },
    inquire(state, { src, body: { transaction } }, ctx) {
      if (state.voting.has(transaction)) return;
      const isCommitted = state.commits.includes(transaction);
      if (!isCommitted) ctx.mark("an inquiry was answered by presumption");
      ctx.send(src, { type: "decision", transaction, outcome: isCommitted ? "commit" : "abort" });
    },
  },
  timers: {
    votes(state, requestId, ctx) {
      for (const [transaction, voting] of state.voting) {
        if (voting.request.body.msg_id !== requestId) continue;
        ctx.mark("a vote did not come in time");
        decide(state, transaction, voting, "abort", ctx);
      }
    },
    ask(state, _data, ctx) {
      const undecided = inDoubt(state);
      for (const transaction of undecided) ctx.send(ctx.nodes[0]!, { type: "inquire", transaction });
      if (undecided.length > 0) ctx.timer("ask", state.config.askAfter);
    },
  },
  view(state) {
    const undecided = inDoubt(state);
    if (state.begun.size > 0) return `${state.voting.size} voting, ${state.commits.length} committed`;
    return `${computeBalance(state)}${undecided.length === 0 ? "" : `, in doubt about ${undecided.join(", ")}`}`;
  },
  describe(body) {
    switch (body.type) {
      case "transfer":
        return `move ${body.amount}`;
      case "vote":
        return body.vote;
      case "decision":
      case "done":
        return body.outcome;
      default:
        return body.type;
    }
  },
});

/** The participant's in-doubt transactions. */
export function inDoubt({ prepared, outcomes }: Pick<State, "prepared" | "outcomes">): string[] {
  return [...prepared.keys()].filter((transaction) => !outcomes.has(transaction)).toSorted();
}

/** Returns the opening balance plus all committed changes. */
export function computeBalance({ config, prepared, outcomes }: Readonly<State>): number {
  let sum = config.funds;
  for (const [transaction, change] of prepared) if (outcomes.get(transaction) === "commit") sum += change;
  return sum;
}

/** Returns the balance that remains if every in-doubt withdrawal commits. */
function available(state: Readonly<State>): number {
  return inDoubt(state).reduce(
    (sum, transaction) => sum + Math.min(0, state.prepared.get(transaction)!),
    computeBalance(state),
  );
}

/** Phase 1: the coordinator requests votes. A transaction's ID comes from its client's request. */
function begin(state: State, message: Message<TransferRequest>, ctx: Ctx): void {
  const { from, to, amount, msg_id: requestId = 0 } = message.body;
  if (requestId <= (state.begun.get(message.src) ?? -1)) return;
  state.begun.set(message.src, requestId);
  const transaction = `${message.src}/${requestId}`;
  const payer = ctx.peers[from]!;
  const payee = ctx.peers[to]!;
  state.voting.set(transaction, { request: message, participants: [payer, payee], yes: new Set() });
  ctx.send(payer, { type: "prepare", transaction, change: -amount });
  ctx.send(payee, { type: "prepare", transaction, change: amount });
  ctx.timer("votes", state.config.votesWithin, requestId);
}

/** Phase 2: the coordinator logs a commit before sending it. A participant that misses it queries the coordinator. */
export function decide(state: State, transaction: string, voting: Voting, outcome: CommitDecision, ctx: Ctx): void {
  state.voting.delete(transaction);
  if (outcome === "commit") state.commits.push(transaction);
  for (const participant of voting.participants) ctx.send(participant, { type: "decision", transaction, outcome });
  ctx.reply(voting.request, { type: "done", outcome });
}

const atomic: Property<State> = {
  id: "atomic",
  description:
    "No participant commits a transaction that another aborts, or that the coordinator hasn't decided to commit.",
  formerWording: atomicityWording,
  watch() {
    const outcomes = new Map<string, { readonly outcome: string; readonly node: string }>();
    const counts = new Map<string, number>();
    return ({ name, state }, nodes) => {
      if (counts.get(name) === state.outcomes.size) return undefined;
      counts.set(name, state.outcomes.size);
      for (const [transaction, outcome] of state.outcomes) {
        const first = outcomes.get(transaction) ?? { outcome, node: name };
        outcomes.set(transaction, first);
        if (first.outcome !== outcome) {
          return createViolation(
            "split-outcome",
            "Transaction {transaction}: {firstOutcome} at {firstNode}, {outcome} at {node}.",
            { transaction, firstOutcome: first.outcome, firstNode: first.node, outcome, node: name },
          );
        }
        if (outcome === "commit" && !nodes[0]!.state.commits.includes(transaction)) {
          return createViolation(
            "commit-without-decision",
            "{node} committed {transaction}, but the coordinator's log has no commit record for it.",
            { node: name, transaction },
          );
        }
      }
      return undefined;
    };
  },
};

/** AC3 of Bernstein et al., section 7.3; the vote that counts is the one in the participant's log. */
const allHaveVotedYes: Property<State> = {
  id: "all-have-voted-yes",
  kind: "step",
  description: "A transaction is committed only when both of its participants have voted yes.",
  formerWording: unanimousVoteWording,
  watch() {
    const checked = new Map<string, number>();
    return ({ name, state: { commits } }, nodes) => {
      const from = checked.get(name) ?? 0;
      checked.set(name, commits.length);
      for (const transaction of commits.slice(from)) {
        const yesVoters = nodes.filter(({ state }) => state.prepared.has(transaction));
        if (yesVoters.length >= 2) continue;
        const voters = yesVoters.map((node) => node.name).join(" ");
        return `${name} commits ${transaction}, but ${voters === "" ? "nobody" : `only ${voters}`} voted yes.`;
      }
      return undefined;
    };
  },
};

export const noOverdraft: Property<State> = {
  id: "solvent",
  description: "No account is ever overdrawn.",
  formerWording: solvencyWording,
  watch: () => (node) => {
    const funds = computeBalance(node.state);
    return funds < 0
      ? createViolation("overdrawn", "{node}'s balance is {balance}.", { node: node.name, balance: funds })
      : undefined;
  },
};

export const responseMatchesDecision: Property<State> = {
  id: "told-as-decided",
  description: "All participants end up with the outcome reported to the client, and no money appears or disappears.",
  judge({ history, nodes }) {
    const [coordinator, ...accounts] = nodes;
    for (const [index, { client, outcome, output }] of history.entries()) {
      if (outcome !== "ok") continue;
      const transaction = `c${client + 1}/${index}`;
      const committed = coordinator!.state.commits.includes(transaction);
      const committedOn = accounts.find(({ state }) => state.outcomes.get(transaction) === "commit")?.name;
      if (output === "abort" && (committed || committedOn !== undefined)) {
        const violation = createViolation(
          "false-abort",
          "The client of {transaction} was told abort, and {node} has committed it.",
          { transaction, node: committedOn ?? coordinator!.name },
        );
        return { verdict: "violated", kind: "told abort", ...violation, operations: [index] };
      }
      if (output === "commit" && !committed) {
        const violation = createViolation(
          "false-commit",
          "The client of {transaction} was told commit, and the coordinator has no commit of it in its log.",
          { transaction },
        );
        return { verdict: "violated", kind: "told commit", ...violation, operations: [index] };
      }
    }
    const sum = accounts.reduce((total, { state }) => total + computeBalance(state), 0);
    const expected = accounts.reduce((total, { state }) => total + state.config.funds, 0);
    if (sum === expected || accounts.some(({ state }) => inDoubt(state).length > 0))
      return { verdict: "holds", message: `The accounts hold ${sum}.` };
    const violation = createViolation("total-changed", "The accounts held {expected} at first and hold {sum} now.", {
      expected,
      sum,
    });
    return { verdict: "violated", kind: "money", ...violation };
  },
};

/** Returns the matching transfers, each identified by its client and request number. */
const createTransferMetric = (
  label: string,
  matcherFor: (run: MeasuredRun<State>) => (transaction: string, operation: TimedOperation) => boolean,
): SystemMetric<State> => ({
  label,
  count(run) {
    const matches = matcherFor(run);
    return run.history.filter((operation, index) => matches(`c${operation.client + 1}/${index}`, operation));
  },
});

const metrics = {
  halfTransfers: createTransferMetric("transfers applied at only one account", ({ nodes: [, ...accounts] }) => (id) => {
    const committed = accounts.filter(({ state }) => state.outcomes.get(id) === "commit");
    // A participant in doubt will still learn the outcome.
    return committed.length === 1 && !accounts.some(({ state }) => inDoubt(state).includes(id));
  }),
  falseAnswers: createTransferMetric("transfers whose client was told the wrong outcome", ({ nodes }) => {
    const decided = new Set(nodes[0]!.state.commits);
    return (id, { outcome, output }) => {
      const isCommitted = decided.has(id) || nodes.some(({ state }) => state.outcomes.get(id) === "commit");
      return outcome === "ok" && (output === "commit") !== isCommitted;
    };
  }),
  locked: createOpenWorkTimeMetric<State>(
    "time with locked money",
    ({ prepared }) => prepared,
    ({ outcomes }, id) => !outcomes.has(id),
  ),
};

export const correctSystem: CorrectSystem<State, Requests, TransferReply, TwoPhaseCommitConfig> = {
  id: "two-phase-commit",
  title: "Two-phase commit",
  description:
    "A transaction commits on all participants or on none. A coordinator collects votes, logs the decision, and announces it.",
  leavesOut:
    "The protocol blocks, so progress is only required once the coordinator and all participants are back up. Locks and log truncation aren't modeled.",
  source:
    "Gray and Lamport, Consensus on Transaction Commit, ACM TODS 31(1), 2006; Bernstein, Hadzilacos, Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 7",
  node: twoPhaseCommit,
  config: { funds: 10, votesWithin: milliseconds(60), askAfter: milliseconds(50) },
  nodes: { default: 4, min: 3, max: 7 },
  clients: 3,
  operations: 8,
  workload: createTransferClients,
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    asTheProtocolSays("word-is-kept", "told-at-once", "doubts-are-asked", "votes-no-for-lack"),
    atomic,
    allHaveVotedYes,
    noOverdraft,
    responseMatchesDecision,
  ],
  recovers: {
    within: seconds(6),
    settled: (core) => core.every(({ state }) => state.voting.size === 0 && inDoubt(state).length === 0),
  },
  prompt: { answers: milliseconds(20), settles: milliseconds(5) },
  settings: {
    votesWithin: {
      label: "vote timeout",
      unit: "ms",
      min: 1,
      max: 10000,
      help: "The coordinator aborts if votes are still missing after this long.",
    },
    askAfter: {
      label: "inquiry timeout",
      unit: "ms",
      min: 1,
      max: 10000,
      help: "An in-doubt participant queries the coordinator after this long.",
    },
  },
  measures: { metrics },
  sometimes: [
    "a participant came back in doubt",
    "a vote did not come in time",
    "an inquiry was answered by presumption",
    "an abort came before the question",
  ],
};
