import type { Message } from "@fieldbook/engine";
import { lastIndex, lastTerm } from "./raft-log.ts";
import type { Ctx, RaftRequest, RaftState } from "./raft-state.ts";
import { isMajority, observeTerm, resetElectionTimer } from "./raft-state.ts";
import { lead } from "./replication.ts";

type RequestVote = Message<Extract<RaftRequest, { type: "request_vote" }>>;
type RequestVoteReply = Message<Extract<RaftRequest, { type: "request_vote_reply" }>>;

/** Section 5.2: a server that doesn't hear from a leader for an election timeout becomes a candidate. */
export function onElectionTimer(state: RaftState, ctx: Ctx): void {
  if (state.role !== "leader" && ctx.monotonic() >= state.electionAt) {
    if (mayCampaign(state, ctx)) campaign(state, ctx);
    resetElectionTimer(state, ctx);
  }
  const wait = state.electionAt - ctx.monotonic();
  ctx.timer("election", wait > 0 ? wait : state.patience);
}

/** Dissertation, section 4.2.2: a server that's being removed may still be needed until the change commits. */
function mayCampaign(state: RaftState, ctx: Ctx): boolean {
  return state.members.includes(ctx.self) || state.membersIndex > state.commitIndex;
}

function campaign(state: RaftState, ctx: Ctx): void {
  const { ballot, log } = state;
  ballot.term += 1;
  ballot.vote = ctx.self;
  state.role = "candidate";
  state.leader = null;
  state.votes = [ctx.self];
  if (hasWon(state)) return lead(state, ctx);
  for (const member of state.members) {
    if (member === ctx.self) continue;
    ctx.send(member, { type: "request_vote", term: ballot.term, lastIndex: lastIndex(log), lastTerm: lastTerm(log) });
  }
}

/** Only votes from members of the candidate's latest configuration count, including its own. */
function hasWon({ votes, members }: RaftState): boolean {
  return isMajority(members.filter((member) => votes.includes(member)).length, members);
}

/** Figure 2, RequestVote. */
export function onRequestVote(state: RaftState, { src, body }: RequestVote, ctx: Ctx): void {
  if (!state.config.alwaysVotes && hasLiveLeader(state, ctx)) return;
  observeTerm(state, body.term, ctx);
  const { ballot, log } = state;
  const canVote = ballot.vote === null || ballot.vote === src;
  const granted = body.term === ballot.term && canVote && isUpToDate(body, log);
  if (granted) {
    ballot.vote = src;
    resetElectionTimer(state, ctx);
  }
  // A rejection only matters to a candidate that's behind.
  if (granted || body.term < ballot.term) ctx.send(src, { type: "request_vote_reply", term: ballot.term, granted });
}

/**
 * Dissertation, section 4.2.3: a server that has heard from a leader within the minimum election timeout doesn't vote, so
 * removed servers can't disrupt the cluster. Leases rely on this too, so a server that just restarted also waits.
 */
function hasLiveLeader(state: RaftState, ctx: Ctx): boolean {
  return state.role === "leader" || ctx.monotonic() < state.heardAt + state.config.electionTimeout;
}

/** Section 5.4.1: the log whose last entry has the later term wins. If the terms match, the longer log wins. */
function isUpToDate(candidate: RequestVote["body"], log: RaftState["log"]): boolean {
  const localTerm = lastTerm(log);
  return candidate.lastTerm > localTerm || (candidate.lastTerm === localTerm && candidate.lastIndex >= lastIndex(log));
}

export function onRequestVoteReply(state: RaftState, { src, body }: RequestVoteReply, ctx: Ctx): void {
  observeTerm(state, body.term, ctx);
  if (state.role !== "candidate" || body.term !== state.ballot.term || !body.granted) return;
  if (!state.votes.includes(src)) state.votes.push(src);
  if (hasWon(state)) lead(state, ctx);
}
