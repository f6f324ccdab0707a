import type { KeyedRandom } from "@fieldbook/kernel";
import type { FailingScene } from "../verdict.ts";

/** A requirement that a run didn't meet. */
export interface Failure {
  /** What the clients saw. It completes "Not yet: …". */
  readonly message: string;
  /** The decision that led to it, worked out from the run and never from which test case it is. */
  readonly cause: string;
  /** An error whose stack points at the line to blame. */
  readonly location?: Error | undefined;
  readonly scene: FailingScene;
}

export interface Outcome {
  /** The value of the model's `cost`. */
  readonly cost: number;
  /** Everything that the code decided, as numbers, so that two runs can be compared. */
  readonly decisions: readonly number[];
  /** Something to count over time in the CLI's chart, and when it happened, in ms. */
  readonly tally: { readonly label: string; readonly times: readonly number[] };
  readonly failure: Failure | undefined;
}

/** A small simulation around the reader's code. Every handler's first argument is the reader's own state. */
export interface Model<Code, Scenario> {
  readonly leavesOut: string;
  /** Each title names a bug. The first case that fails is the one that the reader sees. */
  readonly testCases: readonly { readonly title: string; readonly scenario: Scenario }[];
  /** The measure that correct solutions differ in. Lower is better. */
  readonly cost: { readonly label: string; readonly unit: string };
  /** The handbook's solution. */
  readonly reference: Code;
  generate(random: KeyedRandom): Scenario;
  run(code: Code, scenario: Scenario, random: KeyedRandom): Outcome;
}
