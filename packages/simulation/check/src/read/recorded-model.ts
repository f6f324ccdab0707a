import type { Value } from "../history.ts";
import type { Call, Evidence, InputForm } from "../model.ts";

/**
 * The information needed to read a history for a model. Every `SequentialModel` qualifies. If `operations` is absent,
 * each operation's `input` is its invocation's value and its `output` is its completion's value.
 */
export interface RecordedModel {
  readonly initial: unknown;
  readonly name?: string;
  readonly operations?: Readonly<Record<string, InputForm>>;
  readonly keyed?: boolean;
  /** True if reads return collections, so that a two-element list isn't mistaken for [key value]. */
  readonly readsCollection?: true;
  /** Batch operations, each with the operation that it expands to, such as `drain` to `dequeue`. */
  readonly severalAtOnce?: Readonly<Record<string, string>>;
  /** Fields beyond the standard ones that the model needs. They end up in `Operation.extra`. */
  readonly extraFields?: readonly string[];
  /** Whether the model needs the values of `fail` and `info` events. They end up in `Operation.partialOutput`. */
  readonly readsPartialOutput?: true;
  readonly evidence?: Evidence;
  partition?(call: Call): Value;
  inputProblem?(f: string, input: Value): string | undefined;
}

/** Checks whether a model's operations are transactions. */
export const isTransactional = ({ operations }: RecordedModel): boolean => operations?.["txn"] === "steps";
