import type { RequestRecord } from "./records.ts";
import { getLatency } from "./records.ts";

export const formatTime = (ms: number): string =>
  ms < 999.5 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1).replace(/\.0$/, "")} s`;

/** Describes how a request ended, such as "503 after 1.2 s". */
export function formatOutcome(request: RequestRecord): string {
  const time = formatTime(getLatency(request));
  if (request.outcome === "timeout") return `no complete response within ${time}`;
  if (request.outcome === "closed") return `connection closed after ${time}`;
  if (request.bodyProblem !== undefined) return `${request.outcome} ${request.bodyProblem} after ${time}`;
  return `${request.outcome === "truncated" ? "response cut off" : request.outcome} after ${time}`;
}
