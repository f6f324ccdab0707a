import { pluralize } from "@fieldbook/kernel/internal";
import type { Verdict } from "../finding.ts";
import type { CallRecord, RequestRecord } from "../records.ts";
import { countFailed, getLatency } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { createCrashVerdict, createInconclusiveVerdict, discardIfStalled } from "./conditions.ts";

/** The number of requests sent at once to a hung dependency. */
export const burstSize = 120;

export interface BulkheadObservation {
  /** The calls that hung. */
  readonly calls: readonly CallRecord[];
  /** The requests that were sent at once. */
  readonly burst: readonly RequestRecord[];
  /** The requests that followed at a rate the service can sustain. */
  readonly stream: readonly RequestRecord[];
  /** When the first request of the burst timed out, or the observation ended. */
  readonly until: number;
  /** A request that doesn't use the dependency, under the same load with and without the fault. */
  readonly bystander:
    | { readonly name: string; readonly control: readonly RequestRecord[]; readonly probes: readonly RequestRecord[] }
    | undefined;
}

/** A connection limit shows up as a plateau: no new connections open for a while, even though no call has ended. */
function checkConcurrency({ calls, until }: BulkheadObservation, { stall, protocol }: Conditions): Verdict {
  const check = "concurrency";
  const firstEnd = Math.min(until, ...calls.map(({ end }) => end ?? Infinity));
  const firstUse = new Map<number, number>();
  // HTTP/2 carries many calls on one connection, so its limit is on streams.
  const isHttp2 = calls.some((call) => call.isHttp2 === true);
  const unit = isHttp2 ? "HTTP/2 stream" : "connection";
  for (const [index, { connection, start }] of calls.entries()) {
    const id = isHttp2 ? index : connection;
    if (start < firstEnd && !firstUse.has(id)) firstUse.set(id, start);
  }
  const connections = firstUse.size;
  if (connections >= burstSize) {
    return { check, result: "noted", summary: `${burstSize} hung requests open ${burstSize} ${unit}s.` };
  }
  if (connections > 0 && firstEnd - Math.max(...firstUse.values()) > 300 + 2 * stall) {
    const summary = `${burstSize} hung requests use at most ${pluralize(connections, unit)}.`;
    return { check, result: "noted", summary, facts: { connections } };
  }
  const hint =
    protocol === "tcp"
      ? "Over TCP, a slow rejection looks like a timeout. Check the pool size in the service's settings."
      : "Raise the call's timeout for this test, or use a quieter machine.";
  return {
    check,
    result: "unknown",
    summary: "Requests timed out or failed before a connection limit could be detected.",
    hint,
  };
}

/** Working probes only show isolation if the service limits its backlog. Otherwise, it may just have threads to spare. */
function checkBacklog(
  { burst, stream }: BulkheadObservation,
  name: string,
  probes: readonly RequestRecord[],
  callerTimeout: number,
): Verdict {
  const check = "bulkhead";
  // On a slow machine the probes start late, so a timeout that no caller would wait for could end before them.
  const waiting = burst.filter(({ start, end }) => end > Math.min(probes[0]!.start, start + callerTimeout)).length;
  // A burst can fail for other reasons, such as another dependency's connection limit. A real limit stops later requests too.
  const isGrowing = stream.filter((request) => getLatency(request) > callerTimeout).length > stream.length / 2;
  if (waiting === burst.length || isGrowing) {
    const backlog = waiting === burst.length ? "none are rejected" : "new requests keep joining them";
    const summary = `${name} still works while ${waiting} requests wait for the hung dependency, but ${backlog}.`;
    const hint = "A larger backlog wasn't tested. It could still use up the service's threads or connections.";
    return { check, result: "noted", summary, hint };
  }
  const ended = `the service stops waiting for ${burst.length - waiting} of them`;
  const summary = `When ${burst.length} requests hit the hung dependency, ${ended}, and ${name} still works.`;
  return { check, result: "passed", summary };
}

function checkBystander(observation: BulkheadObservation, conditions: Conditions): Verdict {
  const { bystander } = observation;
  const check = "bulkhead";
  if (bystander === undefined) {
    const summary = "Every request uses this dependency, so none can show whether a hang spreads.";
    return { check, result: "unknown", summary, hint: "Add a request that doesn't use it, or a liveness path." };
  }
  const { name, control, probes } = bystander;
  if (countFailed(control) > 0)
    return createInconclusiveVerdict(check, `${name} fails under this load even without a fault.`);
  const failed = countFailed(probes);
  if (failed === 0) return checkBacklog(observation, name, probes, conditions.callerTimeout);
  const intro = `After ${burstSize} requests hit the hung dependency, ${name}, which doesn't use it,`;
  const summary = `${intro} fails ${failed} of ${probes.length} times.`;
  if (failed < probes.length / 2) return createInconclusiveVerdict(check, summary);
  return discardIfStalled({ check, result: "failed", summary }, conditions, conditions.callerTimeout / 2);
}

export function checkBulkhead(observation: BulkheadObservation, conditions: Conditions): Verdict[] {
  if (conditions.exit !== undefined)
    return [createCrashVerdict("bulkhead", `When ${burstSize} requests hang`, conditions.exit)];
  return [checkConcurrency(observation, conditions), checkBystander(observation, conditions)];
}
