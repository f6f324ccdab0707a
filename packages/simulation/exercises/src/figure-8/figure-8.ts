import { call, crash, cutOneWay, scene } from "@fieldbook/engine";
import type { AnyNode } from "@fieldbook/engine";
import { createLivenessClue, createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import { describeContradiction } from "../exercise.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { lastIndex } from "../your-vote/your-vote.ts";
import type { LogState } from "../your-vote/your-vote.ts";

export interface LeaderState {
  /** `term` is this leader's term. */
  readonly ballot: { readonly term: number };
  readonly log: LogState;
  /** The cluster's servers, including this one. */
  readonly members: readonly string[];
  /** The highest entry that each follower is known to have replicated. */
  readonly progress: ReadonlyMap<string, { readonly matchIndex: number }>;
  /** The index of the highest committed entry. */
  commitIndex: number;
  [field: string]: unknown;
}

export interface FigureEightCode {
  append_entries_reply(
    state: LeaderState,
    message: Received<{ readonly matchIndex: number }>,
    ctx: ExerciseContext,
  ): void;
}

/** Returns the term of the entry at an index, or −1 if there is none. */
export function termAt({ snapshot, entries }: LogState, index: number): number {
  if (index === snapshot.index) return snapshot.term;
  return entries[index - snapshot.index - 1]?.term ?? -1;
}

/** Reports whether the leader knows that a server has the entry at an index. */
export const hasEntry = (
  { progress }: LeaderState,
  server: string,
  index: number,
  ctx: { readonly self: string },
): boolean => server === ctx.self || (progress.get(server)?.matchIndex ?? 0) >= index;

/** The leader state that the harness needs but the reader doesn't see. */
interface Leader extends LeaderState {
  role: string;
  leader: string | null;
  members: readonly string[];
  readonly membersIndex: number;
  readonly wish: readonly string[] | null;
  reads: readonly unknown[];
  lastApplied: number;
}

type ReplyHandler = AnyNode["on"][string];

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const onReply = base.on["append_entries_reply"]!;
  const append_entries_reply: ReplyHandler = (rawState, message, ctx) => {
    const state = rawState as Leader;
    const { members, commitIndex } = state;
    // With no members there's no majority, so the built-in rule commits nothing.
    state.members = [];
    onReply(state, message, ctx);
    state.members = members;
    const { term, success } = message.body as unknown as { readonly term: number; readonly success: boolean };
    if (state.role !== "leader" || term !== state.ballot.term) return;
    if (success) readerHandlers["append_entries_reply"]!(state, message, ctx);
    const newCommitIndex = Math.min(state.commitIndex, lastIndex(state.log));
    state.commitIndex = commitIndex;
    if (newCommitIndex > commitIndex) {
      commitUpTo(state, newCommitIndex, onReply, message, ctx);
      // The leader has removed itself from the cluster.
      if (!members.includes(ctx.self) && state.membersIndex <= newCommitIndex) {
        Object.assign(state, { role: "follower", leader: null, reads: [] });
      } else if (state.wish !== null) base.operator!["set-members"]!(state, [...state.wish], ctx);
    }
    // Replay the response as a no-op, so that pending reads are served.
    const noOpReply = { ...message.body, success: true, matchIndex: 0 };
    onReply(state, { ...message, body: noOpReply }, ctx);
  };
  return { ...base, on: { ...base.on, append_entries_reply } };
}

/** Commits up to the reader's index by running the built-in rule as a single-node leader with no later entries. */
function commitUpTo(
  state: Leader,
  index: number,
  onReply: ReplyHandler,
  message: Parameters<ReplyHandler>[1],
  ctx: Parameters<ReplyHandler>[2],
): void {
  const { snapshot, entries } = state.log;
  const term = termAt(state.log, index);
  const singleNode = {
    ...state,
    members: [ctx.self],
    log: { snapshot, entries: entries.slice(0, index - snapshot.index) },
    ballot: { term },
    progress: new Map([[message.src, { matchIndex: 0, nextIndex: 1, answered: -1 }]]),
    wish: null,
    reads: [],
  };
  const fullAck = { ...message.body, term, success: true, matchIndex: index };
  onReply(singleNode, { ...message, body: fullAck }, ctx);
  state.commitIndex = singleNode.commitIndex;
  state.lastApplied = singleNode.lastApplied;
}

