import { oracle, getShard } from "./snapshot-state.ts";
import type { Ctx, SnapshotReply, SnapshotState, TransactMessage, Transaction } from "./snapshot-state.ts";

export const isFinished = (state: SnapshotState, id: number): boolean => !state.transactions.has(id);

export const getPhase = (state: SnapshotState, id: number): Transaction["phase"] | undefined =>
  state.transactions.get(id)?.phase;

/** Starts a client's transaction. */
export function coordinate(state: SnapshotState, request: TransactMessage, ctx: Ctx): void {
  state.begun += 1;
  const transaction: Transaction = {
    request,
    until: ctx.monotonic() + state.config.deadline,
    phase: "start",
    start: 0,
    commit: 0,
    values: new Map(),
    waiting: [],
  };
  state.transactions.set(state.begun, transaction);
  send(state, state.begun, transaction, ctx);
}

/** Advances a transaction after a response or a retry timeout. */
export function advance(state: SnapshotState, id: number, response: SnapshotReply | undefined, ctx: Ctx): void {
  const transaction = state.transactions.get(id);
  if (transaction === undefined) return;
  if (response !== undefined) {
    const previousPhase = transaction.phase;
    const progress = transaction.waiting.length + transaction.values.size;
    handleResponse(state, id, transaction, response, ctx);
    const phaseChanged = transaction.phase !== previousPhase;
    if (phaseChanged && !isFinished(state, id)) send(state, id, transaction, ctx);
    else if (progress !== transaction.waiting.length + transaction.values.size && transaction.phase === "prewrite") {
      send(state, id, transaction, ctx);
    }
    return;
  }
  if (ctx.monotonic() >= transaction.until) return abort(state, id, transaction, ctx);
  send(state, id, transaction, ctx);
}

function handleResponse(
  state: SnapshotState,
  id: number,
  transaction: Transaction,
  response: SnapshotReply,
  ctx: Ctx,
): void {
  const { reads, writes } = transaction.request.body;
  switch (response.type) {
    case "timestamp_ok":
      if (transaction.phase === "start") {
        transaction.start = response.time;
        transaction.phase = "read";
      } else if (transaction.phase === "time") {
        transaction.commit = response.time;
        transaction.phase = "commit";
        // The primary is the first key; the others may follow in any order.
        transaction.waiting = writes.slice(0, 1);
      }
      return;
    case "get_ok":
      if (transaction.phase !== "read") return;
      transaction.values.set(response.key, response.value);
      if (transaction.values.size < reads.length) return;
      transaction.phase = "prewrite";
      transaction.waiting = [...writes];
      return;
    case "prewrite_ok":
      if (transaction.phase !== "prewrite") return;
      transaction.waiting = transaction.waiting.filter((key) => key !== response.key);
      if (transaction.waiting.length === 0) transaction.phase = "time";
      return;
    case "conflict":
      if (transaction.phase === "prewrite") abort(state, id, transaction, ctx);
      return;
    case "commit_ok":
      onCommitted(state, id, transaction, response.key, ctx);
      return;
    case "gone":
      if (transaction.phase !== "commit") return;
      state.transactions.delete(id);
      ctx.reply(transaction.request, { type: "error", code: 30, text: "rolled back by another" });
      return;
    default:
  }
}

/** The primary is the commit point (section 2.2). After it, the client gets its response and the other keys follow. */
function onCommitted(state: SnapshotState, id: number, transaction: Transaction, key: number, ctx: Ctx): void {
  const { reads, writes } = transaction.request.body;
  if (transaction.phase === "commit") {
    const values = reads.map((read) => transaction.values.get(read)!);
    const { start, commit } = transaction;
    ctx.reply(transaction.request, { type: "transact_ok", start, commit, values });
    transaction.phase = "rest";
    transaction.waiting = writes.filter((write) => write !== key);
  } else if (transaction.phase === "rest") transaction.waiting = transaction.waiting.filter((write) => write !== key);
  if (transaction.phase === "rest" && transaction.waiting.length === 0) state.transactions.delete(id);
}

/** Sends the current phase's outstanding requests. */
function send(state: SnapshotState, id: number, transaction: Transaction, ctx: Ctx): void {
  const { phase, start, commit, values, waiting, request } = transaction;
  const { reads, writes, value } = request.body;
  ctx.timer("again", state.config.retry, id);
  if (phase === "start") return ctx.call(oracle, { type: "timestamp" }, "started", id);
  if (phase === "time") return ctx.call(oracle, { type: "timestamp" }, "timed", id);
  if (phase === "read") {
    for (const key of reads.filter((read) => !values.has(read))) {
      ctx.call(getShard(key, ctx.nodes), { type: "get", key, start }, "step", id);
    }
    return;
  }
  if (phase === "prewrite") {
    // Lock the primary first, because no lock may refer to a primary that isn't locked.
    const [key] = waiting;
    if (key === undefined) return;
    ctx.call(getShard(key, ctx.nodes), { type: "prewrite", key, value, start, primary: writes[0]! }, "step", id);
    return;
  }
  for (const key of waiting) ctx.call(getShard(key, ctx.nodes), { type: "commit", key, start, commit }, "step", id);
}

/** The transaction has definitely failed if its commit wasn't sent yet. After that, its outcome is unknown. */
function abort(state: SnapshotState, id: number, transaction: Transaction, ctx: Ctx): void {
  state.transactions.delete(id);
  const { phase, request, start } = transaction;
  if (phase === "commit" || phase === "rest") return;
  for (const key of request.body.writes) ctx.send(getShard(key, ctx.nodes), { type: "rollback", key, start });
  ctx.reply(request, { type: "error", code: 30, text: "another transaction was in the way" });
}
