import type { Microseconds } from "@fieldbook/kernel";
import type { Failure } from "../graph-run.ts";
import { failures } from "../graph-run.ts";
import type { Call } from "../records.ts";

/** A failed attempt, as its client sees it. */
export interface FailedAttempt {
  /** The call's path in the graph, such as "sources.users.calls". */
  readonly path: string;
  /** Starts at 1. */
  readonly attempt: number;
  readonly failure: Failure;
  readonly now: Microseconds;
  /** When the first attempt was scheduled. */
  readonly dueAt: Microseconds;
  /** A random number in [0, 1), determined by the seed. */
  readonly unit: number;
}

/**
 * A function that replaces the declared backoff. Any state that it keeps must be reset for each run.
 *
 * @returns The delay before the next attempt, or `undefined` to give up.
 */
export type CustomBackoff = (failed: FailedAttempt) => Microseconds | undefined;

/** @throws RangeError if the delay is invalid. */
export function computeCustomDelay(
  backoff: CustomBackoff,
  { site, attempts, lastFailure, dueAt }: Readonly<Call>,
  now: Microseconds,
  unit: number,
): Microseconds | undefined {
  const failure = failures[lastFailure]!;
  const delay = backoff({ path: site.path, attempt: attempts, failure, now, dueAt, unit });
  if (delay === undefined || (Number.isSafeInteger(delay) && delay >= 0)) return delay;
  throw new RangeError(`A backoff must be a non-negative whole number of microseconds, or undefined; got ${delay}.`);
}
