/** An operation's input or output: plain, immutable data. `null` means "no value." */
export type Value = null | boolean | number | string | readonly Value[];

/**
 * One call by one client.
 *
 * `called` and `returned` are positions in the event order, either indexes or timestamps. If a return and a call have
 * the same position, the two operations overlap.
 */
export interface Operation {
  /** The client. A process runs one operation at a time, and normally isn't reused after an open one. */
  readonly process: number;
  /** The operation's name in the model, such as "read", "write", "cas", "get", "put", or "append". */
  readonly f: string;
  /** The key, for models that are partitioned by key. */
  readonly key?: Value;
  /** The argument: the value to write, [expected, new] for a compare-and-set, or null for a read. */
  readonly input: Value;
  /** The result. Undefined if it's unknown, as for a read that timed out. */
  readonly output: Value | undefined;
  readonly called: number;
  /** Infinity for an open operation, which may take effect at any later time or never. */
  readonly returned: number;
  /** `fail` means it definitely had no effect. `open` (Jepsen's `info`) means its outcome is unknown. */
  readonly outcome: "ok" | "fail" | "open";
  /** The value that a failed or open operation reported anyway. Only read for models with `readsPartialOutput`. */
  readonly partialOutput?: Value;
  /** The recorded fields that the model lists in `extraFields`. */
  readonly extra?: Readonly<Record<string, Value>>;
}

/** The operations that clients observed, sorted by `called`. */
export type History = readonly Operation[];
