import type { GradedCheck } from "../grade/grade.ts";
import { startsQuickly } from "../contract/incident.ts";
import type { AnyIncident } from "../contract/incident.ts";
import { followRunbook } from "../grade/runbook/follow-runbook.ts";
import { readHandbookRunbook } from "../grade/runbook/read-runbook.ts";
import { Rehearsal } from "../grade/rehearsal.ts";

/** Something that an operator might do instead of following the runbook. It tests the grade. */
export interface Control {
  /** A gerund phrase, such as "promoting the first standby". The runbook's page shows it if the control fails. */
  readonly name: string;
  /** The complication that it's tested against. */
  readonly complication: string;
  /** Exactly the checks that have to fail, in order. A correct fix that isn't the runbook's has none. */
  readonly fails: readonly string[];
  /** Set if the handbook's runbook runs before `script`. */
  readonly followsRunbook?: true;
  /** The IDs of the steps to leave out when following the runbook. */
  readonly skippedSteps?: readonly string[];
  readonly script?: string;
}

export const doesNothing = ({ followsRunbook, script }: Control): boolean => !followsRunbook && script === undefined;

export function findSeed({ name, complications }: AnyIncident, complication: string): number {
  const seed = complications.findIndex((item) => item.name === complication);
  if (seed < 0) throw new Error(`${name} has no complication named "${complication}".`);
  return seed;
}

/** Plays a control, and grades it as a person's attempt would be. */
export async function runControl(
  incident: AnyIncident,
  control: Control,
  seed: number,
): Promise<{ readonly checks: readonly GradedCheck[]; readonly output: string }> {
  const { followsRunbook, skippedSteps = [], script = "" } = control;
  const runbook = followsRunbook && incident.file === undefined ? readHandbookRunbook(incident) : [];
  const keptSteps = runbook.filter(({ id = "" }) => !skippedSteps.includes(id));
  // As in a game, only the copy that nobody fixes takes the healthy system's own grade.
  const skipsHealthyGrade = startsQuickly(incident) && !doesNothing(control);
  const rehearsal = await Rehearsal.start(incident, seed, { skipsHealthyGrade });
  try {
    const { steps } = await followRunbook(rehearsal, keptSteps);
    const { output } = await rehearsal.type(script);
    return { checks: await rehearsal.grade(), output: [...steps.map((step) => step.output ?? ""), output].join("\n") };
  } finally {
    await rehearsal.stop();
  }
}

/** Names the checks that didn't pass. An unknown is marked, so that it can never satisfy a control. */
export const listProblems = (checks: readonly GradedCheck[]): readonly string[] =>
  checks.flatMap(({ name, verdict }) =>
    verdict === "passed" ? [] : [verdict === "failed" ? name : `${name} (unknown)`],
  );

/**
 * Whether a control got the right grade. A wrong fix can be right for another complication, so `fails` only applies to
 * its own. Doing nothing has to fail every complication, without doing damage.
 */
export function isExpectedGrade(control: Control, complication: string, checks: readonly GradedCheck[]): boolean {
  const problems = listProblems(checks);
  if (doesNothing(control)) {
    const damage = listProblems(checks.filter(({ isDamage }) => isDamage));
    if (problems.length === 0 || damage.length > 0) return false;
  }
  if (complication !== control.complication) return true;
  return checks.length > 0 && problems.join() === control.fails.join();
}
