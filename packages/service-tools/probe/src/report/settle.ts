// Offers the lines that settle a finding, and reports the declarations that couldn't be read.
import type { Alarm } from "../checks/alarm.ts";
import type { Finding, Result, Step } from "../types.ts";

type Settled = Pick<Finding, "key" | "toFail" | "toPass" | "location"> & { readonly status: string };

export function listOffers(step: Step, { needsReview, toFail = "# @strict", toPass, pair }: Alarm) {
  const isStrict = [step, ...(pair ?? [])].some((request) => request.isStrict);
  return { location: step.location, toPass, ...(needsReview && { toFail, isStrict }) };
}

export function formatOffers({ key, status, toFail, toPass, location = "the request" }: Settled): string[] {
  const declared = toPass && `To pass, if that's intended, add above ${location}: ${toPass}`;
  if (status === "accepted") return [];
  if (toFail === undefined) return declared ? [declared] : [];
  const accepted = `To pass, add to the accepted file (probe-accepted.txt by default): ${key}`;
  return status === "review" ? [`To fail, add above ${location}: ${toFail}`, accepted] : [accepted];
}

/** A misspelled declaration wasn't checked, so the run can't pass. */
export const addUnreadDeclarations = (result: Result, steps: readonly Step[]): Result => ({
  ...result,
  unknown: [...result.unknown, ...steps.flatMap(({ unread = [] }) => unread)],
});
