// Shows that a team's incident wouldn't have ended by itself, by running it again and doing nothing.
import { isUserError } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { setTimeout as sleep } from "node:timers/promises";
import { combineVerdicts, gradeCheck } from "../grade.ts";
import type { GradedCheck } from "../grade.ts";
import type { Check, FileIncident } from "../incident.ts";
import { Rehearsal } from "../rehearsal.ts";
import type { RehearsalOptions } from "../rehearsal.ts";

const control = { name: "control", consequence: "The runbook may not be what restored service." };

const withoutVerdict = (reason: string): Check => ({
  ...control,
  ok: undefined,
  saw: `a second run, which does nothing, has to fail, but it couldn't be graded (${reason}). Run it again`,
});

/** A control that passes doesn't show that the runbook is wrong, so this check never fails. */
export function judgeControl(checks: readonly GradedCheck[], seconds: number): Check {
  const waiting = `doing nothing for ${pluralize(Math.ceil(seconds), "second")}`;
  const verdict = combineVerdicts(checks);
  if (verdict === "failed") return { ...control, ok: true, saw: `${waiting} fails` };
  if (verdict === "unknown") {
    return withoutVerdict(checks.find((check) => check.verdict === "unknown")?.saw ?? "nothing was checked");
  }
  const saw = `${waiting} passes too, so the fault ends by itself. Make it last until someone fixes it`;
  return { ...control, ok: undefined, saw };
}

async function gradeWaiting(incident: FileIncident, seconds: number, options: RehearsalOptions) {
  const rehearsal = await Rehearsal.start(incident, 0, options);
  try {
    await sleep(seconds * 1000);
    return await rehearsal.grade();
  } finally {
    await rehearsal.stop();
  }
}

export async function checkControl(
  incident: FileIncident,
  seconds: number,
  options: RehearsalOptions,
): Promise<GradedCheck> {
  try {
    return gradeCheck(incident, judgeControl(await gradeWaiting(incident, seconds, options), seconds), false);
  } catch (error) {
    if (!isUserError(error)) throw error;
    return gradeCheck(incident, withoutVerdict(error.message.split("\n")[0]!), false);
  }
}
