import { keyedRandom } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { System, SystemRun } from "../system/define-system.ts";
import { outageKinds } from "../faults/swarm.ts";
import type { Fault } from "../faults/fault.ts";
import type { Plan, SystemSettings } from "../plans/plan.ts";
import { streams } from "../determinism/random-streams.ts";

/** A run and its event times. */
export interface TimedRun {
  readonly result: SystemRun;
  readonly times: readonly Microseconds[];
}

/** Run options that record event times cheaply, without comparing states. */
export const eventTimeOptions = { causes: true, changesUntil: -1 } as const;

const triggerKinds = new Set(["message", "answer", "timer", "disk", "crash", "start"]);

export const withEventTimes = (result: SystemRun): TimedRun => ({
  result,
  times: result.run.handled.flatMap(({ kind, time }) => (triggerKinds.has(kind) && time > 0 ? [time] : [])),
});

const maxFaults = 3;
/** The ratio of the longest fault to the shortest, which lasts half a message latency. */
const durationRatio = 256;

/**
 * Adds one to three short faults to a run's plan, each right after an event. Most race conditions only cause a
 * violation if another fault lands in the same window.
 */
export function addTargetedFaults(
  system: System,
  settings: SystemSettings,
  { result, times }: TimedRun,
  seed: number,
): Plan {
  const { undisturbed: _undisturbed, ...plan } = result.plan;
  const { nodes, clients, healedAt } = plan;
  const random = keyedRandom(seed);
  const draw = (bound: number, part: number, fault: number): number =>
    random.below(bound, streams.targeted, part, fault);
  const randomPlan = system.plan({ ...settings, nodes, clients }, seed);
  const candidates = randomPlan.faults.filter(({ at, kind }) => at < randomPlan.healedAt && kind !== "upgrade");
  const early = times.filter((time) => time < healedAt);
  if (candidates.length === 0 || early.length === 0) return plan;
  const faults = [...plan.faults];
  for (let added = draw(maxFaults, 0, 0); added >= 0; added -= 1) {
    const at = early[draw(early.length, 1, added)]! + 1;
    const length = Math.round((system.calmLatency / 2) * durationRatio ** random.unit(streams.targeted, 2, added));
    const fault: Fault = { ...candidates[draw(candidates.length, 3, added)]!, at };
    const newFault = { ...fault, until: fault.kind === "operator" ? at : at + length };
    if (!faults.some((other) => conflicts(other, newFault))) faults.push(newFault);
  }
  const lastEnd = Math.max(healedAt, ...faults.filter((fault) => fault.at < healedAt).map(({ until }) => until));
  const extension = lastEnd - healedAt;
  const moved = faults.map((fault) =>
    fault.at === healedAt ? { ...fault, at: lastEnd, until: fault.until + extension } : fault,
  );
  return { ...plan, faults: moved, healedAt: lastEnd, until: plan.until + extension };
}

/** Avoids taking down two nodes at once or wiping two disks, which a system isn't required to survive. */
const conflicts = (a: Fault, b: Fault): boolean =>
  outageKinds.has(a.kind) &&
  outageKinds.has(b.kind) &&
  ((a.kind === "wipe" && b.kind === "wipe") || (a.at <= b.until && b.at <= a.until));
