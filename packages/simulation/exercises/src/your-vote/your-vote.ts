import { call, crash, cut, scene } from "@fieldbook/engine";
import type { AnyNode } from "@fieldbook/engine";
import { milliseconds as ms } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { CallContext, InspectorFactory } from "../clues.ts";
import { describeContradiction } from "../exercise.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { blameRead } from "../blame.ts";

export interface LogState {
  readonly snapshot: { readonly index: number; readonly term: number };
  readonly entries: readonly { readonly term: number }[];
}

export interface VoterState {
  /** On disk: the latest term that this server has seen, and its vote in that term. */
  readonly ballot: { term: number; vote: string | null; [field: string]: unknown };
  /** On disk. Use `lastTerm` and `lastIndex` to inspect its last entry. */
  readonly log: LogState;
  [field: string]: unknown;
}

interface RequestVote {
  /** The candidate's term. */
  readonly term: number;
  /** The term and index of the candidate's last entry. */
  readonly lastTerm: number;
  readonly lastIndex: number;
}

export interface YourVoteCode {
  request_vote(state: VoterState, message: Received<RequestVote>, ctx: ExerciseContext): void;
}

/** Returns the index of a log's last entry. */
export const lastIndex = ({ snapshot, entries }: LogState): number => snapshot.index + entries.length;

/** Returns the term of a log's last entry. */
export const lastTerm = ({ snapshot, entries }: LogState): number => entries.at(-1)?.term ?? snapshot.term;

/** The server state that the harness needs but the reader doesn't see. */
interface ElectionState extends VoterState {
  readonly config: { readonly electionTimeout: number };
  readonly role: string;
  readonly heardAt: number;
  patience: number;
  electionAt: number;
}

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const request_vote: AnyNode["on"][string] = (rawState, message, ctx) => {
    const state = rawState as ElectionState;
    // A server that has heard from a leader recently ignores vote requests.
    if (state.role === "leader" || ctx.monotonic() < state.heardAt + state.config.electionTimeout) return;
    // Have the built-in handler update the term without voting, by passing it the oldest possible log.
    const staleRequest = { ...message.body, lastTerm: -1, lastIndex: -1 };
    base.on["request_vote"]!(state, { ...message, body: staleRequest }, ctx);
    readerHandlers["request_vote"]!(state, message, ctx);
    if (state.ballot.vote !== message.src) return;
    // Reset the election timer after voting.
    const { electionTimeout } = state.config;
    state.patience = electionTimeout + ctx.random(electionTimeout, "election timeout");
    state.electionAt = ctx.monotonic() + state.patience;
  };
  return { ...base, on: { ...base.on, request_vote } };
}

/**
 * Server 1 becomes the leader, gets partitioned, and appends four entries that no other server gets. Servers 2 and 3
 * commit a write in the next term. Then server 3 goes down, and servers 1 and 2 have to elect a leader.
 */
const longStaleLog = scene(
  { nodes: 4, seed: 3, calm: true, shown: [0, 2_800] },
  ...["c2", "c3", "c6", "c7"].map((client) => call(700, `${client} cas n1`)),
  call(1_500, "c4 write n2"),
  call(2_600, "c5 read n2"),
  cut([650, 1_905], "n1 | n2 n3 n4"),
  crash([1_900, 1_910], "n2"),
  crash([1_900, 20_000], "n3"),
);

const formatLog = (term: number, index: number): string => `last term ${term}, ${pluralize(index, "entry", "entries")}`;

