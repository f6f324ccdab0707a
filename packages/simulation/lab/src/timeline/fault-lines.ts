import { inMs } from "@fieldbook/kernel";
import type { Necessity, SystemRun } from "@fieldbook/engine";
import { describeFaultKind } from "./describe-fault.ts";
import { getMessageKey } from "../systems/sent-messages.ts";
import type { SentMessage } from "../systems/sent-messages.ts";
import type { TimelineLine } from "./timeline-line.ts";

/** Faults that don't need a line if the timeline already has their event. Crashes always have one. */
const selfEvidentFaults = new Set(["wipe", "operator"]);

/**
 * Returns timeline lines for the start of each fault, and for each lost message that the failure depends on.
 *
 * @param shownTimes The times of crashes and operator commands that are already in the timeline.
 */
export function buildFaultLines(
  necessity: readonly Necessity[],
  shownTimes: ReadonlySet<number>,
  sent: ReadonlyMap<string, SentMessage>,
): { readonly faults: readonly TimelineLine[]; readonly losses: readonly TimelineLine[] } {
  const lost = new Map<string, { readonly line: TimelineLine; count: number }>();
  const faults: TimelineLine[] = [];
  for (const { part, needed } of necessity) {
    if (
      part.kind === "fault" &&
      part.fault.kind !== "crash" &&
      !(selfEvidentFaults.has(part.fault.kind) && shownTimes.has(part.fault.at))
    ) {
      const { at, until } = part.fault;
      faults.push({ time: at, where: "fault:", description: `${describeFaultKind(part.fault)} until ${inMs(until)}` });
    }
    const message =
      needed && part.kind === "message" && part.arrives.length === 0 ? sent.get(getMessageKey(part)) : undefined;
    if (part.kind !== "message" || message === undefined) continue;
    const description = `“${message.description}” from ${part.from} to ${part.to}`;
    const existing = lost.get(description);
    if (existing === undefined)
      lost.set(description, { line: { time: message.at, where: "lost:", description }, count: 1 });
    else existing.count += 1;
  }
  const losses = [...lost.values()].map(({ line, count }) =>
    count === 1 ? line : { ...line, description: `${line.description}, and ${count - 1} more like it` },
  );
  return { faults, losses };
}

/** Returns a line for the first protocol deviation, unless that's the violation itself. */
export const buildDeviationLines = ({ step, property }: SystemRun): TimelineLine[] =>
  step === undefined || step.property === property
    ? []
    : [{ time: step.at, where: "deviation:", description: step.message }];