const diagnose: InspectorFactory<FigureEightCode> =
  () =>
  ({ server, before: [state], after: [after] }) => {
    const { ballot, log, members } = state;
    const countReplicas = (index: number): number =>
      members.filter((member) => hasEntry(state, member, index, { self: server })).length;
    const formatReplicaCount = (index: number): string => `${countReplicas(index)} of ${members.length} members`;
    const hasMajority = (index: number): boolean => 2 * countReplicas(index) > members.length;
    const leader = `${server}, the leader in term ${ballot.term},`;
    const committed = Math.min(after.commitIndex, lastIndex(log));
    if (committed > state.commitIndex) {
      if (!hasMajority(committed))
        return createSafetyClue(
          `${leader} committed entry ${committed} when it was on only ${formatReplicaCount(committed)}.`,
        );
      if (termAt(log, committed) !== ballot.term) {
        return createSafetyClue(
          `${leader} committed entry ${committed} from term ${termAt(log, committed)} because it was on ${formatReplicaCount(committed)}. No entry from its own term had a majority yet, so a later leader could still overwrite it.`,
        );
      }
    }
    for (let index = lastIndex(log); index > Math.max(committed, state.commitIndex); index -= 1) {
      if (hasMajority(index) && termAt(log, index) === ballot.term) {
        return createLivenessClue(
          `${leader} didn't commit entry ${index} even though it was from the current term and on ${formatReplicaCount(index)}.`,
        );
      }
    }
    return undefined;
  };

export const figureEight: Exercise = {
  id: "figure-8",
  system: "raft",
  chapter: "physics/consensus",
  title: "Figure 8",
  minutes: 60,
  question:
    "This leader commits a write as soon as a majority of servers have it. But a later leader can still overwrite it, so the next client doesn’t see it, as in Figure 8 of the Raft paper. Change when an entry is committed.",
  describeViolation: describeContradiction,
  headlines: {
    unanswered: "a client’s {operation} never gets a response, even though a majority of servers are up.",
  },
  solved: "No acknowledged write is overwritten, and writes succeed while a majority of servers are up.",
  hints: [
    "A new leader also replicates entries from earlier terms. Suppose a majority has one of those entries and the leader crashes. Who can win the next election?",
    "Servers vote for the log whose last entry has the higher term. An old entry keeps its old term no matter how many servers have it, so a server without it can still win with an entry from a term in between.",
    "Only count replicas for entries from the leader’s own term: `termAt(log, index) === ballot.term`. A server with such an entry has all earlier ones too, so they’re committed along with it.",
  ],
  explanation:
    "The handbook’s solution is the rule from section 5.4.2 of the Raft paper, where Figure 8 shows this scenario. Old entries don’t wait long, because each leader starts its term with a no-op entry.",
  uses: [
    {
      name: "state.commitIndex",
      description: "the highest committed index. Advancing it triggers the responses to clients",
    },
    { name: "state.ballot.term", description: "this leader’s term" },
    { name: "state.members", description: "the cluster’s servers, including this one" },
    { name: "hasEntry(state, server, index, ctx)", description: "whether a server has the entry at this index" },
    { name: "termAt(log, index)", description: "the term of the entry at this index" },
    { name: "lastIndex(log)", description: "the index of the last entry. Indexes start at 1" },
  ],
  handlers: ["append_entries_reply"],
  helpers: { hasEntry, lastIndex, termAt },
  diagnose,
  install,
  testCases: [
    {
      title: "Later entries are committed along with one that has a majority",
      // Only the leader gets the second write, and then it crashes.
      scene: scene(
        { nodes: 4, calm: true, shown: [0, 2_000] },
        call(300, "c1 cas n2"),
        call(306, "c2 write n2"),
        call(1_500, "c3 read n1"),
        cutOneWay([311, 330], "n2 > n1 n3"),
        crash([322, 3_000], "n2"),
      ),
    },
    {
      title: "A write waits for every server",
      scene: scene(
        { nodes: 4, calm: true, answersAll: true, shown: [0, 600] },
        call(300, "c1 write n1"),
        crash([200, 2_000], "n3"),
      ),
    },
    {
      title: "Entries from earlier terms are never committed",
      // Servers lose their commit index on restart, so the next leader has to start with an old entry.
      scene: scene(
        { nodes: 4, calm: true, answersAll: true, shown: [0, 2_500] },
        call(1_500, "c1 read n1"),
        ...["n1", "n2", "n3"].map((node) => crash([400, 500], node)),
      ),
    },
  ],
};
