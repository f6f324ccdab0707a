import { groupBy } from "@fieldbook/kernel";
import type { TimedOperation } from "@fieldbook/engine";
import type { Value } from "@fieldbook/check";

/** Register anomalies, inferred from reads. Written values must be unique. */
export interface RegisterAnomalies {
  /** Reads that returned a value overwritten by a write that was acknowledged before they started. */
  readonly staleReads: number;
  readonly reads: number;
  /** Acknowledged writes where all later reads returned an older value. An overwritten write isn't lost. */
  readonly lostWrites: number;
}

interface Write {
  readonly called: number;
  readonly returned: number;
}

/** Returns the value of an acknowledged or indeterminate write. Undefined for other operations. */
function getWrittenValue({ f, input, outcome, output }: TimedOperation): Value | undefined {
  if (outcome === "fail") return undefined;
  if (f === "write") return input;
  return f === "cas" && output !== false && Array.isArray(input) ? (input[1] as Value) : undefined;
}

/** @param from Operations that start before this time (µs) provide context but aren't counted. */
export function countRegisterAnomalies(history: readonly TimedOperation[], from: number): RegisterAnomalies {
  const keys = groupBy(history, ({ key }) => JSON.stringify(key ?? null));
  const firstCountedCall = history.find(({ calledAt }) => calledAt >= from)?.called ?? Infinity;
  const anomalies = [...keys.values()].map((operations) => countKeyAnomalies(operations, firstCountedCall));
  const sum = (part: keyof RegisterAnomalies): number => anomalies.reduce((total, anomaly) => total + anomaly[part], 0);
  return { staleReads: sum("staleReads"), reads: sum("reads"), lostWrites: sum("lostWrites") };
}

function countKeyAnomalies(operations: readonly TimedOperation[], from: number): RegisterAnomalies {
  const writes = new Map<string, Write>();
  const acknowledged: Write[] = [];
  for (const operation of operations) {
    const value = getWrittenValue(operation);
    if (value === undefined) continue;
    const { called, returned, outcome } = operation;
    const write = { called, returned: outcome === "ok" ? returned : Infinity };
    writes.set(JSON.stringify(value), write);
    if (outcome === "ok") acknowledged.push(write);
  }
  const reads = operations
    .filter(({ f, outcome, output }) => f === "read" && outcome === "ok" && output !== undefined)
    // When the observed write completed. An empty register precedes all writes.
    .map(({ called, output }) => ({ called, observedWriteEnd: writes.get(JSON.stringify(output))?.returned ?? -1 }));
  return {
    reads: reads.filter(({ called }) => called >= from).length,
    staleReads: countStale(reads, acknowledged, from),
    lostWrites: countLost(reads, acknowledged, from),
  };
}

interface Read {
  readonly called: number;
  readonly observedWriteEnd: number;
}

/** Finds stale reads: another write started after the observed one completed, and completed before the read started. */
function countStale(reads: readonly Read[], acknowledged: readonly Write[], from: number): number {
  const ended = acknowledged.toSorted((a, b) => a.returned - b.returned);
  let next = 0;
  let latest = -1;
  let stale = 0;
  for (const { called, observedWriteEnd } of reads.toSorted((a, b) => a.called - b.called)) {
    for (; next < ended.length && ended[next]!.returned < called; next += 1) {
      latest = Math.max(latest, ended[next]!.called);
    }
    if (called >= from && latest > observedWriteEnd) stale += 1;
  }
  return stale;
}

/** Finds lost writes: every later read saw a value that was written before this write started. */
function countLost(reads: readonly Read[], acknowledged: readonly Write[], from: number): number {
  const byStartTime = reads.toSorted((a, b) => b.called - a.called);
  let next = 0;
  let newest = -Infinity;
  let lost = 0;
  for (const { called, returned } of acknowledged.toSorted((a, b) => b.returned - a.returned)) {
    for (; next < byStartTime.length && byStartTime[next]!.called > returned; next += 1)
      newest = Math.max(newest, byStartTime[next]!.observedWriteEnd);
    if (called >= from && newest > -Infinity && newest < called) lost += 1;
  }
  return lost;
}
