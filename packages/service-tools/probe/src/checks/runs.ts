// The records that the checks read.
import type { Call } from "../calls.ts";
import type { Effect } from "../data/effects.ts";
import { isAcknowledged } from "../responses.ts";
import type { Response, Step } from "../types.ts";

/** A run of one request, or of two in series or overlapping. */
export interface Run {
  readonly responses: readonly Response[];
  readonly effect: Effect;
  readonly calls: readonly Call[];
  /** The number of open transactions and advisory locks at the end. */
  readonly held: number;
}

/** A run with no fault and no overlap. */
export interface CleanRun extends Run {
  /** How many of the calls came before the last response. */
  readonly foregroundCalls: number;
  /** The time until the last response. */
  readonly durationMs?: number;
  /** The responses to the file's other requests, as far as they've been sent. */
  readonly otherResponses?: readonly Response[];
  /** Whether it makes some calls only the first time, which suggests that it keeps their results in memory. */
  readonly hasColdCalls?: boolean;
  /** The same run with other IDs, times, and random numbers. */
  readonly varied?: CleanRun;
}

/** What a request does without faults. */
export interface Baseline {
  readonly step: Step;
  readonly once: CleanRun;
  /** The request followed by a copy of itself. */
  readonly twice: CleanRun | undefined;
}

export interface FaultRun {
  readonly response: Response;
  readonly effect: Effect;
  readonly held: number;
  /** Whether the service sent the faulted call more often than it does without a fault. */
  readonly wasResent: boolean;
  /** Whether the faulted write took effect, and the service sent it again before it responded. */
  readonly wasReplayed?: boolean;
  /** The same run at first, if its work only finished after a long wait. */
  readonly early?: FaultRun;
  /** Whether a request hung after the fault was repeated. */
  readonly isDrained?: boolean;
  /** One more request, if the fault left a Redis key without its TTL. Its effect includes the earlier ones. */
  readonly next?: Pick<Run, "calls" | "effect">;
  /** The client's retry, if the request failed before its work was done. Its effect includes the first attempt's. */
  readonly retry?: { readonly response: Response; readonly effect: Effect; readonly hasCredentials: boolean };
}

/** Whether a response acknowledges its request, as the clean run's first response does. */
export const succeedsLike = (response: Response, clean: Run): boolean => isAcknowledged(response, clean.responses[0]!);

export const formatStatuses = ({ responses }: Pick<Run, "responses">): string =>
  responses.map(({ status }) => status).join(", ");
