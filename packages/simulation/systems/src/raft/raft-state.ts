import type { Body, Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import type { KeyValueReply, KeyValueRequest } from "../shared/key-value-clients.ts";
import type { Entry, Log, ReadRequest, Snapshot, StateMachine } from "./raft-log.ts";
import { lastIndex, getMembersAt, findMembersIndex } from "./raft-log.ts";

export interface RaftConfig {
  /** The interval between a leader's heartbeats, in µs. */
  readonly heartbeat: Microseconds;
  /** The minimum election timeout, in µs. Each timeout is randomized between 1× and 2× this value (section 5.2). */
  readonly electionTimeout: Microseconds;
  /** The number of trailing nodes that start as non-members. */
  readonly spares: number;
  /** The maximum number of entries per message. */
  readonly batch: number;
  /** The number of applied entries that triggers a snapshot. */
  readonly snapshotEvery: number;
  /**
   * How long after querying a majority the leader may serve local reads, in µs on its own clock. 0 disables leases.
   * It must be below `electionTimeout` by at least the maximum clock drift (dissertation, section 6.4.1).
   */
  readonly lease: Microseconds;
  /**
   * How long a leader keeps its role without replies from a majority, in µs ("check quorum"; dissertation, section 6.2).
   * If 0, it remains leader until it sees a higher term.
   */
  readonly quorumTimeout: Microseconds;
  /**
   * Whether a server considers every vote request, as in the paper's figure 2, even if it has just started or heard from
   * a leader. That's unsafe with `lease`.
   */
  readonly alwaysVotes: boolean;
}

/** The messages in figures 2 and 13. Replies are separate messages, so late or duplicate replies must be harmless. */
export type RaftRequest =
  | KeyValueRequest
  /** A client request that a follower forwards to the leader (dissertation, section 6.2). */
  | (Body & { readonly type: "forward"; readonly request: Message<KeyValueRequest>; readonly guessed: boolean })
  | (Body & {
      readonly type: "request_vote";
      readonly term: number;
      readonly lastIndex: number;
      readonly lastTerm: number;
    })
  | (Body & { readonly type: "request_vote_reply"; readonly term: number; readonly granted: boolean })
  | (Body & {
      readonly type: "append_entries";
      readonly term: number;
      readonly previousIndex: number;
      readonly previousTerm: number;
      readonly entries: readonly Entry[];
      readonly commitIndex: number;
      /** The send time on the leader's clock. The reply echoes it. */
      readonly sentAt: Microseconds;
    })
  | (Body & {
      readonly type: "install_snapshot";
      readonly term: number;
      readonly snapshot: Snapshot;
      readonly sentAt: Microseconds;
    })
  /** The reply to both AppendEntries and InstallSnapshot. */
  | (Body & {
      readonly type: "append_entries_reply";
      readonly term: number;
      readonly success: boolean;
      /** The logs match up to this index: the end of the message on success, or else the follower's commit index. */
      readonly matchIndex: number;
      readonly sentAt: Microseconds;
    });
export type RaftReply = KeyValueReply;

/** A leader's replication state for one follower. */
export interface Progress {
  nextIndex: number;
  matchIndex: number;
  /**
   * The send time of the latest message the follower replied to, on the leader's clock, or −1. Only maintained while
   * reads are waiting, or leases or `quorumTimeout` are in use.
   */
  answered: Microseconds;
}

/** The state in figure 2, plus the dissertation's additions. */
export interface RaftState {
  /** `quorumTimeout` and `alwaysVotes` are only present when they're in use. */
  readonly config: Omit<RaftConfig, "quorumTimeout" | "alwaysVotes"> & Partial<RaftConfig>;
  /** The latest term seen and the vote cast in it. One record on disk, because a vote must not outlive its term. */
  readonly ballot: { term: number; vote: string | null };
  /** On disk. */
  readonly log: Log;
  role: "follower" | "candidate" | "leader";
  /** The current term's leader, if known. */
  leader: string | null;
  /** The latest configuration in the log, committed or not (dissertation, section 4.1), and its index. */
  members: readonly string[];
  membersIndex: number;
  /** The membership an operator requested. As leader, the server moves to it one server at a time, then clears it. */
  wish: readonly string[] | null;
  commitIndex: number;
  lastApplied: number;
  readonly machine: StateMachine;
  /** Candidates only: the servers that have voted for this one. */
  votes: string[];
  /** Leaders only. */
  readonly progress: Map<string, Progress>;
  /** Leaders only: the index of the entry that began its term (section 8). */
  noOpIndex: number;
  /** Leaders only: reads waiting for confirmation that it's still the leader, with their arrival times. */
  reads: { readonly request: ReadRequest; readonly at: Microseconds }[];
  /** When the server last heard from a leader, or started. */
  heardAt: Microseconds;
  /** The current election timeout, and when it expires. */
  patience: Microseconds;
  electionAt: Microseconds;
}

export type Ctx = Context<RaftRequest, RaftReply>;

/** Figure 2, rules for all servers: a server that sees a higher term becomes a follower in that term. */
export function observeTerm(state: RaftState, term: number, ctx: Ctx): void {
  const { ballot } = state;
  if (term <= ballot.term) return;
  if (state.role === "leader" && lastIndex(state.log) > state.commitIndex) {
    ctx.mark("a leader was deposed with entries that were not committed");
  }
  ballot.term = term;
  ballot.vote = null;
  state.leader = null;
  becomeFollower(state, ctx);
}

export function becomeFollower(state: RaftState, ctx: Ctx): void {
  if (state.role === "leader") resetElectionTimer(state, ctx);
  state.role = "follower";
  state.reads = [];
}

/** Resets the election timer. */
export function resetElectionTimer(state: RaftState, ctx: Ctx): void {
  const { electionTimeout } = state.config;
  state.patience = electionTimeout + ctx.random(electionTimeout, "election timeout");
  state.electionAt = ctx.monotonic() + state.patience;
}

export const isMajority = (count: number, members: readonly string[]): boolean => 2 * count > members.length;

/** Dissertation, section 4.1: "a server always uses the latest configuration in its log". */
export function useLatestMembers(state: RaftState): void {
  state.membersIndex = findMembersIndex(state.log, lastIndex(state.log));
  state.members = getMembersAt(state.log, state.membersIndex);
}

/**
 * Whether a majority (including the leader, while it's a member) has replied to a message the leader sent at or after
 * `since` on its own clock. If so, no other leader had been elected at `since`.
 */
export function hasMajorityReplied(state: RaftState, since: Microseconds, ctx: Ctx): boolean {
  let count = 0;
  for (const member of state.members) {
    if (member === ctx.self || state.progress.get(member)!.answered >= since) count += 1;
  }
  return isMajority(count, state.members);
}
