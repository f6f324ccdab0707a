// Guesses which cases are likeliest to find a bug. A full run only uses the guess for its order.
import { isDurable, isSameCall } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { Case } from "./case.ts";

const isSql = ({ decoded }: Call): boolean => "statements" in decoded;

/** Picks the first write after each read or commit. The later ones usually act on the same stale data. */
export function pickHolds(calls: readonly Call[]): Set<Call> {
  const picked = new Set<Call>();
  let hasNewWindow = true;
  for (const call of calls) {
    if (call.isWrite && (hasNewWindow || !isSql(call))) {
      picked.add(call);
      hasNewWindow = false;
    }
    hasNewWindow ||= isDurable(call) || call.verb === "select";
  }
  return picked;
}

export function markLikelyRaces(cases: readonly Case[], calls: readonly Call[]): Case[] {
  const holds = pickHolds(calls);
  const isPicked = (held: Call): boolean => holds.values().some((call) => isSameCall(call, held));
  return cases.map((item) => {
    const { trap } = item;
    const isWindow = trap?.action === "hold-reply" || (trap?.action === "hold" && isPicked(trap.call));
    return { ...item, isLikely: isWindow && !item.alsoRunsAcrossInstances };
  });
}

/** Marks the faults that make a write fail, or hide that it took effect. */
export const markLikelyFaults = (cases: readonly Case[]): Case[] =>
  cases.map((item) => {
    const { trap, isWrite } = item;
    const fails = trap === undefined || trap.action === "drop" || trap.action === "reject";
    return { isLikely: isWrite && (fails || (trap.action === "lose-reply" && isDurable(trap.call))), ...item };
  });