const diagnose: InspectorFactory<YourVoteCode> = () => {
  /** Granted votes, keyed by voter and term. */
  const votes = new Map<string, { readonly candidate: string; readonly call: CallContext }>();
  return (invocation) => {
    const [{ ballot, log }, { src, body }] = invocation.before;
    const { server } = invocation;
    const earlierVote = votes.get(`${server} ${body.term}`);
    const term = lastTerm(log);
    const index = lastIndex(log);
    const isUpToDate = body.lastTerm > term || (body.lastTerm === term && body.lastIndex >= index);
    const voter = `${server} (${formatLog(term, index)})`;
    const candidate = `${src} (${formatLog(body.lastTerm, body.lastIndex)})`;
    if (findSentMessage(invocation, "request_vote_reply")?.["granted"] !== true) {
      if (!isUpToDate || body.term < ballot.term || ballot.vote !== null || earlierVote !== undefined) return undefined;
      return createLivenessClue(
        `${voter} refused to vote for ${candidate} in term ${body.term} even though it hadn't voted yet and the candidate's log was at least as up to date.`,
      );
    }
    votes.set(`${server} ${body.term}`, { candidate: src, call: invocation });
    const firstCandidate = earlierVote?.candidate ?? (body.term === ballot.term ? ballot.vote : null) ?? src;
    if (firstCandidate !== src) {
      const restart = earlierVote !== undefined && invocation.crashedSince(earlierVote.call.time) ? ", restarted," : "";
      return createSafetyClue(
        `${server} voted for ${firstCandidate === server ? "itself" : firstCandidate}${restart} and then for ${src}, both in term ${body.term}.`,
        {
          blame: blameRead("vote"),
          origin: earlierVote && {
            call: earlierVote.call,
            title: "The first vote",
            message: `${server} votes for ${firstCandidate}.`,
          },
        },
      );
    }
    if (body.term < ballot.term)
      return createSafetyClue(
        `${server} was in term ${ballot.term} but voted for ${src} in the earlier term ${body.term}.`,
      );
    if (isUpToDate) return undefined;
    return createSafetyClue(
      `${voter} voted for ${candidate} in term ${body.term}. The candidate's log was less up to date, so it could be missing committed entries.`,
      { blame: blameRead("lastTerm", "lastIndex") },
    );
  };
};

export const yourVote: Exercise = {
  id: "your-vote",
  system: "raft",
  chapter: "physics/consensus",
  title: "Your vote",
  minutes: 45,
  question:
    "A candidate becomes the leader once a majority votes for it. This server votes for every candidate that asks, so two leaders can commit different writes, and acknowledged writes can disappear. Change when it grants its vote.",
  describeViolation: describeContradiction,
  headlines: {
    stalled: ({ reachable }, healed) =>
      reachable === "" || healed.some(({ state }) => (state as { readonly role: string }).role === "leader")
        ? undefined
        : "no leader is elected for {span}, even though {reachable} can reach each other.",
    "two-leaders": "{other} and {node} were both elected in term {term}, so they can commit conflicting writes.",
  },
  solved: "No term has two leaders, and no acknowledged write is lost.",
  hints: [
    "Two candidates can run in the same term. If both get a majority, at least one server has voted twice. `ballot.vote` stores the vote on disk.",
    "A leader’s log overwrites the others, so a server must not vote for a candidate that could be missing committed entries. The candidate sends its last entry’s term and index: `body.lastTerm` and `body.lastIndex`.",
    "A longer log isn’t always more up to date, because an old leader may have appended many entries that nobody else has. Compare the last entries’ terms first, and compare lengths only if the terms are equal.",
  ],
  explanation:
    "The handbook’s solution is the election restriction from section 5.4.1 of the Raft paper. A committed entry is on a majority, and every winner needs a vote from one of those servers.",
  uses: [
    {
      name: "state.ballot",
      description:
        "on disk: `term` is the latest term this server has seen, and `vote` is who it voted for in that term, or `null`",
    },
    {
      name: "lastTerm(state.log), lastIndex(state.log)",
      description: "the term and index of this server’s last entry",
    },
    { name: "body.lastTerm, body.lastIndex", description: "the term and index of the candidate’s last entry" },
    { name: "body.term, src", description: "the candidate’s term and name" },
  ],
  handlers: ["request_vote"],
  helpers: { lastIndex, lastTerm },
  diagnose,
  install,
  testCases: [
    { title: "A candidate with a long but stale log wins", scene: longStaleLog },
    // With this seed, the server with the stale log times out first.
    { title: "A candidate with a long but stale log wins by timing out first", scene: { ...longStaleLog, seed: 27 } },
    {
      title: "Servers keep rejecting each other’s vote requests",
      scene: { ...longStaleLog, until: ms(4_000), settles: ms(9_000), core: ["n1", "n2"] },
    },
  ],
};
