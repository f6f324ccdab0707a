import { UserError } from "./user-error.ts";

/** A location in an input file. */
export interface FileLocation {
  /** The path as the user would write it, such as `slo/checkout.yaml`. */
  readonly path: string;
  /** The line number, starting at 1. */
  readonly line: number;
  /** The record number, starting at 1, for files that have many records on one line. */
  readonly record?: number;
}

/**
 * An error in an input file. The message is one line: `path:line: problem hint`.
 *
 * @example
 * throw new FileError({ path: "slo.yaml", line: 7 }, "The target is 100%.", "Choose a lower target, such as 99.9.");
 */
export class FileError extends UserError {
  override readonly name: string = "FileError";
  readonly path: string;
  readonly line: number;
  /** A full sentence that says what's wrong. */
  readonly problem: string;
  /** A full sentence that says how to fix it. */
  readonly hint: string;

  constructor(location: FileLocation, problem: string, hint: string) {
    super(`${location.path}:${location.line}: ${problem} ${hint}`);
    this.path = location.path;
    this.line = location.line;
    this.problem = problem;
    this.hint = hint;
  }
}
