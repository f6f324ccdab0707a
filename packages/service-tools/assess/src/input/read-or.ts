import { FileError } from "@fieldbook/kernel";

/** Called for each problem in a file that's otherwise still used. */
export type OnProblem = (problem: FileError) => void;

/** Runs `read`. On a `FileError`, calls `onProblem` and returns `fallback`, or rethrows if there's no `onProblem`. */
export function readOr<Value>(onProblem: OnProblem | undefined, fallback: Value, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    if (onProblem === undefined || !(error instanceof FileError)) throw error;
    onProblem(error);
    return fallback;
  }
}
