import { faultKinds, untilTheEnd } from "@fieldbook/engine";
import type { Fault, FaultFamily, FaultKind, Plan, System, SystemRun } from "@fieldbook/engine";
import { constant, milliseconds } from "@fieldbook/kernel";

/** A fault kind that can be added to a run. */
export interface FaultChoice {
  readonly kind: FaultKind;
  readonly family: FaultFamily;
  /** The target to choose: one node, or none. */
  readonly about: "node" | "all";
  /** Whether the system is designed to tolerate it. */
  readonly survived: boolean;
}

const nodeFaultKinds: ReadonlySet<FaultKind> = new Set([
  "partition",
  "one-way-partition",
  "bridge",
  "isolation",
  "flapping",
  ...faultKinds.process,
  ...faultKinds.disk,
  "clock-step",
  "clock-drift",
  "sync-failure",
]);

/**
 * Returns the fault kinds that can be added to a system's run. Excludes poison messages and operator commands, which
 * are system-specific. See `operatorCommands`.
 */
export function faultChoices(system: Pick<System, "survives">): readonly FaultChoice[] {
  const families = Object.entries(faultKinds) as readonly (readonly [FaultFamily, readonly FaultKind[]])[];
  return families.flatMap(([family, kinds]) =>
    kinds
      .filter((kind) => kind !== "operator" && kind !== "poison-message")
      .map((kind) => ({
        kind,
        family,
        about: nodeFaultKinds.has(kind) ? ("node" as const) : ("all" as const),
        survived: system.survives.includes(kind),
      })),
  );
}

/** Whether a string is a fault kind. */
export const isFaultKind = (text: string): text is FaultKind =>
  Object.values(faultKinds).some((kinds) => kinds.some((kind) => kind === text));

/** Returns a fault kind's family. */
export function familyOf(kind: FaultKind): FaultFamily {
  const families = Object.entries(faultKinds) as readonly (readonly [FaultFamily, readonly FaultKind[]])[];
  return families.find(([, kinds]) => kinds.includes(kind))![0];
}

/**
 * Creates a fault in the middle of the fault window, with parameters that usually have a visible effect.
 *
 * @param node The target, for kinds that need one.
 */
export function addedFault(kind: FaultKind, plan: Pick<Plan, "nodes" | "healedAt">, node: string): Fault {
  const names = Array.from({ length: plan.nodes }, (_, index) => `n${index + 1}`);
  const others = names.filter((name) => name !== node);
  const span = { at: Math.round(plan.healedAt / 4), until: Math.round(plan.healedAt / 2) };
  const sides = [[node], others];
  const rate = 300_000;
  const delay = constant(milliseconds(30));
  switch (kind) {
    case "partition":
      return { kind, ...span, sides };
    case "one-way-partition":
      return { kind, ...span, from: [node], to: others };
    case "bridge": {
      const middle = Math.ceil(others.length / 2);
      return { kind, ...span, bridge: node, sides: [others.slice(0, middle), others.slice(middle)] };
    }
    case "flapping":
      return { kind, ...span, sides, cut: milliseconds(20), open: milliseconds(20) };
    case "loss":
    case "duplication":
      return { kind, ...span, rate };
    case "delay":
      return { kind, ...span, by: delay };
    case "reordering":
      return { kind, ...span, rate, by: delay };
    case "clogging":
      return { kind, ...span };
    case "bandwidth":
      return { kind, ...span, bytesPerSecond: 10_000 };
    case "slow-node":
    case "slow-disk":
      return { kind, ...span, node, by: milliseconds(10) };
    case "torn-write":
    case "bit-rot":
    case "misdirected-write":
      return { kind, ...span, node, pick: 0 };
    case "clock-step":
      return { kind, ...span, node, by: milliseconds(100) };
    case "clock-drift":
    case "sync-failure":
      return { kind, ...span, node, drift: 50_000 };
    case "leap-second":
      return { kind, ...span };
    case "upgrade":
      return { kind, ...span, nodes: names, downtime: milliseconds(10) };
    case "poison-message":
      throw new RangeError("The system defines which message crashes its consumers. Pass the fault itself.");
    case "operator":
      throw new RangeError("The system defines its operator commands: add one with addedCommand.");
    default:
      return { kind, ...span, node };
  }
}

/** Returns the indexes of the faults that can be moved or removed, which excludes permanent node failures. */
export const editableFaults = (plan: Plan): readonly number[] =>
  plan.faults.flatMap((fault, index) => (fault.at < plan.healedAt ? [index] : []));

/**
 * Replaces a plan's faults. Each is clipped to the fault window, unless it lasts as long as one already in the plan.
 */
export function withFaults(plan: Plan, faults: readonly Fault[]): Plan {
  const editable = new Set(editableFaults(plan));
  const latest = Math.max(plan.healedAt, ...[...editable].map((index) => plan.faults[index]!.until));
  const clamp = (time: number): number => Math.min(latest, Math.max(0, Math.round(time)));
  const permanent = plan.faults.filter((_, index) => !editable.has(index));
  const moved = faults.map((fault): Fault => {
    const at = Math.min(clamp(fault.at), plan.healedAt - 1);
    // Operator commands are instantaneous.
    const minDuration = fault.kind === "operator" ? 0 : 1;
    return { ...fault, at, until: Math.max(at + minDuration, clamp(fault.until)) };
  });
  // Fault-free latency bounds no longer apply.
  const { undisturbed: _undisturbed, ...rest } = plan;
  return { ...(moved.length === 0 ? plan : rest), faults: [...moved, ...permanent] };
}

/**
 * Runs and records a plan with edited faults. A counterexample stops at its failure, so if it no longer fails there,
 * it's extended to full length in case the failure comes later.
 */
export function runEdited(system: System, plan: Plan, seed: number): SystemRun {
  const result = system.run(plan, seed, { record: true });
  const fullPlan = untilTheEnd(plan);
  if (result.verdict === "violated" || plan.recovers || fullPlan.until === plan.until) return result;
  return system.run(fullPlan, seed, { record: true });
}
