/** Common bugs in snapshot isolation. Each mutant replaces part of the correct node. */
import { call, copied, crash, cutOneWay, scene, slow } from "@fieldbook/engine";
import type { PlannedCall } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, rollBack } from "./snapshot-isolation.ts";
import type { Ctx, Row, SnapshotConfig, SnapshotReply, SnapshotRequest, SnapshotState } from "./snapshot-state.ts";

const hasSameRows = (a: readonly number[], b: readonly number[]): boolean =>
  a.length === b.length && a.every((row) => b.includes(row));

/** A transaction that reads some rows and then writes others. */
export const transact = (
  at: number,
  client: string,
  reads: readonly number[],
  writes: readonly number[],
): PlannedCall => ({
  ...call(at, client),
  fits(input) {
    const [read, written] = input as readonly [readonly number[], readonly number[]];
    return hasSameRows(read, reads) && hasSameRows(written, writes);
  },
});

/** A fills two rows on two servers, and B replaces both. */
const twoWrites = [transact(20, "c1", [0, 1], [0, 1]), transact(100, "c1", [0, 1], [0, 1])] as const;

/** Replaces a shard's row for a key, if the shard has that key. */
function updateRow({ rows }: SnapshotState, key: number, changes: Partial<Row>): void {
  const row = rows.get(key);
  if (row !== undefined) rows.set(key, { ...row, ...changes });
}

function dropExpired(state: SnapshotState, key: number, ctx: Ctx): void {
  const lock = state.rows.get(key)?.lock;
  if (lock && ctx.monotonic() >= lock.until) rollBack(state, key, lock.start);
}

