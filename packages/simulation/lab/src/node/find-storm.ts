import { TraceKind } from "@fieldbook/engine";
import type { System, SystemSettings } from "@fieldbook/engine";

/** Enough events to distinguish a storm from a busy system. */
const sampleSize = 20_000;

/** The fraction of events above which one message type is considered the cause. */
const stormFraction = 0.8;

/**
 * Returns the message type behind a message storm, or undefined if the run ends or has mixed traffic. For example,
 * nodes that rebroadcast every message stay busy forever, even though each handler returns.
 */
export function findStorm(system: System, settings: SystemSettings, seed: number): string | undefined {
  const { run } = system.run(system.plan(settings, seed), seed, { maxEvents: sampleSize, record: true });
  if (run.ended !== "events") return undefined;
  const sent = new Map<string, number>();
  let deliveries = 0;
  for (const { kind, label } of run.trace) {
    if (kind === TraceKind.deliver) deliveries += 1;
    if (kind === TraceKind.send) sent.set(label, (sent.get(label) ?? 0) + 1);
  }
  const total = [...sent.values()].reduce((sum, count) => sum + count, 0);
  const [busiest] = [...sent].toSorted(([, a], [, b]) => b - a);
  const isStorm =
    busiest !== undefined && busiest[1] > stormFraction * total && deliveries > stormFraction * run.events;
  return isStorm ? busiest[0] : undefined;
}
