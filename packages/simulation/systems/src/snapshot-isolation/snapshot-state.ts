import type { Body, Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

export interface SnapshotConfig {
  /** The lock TTL, measured on the primary shard's monotonic clock. */
  readonly lockFor: Microseconds;
  /** The retry interval and the transaction timeout. */
  readonly retry: Microseconds;
  readonly deadline: Microseconds;
}

export interface Version {
  readonly start: number;
  readonly commit: number;
  readonly value: number;
}

export interface Lock {
  readonly start: number;
  readonly primary: number;
  readonly value: number;
  readonly until: Microseconds;
}

export interface Row {
  /** Committed, oldest first. */
  readonly versions: readonly Version[];
  readonly lock: Lock | null;
  /** The start timestamps of transactions rolled back here. */
  readonly rolledBack: readonly number[];
}

export type SnapshotRequest =
  | (Body & {
      readonly type: "transact";
      readonly reads: readonly number[];
      readonly writes: readonly number[];
      readonly value: number;
    })
  | (Body & { readonly type: "timestamp" })
  | (Body & { readonly type: "get"; readonly key: number; readonly start: number })
  | (Body & {
      readonly type: "prewrite";
      readonly key: number;
      readonly value: number;
      readonly start: number;
      readonly primary: number;
    })
  | (Body & { readonly type: "commit"; readonly key: number; readonly start: number; readonly commit: number })
  | (Body & { readonly type: "resolve"; readonly key: number; readonly start: number })
  | (Body & { readonly type: "rollback"; readonly key: number; readonly start: number });

export type SnapshotReply =
  | (Body & {
      readonly type: "transact_ok";
      readonly start: number;
      readonly commit: number;
      readonly values: readonly number[];
    })
  | (Body & { readonly type: "timestamp_ok"; readonly time: number })
  | (Body & { readonly type: "get_ok"; readonly key: number; readonly value: number })
  | (Body & { readonly type: "locked"; readonly key: number; readonly primary: number; readonly start: number })
  | (Body & { readonly type: "prewrite_ok"; readonly key: number })
  | (Body & { readonly type: "conflict"; readonly key: number })
  | (Body & { readonly type: "commit_ok"; readonly key: number })
  | (Body & { readonly type: "gone"; readonly key: number })
  | (Body & { readonly type: "resolved"; readonly commit: number | null })
  | (Body & { readonly type: "pending" });

export interface SnapshotState {
  readonly config: SnapshotConfig;
  /** Oracle state: the last timestamp issued. Durable. */
  clock: number;
  /** Shard state, stored as one durable record. */
  readonly rows: Map<number, Row>;
  /** Each client's last request number. It's durable, so duplicates aren't executed. */
  readonly seen: Map<string, number>;
  /** The transactions this node coordinates, by local ID. */
  readonly transactions: Map<number, Transaction>;
  begun: number;
  /** Pending queries about another transaction's lock, by number, with the key and the lock's start timestamp. */
  readonly asked: Map<number, { readonly key: number; readonly start: number }>;
}

export type Ctx = Context<SnapshotRequest, SnapshotReply>;

export type TransactMessage = Message<Extract<SnapshotRequest, { type: "transact" }>>;

/** A transaction that this node coordinates, with its results so far and outstanding requests. */
export interface Transaction {
  readonly request: TransactMessage;
  readonly until: Microseconds;
  phase: "start" | "read" | "prewrite" | "time" | "commit" | "rest";
  start: number;
  commit: number;
  readonly values: Map<number, number>;
  /** Keys that still have to be prewritten or committed. */
  waiting: number[];
}

export const oracle = "n1";

/** Keys are assigned to shards round robin. */
export const getShard = (key: number, nodes: readonly string[]): string => nodes[1 + (key % (nodes.length - 1))]!;
