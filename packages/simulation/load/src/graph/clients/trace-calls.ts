import { failureCodes, noFailure } from "../observation/request-stats.ts";
import type { Attempt, Call } from "../records.ts";
import { origins } from "../records.ts";
import type { World } from "../world.ts";

/** Records the telemetry and span for a completed call. */
export function traceCall({ tracing, telemetry, now }: World, call: Readonly<Call>, failure: number): void {
  telemetry?.callEnded(call.site, now - call.dueAt, failure);
  if (call.trace === 0) return;
  const isRoot = call.origin === origins.source;
  const { from, to } = call.site;
  tracing.end(
    {
      trace: call.trace,
      span: call.span,
      parent: isRoot ? undefined : call.parent?.span,
      kind: isRoot ? "request" : "call",
      name: isRoot ? from.name : `${from.name} to ${to.name}`,
      place: from.name,
      start: call.dueAt,
      end: now,
      ...(isRoot && call.fields !== undefined && { fields: call.fields, client: call.member }),
    },
    failure,
  );
}

/** Records the telemetry and span for an attempt. A call that succeeds on its first attempt needs no span. */
export function traceAttempt(
  { tracing, telemetry, now }: World,
  { trace, number, sentAt, span: served }: Readonly<Attempt>,
  call: Readonly<Call>,
  failure: number,
): void {
  if (failure === failureCodes.timeout) telemetry?.attemptTimedOut(call.site);
  if (trace === 0 || (number === 1 && failure === noFailure)) return;
  const { from, to } = call.site;
  const name = `${from.name} to ${to.name}, attempt ${number}`;
  const span = tracing.nextSpan();
  tracing.end(
    { trace, span, parent: call.span, kind: "attempt", name, place: from.name, start: sentAt, end: now, served },
    failure,
  );
}
