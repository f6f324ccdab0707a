import { groupBy } from "@fieldbook/kernel";
import type { CheckName, ExperimentName } from "./catalog.ts";

/** `noted` is a measurement that's neither good nor bad. */
export type Result = "passed" | "failed" | "unknown" | "noted";

/** Measurements. Times are in milliseconds, and their names end in `Ms`. */
export interface Facts {
  readonly timeoutMs?: number | undefined;
  readonly responseMs?: number | undefined;
  readonly attempts?: number;
  readonly pausesMs?: readonly number[];
  /** The longest stall during the experiment. `timeoutMs` and `pausesMs` can be off by this much. */
  readonly noiseMs?: number;
  readonly key?: "none" | "same" | "different";
  readonly callsPerRequest?: number;
  readonly recoveredAfterMs?: number | undefined;
  readonly failedRequests?: number;
  readonly connections?: number;
  readonly soft?: boolean;
  /** Set if the service cut off its response in time, which may or may not be a timeout. */
  readonly truncated?: true;
  /** The position of the hung TCP write, from 1. */
  readonly write?: number;
  /** The request rate, after scaling it to the service's capacity. */
  readonly perSecond?: number;
}

export interface Verdict {
  readonly check: CheckName;
  readonly result: Result;
  readonly summary: string;
  /** For an unknown result, how to get a definite one. */
  readonly hint?: string;
  readonly facts?: Facts;
  /** Set if a busy machine could explain the result, so the experiment should run again. */
  readonly rerun?: true;
}

/** A request or call in a timeline: its start, its end, and whether it succeeded. */
export type Bar = readonly [startMs: number, endMs: number, ok: boolean];

export interface Timeline {
  readonly requests: readonly Bar[];
  readonly calls: readonly Bar[];
}

/** The subject of a finding. A finding about the whole service has none of these. */
export interface Subject {
  readonly dependency?: string;
  readonly request?: string;
  readonly call?: string;
}

export interface CheckFinding extends Omit<Verdict, "rerun">, Subject {
  /** Identifies the finding across runs. */
  readonly id: string;
  readonly timeline?: Timeline;
}

/** A call that a sample request makes every time. */
export interface Edge {
  readonly request: string;
  readonly dependency: string;
  /** Undefined for TCP, and for HTTP calls whose paths keep changing. */
  readonly call?: string;
  readonly protocol: "http" | "tcp";
  /** The number of calls per request. */
  readonly times: number;
  /** The number of transactions that a request commits, if the proxy saw any. */
  readonly commits?: number;
  /**
   * Set if the call can't be tied to its request. The request doesn't wait for a `detached` call. A `queued` call is
   * detached and may have passed through another dependency. An `unprompted` call also arrives while the service is idle.
   */
  readonly background?: "detached" | "queued" | "unprompted";
}

/** An experiment that didn't run. */
export interface Skip extends Subject {
  readonly experiment: ExperimentName;
  readonly reason: string;
}

/** The result of a whole run. */
export interface Run {
  readonly service: string;
  /** An ISO 8601 timestamp. */
  readonly startedAt: string;
  readonly durationMs: number;
  readonly waitMs: number;
  readonly experiments: readonly ExperimentName[];
  readonly edges: readonly Edge[];
  readonly warnings: readonly string[];
  readonly findings: readonly CheckFinding[];
  readonly skipped?: readonly Skip[];
}

export function formatSubject({ request, dependency, call }: Subject): string {
  if (dependency === undefined) return "The service";
  return request === undefined ? dependency : `${request} → ${dependency}${call === undefined ? "" : ` (${call})`}`;
}

export const buildFindingId = (check: CheckName, { dependency, request, call }: Subject): string =>
  [check, dependency, request, call].filter((part) => part !== undefined).join(" | ");

/** Returns one line for each subject and reason. */
export function formatSkips(skipped: readonly Skip[] = []): string[] {
  const groups = groupBy(
    skipped,
    (skip) => `${skip.dependency === undefined ? "" : ` on ${formatSubject(skip)}`}: ${skip.reason}`,
  );
  return [...groups].map(([rest, skips]) => `Skipped ${skips.map(({ experiment }) => experiment).join(", ")}${rest}`);
}
