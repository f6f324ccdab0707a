/** Finds a request's attempts among its hung TCP writes, without knowing the protocol. */
import type { CallRecord, Exchange } from "../records.ts";

/** Events closer together than this, in milliseconds, can reach the proxy in either order. No timeout is this short. */
const resolution = 20;

/** Splits a hung write at each resend. A close right after a write may only mean that the request is complete. */
function splitAtResends(call: CallRecord): CallRecord[] {
  const starts = [call.start];
  for (const time of call.resentAt ?? []) if (time - starts.at(-1)! > resolution) starts.push(time);
  const closedAt = (call.closedAt ?? 0) - starts.at(-1)! > resolution ? call.closedAt : call.end;
  return starts.map((start, index) => ({ ...call, start, end: starts[index + 1] ?? closedAt }));
}

/**
 * Lists the writes that the service waited for, one after another. An attempt ends when the service closes its
 * connection or resends the same bytes, so parallel queries count once.
 */
export function listTcpAttempts({ request, calls }: Exchange): CallRecord[] {
  const [first, ...rest] = calls.flatMap(splitAtResends).toSorted((a, b) => a.start - b.start);
  const attempts = [first!];
  // A pool can replace its connection just before the response, but the request doesn't wait for that.
  const latestStart = request.end - ((first!.end ?? Infinity) - first!.start) / 2;
  for (const call of rest)
    if (call.start >= (attempts.at(-1)!.end ?? Infinity) - resolution && call.start < latestStart) attempts.push(call);
  // With one attempt, the response shows best how long the service waited.
  return attempts.length > 1 ? attempts : calls.slice(0, 1);
}
