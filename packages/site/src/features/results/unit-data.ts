import type { QuestionGrading } from "@fieldbook/content/browser";

export interface UnitGuess {
  readonly id: string;
  readonly url: string;
  readonly label: string;
  readonly unit: string;
  readonly answer: number;
}

/** The data embedded in the page that ends a unit. */
export interface UnitData {
  /** See `Step` for the flags. */
  readonly steps: readonly {
    readonly key: string;
    readonly isOptional?: boolean | undefined;
    readonly isNew?: boolean | undefined;
  }[];
  readonly guesses: readonly UnitGuess[];
  readonly questions: readonly (QuestionGrading & { readonly url: string })[];
}

/** Whether the reader did a unit's required steps, or else everything that it had before it gained its new ones. */
export function isFinished(steps: UnitData["steps"], isDone: (key: string) => boolean): boolean {
  const required = steps.filter(({ isOptional }) => isOptional !== true);
  const older = steps.filter(({ isNew }) => isNew !== true);
  return [required, older].some((list) => list.length > 0 && list.every(({ key }) => isDone(key)));
}
