import type { Message } from "@fieldbook/engine";
import type { Snapshot, StateMachine, WriteRequest } from "./raft-log.ts";
import { getEntryAt, getMembersAt, findMembersIndex, termAt } from "./raft-log.ts";
import type { Ctx, RaftState } from "./raft-state.ts";

/** Figure 2, rules for all servers: applies committed entries in order. The leader replies to the clients. */
export function applyCommitted(state: RaftState, ctx: Ctx): void {
  const { log, machine } = state;
  while (state.lastApplied < state.commitIndex) {
    const command = getEntryAt(log, state.lastApplied + 1)?.command;
    if (command === undefined) return;
    state.lastApplied += 1;
    if (command.type !== "request") continue;
    const { request } = command;
    const succeeded = execute(machine, request, ctx);
    if (state.role === "leader" && succeeded !== undefined) replyToClient(request, succeeded, ctx);
  }
}

/**
 * Dissertation, section 6.3: a duplicate request gets its original response. Returns whether the request succeeded, or
 * undefined if it's older than the client's last request, since nobody is waiting for it.
 */
export function execute(machine: StateMachine, { src, body }: WriteRequest, ctx: Ctx): boolean | undefined {
  const { store, sessions } = machine;
  const requestId = body.msg_id!;
  const session = sessions.get(src);
  if (session !== undefined && requestId <= session.request) {
    ctx.mark("a request came a second time");
    return requestId === session.request ? session.done : undefined;
  }
  const succeeded = body.type === "write" || (store.get(body.key) ?? null) === body.from;
  if (succeeded) store.set(body.key, body.type === "write" ? body.value : body.to);
  sessions.set(src, { request: requestId, done: succeeded });
  return succeeded;
}

function replyToClient(request: WriteRequest, succeeded: boolean, ctx: Ctx): void {
  if (succeeded) ctx.reply(request, { type: request.body.type === "write" ? "write_ok" : "cas_ok" });
  else ctx.reply(request, { type: "error", code: 22, text: "the key has another value" });
}

/** Rejects a request. A write gets an indefinite error, because a duplicate of it may still succeed. */
export function reject(request: Message, ctx: Ctx): void {
  if (request.body.type === "read") ctx.reply(request, { type: "error", code: 11, text: "no leader is known" });
  else ctx.reply(request, { type: "error", code: 0, text: "no leader is known" });
}

/** Section 7: takes a snapshot once enough entries are applied. It stores the membership as of its last entry. */
export function compact(state: RaftState): void {
  const { log, machine, lastApplied, config } = state;
  if (lastApplied - log.snapshot.index < config.snapshotEvery) return;
  const snapshot: Snapshot = {
    index: lastApplied,
    term: termAt(log, lastApplied),
    members: getMembersAt(log, findMembersIndex(log, lastApplied)),
    store: new Map(machine.store),
    sessions: new Map(machine.sessions),
  };
  log.entries.splice(0, lastApplied - log.snapshot.index);
  log.snapshot = snapshot;
  state.membersIndex = Math.max(state.membersIndex, lastApplied);
}

/** Figure 13, steps 6 to 8: keeps the entries after the snapshot if the log contains the snapshot's last entry. */
export function install(state: RaftState, snapshot: Snapshot): void {
  const { log } = state;
  const hasLastEntry = termAt(log, snapshot.index) === snapshot.term;
  log.entries = hasLastEntry ? log.entries.slice(snapshot.index - log.snapshot.index) : [];
  log.snapshot = snapshot;
  restore(state);
}

/** Restores the state machine from the snapshot. Later entries wait until they're known to be committed. */
export function restore(state: RaftState): void {
  const { snapshot } = state.log;
  state.machine.store = new Map(snapshot.store);
  state.machine.sessions = new Map(snapshot.sessions);
  state.commitIndex = snapshot.index;
  state.lastApplied = snapshot.index;
}
