import { formatCount, rankBy, sum } from "../numbers.ts";
import type { Fix, OtherFix, WeakSpot } from "./report.ts";

const efforts: readonly Fix["effort"][] = ["redesign", "capacity", "code", "config"];

/** Ranks practical full fixes first, then other full fixes, then partial fixes. Within a group, less effort wins. */
export const getPriority = (isFullFix: boolean, effort: Fix["effort"]): number =>
  (isFullFix ? (effort === "redesign" ? 10 : 20) : 0) + efforts.indexOf(effort);

/** Orders fixes by the failures that they prevent, and rejects those that add at least as many in other faults. */
export function rankFixes(
  spot: Pick<WeakSpot, "kind" | "faults" | "outcome">,
  fixes: readonly Fix[],
): { readonly recommended: Fix[]; readonly backfired: OtherFix[] } {
  // A backlog fails no requests, so any difference would be noise.
  const countPrevented = ({ outcome }: Fix): number =>
    spot.kind === "backlog" ? 0 : spot.outcome.failed - outcome.failed;
  const countAdded = ({ sideEffects }: Fix): number =>
    sum(sideEffects.map(({ failedBefore, failedAfter }) => failedAfter - failedBefore));
  const backfires = (fix: Fix): boolean => fix.sideEffects.length > 0 && countAdded(fix) >= countPrevented(fix);
  const breakTie = ({ fixedFaults, effort, sideEffects }: Fix): number =>
    getPriority(fixedFaults > 0, effort) +
    (fixedFaults === spot.faults.length ? 4 : 0) -
    (sideEffects.length > 0 ? 1.5 : 0);
  const safe = fixes.filter((fix) => !backfires(fix));
  return {
    recommended: rankBy(rankBy(safe, breakTie), countPrevented),
    backfired: fixes.filter(backfires).map((fix) => {
      const total = `It prevents ${formatCount(countPrevented(fix))} failures here, but adds ${formatCount(countAdded(fix))} in other faults.`;
      const reason = [total, ...fix.sideEffects.map(({ summary }) => summary)].join(" ");
      return { title: fix.title, result: "harmful", reason, chapter: fix.chapter };
    }),
  };
}
