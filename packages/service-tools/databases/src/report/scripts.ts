import type { AnomalyName, IsolationLevel } from "@fieldbook/check";

/**
 * An interleaving that tries to produce one anomaly. Each step is a transaction number, an action, and usually a key,
 * so `2wx` means "T2 writes x." The actions are read, write, insert, search, touch (update an unrelated column of one
 * row, or of every search match), commit, and abort.
 */
export interface Script {
  readonly name: string;
  /** Adya's name, or Hermitage's. */
  readonly formalName?: string;
  readonly summary: string;
  readonly steps: string;
  /** The control's steps, if `steps` can't produce the anomaly without transactions. */
  readonly controlSteps?: string;
  /** A level that this interleaving can only violate through this anomaly. Default: serializable. */
  readonly level?: IsolationLevel;
  /** The script that this one is a special case of. */
  readonly variantOf?: string;
  /** The checker's name for the same anomaly in the random workload. */
  readonly anomaly?: AnomalyName;
}

export const scripts: readonly Script[] = [
  {
    name: "dirty write",
    formalName: "G0",
    summary: "Two transactions' writes are mixed together.",
    steps: "1wx 2wx 2wy 1wy 1c 2c 3rx 3ry 3c",
    anomaly: "G0",
  },
  {
    name: "aborted read",
    formalName: "G1a",
    summary: "A transaction reads a write that's later rolled back.",
    steps: "1wx 2rx 1a 2c",
    level: "read-committed",
    anomaly: "G1a",
  },
  {
    name: "intermediate read",
    formalName: "G1b",
    summary: "A transaction reads a value that its writer overwrites before committing.",
    steps: "1wx 2rx 1wx 1c 2c",
    level: "read-committed",
    anomaly: "G1b",
  },
  {
    name: "circular information flow",
    formalName: "G1c",
    summary: "Two transactions each read the other's write.",
    steps: "1wx 2wy 1ry 2rx 1c 2c",
    level: "read-committed",
    anomaly: "G1c",
  },
  {
    name: "observed transaction vanishes",
    formalName: "OTV",
    summary: "A reader sees one of a transaction's writes, then misses another.",
    steps: "1wx 1wy 2wx 1c 3rx 3ry 3c 2wy 2c",
  },
  {
    name: "non-repeatable read",
    formalName: "P2",
    summary: "Reading the same row twice gives different values.",
    steps: "1rx 2wx 2c 1rx 1c",
  },
  {
    name: "phantom",
    formalName: "PMP",
    summary: "Running the same query twice finds different rows.",
    steps: "1s 2ig 2c 1s 1c",
  },
  {
    name: "phantom after a write",
    formalName: "PMP",
    summary: "A new row appears once the transaction updates the matching rows.",
    steps: "1s 2ig 2c 1t 1s 1c",
    variantOf: "phantom",
  },
  {
    name: "lost update",
    formalName: "P4",
    summary: "Two transactions read and then write the same row, and one overwrites the other.",
    steps: "1rx 2rx 1wx 2wx 1c 2c",
    anomaly: "lost-update",
  },
  {
    name: "read skew",
    formalName: "G-single",
    summary: "A transaction sees one row before another's commit, and a second row after it.",
    steps: "1rx 2wx 2wy 2c 1ry 1c",
  },
  {
    name: "read skew after a write",
    formalName: "G-single",
    summary: "Read skew on a row that the transaction has updated.",
    steps: "1rx 2wx 2wy 2c 1ty 1ry 1c",
    variantOf: "read skew",
  },
  {
    name: "non-monotonic view",
    summary: "A reader sees one write of a committed transaction, then misses another.",
    steps: "1rz 2wx 2wy 2c 1ty 1ry 1rx 1c",
    // Only an old snapshot can miss a write that has already committed, so the control delays that write instead.
    controlSteps: "1rz 2wy 1ty 1ry 1rx 2wx 2c 1c",
  },
  {
    name: "write skew",
    formalName: "G2-item",
    summary: "Two transactions each change the row that the other one read.",
    steps: "1ry 2rx 1wx 2wy 1c 2c",
    anomaly: "G2-item",
  },
  {
    name: "predicate write skew",
    formalName: "G2",
    summary: "Two transactions each find no matching row, and both insert one.",
    steps: "1s 2s 1ig 2ih 1c 2c",
    variantOf: "write skew",
  },
];
