import { grouped } from "@fieldbook/check";
import { formatClock } from "./clock.ts";
import type { Drill } from "./drill.ts";
import type { DrillOutcome, SingleOutcome } from "./outcomes.ts";
import { computeImpact, computeMargin } from "./outcomes.ts";
import type { Plan } from "./progress.ts";
import { computeRepairTime } from "./progress.ts";
import { isDeviceDrill } from "./traffic.ts";

export const getRateName = (drill: Drill): string => (isDeviceDrill(drill) ? "the offline rate" : "the error rate");

/** Names everything that `impact` can add up in this drill. */
export const getImpactName = ({ lost, actions }: Drill): string =>
  actions.some(({ loses }) => loses !== undefined) ? `${lost} and lost orders` : lost;

/** Formats an impact, such as "1,200 failed requests and 30 lost orders". */
export const describeImpact = ({ lost }: Drill, { turnedAway, ordersLost }: DrillOutcome): string =>
  `${grouped(turnedAway)} ${lost}${ordersLost > 0 ? ` and ${grouped(ordersLost)} lost orders` : ""}`;

interface Result {
  readonly actual: DrillOutcome;
  readonly waiting: DrillOutcome;
  readonly won: boolean;
}

export function formatHeadline(drill: Drill, { actual, waiting, won }: Result): string {
  if (actual.over === undefined)
    return `The incident was still going at the ${formatClock(drill, drill.ends)} handoff.`;
  const recovered = `The service recovered at ${formatClock(drill, actual.over)}`;
  const noise = computeMargin(computeImpact(waiting));
  if (computeImpact(actual) > computeImpact(waiting) + noise) {
    const verdict = "waiting would have had less impact than your actions";
    return actual.over === drill.pagedAt ? `The service stayed up, but ${verdict}.` : `${recovered}, but ${verdict}.`;
  }
  const isUnaided = waiting.over !== undefined && computeImpact(actual) >= computeImpact(waiting) - noise;
  if (actual.over === drill.pagedAt && actual.relapses === undefined) {
    return isUnaided ? "There was no outage, and nothing needed fixing." : "You prevented the outage.";
  }
  if (isUnaided) return `${recovered} on its own.`;
  if (actual.relapses === true) return `${recovered}, but it went down again the next night.`;
  if (!won) return `${recovered}, but most of the avoidable damage was already done.`;
  return `You ended the outage at ${formatClock(drill, actual.over)}.`;
}

/** Reports whether the fix will hold, based on the next night's replay if there is one, or else the remaining faults. */
export function describeFixDurability(drill: Drill, steps: Plan, { over, nextNight, relapses }: DrillOutcome): string {
  if (over === undefined) return "There's no fix to evaluate yet, because the service hadn't recovered by the handoff.";
  if (nextNight !== undefined) {
    const cost = `${grouped(nextNight)} ${drill.lost}`;
    if (relapses === true)
      return `It won't hold. A replay of the next night results in ${cost}, and the service doesn't recover.`;
    return `It holds. A replay of the next night results in ${cost}, and the service ends up healthy without intervention.`;
  }
  const healthy = `The service was healthy from ${formatClock(drill, over)} to the handoff`;
  const remaining = drill.faults.filter(({ incident }) => computeRepairTime(drill, incident, steps) > drill.ends);
  if (remaining.length === 0)
    return `${healthy}, and no fault was still active. This drill doesn't replay a recurrence.`;
  const faults = remaining.map(({ description }) => description).join("; ");
  return `${healthy}, but only by working around a fault that was still active (${faults}).`;
}

interface Responses {
  readonly actual: DrillOutcome;
  readonly best: SingleOutcome & { readonly name: string };
  readonly bestAt: string;
  readonly waiting: DrillOutcome;
  /** The time of the player's first action, if it came before `bestAt`. */
  readonly earlierStart: string | undefined;
}

export function describeBest(drill: Drill, { actual, best, bestAt, waiting, earlierStart }: Responses): string {
  const isBetter = computeImpact(actual) < computeImpact(best);
  const headStart = isBetter && earlierStart !== undefined ? `, but you started earlier, at ${earlierStart}` : "";
  const total = actual.ordersLost > 0 ? describeImpact(drill, actual) : grouped(actual.turnedAway);
  const yours = `Yours had ${isBetter ? "only " : ""}${total}${headStart}.`;
  if (best.id === undefined)
    return `The best response found was to wait, with ${describeImpact(drill, best)}. ${yours}`;
  return `The best response found, starting at ${bestAt}: ${best.name}. It results in ${describeImpact(drill, best)}, compared with ${grouped(computeImpact(waiting))} if you wait. ${yours}`;
}
