import type { Message } from "@fieldbook/engine";
import { frozen } from "@fieldbook/kernel";
import type { Command, Entry, ReadRequest } from "./raft-log.ts";
import { lastIndex, termAt, truncate } from "./raft-log.ts";
import type { Ctx, Progress, RaftRequest, RaftState } from "./raft-state.ts";
import { becomeFollower, isMajority, hasMajorityReplied, observeTerm, useLatestMembers } from "./raft-state.ts";
import { applyCommitted, install } from "./state-machine.ts";

type AppendEntries = Message<Extract<RaftRequest, { type: "append_entries" }>>;
type AppendEntriesReply = Message<Extract<RaftRequest, { type: "append_entries_reply" }>>;
type InstallSnapshot = Message<Extract<RaftRequest, { type: "install_snapshot" }>>;

/** Sections 5.2 and 8: a leader starts its term by appending an entry. */
export function lead(state: RaftState, ctx: Ctx): void {
  state.role = "leader";
  state.leader = ctx.self;
  state.reads = [];
  state.progress.clear();
  state.noOpIndex = lastIndex(state.log) + 1;
  const { heartbeat, quorumTimeout } = state.config;
  ctx.timer("heartbeat", heartbeat, state.ballot.term);
  if (quorumTimeout !== undefined) ctx.timer("quorum", quorumTimeout, state.ballot.term);
  propose(state, { type: "no-op" }, ctx);
}

/** Appends an entry to the leader's log and replicates it. */
export function propose(state: RaftState, command: Command, ctx: Ctx): void {
  const { log, ballot, progress } = state;
  // Entries are immutable, so the servers' logs can share them.
  log.entries.push(frozen({ term: ballot.term, command }));
  if (command.type === "members") useLatestMembers(state);
  for (const member of state.members) {
    if (progress.has(member)) continue;
    progress.set(member, { nextIndex: lastIndex(log), matchIndex: 0, answered: -1 });
  }
  replicate(state, ctx);
  advanceCommitIndex(state, ctx);
}

/** Sends each follower its next entries. An empty message is a heartbeat. */
function replicate(state: RaftState, ctx: Ctx): void {
  for (const member of state.members) {
    if (member !== ctx.self) sendNext(state, member, state.progress.get(member)!, ctx);
  }
}

const noEntries = frozen<readonly Entry[]>([]);

function sendNext(state: RaftState, member: string, { nextIndex }: Progress, ctx: Ctx): void {
  const { log, ballot, commitIndex, config } = state;
  const { term } = ballot;
  const sentAt = ctx.monotonic();
  const first = nextIndex - log.snapshot.index - 1;
  if (first < 0) {
    ctx.send(member, { type: "install_snapshot", term, snapshot: log.snapshot, sentAt });
    return;
  }
  const entries = first < log.entries.length ? log.entries.slice(first, first + config.batch) : noEntries;
  const previousIndex = nextIndex - 1;
  const previousTerm = termAt(log, previousIndex);
  ctx.send(member, { type: "append_entries", term, previousIndex, previousTerm, entries, commitIndex, sentAt });
}

/** Sends heartbeats for as long as the server is leader in this term. */
export function onHeartbeatTimer(state: RaftState, term: number, ctx: Ctx): void {
  if (state.role !== "leader" || state.ballot.term !== term) return;
  replicate(state, ctx);
  ctx.timer("heartbeat", state.config.heartbeat, term);
}

/** Dissertation, section 6.2: a leader steps down if a majority hasn't replied in time. */
export function onQuorumTimer(state: RaftState, term: number, ctx: Ctx): void {
  const { quorumTimeout = 0 } = state.config;
  if (state.role !== "leader" || state.ballot.term !== term) return;
  if (hasMajorityReplied(state, ctx.monotonic() - quorumTimeout, ctx)) {
    ctx.timer("quorum", quorumTimeout, term);
    return;
  }
  ctx.mark("a leader stepped down since no majority answered");
  state.leader = null;
  becomeFollower(state, ctx);
}

