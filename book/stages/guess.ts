import type { AnyValues } from "@fieldbook/lab";
import type { Slider } from "@fieldbook/lab/internal";

/** A question about the threshold at which a claim's outcome flips. A chapter asks it with `::guess`. */
export interface Guess {
  /** The claim whose experiment and parameters it starts from. */
  readonly claim: string;
  /** Overrides the claim's parameters. */
  readonly parameters?: AnyValues;
  readonly question: string;
  readonly slider: Slider;
  /** A metric, whose mean is measured, or a property, for the percentage of runs in which it holds. */
  readonly measures: string;
  /** The bars' caption, with the unit. */
  readonly caption: string;
  /** The measurements that count as a good outcome. The answer is the last slider value that has one. */
  readonly target: { readonly atLeast: number } | { readonly atMost: number };
  /** The number of seeds per slider value. */
  readonly runs: number;
  /** One measurement per slider value, to three significant digits. `guesses.nightly.test.ts` checks them. */
  readonly sweep: readonly number[];
  /** The answer and its reason, with `{}` for the value. */
  readonly answer: string;
  /** The step that plays the reader's guess before the answer appears. Its text has to hold for any value. */
  readonly step?: string;
}

export const listValues = ({ from, to, step }: Slider): number[] =>
  Array.from({ length: Math.round((to - from) / step) + 1 }, (_, index) => from + index * step);

export const meetsTarget = ({ target }: Guess, measured: number): boolean =>
  "atLeast" in target ? measured >= target.atLeast : measured <= target.atMost;

/** Returns the slider value that meets the target and is next to one that doesn't. */
export function findAnswer(guess: Guess): number {
  const outcomes = guess.sweep.map((measured) => meetsTarget(guess, measured));
  return listValues(guess.slider)[outcomes[0] === true ? outcomes.lastIndexOf(true) : outcomes.indexOf(true)]!;
}
