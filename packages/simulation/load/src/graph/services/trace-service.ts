import { noFailure } from "../observation/request-stats.ts";
import type { Attempt } from "../records.ts";
import type { World } from "../world.ts";
import type { Instance } from "./service.ts";

/** Records the telemetry and span for an attempt that an instance finished or rejected. */
export function traceService(
  { tracing, telemetry, onServed, now }: World,
  attempt: Readonly<Attempt>,
  instance: Readonly<Instance>,
): void {
  const { trace, span, failure, enteredAt, callSpan: parent } = attempt;
  telemetry?.responded(instance, now - enteredAt, failure);
  onServed?.({
    service: instance.service.name,
    instance: instance.number,
    retry: attempt.number - 1,
    arrivedAt: enteredAt,
    // Records are pooled, so an attempt that never started still has an earlier attempt's start time.
    startedAt: attempt.startedAt < enteredAt ? undefined : attempt.startedAt,
    endedAt: now,
    hasFailed: failure !== noFailure,
    isAbandoned: attempt.call === undefined,
  });
  if (trace === 0) return;
  const { name } = instance.service;
  const queued = (attempt.startedAt < enteredAt ? now : attempt.startedAt) - enteredAt;
  const times = { start: enteredAt, end: now, ...(queued > 0 && { queued }) };
  tracing.end({ trace, span, parent, kind: "serve", name, place: instance.name, ...times }, failure);
}
