/** Which clients a store can keep serving during a network partition without breaking its guarantee. */
export type Availability = "unavailable" | "sticky available" | "totally available";

/** The label below each model's name, and the legend text for its color. */
export const availabilityLabels: Readonly<
  Record<Availability, { readonly mark: string; readonly description: string }>
> = {
  unavailable: {
    mark: "no",
    description: "During a partition, no store can guarantee this and still serve every client.",
  },
  "sticky available": {
    mark: "sticky",
    description: "During a partition, a store can guarantee this and serve every client that sticks to one replica.",
  },
  "totally available": {
    mark: "yes",
    description: "During a partition, a store can guarantee this and still serve every client.",
  },
};

export interface ConsistencyModel {
  readonly name: string;
  /** The guarantee as a noun phrase, if the name isn't one. */
  readonly guarantee?: string;
  /** A one-sentence definition. */
  readonly description: string;
  readonly availability: Availability;
  /** Whether the model covers transactions or single reads and writes. */
  readonly scope: "transactions" | "single";
  /** The position on the map: the center of its box, and its row from the top. */
  readonly x: number;
  readonly row: number;
}

/** The models from strongest to weakest, starting with those for single reads and writes. */
export const models = {
  linearizable: {
    name: "linearizable",
    guarantee: "linearizable reads and writes",
    description:
      "Each read and each write appears to take effect at a single instant between its request and its response.",
    availability: "unavailable",
    scope: "single",
    x: 450,
    row: 1,
  },
  sequential: {
    name: "sequential",
    guarantee: "sequential consistency",
    description: "Everyone sees all changes in the same order, but some people see them later.",
    availability: "unavailable",
    scope: "single",
    x: 450,
    row: 2,
  },
  causal: {
    name: "causal",
    guarantee: "causal consistency",
    description: "Nobody sees an effect before its cause. Concurrent writes may be seen in either order.",
    availability: "sticky available",
    scope: "single",
    x: 450,
    row: 3,
  },
  "one-writers-order": {
    name: "PRAM",
    description:
      "Everyone sees each writer’s changes in the order they were made. Also called FIFO consistency. It combines the next three.",
    availability: "sticky available",
    scope: "single",
    x: 352,
    row: 4,
  },
  "read-your-writes": {
    name: "read your writes",
    description: "Your reads reflect your earlier writes.",
    availability: "sticky available",
    scope: "single",
    x: 83,
    row: 5,
  },
  "monotonic-reads": {
    name: "monotonic reads",
    description: "Once you’ve seen a write, later reads include it too.",
    availability: "totally available",
    scope: "single",
    x: 225,
    row: 5,
  },
  "monotonic-writes": {
    name: "monotonic writes",
    description: "Your writes take effect in the order you made them.",
    availability: "totally available",
    scope: "single",
    x: 367,
    row: 5,
  },
  "writes-follow-reads": {
    name: "writes follow reads",
    description: "Your reply arrives after the message it replies to.",
    availability: "totally available",
    scope: "single",
    x: 509,
    row: 5,
  },
  eventual: {
    name: "eventual",
    guarantee: "eventual consistency",
    description:
      "When writes stop, all replicas eventually agree. Until then, a read may return anything that was ever written.",
    availability: "totally available",
    scope: "single",
    x: 296,
    row: 6,
  },
  "strict-serializable": {
    name: "strict serializable",
    guarantee: "strictly serializable transactions",
    description: "Transactions appear to run one at a time, each between its request and its response.",
    availability: "unavailable",
    scope: "transactions",
    x: 296,
    row: 0,
  },
  serializable: {
    name: "serializable",
    guarantee: "serializable transactions",
    description: "Transactions appear to run one at a time, in some order.",
    availability: "unavailable",
    scope: "transactions",
    x: 154,
    row: 1,
  },
  "snapshot-isolation": {
    name: "snapshot isolation",
    description:
      "A transaction reads a snapshot taken when it started. If two concurrent transactions write the same row, one aborts.",
    availability: "unavailable",
    scope: "transactions",
    x: 83,
    row: 2,
  },
  "repeatable-read": {
    name: "repeatable read",
    description: "Rows that a transaction has read don’t change until it ends. New rows may appear.",
    availability: "unavailable",
    scope: "transactions",
    x: 225,
    row: 2,
  },
  "read-committed": {
    name: "read committed",
    description: "Nobody sees uncommitted data.",
    availability: "totally available",
    scope: "transactions",
    x: 154,
    row: 3,
  },
  "read-uncommitted": {
    name: "read uncommitted",
    description: "Transactions don’t overwrite each other’s uncommitted writes, but reads may see them.",
    availability: "totally available",
    scope: "transactions",
    x: 154,
    row: 4,
  },
} as const satisfies Readonly<Record<string, ConsistencyModel>>;

export type ModelId = keyof typeof models;

/** Guarantees that are components of a stronger one. These edges don't need an example history. */
export const components: readonly (readonly [whole: ModelId, part: ModelId])[] = [
  ["one-writers-order", "read-your-writes"],
  ["one-writers-order", "monotonic-reads"],
  ["one-writers-order", "monotonic-writes"],
  ["causal", "writes-follow-reads"],
];
