import type { History, Operation, Value } from "./history.ts";
import type { ValueKey } from "./value.ts";
import type { Contradiction } from "./verdict.ts";

/**
 * The parts of an operation that a model sees. Operations with the same four fields are interchangeable. The checker
 * deals with processes and timing.
 */
export type Call = Pick<Operation, "f" | "key" | "input" | "output">;

/** The value that `step` returns if the model doesn't allow this result in this state. */
export const illegal: unique symbol = Symbol.for("fieldbook.illegal");

/**
 * A sequential specification: how the system behaves when operations run one at a time.
 *
 * States are immutable, and `step` is a pure function that returns a new state. Failed operations never reach the
 * model.
 *
 * @example
 * const tickets: SequentialModel<number> = {
 *   initial: 0,
 *   step: (last, { output }) => (output === undefined || output === last + 1 ? last + 1 : illegal),
 *   stateKey: (last) => last,
 * };
 */
export interface SequentialModel<State> {
  readonly initial: State;
  /** Returns the state after the call, or `illegal`. If the output is undefined, allow any result. */
  step(state: State, call: Call): State | typeof illegal;
  /** Returns a key that's equal for two states exactly when the states are equal. */
  stateKey(state: State): ValueKey;
  /** Checks whether the call leaves every state unchanged. Implementing this speeds up the search a lot. */
  readOnly?(call: Call): boolean;
  /** Returns the independent partition that the call belongs to, such as its key. Each partition has its own state. */
  partition?(call: Call): Value;
  /** Describes how results depend on effects. It speeds up the search and gives smaller, clearer contradictions. */
  readonly evidence?: Evidence;
  /**
   * Checks whether accumulating effects, such as appends, could turn this state into one where the result is legal. If
   * in doubt, return true. Only needed for a model that has both `evidence` and such effects.
   */
  mayGrowInto?(state: State, call: Call): boolean;
  /**
   * Specializes the model for one history. The result may reject steps that lead to a dead end, so that the search
   * backtracks sooner.
   */
  refine?(history: History, indexes: readonly number[]): SequentialModel<State>;
  /** Returns a narrower model that gives the same verdict on this history but can check it faster. */
  suitedTo?(history: History): SequentialModel<State>;
  /** Ranks operations for the search, lowest first. Default: the return time. */
  preference?(operation: Operation): number;
  /**
   * Looks for a violation in roughly linear time, for cases where the search might be too slow. Any contradiction it
   * returns must be real, but it may miss some.
   *
   * @param indexes The operations in one partition.
   */
  refute?(history: History, indexes: readonly number[], ordering: RefutedOrder): Contradiction | undefined;
  /**
   * Guesses a legal order in roughly linear time, for cases where the search might be too slow. The guess is verified
   * before it's used.
   *
   * @param indexes The operations in one partition.
   */
  guessOrder?(history: History, indexes: readonly number[]): readonly number[] | undefined;
}

/** The constraints that an order must respect: real time, or only process order. */
export type RefutedOrder = "real-time" | "process";

/** Describes how results depend on effects. */
export interface Evidence {
  /** The initial value. */
  readonly initially: Value;
  /** Checks whether the result of `observer` may depend on the effect of `cause`. If in doubt, return true. */
  restsOn(observer: Call, cause: Call): boolean;
  /** Checks whether the call replaces the entire state. If in doubt, return false. */
  overwrites(call: Call): boolean;
  /** Returns the value that the call observed, or undefined if it observed none. */
  observes(call: Call): Value | undefined;
  /** Returns the value after the call, or undefined if that depends on the previous value. */
  leaves(call: Call): Value | undefined;
  /** Checks whether the result shows that the effect of `cause` is missing. If in doubt, return false. */
  lacks?(observer: Call, cause: Call): boolean;
}

/**
 * The kind of input that an operation takes: none, any value, a string, a pair [expected, new], or transaction steps. A
 * "question" takes a value and also returns one.
 */
export type InputForm = "nothing" | "value" | "text" | "pair" | "steps" | "question";

/** A model that users can select by name. */
export interface NamedModel<State> extends SequentialModel<State> {
  readonly name: string;
  readonly title: string;
  /** A description in one or two sentences. */
  readonly describe: string;
  /** The supported operations, with each one's kind of input. */
  readonly operations: Readonly<Record<string, InputForm>>;
  /** Whether every operation needs a key. */
  readonly keyed: boolean;
  /** Whether a read returns a collection of elements. */
  readonly readsCollection?: true;
  /** Batch operations, each with the operation that it expands to, such as `drain` to `dequeue`. */
  readonly severalAtOnce?: Readonly<Record<string, string>>;
  /** Returns the model with a different initial state. If this is absent, the value is used as the state. */
  startingWith?(initial: Value): NamedModel<State>;
  /** Describes the problem with a call's input, or returns undefined if it's valid. */
  inputProblem?(f: string, input: Value): string | undefined;
}