/** Figure 2, AppendEntries, for a follower. */
export function onAppendEntries(state: RaftState, { src, body }: AppendEntries, ctx: Ctx): void {
  if (!acceptLeader(state, src, body, ctx)) return;
  const { log } = state;
  const { previousIndex, previousTerm, entries } = body;
  // Entries covered by a snapshot are committed, so they match (section 5.4).
  const compacted = previousIndex < log.snapshot.index;
  if (!compacted && termAt(log, previousIndex) !== previousTerm) return acknowledge(state, src, body, -1, ctx);
  let membersChanged = false;
  for (let offset = 0; offset < entries.length; offset += 1) {
    const index = previousIndex + 1 + offset;
    const entry = entries[offset]!;
    if (index <= log.snapshot.index || termAt(log, index) === entry.term) continue;
    // Only truncate on a conflict: a delayed message must not remove entries that a later one appended.
    if (index <= lastIndex(log)) {
      ctx.mark("entries of another leader were overwritten");
      truncate(log, index);
      membersChanged = true;
    }
    log.entries.push(entry);
    membersChanged ||= entry.command.type === "members";
  }
  if (membersChanged) useLatestMembers(state);
  const matchIndex = previousIndex + entries.length;
  if (body.commitIndex > state.commitIndex) commit(state, Math.min(body.commitIndex, matchIndex), ctx);
  acknowledge(state, src, body, matchIndex, ctx);
}

/** Figure 13, InstallSnapshot, with the whole snapshot in one message. */
export function onInstallSnapshot(state: RaftState, { src, body }: InstallSnapshot, ctx: Ctx): void {
  if (!acceptLeader(state, src, body, ctx)) return;
  const { snapshot } = body;
  if (snapshot.index > state.commitIndex) {
    ctx.mark("a follower was given a snapshot");
    install(state, snapshot);
    useLatestMembers(state);
  }
  acknowledge(state, src, body, snapshot.index, ctx);
}

/** Whether the message is from the current term's leader. A leader from an earlier term gets a rejection. */
function acceptLeader(
  state: RaftState,
  leader: string,
  body: (AppendEntries | InstallSnapshot)["body"],
  ctx: Ctx,
): boolean {
  observeTerm(state, body.term, ctx);
  if (body.term < state.ballot.term) {
    acknowledge(state, leader, body, -1, ctx);
    return false;
  }
  if (state.role !== "follower") becomeFollower(state, ctx);
  state.leader = leader;
  state.heardAt = ctx.monotonic();
  state.electionAt = state.heardAt + state.patience;
  return true;
}

/** @param matchIndex −1 for a rejection, which instead reports how far the logs are known to match. */
function acknowledge(
  state: RaftState,
  leader: string,
  { sentAt }: (AppendEntries | InstallSnapshot)["body"],
  matchIndex: number,
  ctx: Ctx,
): void {
  const success = matchIndex >= 0;
  ctx.send(leader, {
    type: "append_entries_reply",
    term: state.ballot.term,
    success,
    matchIndex: success ? matchIndex : state.commitIndex,
    sentAt,
  });
}

/** Section 5.3, for the leader: on a rejection, it backs up straight to the commit index instead of one entry at a time. */
export function onAppendEntriesReply(state: RaftState, { src, body }: AppendEntriesReply, ctx: Ctx): void {
  observeTerm(state, body.term, ctx);
  const follower = state.progress.get(src);
  if (state.role !== "leader" || body.term !== state.ballot.term || follower === undefined) return;
  const { lease, quorumTimeout } = state.config;
  const needsReplyTimes = state.reads.length > 0 || lease > 0 || quorumTimeout !== undefined;
  if (needsReplyTimes && body.sentAt > follower.answered) follower.answered = body.sentAt;
  if (!body.success) {
    follower.nextIndex = Math.max(follower.matchIndex, Math.min(follower.nextIndex - 1, body.matchIndex)) + 1;
    sendNext(state, src, follower, ctx);
  } else if (body.matchIndex > follower.matchIndex) {
    follower.matchIndex = body.matchIndex;
    follower.nextIndex = body.matchIndex + 1;
    if (follower.nextIndex <= lastIndex(state.log)) sendNext(state, src, follower, ctx);
    advanceCommitIndex(state, ctx);
  }
  serveReads(state, ctx);
}

