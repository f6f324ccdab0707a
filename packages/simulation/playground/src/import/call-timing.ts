import type { Span } from "./spans.ts";

/** A call's place in the request that made it. */
export interface CallTiming {
  /** When it began, in µs from the start of the caller's request. */
  readonly offset: number;
  /** Whether the caller waited for it before responding. */
  readonly isAwaited: boolean;
}

const getDuration = ({ start, end }: Span): number => end - start;

/** Timestamps are rounded, and a proxy can close its client span just after it responds. */
const getSlack = (span: Span): number => Math.max(1_000, 0.05 * getDuration(span));

/**
 * Places a call on the caller's clock. Clocks differ between hosts, so a client span outranks the callee's timestamps.
 *
 * @param request The caller's outermost span.
 * @param parent The caller's span that made the call.
 * @param callee The callee's span, or `parent` if the callee isn't traced.
 */
export function timeCall(request: Span, parent: Span, callee: Span): CallTiming {
  const hasClientSpan = parent.kind === "client";
  const latestStart = hasClientSpan ? parent.end - getDuration(callee) : Infinity;
  const start = Math.max(parent.start, Math.min(callee.start, latestStart));
  const call = hasClientSpan ? parent : { ...callee, start, end: start + getDuration(callee) };
  return {
    offset: start - request.start,
    isAwaited: call.start <= request.end && call.end <= request.end + getSlack(call),
  };
}

/** Reports whether clock skew could explain why a call seems to outlast its caller. */
export const mayBeSkewed = (request: Span, parent: Span, callee: Span): boolean =>
  parent.kind !== "client" && parent.start + getDuration(callee) <= request.end;
