import type { Microseconds } from "@fieldbook/kernel";

/** An attempt that an instance finished or rejected. */
export interface ServedAttempt {
  readonly service: string;
  /** The instance's zero-based index in its service. */
  readonly instance: number;
  /** The number of earlier attempts in the same call. */
  readonly retry: number;
  readonly arrivedAt: Microseconds;
  /** Undefined if it never reached a worker. */
  readonly startedAt: Microseconds | undefined;
  readonly endedAt: Microseconds;
  readonly hasFailed: boolean;
  /** Whether the caller had stopped waiting for it. */
  readonly isAbandoned: boolean;
}

/** Observes a run without changing it. Attempts that are still inside an instance at the end aren't reported. */
export type AttemptObserver = (attempt: ServedAttempt) => void;