/**
 * Figure 2, last rule for leaders: "if there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N,
 * and log[N].term == currentTerm". Terms never decrease along a log, so the search stops at an earlier term.
 */
function advanceCommitIndex(state: RaftState, ctx: Ctx): void {
  const { log, ballot } = state;
  const last = lastIndex(log);
  // A server with an entry has all earlier ones. So if a majority lacks one entry, it lacks all later ones too.
  let stored = state.commitIndex;
  while (stored < last && isOnMajority(state, stored + 1, ctx)) stored += 1;
  if (stored === state.commitIndex) return;
  for (let index = last; index >= stored; index -= 1) {
    if (termAt(log, index) !== ballot.term) return;
  }
  if (termAt(log, state.commitIndex + 1) < ballot.term) {
    ctx.mark("an entry of an earlier term was committed by one of the leader's own");
  }
  commit(state, stored, ctx);
}

/** Whether a majority of members have the entry. */
export function isOnMajority(state: RaftState, index: number, ctx: Ctx): boolean {
  let count = 0;
  for (const member of state.members) {
    if (member === ctx.self || state.progress.get(member)!.matchIndex >= index) count += 1;
  }
  return isMajority(count, state.members);
}

export function commit(state: RaftState, index: number, ctx: Ctx): void {
  state.commitIndex = Math.max(state.commitIndex, index);
  applyCommitted(state, ctx);
  if (state.role !== "leader") return;
  serveReads(state, ctx);
  // Dissertation, section 4.2.2: a leader that has removed itself steps down once that change commits.
  if (!state.members.includes(ctx.self) && state.membersIndex <= state.commitIndex) {
    ctx.mark("a leader removed itself");
    state.leader = null;
    becomeFollower(state, ctx);
  }
  changeMembers(state, ctx);
}

/**
 * Dissertation, section 4.1: add or remove one server at a time, and only after the previous change commits. Ongaro's
 * correction ("bug in single-server membership changes", raft-dev, 2015) also requires a committed entry from the
 * leader's own term. Otherwise, changes from two terms could have disjoint majorities.
 */
export function changeMembers(state: RaftState, ctx: Ctx): void {
  const { wish: targetMembers, members, commitIndex } = state;
  if (state.role !== "leader" || targetMembers === null) return;
  if (commitIndex < state.membersIndex || commitIndex < state.noOpIndex) return;
  // The leader removes itself last.
  const toAdd = targetMembers.find((server) => !members.includes(server));
  const toRemove = members.find((server) => !targetMembers.includes(server) && server !== ctx.self);
  if (toAdd !== undefined) return propose(state, { type: "members", members: [...members, toAdd].toSorted() }, ctx);
  const removed = toRemove ?? (targetMembers.includes(ctx.self) ? undefined : ctx.self);
  if (toRemove === undefined) state.wish = null;
  if (removed === undefined) return;
  propose(state, { type: "members", members: members.filter((member) => member !== removed) }, ctx);
}

/**
 * Dissertation, section 6.4: a read waits until an entry from the leader's term commits, so the leader knows every
 * earlier commit, and until a majority has replied to a message sent after the read arrived (or within the lease).
 */
export function read(state: RaftState, request: ReadRequest, ctx: Ctx): void {
  state.reads.push({ request, at: ctx.monotonic() });
  serveReads(state, ctx);
  if (state.reads.length > 0) replicate(state, ctx);
}

function serveReads(state: RaftState, ctx: Ctx): void {
  if (state.commitIndex < state.noOpIndex) return;
  for (let next = state.reads[0]; next !== undefined; next = state.reads[0]) {
    const since = Math.min(next.at, ctx.monotonic() - state.config.lease);
    if (!hasMajorityReplied(state, since, ctx)) return;
    const value = state.machine.store.get(next.request.body.key) ?? null;
    ctx.reply(next.request, { type: "read_ok", value });
    state.reads.shift();
  }
}
