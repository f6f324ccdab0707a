// Shows that a team's incident wouldn't have ended by itself, by running it again and doing nothing.
import type { Timeline, TimelineCommand } from "@fieldbook/content/runbook-steps";
import { isUserError } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { setTimeout as sleep } from "node:timers/promises";
import { combineVerdicts, gradeCheck } from "../grade.ts";
import type { GradedCheck } from "../grade.ts";
import type { AnyIncident, Check } from "../incident.ts";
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

/** A player who works on the fix for longer than this doesn't have to wait as long again for a control. */
const maxPlayedSeconds = 60;

/** If only some requests were failing, the streak that ends an outage can start this long before its fix. */
const luckySeconds = 10;

/** Matches `help`, `hint`, and the other commands that can't have fixed anything. */
const isIdle = ({ text }: TimelineCommand): boolean =>
  /^(?:clear|exit|help|hint|status|true|sleep [\d.]+|[\s;])*$/u.test(text);

/** Decides how to confirm a player's pass: with a control that waits this many seconds, with a check, or not at all. */
export function planPlayedControl({ commands, recoveredAt }: Timeline): number | Check | undefined {
  const lastAttempt = commands.findLast(
    (command) => !isIdle(command) && command.at <= (recoveredAt ?? Infinity) + luckySeconds,
  );
  if (lastAttempt === undefined) {
    const saw = "service came back before you ran any command, so the fault ends by itself";
    return { ...control, ok: undefined, saw };
  }
  return recoveredAt !== undefined && Math.min(recoveredAt, lastAttempt.at) <= maxPlayedSeconds
    ? recoveredAt
    : undefined;
}

async function gradeWaiting(incident: AnyIncident, seconds: number, options: RehearsalOptions) {
  const rehearsal = await Rehearsal.start(incident, 0, options);
  try {
    await sleep(seconds * 1000);
    return await rehearsal.grade();
  } finally {
    await rehearsal.stop();
  }
}

export async function checkControl(
  incident: AnyIncident,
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
