/**
 * Raft: leader-based consensus on a replicated log.
 *
 * Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014): figure 2 covers
 * elections and replication, and section 7 covers snapshots. Ongaro's dissertation, "Consensus: Bridging Theory and
 * Practice" (Stanford, 2014), adds single-server membership changes (chapter 4), and client sessions and reads that
 * bypass the log (chapter 6).
 *
 * See election.ts for elections, replication.ts for log replication, state-machine.ts for applying committed entries,
 * and raft-text.ts for timeline text.
 */
import { keyValueMap } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Message } from "@fieldbook/engine";
import { raftLabels, withFormerLabels } from "@fieldbook/engine/former-wordings";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { keyValueClients } from "../shared/key-value-clients.ts";
import type { KeyValueRequest } from "../shared/key-value-clients.ts";
import { linearizable } from "../shared/linearizable.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { onElectionTimer, onRequestVote, onRequestVoteReply } from "./election.ts";
import type { ReadRequest, WriteRequest } from "./raft-log.ts";
import {
  electionSafety,
  hasConverged,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from "./raft-properties.ts";
import type { Ctx, RaftConfig, RaftReply, RaftRequest, RaftState } from "./raft-state.ts";
import { useLatestMembers, resetElectionTimer } from "./raft-state.ts";
import { describeMessage, describeState } from "./raft-text.ts";
import {
  changeMembers,
  onAppendEntries,
  onAppendEntriesReply,
  onHeartbeatTimer,
  onInstallSnapshot,
  onQuorumTimer,
  propose,
  read,
} from "./replication.ts";
import { compact, reject, restore } from "./state-machine.ts";

export const raft = defineNode<RaftState, RaftRequest, RaftReply, RaftConfig>({
  name: "raft",
  durable: ["ballot", "log"],
  init: ({ quorumTimeout, alwaysVotes, ...config }, _self, nodes) => {
    const members = nodes.slice(0, nodes.length - config.spares);
    return {
      config: { ...config, ...(quorumTimeout > 0 && { quorumTimeout }), ...(alwaysVotes && { alwaysVotes }) },
      ballot: { term: 0, vote: null },
      log: { snapshot: { index: 0, term: 0, members, store: new Map(), sessions: new Map() }, entries: [] },
      role: "follower",
      leader: null,
      members,
      membersIndex: 0,
      wish: null,
      commitIndex: 0,
      lastApplied: 0,
      machine: { store: new Map(), sessions: new Map() },
      votes: [],
      progress: new Map(),
      noOpIndex: 0,
      reads: [],
      heardAt: 0,
      patience: 0,
      electionAt: 0,
    };
  },
  start(state, ctx) {
    restore(state);
    useLatestMembers(state);
    state.heardAt = ctx.monotonic();
    resetElectionTimer(state, ctx);
    ctx.timer("election", state.patience);
  },
  on: {
    read: onClientRequest,
    write: onClientRequest,
    cas: onClientRequest,
    forward(state, { body: { request, guessed } }, ctx) {
      if (state.role === "leader") serve(state, request, ctx);
      else if (guessed && state.leader !== null) ctx.send(state.leader, { type: "forward", request, guessed: false });
      else reject(request, ctx);
    },
    request_vote: onRequestVote,
    request_vote_reply: onRequestVoteReply,
    append_entries: onAppendEntries,
    append_entries_reply: onAppendEntriesReply,
    install_snapshot: onInstallSnapshot,
  },
  timers: {
    election(state, _data, ctx) {
      // Off the request path, since real servers do this in the background.
      compact(state);
      onElectionTimer(state, ctx);
    },
    heartbeat: onHeartbeatTimer,
    quorum: onQuorumTimer,
  },
  operator: {
    "add-server": (state, server, ctx) => requestMembership(state, [...state.members, String(server)], ctx),
    "remove-server": (state, server, ctx) =>
      requestMembership(
        state,
        state.members.filter((member) => member !== server),
        ctx,
      ),
    "set-members": (state, members, ctx) =>
      requestMembership(state, Array.isArray(members) ? members.map(String) : [], ctx),
  },
  view: describeState,
  describe: describeMessage,
});

function onClientRequest(state: RaftState, request: Message<KeyValueRequest>, ctx: Ctx): void {
  if (state.role === "leader") return serve(state, request, ctx);
  // A non-member doesn't know the leader, but it knows servers that might.
  const isMember = state.members.includes(ctx.self);
  const to = state.leader ?? (isMember ? null : ctx.choose(state.members, "member"));
  if (to === null) reject(request, ctx);
  else ctx.send(to, { type: "forward", request, guessed: state.leader === null });
}

function serve(state: RaftState, request: Message<KeyValueRequest>, ctx: Ctx): void {
  if (request.body.type === "read") read(state, request as ReadRequest, ctx);
  else propose(state, { type: "request", request: request as WriteRequest }, ctx);
}

/** An operator's membership change. The current or next leader applies it, and at least one member remains. */
function requestMembership(state: RaftState, members: readonly string[], ctx: Ctx): void {
  const validMembers = members.filter((member) => ctx.nodes.includes(member));
  if (validMembers.length > 0) state.wish = validMembers;
  changeMembers(state, ctx);
}

export const correctSystem: CorrectSystem<RaftState, RaftRequest, RaftReply, RaftConfig> = {
  id: "raft",
  title: "Raft",
  description:
    "A single leader orders all writes in a log that's replicated to a majority. Every later leader has all committed entries.",
  leavesOut:
    "Snapshots are sent in one message. New servers join without catching up first, and there's no leadership transfer. Unless `quorumTimeout` is set, a leader that stops hearing from a majority doesn't step down (dissertation, section 6.2): as long as its messages arrive and the replies are lost, no new leader is elected. Client sessions never expire.",
  source:
    "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (Extended Version), 2014; Ongaro, Consensus: Bridging Theory and Practice, dissertation, Stanford, 2014",
  node: raft,
  // Every read checks with a majority, and a message can carry more than one entry.
  config: {
    heartbeat: milliseconds(25),
    electionTimeout: milliseconds(50),
    spares: 1,
    batch: 2,
    snapshotEvery: 4,
    lease: 0,
    quorumTimeout: 0,
    alwaysVotes: false,
  },
  nodes: {
    default: 5,
    min: 3,
    max: 9,
    // Without a spare, a single server is a valid cluster.
    fewest: 1,
    description: "The last node is a spare: it isn't a member until the operator adds it.",
  },
  clients: 3,
  operations: 10,
  workload: (size) =>
    keyValueClients({ ...size, keys: 1, writes: 40, cas: 15, maxThink: milliseconds(150), timeout: milliseconds(200) }),
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(10), milliseconds(1)) },
  survives: [...allExceptDiskLoss, "operator"],
  limits: { down: 9 },
  properties: [
    withFormerLabels(
      asTheProtocolSays(
        "timeouts-are-drawn",
        "ballots-are-kept",
        "committed-for-good",
        "snapshots-are-their-entries",
        "answers-as-given",
        "answers-are-true",
        "leaders-are-followed",
        "elections-are-due",
        "votes-are-given",
        "later-terms-are-taken",
        "logs-are-cut",
        "told-at-once",
        "latest-members-count",
        "wishes-are-carried-out",
        "same-answer-again",
      ),
      raftLabels,
    ),
    electionSafety,
    leaderAppendOnly,
    logMatching,
    leaderCompleteness,
    stateMachineSafety,
    linearizable(keyValueMap),
  ],
  recovers: { within: seconds(5), settled: hasConverged },
  prompt: { answers: milliseconds(70), settles: milliseconds(40) },
  operator: [
    {
      command: "set-members",
      draw(draws, nodes) {
        const pickRandomHalf = (part: number): string[] => nodes.filter((_, node) => draws.below(2, part + node) === 0);
        const members = pickRandomHalf(0);
        // Not every server gets the command, because disagreement about membership is a harder test.
        return members.length === 0 ? undefined : { nodes: pickRandomHalf(nodes.length), data: members };
      },
    },
  ],
  settings: {
    heartbeat: {
      label: "heartbeat interval",
      unit: "ms",
      min: 1,
      max: 1_000,
      help: "How often a leader sends a heartbeat.",
    },
    electionTimeout: {
      label: "election timeout",
      unit: "ms",
      min: 5,
      max: 10_000,
      help: "A server starts an election if it hasn't heard from a leader for a random time between 1× and 2× this value.",
    },
    spares: {
      label: "spare servers",
      unit: "",
      min: 0,
      max: 4,
      help: "Servers that aren't members until an operator adds them.",
    },
    quorumTimeout: {
      label: "leader's quorum timeout",
      help: "A leader steps down after this long without replies from a majority. 0 disables the check.",
      unit: "ms",
      min: 0,
      max: 10_000,
    },
  },
  measures: {
    leads: ({ role, ballot }) => (role === "leader" ? ballot.term : 0),
    copy: ({ machine }) => machine.store,
    registers: "many",
  },
  sometimes: [
    "a leader was deposed with entries that were not committed",
    "a leader removed itself",
    "an entry of an earlier term was committed by one of the leader's own",
    "entries of another leader were overwritten",
    "a follower was given a snapshot",
    "a request came a second time",
  ],
};