export const snapshotIsolationBugs: readonly KnownBug<SnapshotState, SnapshotRequest, SnapshotReply, SnapshotConfig>[] =
  [
    {
      id: "no-first-committer",
      description:
        "A write is accepted even though another transaction has committed the same key since this one started, causing a lost update.",
      seen: "Berenson et al. (1995), section 4.2: without this rule, the level is no stronger than read consistency",
      overrides: ({ on }) => ({
        on: {
          prewrite(state, message, ctx) {
            const { key, start } = message.body;
            const versions = state.rows.get(key)?.versions ?? [];
            updateRow(state, key, {
              versions: versions.filter((version) => version.start === start || version.commit < start),
            });
            on.prewrite(state, message, ctx);
            updateRow(state, key, { versions });
          },
        },
      }),
      report: { description: "TiDB, tested by Jepsen in 2019", url: "https://jepsen.io/analyses/tidb-2.1.7" },
      shows: scene(
        { nodes: 3, shown: [110, 260] },
        transact(20, "c1", [0, 1], [0, 1]),
        transact(120, "c2", [0, 1], [0, 1]),
        transact(124, "c3", [0, 1], [0, 1]),
      ),
      card: {
        property: "snapshot-isolated",
        title: "No write conflict check",
        impact: "Two people change the same rows. Both transactions commit, but one update is lost.",
        description: "B and C have both read A. B commits, and C overwrites it without ever seeing it.",
      },
    },
    {
      id: "start-by-the-coordinator",
      description: "A snapshot uses the last timestamp that the coordinator happens to know.",
      seen: "A common optimization that saves a round trip to the timestamp oracle.",
      overrides: ({ on, replies }) => ({
        on: {
          transact(state, message, ctx) {
            const { begun } = state;
            on.transact(state, message, ctx);
            const time = Math.max(0, ...[...state.rows.values()].map(({ versions }) => versions.at(-1)?.commit ?? 0));
            if (state.begun === begun || time === 0) return;
            const response = { src: ctx.self, dest: ctx.self, body: { type: "timestamp_ok", time } } as const;
            replies["started"]!(state, response, state.begun, ctx);
          },
        },
      }),
    },
    {
      id: "secondary-first",
      description:
        "A secondary key is committed before the primary, so if the primary is rolled back, the transaction is half applied.",
      seen: "Peng and Dabek (2010), section 2.2: the reason one lock is the primary",
      overrides: ({ replies }) => ({
        replies: {
          timed(state, response, id, ctx) {
            const transaction = state.transactions.get(id);
            if (transaction?.phase === "time") {
              const { request } = transaction;
              const body = { ...request.body, writes: request.body.writes.toReversed() };
              state.transactions.set(id, { ...transaction, request: { ...request, body } });
            }
            replies["timed"]!(state, response, id, ctx);
          },
        },
      }),
      shows: scene(
        { nodes: 3, shown: [92, 430] },
        ...twoWrites,
        transact(330, "c2", [0, 1], [2]),
        slow([141, 144], "n2 > n3", 20),
        crash([145, 180], "n2"),
      ),
      card: {
        property: "all-or-nothing",
        title: "Commit a secondary first",
        impact: "A transaction is rolled back, but half of it stays.",
        description:
          "The secondary row commits first, and server 2 crashes before committing the primary. B is rolled back there but survives in the other row.",
      },
    },
    {
      id: "reads-past-locks",
      description:
        "A read doesn't wait for a lock older than its snapshot, so it misses the value that's then committed.",
      seen: "Peng and Dabek (2010), figure 6, line 10: a read checks for locks first",
      overrides: ({ on }) => ({
        on: {
          get(state, message, ctx) {
            const lock = state.rows.get(message.body.key)?.lock ?? null;
            updateRow(state, message.body.key, { lock: null });
            on.get(state, message, ctx);
            updateRow(state, message.body.key, { lock });
          },
        },
      }),
      shows: scene({ nodes: 3, shown: [92, 220] }, ...twoWrites, {
        ...transact(134, "c2", [0, 1], [2]),
        node: 1,
      }),
      card: {
        property: "snapshot-isolated",
        title: "Reads ignore locks",
        impact: "You read half of a transaction: one row is new, and the other is old.",
        description:
          "B is committed, but one of its rows is still locked. C doesn't wait for the lock, so it reads the old A there.",
      },
    },
    {
      id: "locks-just-expire",
      description: "An expired lock is removed without checking the primary to see whether the transaction committed.",
      seen: "A common bug: assuming that an abandoned lock can be ignored.",
      overrides: ({ on }) => ({
        on: {
          get(state, message, ctx) {
            dropExpired(state, message.body.key, ctx);
            on.get(state, message, ctx);
          },
          prewrite(state, message, ctx) {
            dropExpired(state, message.body.key, ctx);
            on.prewrite(state, message, ctx);
          },
        },
      }),
      report: { description: "TiDB, issue 43540", url: "https://github.com/pingcap/tidb/issues/43540" },
      shows: scene(
        { nodes: 3, shown: [92, 400] },
        ...twoWrites,
        transact(300, "c2", [0, 1], [2]),
        cutOneWay([141.5, 310], "n2 > n3"),
      ),
      card: {
        property: "all-or-nothing",
        title: "Delete expired locks",
        impact: "Your transaction committed, but half of it is gone.",
        description:
          "B is committed, but server 3 doesn't know that yet. A reader finds the expired lock there and deletes it, along with half of B.",
      },
    },
    {
      id: "rollback-leaves-no-mark",
      description: "A rollback leaves no record, so a late prewrite brings half of the transaction back.",
      seen: "A common omission; TiKV keeps rollback records for that reason.",
      overrides: ({ on, replies }) => {
        const clearRollbacks = (state: SnapshotState): void => {
          for (const key of state.rows.keys()) updateRow(state, key, { rolledBack: [] });
        };
        return {
          on: {
            rollback(state, message, ctx) {
              on.rollback(state, message, ctx);
              clearRollbacks(state);
            },
            resolve(state, message, ctx) {
              on.resolve(state, message, ctx);
              clearRollbacks(state);
            },
          },
          replies: {
            resolved(state, response, id, ctx) {
              replies["resolved"]!(state, response, id, ctx);
              clearRollbacks(state);
            },
          },
        };
      },
      // Another transaction rolls it back and its client sees the abort, but a delayed duplicate prewrite revives it.
      shows: scene(
        { nodes: 3, seed: 340, calm: true, shown: [0, 600] },
        call(5, "c1 transact n2"),
        call(166, "c2 transact n3"),
        copied([5, 60], "n2 > n3", 169),
        slow([24, 159], "n3 > n2", 159),
      ),
    },
    {
      id: "rollback-takes-any-lock",
      description:
        "A rollback removes any lock on the key, even another transaction's, so that transaction's write is lost.",
      seen: "NoKV, issue 40, “Percolator rollback can delete lock from a different transaction”",
      overrides: ({ on }) => ({
        on: {
          rollback(state, message, ctx) {
            on.rollback(state, message, ctx);
            updateRow(state, message.body.key, { lock: null });
          },
        },
      }),
    },
    {
      id: "any-timestamp-will-do",
      description:
        "A duplicate reply to the start timestamp request is used as the commit timestamp, which then precedes the locks.",
      seen: "The first version of this implementation, where a fuzzing campaign found it at seed 114.",
      overrides: ({ replies }) => ({ replies: { started: replies["step"]!, timed: replies["step"]! } }),
    },
    {
      id: "oracle-not-durable",
      description: "After a crash, the oracle reissues old timestamps.",
      seen: "Peng and Dabek (2010), section 2.3: the oracle writes timestamps to stable storage before issuing them",
      overrides: () => ({ durable: ["rows", "seen"] }),
    },
  ];

export const snapshotIsolationSystem = withBugs(correctSystem, snapshotIsolationBugs);
