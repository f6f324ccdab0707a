import { valueKey } from "@fieldbook/check";
import type { Value, ValueKey } from "@fieldbook/check";
import type { TimedOperation } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { read } from "./final-reads.ts";

/**
 * Measures the time from each element's acknowledgment to the last read that lacked it, like Maelstrom's stable
 * latencies. Lost elements are left out.
 *
 * Runs in time proportional to the total size of the reads.
 */
export function computeStableLatencies(history: readonly TimedOperation[], add: string): readonly Microseconds[] {
  const reads = history
    .filter(({ f, outcome }) => f === read.f && outcome === "ok")
    .toSorted((a, b) => b.calledAt - a.calledAt);
  // Walk backward from the last read until one lacks the element.
  const pending = new Map<ValueKey, Microseconds>(
    history
      .filter(({ f, outcome }) => f === add && outcome === "ok")
      .map(({ input, returnedAt }) => [valueKey(input), returnedAt]),
  );
  const times: Microseconds[] = [];
  const seen = new Set<ValueKey>();
  for (const { calledAt, output } of reads) {
    const present = new Set((output as readonly Value[]).map(valueKey));
    for (const [element, acknowledgedAt] of pending) {
      if (calledAt > acknowledgedAt && present.has(element)) {
        seen.add(element);
        continue;
      }
      if (seen.has(element)) times.push(Math.max(0, calledAt - acknowledgedAt));
      pending.delete(element);
    }
  }
  return [...times, ...[...pending.keys()].map(() => 0)].toSorted((a, b) => a - b);
}
