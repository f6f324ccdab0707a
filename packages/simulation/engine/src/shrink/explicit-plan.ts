import type { SystemRun } from "../system/define-system.ts";
import { isAboutRecovery } from "../system/define-system.ts";
import type { Fault, FaultKind } from "../faults/fault.ts";
import type { Plan } from "../plans/plan.ts";

/** Faults that only affect message delivery, which an explicit delivery schedule replaces. */
const linkFaults = new Set<FaultKind>(["loss", "duplication", "delay", "reordering", "clogging", "bandwidth"]);

const isLinkFault = (fault: Fault): boolean => linkFaults.has(fault.kind);

/**
 * Returns a run's plan with every message and operation decision made explicit, so that each can be undone separately.
 * It drops faults that start after the failure, and drops the recovery phase unless the failure is about recovery.
 */
export function toExplicitPlan(result: SystemRun): Plan {
  const { plan, run } = result;
  const aboutRecovery = isAboutRecovery(result);
  const { schedule: _schedule, ...rest } = plan;
  const script = run.history.map(({ client, k, calledAt }) => ({ client, k, at: calledAt }));
  return {
    ...rest,
    calm: true,
    deliverySchedule: run.deliverySchedule,
    script: aboutRecovery ? script.filter(({ at }) => at < plan.healedAt) : script,
    faults: plan.faults.filter((fault) => !isLinkFault(fault) && fault.at <= run.endedAt),
    recovers: aboutRecovery,
    until: aboutRecovery ? plan.until : run.endedAt,
  };
}
