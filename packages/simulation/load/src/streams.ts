/**
 * The random streams, one per kind of decision. Each comment lists the stream's keys. A run and its control share every
 * value with the same key, so the same requests arrive at the same times with the same demand under any client policy.
 */
export const streams = {
  /** (k-th request) */
  interarrival: 1,
  /** (request, attempt) */
  demand: 2,
  retryDelay: 3,
  /** (process) */
  firstState: 10,
  /** (process, k-th time up or down) */
  timeToFailure: 11,
  timeToRepair: 12,
} as const;
