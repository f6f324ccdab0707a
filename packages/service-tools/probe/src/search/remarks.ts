import { NoVerdict } from "../backend.ts";

/** Everything besides findings that one piece of work adds to the report. */
export interface Remarks {
  /** The reasons that the request has no verdict. */
  readonly unknown: string[];
  /** Each optional part that had no verdict, with the reason. */
  readonly skipped: string[];
}

export const createRemarks = (): Remarks => ({ unknown: [], skipped: [] });

/** A write that a case made but couldn't check. Unlike a case that doesn't apply, it's never skipped. */
export class UncomparedWrite extends NoVerdict {}

/** Returns an error handler that records a missing verdict. Any other error is thrown again. */
export function record(remarks: Remarks, prefix: string, isOptional = false): (error: unknown) => undefined {
  return (error) => {
    if (!(error instanceof NoVerdict)) throw error;
    if (isOptional && !(error instanceof UncomparedWrite)) remarks.skipped.push(prefix + error.message.split("\n")[0]);
    else remarks.unknown.push(prefix + error.message);
    return undefined;
  };
}
