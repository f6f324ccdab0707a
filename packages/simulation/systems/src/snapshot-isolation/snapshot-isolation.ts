/**
 * Snapshot isolation across shards: transactions read a snapshot, and two that write the same key never overlap.
 *
 * Berenson et al., "A Critique of ANSI SQL Isolation Levels" (SIGMOD 1995), section 4.2: a transaction reads what was
 * committed when it started, and commits only if no other transaction has committed the same key since (first
 * committer wins). Write skew is allowed.
 *
 * Peng and Dabek, "Large-scale Incremental Processing Using Distributed Transactions and Notifications" (OSDI 2010),
 * section 2.2 and figure 6: an oracle issues timestamps, and writes take two phases, with a lock on every key. One lock
 * is the primary, and committing it commits the transaction. A transaction that runs into another's lock asks the
 * primary for the outcome. A rollback leaves a record, so a late prewrite can't revive the transaction.
 *
 * n1 is the timestamp oracle. The other nodes are shards, and also coordinate client transactions.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { OperationDraws, Workload, WorkloadSize } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLossReordered } from "../shared/tolerated-faults.ts";
import { coordinate, advance, isFinished, getPhase } from "./coordinator.ts";
import { snapshotIsolationMetrics } from "./snapshot-isolation-metrics.ts";
import { acknowledgedIsPresent, snapshotIsolated } from "./snapshot-properties.ts";
import { getShard } from "./snapshot-state.ts";
import type {
  Ctx,
  Lock,
  Row,
  SnapshotConfig,
  SnapshotReply,
  SnapshotRequest,
  SnapshotState,
} from "./snapshot-state.ts";
import { allOrNothing, atMostOnce } from "./atomicity.ts";

const emptyRow: Row = { versions: [], lock: null, rolledBack: [] };

export const snapshotIsolation = defineNode<SnapshotState, SnapshotRequest, SnapshotReply, SnapshotConfig>({
  name: "snapshot-isolation",
  durable: ["clock", "rows", "seen"],
  init: (config) => ({
    config,
    clock: 0,
    rows: new Map(),
    seen: new Map(),
    transactions: new Map(),
    begun: 0,
    asked: new Map(),
  }),
  on: {
    transact(state, message, ctx) {
      const requestId = message.body.msg_id ?? 0;
      if (requestId <= (state.seen.get(message.src) ?? -1)) return;
      state.seen.set(message.src, requestId);
      coordinate(state, message, ctx);
    },
    timestamp(state, message, ctx) {
      state.clock += 1;
      ctx.reply(message, { type: "timestamp_ok", time: state.clock });
    },
    get(state, message, ctx) {
      const { key, start } = message.body;
      const { versions, lock } = getRow(state, key);
      if (lock !== null && lock.start <= start) {
        ctx.mark("a read met the lock of another");
        resolveLock(state, key, lock, ctx);
        return ctx.reply(message, { type: "locked", key, primary: lock.primary, start: lock.start });
      }
      const version = versions.findLast(({ commit }) => commit <= start);
      ctx.reply(message, { type: "get_ok", key, value: version?.value ?? 0 });
    },
    prewrite(state, message, ctx) {
      const { key, value, start, primary } = message.body;
      const row = getRow(state, key);
      if (row.lock?.start === start || row.versions.some((version) => version.start === start)) {
        return ctx.reply(message, { type: "prewrite_ok", key });
      }
      const hasNewerVersion = row.versions.some(({ commit }) => commit >= start);
      if (row.lock !== null) resolveLock(state, key, row.lock, ctx);
      if (hasNewerVersion || row.lock !== null || row.rolledBack.includes(start)) {
        if (hasNewerVersion) ctx.mark("a writer came second");
        return ctx.reply(message, { type: "conflict", key });
      }
      const until = ctx.monotonic() + state.config.lockFor;
      state.rows.set(key, { ...row, lock: { start, primary, value, until } });
      ctx.reply(message, { type: "prewrite_ok", key });
    },
    commit(state, message, ctx) {
      const { key, start, commit } = message.body;
      ctx.reply(message, { type: commitKey(state, key, start, commit) ? "commit_ok" : "gone", key });
    },
    resolve(state, message, ctx) {
      const { key, start } = message.body;
      const row = getRow(state, key);
      const committed = row.versions.find((version) => version.start === start);
      if (committed !== undefined) return ctx.reply(message, { type: "resolved", commit: committed.commit });
      if (row.lock?.start === start && ctx.monotonic() < row.lock.until) return ctx.reply(message, { type: "pending" });
      ctx.mark("a transaction was rolled back by another");
      rollBack(state, key, start);
      ctx.reply(message, { type: "resolved", commit: null });
    },
    rollback: (state, message) => rollBack(state, message.body.key, message.body.start),
  },
  replies: {
    // A response to the start timestamp request would be too old to use as the commit timestamp.
    started(state, response, id, ctx) {
      if (getPhase(state, id) === "start") advance(state, id, response.body as SnapshotReply, ctx);
    },
    timed(state, response, id, ctx) {
      if (getPhase(state, id) === "time") advance(state, id, response.body as SnapshotReply, ctx);
    },
    step: (state, response, id, ctx) => advance(state, id, response.body as SnapshotReply, ctx),
    resolved(state, { body }, id) {
      const query = state.asked.get(id);
      state.asked.delete(id);
      if (query === undefined || body.type !== "resolved") return;
      if (body.commit === null) rollBack(state, query.key, query.start);
      else commitKey(state, query.key, query.start, body.commit);
    },
  },
  timers: {
    again(state, id, ctx) {
      if (!isFinished(state, id)) advance(state, id, undefined, ctx);
    },
  },
  view({ clock, rows }) {
    if (clock > 0) return `time ${clock}`;
    return [...rows]
      .toSorted(([a], [b]) => a - b)
      .map(([key, { versions, lock }]) => `${key}=${versions.at(-1)?.value ?? 0}${lock === null ? "" : " locked"}`)
      .join(", ");
  },
  describe(body) {
    if (body.type === "transact") {
      return `read ${body.reads.join(" and ")}, write ${body.value} to ${body.writes.join(" and ")}`;
    }
    if (body.type === "commit") return `commit ${body.key} at ${body.commit}`;
    if (body.type === "timestamp_ok") return `time ${body.time}`;
    return "key" in body ? `${body.type} ${body.key}` : body.type;
  },
});

const getRow = (state: SnapshotState, key: number): Row => state.rows.get(key) ?? emptyRow;

/** Turns the lock into a version. Also returns true if it was already committed. */
function commitKey(state: SnapshotState, key: number, start: number, commit: number): boolean {
  const row = getRow(state, key);
  if (row.versions.some((version) => version.start === start)) return true;
  if (row.lock?.start !== start) return false;
  const versions = [...row.versions, { start, commit, value: row.lock.value }];
  state.rows.set(key, { ...row, versions: versions.toSorted((a, b) => a.commit - b.commit), lock: null });
  return true;
}

