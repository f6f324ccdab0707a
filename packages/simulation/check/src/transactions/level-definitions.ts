import type { AnomalyName, AnomalyOrder } from "./anomaly-name.ts";

/** Kinds of cycles: only `ww`, only `ww` and `wr`, at most one `rw`, no adjacent `rw`, or any. */
export type CycleKind = "G0" | "G1c" | "single" | "nonadjacent" | "any";

export interface Level {
  readonly title: string;
  /** The weaker levels that it directly implies. */
  readonly implies: readonly string[];
  readonly forbids?: readonly AnomalyName[];
  /** The cycles that it forbids. */
  readonly cycles?: readonly [kind: CycleKind, order: AnomalyOrder];
}

const invalidReadAnomalies = [
  "G1a",
  "G1b",
  "incompatible-order",
  "dirty-update",
  "future-read",
  "garbage-read",
] as const;
const internalAnomalies = ["internal", "lost-update"] as const;

/**
 * Isolation levels by their Jepsen names, strongest first. A level without `cycles` is decided by the hierarchy or by a
 * commit-order search.
 *
 * @see A. Adya, "Weak Consistency", 1999, and the map at jepsen.io/consistency
 */
const definitions = {
  "strict-serializable": {
    title: "strict serializable",
    implies: ["strong-session-serializable", "strong-snapshot-isolation"],
    cycles: ["any", "real-time"],
  },
  "strong-session-serializable": {
    title: "strong session serializable",
    implies: ["serializable", "strong-session-snapshot-isolation"],
    cycles: ["any", "process"],
  },
  "strong-snapshot-isolation": {
    title: "strong snapshot isolation",
    implies: ["strong-session-snapshot-isolation", "strong-read-committed"],
    cycles: ["nonadjacent", "real-time"],
  },
  "strong-session-snapshot-isolation": {
    title: "strong session snapshot isolation",
    implies: ["snapshot-isolation", "strong-session-read-committed"],
    cycles: ["nonadjacent", "process"],
  },
  serializable: {
    title: "serializable",
    implies: ["repeatable-read", "snapshot-isolation", "update-serializable"],
    cycles: ["any", "data"],
  },
  "repeatable-read": {
    title: "repeatable read",
    implies: ["cursor-stability", "monotonic-atomic-view"],
    forbids: internalAnomalies,
    cycles: ["any", "data"],
  },
  "update-serializable": { title: "update serializable", implies: ["forward-consistent-view"] },
  "snapshot-isolation": {
    title: "snapshot isolation",
    implies: ["forward-consistent-view", "monotonic-snapshot-read", "parallel-snapshot-isolation", "prefix"],
    forbids: internalAnomalies,
    cycles: ["nonadjacent", "data"],
  },
  "forward-consistent-view": { title: "forward consistent view", implies: ["consistent-view"] },
  "consistent-view": {
    title: "consistent view",
    implies: ["cursor-stability", "monotonic-view"],
    cycles: ["single", "data"],
  },
  "parallel-snapshot-isolation": {
    title: "parallel snapshot isolation",
    implies: ["causal-cerone", "update-atomic"],
  },
  prefix: { title: "prefix consistency", implies: ["causal-cerone"] },
  "update-atomic": { title: "update atomic", implies: ["read-atomic"], forbids: ["lost-update"] },
  "causal-cerone": { title: "transactional causal consistency", implies: ["read-atomic"] },
  "read-atomic": { title: "read atomic", implies: ["monotonic-atomic-view"], forbids: ["internal"] },
  "cursor-stability": { title: "cursor stability", implies: ["read-committed"], forbids: ["lost-update"] },
  "monotonic-view": { title: "monotonic view", implies: ["read-committed"] },
  "monotonic-snapshot-read": { title: "monotonic snapshot read", implies: ["read-committed"] },
  "monotonic-atomic-view": { title: "monotonic atomic view", implies: ["read-committed"] },
  "strong-read-committed": {
    title: "strong read committed",
    implies: ["strong-session-read-committed", "strong-read-uncommitted"],
    cycles: ["G1c", "real-time"],
  },
  "strong-session-read-committed": {
    title: "strong session read committed",
    implies: ["read-committed", "strong-session-read-uncommitted"],
    cycles: ["G1c", "process"],
  },
  "read-committed": {
    title: "read committed",
    implies: ["read-uncommitted"],
    forbids: invalidReadAnomalies,
    cycles: ["G1c", "data"],
  },
  "strong-read-uncommitted": {
    title: "strong read uncommitted",
    implies: ["strong-session-read-uncommitted"],
    cycles: ["G0", "real-time"],
  },
  "strong-session-read-uncommitted": {
    title: "strong session read uncommitted",
    implies: ["read-uncommitted"],
    cycles: ["G0", "process"],
  },
  "read-uncommitted": {
    title: "read uncommitted",
    implies: [],
    forbids: ["duplicate-elements"],
    cycles: ["G0", "data"],
  },
} as const satisfies Readonly<Record<string, Level>>;

export type IsolationLevel = keyof typeof definitions;

export const isolationLevels = Object.keys(definitions) as readonly IsolationLevel[];

export const levels: Readonly<Record<IsolationLevel, Level>> = definitions;
