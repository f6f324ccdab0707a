/** Common bugs in elections and log replication (sections 5.1 to 5.4 of the paper). */
import { call, crash, cut, cutOneWay, scene } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { lastIndex, termAt, truncate } from "./raft-log.ts";
import type { RaftConfig, RaftReply, RaftRequest, RaftState } from "./raft-state.ts";
import { useLatestMembers } from "./raft-state.ts";
import { commit, isOnMajority, lead } from "./replication.ts";

export type RaftBug = KnownBug<RaftState, RaftRequest, RaftReply, RaftConfig>;

/** Five servers, plus a sixth node that's an idle spare. */
export const fiveServers = { nodes: 6, absent: 1 } as const;
export const threeServers = { nodes: 4, absent: 1 } as const;

/** Server 2 votes for server 1, restarts, and votes for server 3 in the same term: server 1 leads without the write. */
const votesTwice = scene(
  { ...threeServers, seed: 25, calm: true, shown: [45, 300] },
  call(170, "c1 write n3"),
  call(220, "c2 read n1"),
  crash([0, 66], "n3"),
  crash([66, 82], "n2"),
  cut([66, 210], "n1 | n2 n3"),
);

export const consensusBugs: readonly RaftBug[] = [
  {
    id: "commits-earlier-terms-by-counting",
    description:
      "A leader treats an entry from an earlier term as committed as soon as a majority has it, but a later leader can still overwrite it.",
    seen: "Section 5.4.2 and figure 8 of the paper show why this is unsafe.",
    overrides: ({ on }) => ({
      on: {
        append_entries_reply(state, message, ctx) {
          on.append_entries_reply(state, message, ctx);
          if (state.role !== "leader") return;
          for (let index = lastIndex(state.log); index > state.commitIndex; index -= 1) {
            if (isOnMajority(state, index, ctx)) return commit(state, index, ctx);
          }
        },
      },
    }),
    // Figure 8 of the paper: server 1 commits its old entry in a new term, and server 3 overwrites it.
    shows: scene(
      { ...threeServers, seed: 1323, calm: true, shown: [0, 403] },
      call(139.6, "c1 write n1"),
      call(343, "c2 read n3"),
      cut([87, 145.6], "n1 | n2 n3"),
      cut([145.6, 243.1], "n3 | n1 n2"),
      cut([243.1, 643], "n1 | n2 n3"),
    ),
  },
  {
    id: "vote-not-durable",
    description: "A server forgets its vote when it restarts, then votes again in the same term.",
    seen: "A common shortcut. Figure 2 requires votedFor to be on stable storage.",
    overrides: ({ start }) => ({
      start(state, ctx) {
        state.ballot.vote = null;
        start(state, ctx);
      },
    }),
    report: { description: "goraft, issue 8", url: "https://github.com/goraft/raft/issues/8" },
    shows: votesTwice,
    card: {
      property: "linearizable",
      title: "A server forgets its vote",
      impact: "Your write was acknowledged, but the next read doesn't see it.",
      description:
        "Server 2 restarts and forgets that it voted for server 1. It votes for server 3 in the same term, so there are two leaders, and one of them doesn't have A.",
    },
  },
  {
    id: "term-not-durable",
    description: "A restarted server goes back to term 0, so it votes and becomes leader in past terms.",
    seen: "A common shortcut. Figure 2 requires currentTerm to be on stable storage.",
    overrides: () => ({ durable: ["log"] }),
    shows: votesTwice,
  },
  {
    id: "votes-for-any-log",
    description: "Servers vote for candidates whose logs are behind, so the new leader is missing committed entries.",
    seen: "Elections without the restriction in section 5.4.1.",
    overrides: ({ on }) => ({
      on: {
        request_vote(state, message, ctx) {
          const body = { ...message.body, lastTerm: Infinity };
          on.request_vote(state, { ...message, body }, ctx);
        },
      },
    }),
    report: { description: "liferaft, issue 8", url: "https://github.com/markwylde/liferaft/issues/8" },
    shows: scene(
      { ...fiveServers, seed: 11, shown: [134, 320] },
      call(90, "c1 write n1"),
      call(145, "c2 write n1"),
      call(270, "c3 read n5"),
      cut([138, 206], "n1 n2 n3 n4 | n5"),
      crash([205, 450], "n1"),
    ),
    card: {
      property: "linearizable",
      title: "No election restriction",
      impact: "A new leader takes over, and your write is gone.",
      description:
        "Server 5 was partitioned while B was committed. It becomes a candidate without B in its log, and the others vote for it.",
    },
  },
  {
    id: "truncates-without-conflict",
    description:
      "Every AppendEntries truncates the follower's log where its entries begin, even if they match, so a delayed message removes acknowledged entries.",
    seen: "A common misreading of step 3 of AppendEntries in figure 2, “if an existing entry conflicts”.",
    overrides: ({ on }) => ({
      on: {
        append_entries(state, message, ctx) {
          const { term, previousIndex, previousTerm } = message.body;
          const matches = term >= state.ballot.term && termAt(state.log, previousIndex) === previousTerm;
          if (matches && state.role !== "leader") {
            truncate(state.log, previousIndex + 1);
            useLatestMembers(state);
          }
          on.append_entries(state, message, ctx);
        },
      },
    }),
    // A delayed duplicate truncates an entry that the follower has acknowledged.
    shows: scene(
      { ...threeServers, seed: 79, shown: [0, 497.1] },
      call(125.1, "c2 write n1"),
      call(442.9, "c6 read n2"),
      cut([111.9, 147.1], "n1 | n3"),
      crash([147.1, 547.1], "n1"),
    ),
  },
  {
    id: "stale-leaders-are-awaited",
    description:
      "Messages from a deposed leader reset a server's election timer. As long as they arrive and the replies are lost, no new leader is elected.",
    seen: "Gjengset, “Students' Guide to Raft” (2016), lists resetting the timer on outdated AppendEntries among the most common bugs.",
    overrides: ({ on }) => ({
      on: {
        append_entries(state, message, ctx) {
          const isStale = message.body.term < state.ballot.term;
          on.append_entries(state, message, ctx);
          if (isStale) state.electionAt = ctx.monotonic() + state.patience;
        },
      },
    }),
    // Server 1 is partitioned and doesn't know it was deposed. The next leader crashes, and no one replaces it.
    shows: scene(
      { ...fiveServers, seed: 333, settles: 5252, core: ["n2", "n4", "n5"], calm: true, shown: [0, 202] },
      call(182, "c1 write"),
      cut([73, 152], "n1 | n2 n3 n4 n5"),
      cutOneWay([152, 9001], "n2 n3 n4 n5 > n1"),
      crash([152, 9001], "n3"),
    ),
  },
  {
    id: "commits-beyond-the-message",
    description:
      "A follower commits up to the leader's commit index, even though its log is only known to match through the end of the message. The rest may be from another leader.",
    seen: "ScyllaDB, issue 9965; atomix/copycat, issue 265.",
    overrides: ({ on }) => ({
      on: {
        append_entries(state, message, ctx) {
          on.append_entries(state, message, ctx);
          const { term, commitIndex } = message.body;
          if (term === state.ballot.term) commit(state, Math.min(commitIndex, lastIndex(state.log)), ctx);
        },
      },
    }),
    // Server 1 has a conflicting entry where the others have the write, and applies that entry instead.
    shows: scene(
      { ...threeServers, seed: 3355, calm: true, shown: [0, 580] },
      call(100, "c2 write n2"),
      call(380, "c3 read n1"),
      cut([100, 150], "n2 | n1 n3"),
      cut([160, 260], "n1 | n2 n3"),
      crash([310, 1500], "n2"),
    ),
  },
  {
    id: "half-elects",
    description: "Half of the members are enough to elect a leader, so a term can have two leaders.",
    seen: "An off-by-one with an even number of members: n / 2 instead of n / 2 + 1.",
    overrides: ({ on }) => ({
      on: {
        request_vote_reply(state, message, ctx) {
          on.request_vote_reply(state, message, ctx);
          const { role, votes, members } = state;
          if (role === "candidate" && 2 * votes.length >= members.length) lead(state, ctx);
        },
      },
    }),
    report: { description: "Apache Geode, pull request 7126", url: "https://github.com/apache/geode/pull/7126" },
    shows: scene(
      { nodes: 5, absent: 1, seed: 5, shown: [45, 330] },
      call(120, "c1 write n1"),
      // It expects a value that was never written, so it changes nothing but still adds a log entry.
      { ...call(120, "c2 cas n3"), fits: (input) => Array.isArray(input) && input[0] !== null },
      call(290, "c3 read n4"),
      cut([0, 160], "n1 n2 | n3 n4"),
    ),
    card: {
      property: "linearizable",
      title: "Half the servers form a quorum",
      impact: "There are two leaders at once, and a write that one of them acknowledged is gone.",
      description:
        "The network partitions four servers into pairs, and each pair elects a leader. Server 1 acknowledges A, but server 4 has a different entry at that index, and its log wins.",
    },
  },
];