/** Writes a rollback record, so a late prewrite can't lock the key again. */
export function rollBack(state: SnapshotState, key: number, start: number): void {
  const row = getRow(state, key);
  if (row.versions.some((version) => version.start === start)) return;
  const rolledBack = row.rolledBack.includes(start) ? row.rolledBack : [...row.rolledBack, start];
  state.rows.set(key, { ...row, lock: row.lock?.start === start ? null : row.lock, rolledBack });
}

/** Resolves a conflicting lock: its primary decides whether it's committed or removed. */
function resolveLock(state: SnapshotState, key: number, lock: Lock, ctx: Ctx): void {
  // The response to an earlier query may have been lost, so this query replaces it.
  for (const [id, query] of state.asked) if (query.key === key) state.asked.delete(id);
  state.begun += 1;
  state.asked.set(state.begun, { key, start: lock.start });
  const request = { type: "resolve", key: lock.primary, start: lock.start } as const;
  ctx.call(getShard(lock.primary, ctx.nodes), request, "resolved", state.begun);
}

const keys = 4;

/** Two different keys. */
function pickTwoKeys(draws: OperationDraws, part: number): readonly [number, number] {
  const first = draws.below(keys, part);
  return [first, (first + 1 + draws.below(keys - 1, part + 1)) % keys];
}

/** Clients that read two keys and write a unique value to one or two. */
function createWorkload(size: WorkloadSize): Workload<SnapshotRequest, SnapshotReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(400),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const reads = pickTwoKeys(draws, 0);
      const writes = draws.below(3, 4) === 0 ? [pickTwoKeys(draws, 2)[0]] : pickTwoKeys(draws, 2);
      const value = client + size.clients * k;
      return {
        f: "transact",
        input: [reads, writes, value],
        body: { type: "transact", reads, writes, value },
        node: 1 + draws.below(size.nodes - 1, 5),
        think: draws.below(60_000, 6),
      };
    },
    complete: (_invocation, reply) => ({
      outcome: "ok",
      output: reply.type === "transact_ok" ? [reply.start, reply.commit, reply.values] : null,
    }),
  };
}

export const correctSystem: CorrectSystem<SnapshotState, SnapshotRequest, SnapshotReply, SnapshotConfig> = {
  id: "snapshot-isolation",
  title: "Snapshot isolation across shards",
  description:
    "Transactions read a snapshot at a timestamp from an oracle and write in two phases. A primary lock decides the outcome.",
  leavesOut:
    "The oracle and each shard are single nodes. Old versions are kept forever. Write skew is possible, since snapshot isolation allows it.",
  source: "Berenson et al. (SIGMOD 1995); Peng and Dabek, Percolator (OSDI 2010)",
  node: snapshotIsolation,
  config: { lockFor: milliseconds(150), retry: milliseconds(30), deadline: milliseconds(300) },
  nodes: { default: 4, min: 2, max: 6 },
  clients: 4,
  operations: 8,
  workload: createWorkload,
  survives: allExceptDiskLossReordered,
  limits: { down: 4 },
  properties: [
    asTheProtocolSays(
      "locks-are-kept",
      "locks-last",
      "told-at-once",
      "primaries-are-followed",
      "clients-are-told",
      "rolled-back-is-told",
    ),
    allOrNothing,
    atMostOnce,
    snapshotIsolated,
    acknowledgedIsPresent,
  ],
  recovers: {
    within: milliseconds(5_000),
    settled: (core) => core.every(({ state }) => state.transactions.size === 0),
  },
  prompt: { answers: milliseconds(150), settles: milliseconds(10) },
  settings: {
    lockFor: {
      label: "lock timeout",
      unit: "ms",
      min: 5,
      max: 10000,
      help: "After this long, other transactions can roll back the one that holds the lock.",
    },
    deadline: {
      label: "transaction timeout",
      unit: "ms",
      min: 10,
      max: 10000,
      help: "A transaction is aborted after this long.",
    },
  },
  measures: { metrics: snapshotIsolationMetrics },
  sometimes: ["a read met the lock of another", "a writer came second", "a transaction was rolled back by another"],
};
