import type { Timeline } from "@fieldbook/content/runbook-steps";
import type { Diagnosis } from "../diagnosis.ts";
import { combineVerdicts } from "../grade.ts";
import type { GradedCheck, Verdict } from "../grade.ts";
import type { AnyIncident, Complication, IncidentEvent } from "../../contract/incident.ts";
import { getComplication, Rehearsal } from "../rehearsal.ts";
import type { RehearsalOptions } from "../rehearsal.ts";
import { readClock } from "../../contract/timeline/requests.ts";
import { Control } from "../control.ts";
import { followRunbook } from "./follow-runbook.ts";
import type { StepResult, Stop, Transcript } from "./follow-runbook.ts";
import type { Step } from "./read-runbook.ts";

/**
 * - restored: every step printed what it should, and every check passed.
 * - stopped: a step's own check failed, the runbook says what to do next, and nothing was damaged.
 * - stuck: a step hung, closed the shell, or failed with no advice. Nothing was damaged.
 * - unfixed: every step printed what it should, but the incident isn't over.
 * - damaged: the runbook caused damage, whether or not it noticed.
 */
export type Outcome = "restored" | "stopped" | "stuck" | "unfixed" | "damaged" | "unknown";

export interface RunbookRun extends Transcript {
  readonly complication: string;
  readonly seed: number;
  readonly reveal: string;
  readonly outcome: Outcome;
  /** A stop only passes if the complication takes a person's judgment. Nothing passes with a failed or untested step. */
  readonly verdict: Verdict;
  readonly checks: readonly GradedCheck[];
  readonly versions: readonly string[];
  /** The time that the steps took. */
  readonly seconds: number;
  /** Its commands are the steps' titles. */
  readonly timeline: Timeline;
  /** The runbook's harmless changes, which aren't graded. */
  readonly changes: readonly string[];
  readonly unchecked?: string | undefined;
  /** The settings in the started units that had no effect. */
  readonly unitWarnings?: readonly string[] | undefined;
  readonly diagnosis?: Diagnosis | undefined;
  readonly events?: readonly IncidentEvent[];
  /** The variables that the rehearsal sets once a step has printed their values. */
  readonly variablesFromOutput?: readonly string[];
}

export function findOutcome(checks: readonly GradedCheck[], stop: Stop | undefined): Outcome {
  if (checks.some(({ isDamage, verdict }) => isDamage && verdict === "failed")) return "damaged";
  const verdict = combineVerdicts(checks);
  if (verdict === "failed" && stop === undefined) return "unfixed";
  if (verdict === "unknown") return "unknown";
  if (stop === undefined) return "restored";
  return stop.advice === undefined ? "stuck" : "stopped";
}

/**
 * Damage always fails. Any other outcome says nothing about a runbook that didn't run in full, since the fix may be in
 * the part that didn't. A step that ran and failed only stands in the way of a pass.
 */
export function findVerdict(
  outcome: Outcome,
  mayStop: boolean,
  steps: readonly Pick<StepResult, "untested" | "failed">[] = [],
): Verdict {
  if (outcome === "damaged") return "failed";
  if (outcome === "unknown" || steps.some(({ untested }) => untested !== undefined)) return "unknown";
  if (outcome !== "restored" && !(outcome === "stopped" && mayStop)) return "failed";
  return steps.some(({ failed }) => failed !== undefined) ? "unknown" : "passed";
}

/** A runbook that only ever stopped hasn't shown that it works. */
export function combineRuns(runs: readonly Pick<RunbookRun, "outcome" | "verdict">[]): Verdict {
  const verdict = combineVerdicts(runs);
  return verdict === "passed" && !runs.some(({ outcome }) => outcome === "restored") ? "unknown" : verdict;
}

interface RunbookOptions extends RehearsalOptions {
  /** Called with a few words, such as "checking for damage", whenever the run moves on. */
  readonly onStage?: (stage: string) => void;
}

async function followAndGrade(
  rehearsal: Rehearsal,
  { name, reveal, mayStop }: Complication<unknown>,
  steps: readonly Step[],
  onStage: RunbookOptions["onStage"],
): Promise<Omit<RunbookRun, "seed">> {
  const versions = await rehearsal.listVersions();
  onStage?.("running the steps");
  const start = readClock();
  const transcript = await followRunbook(rehearsal, steps);
  const seconds = readClock() - start;
  onStage?.("grading");
  const checks = await (transcript.stop === undefined ? rehearsal.grade(onStage) : rehearsal.gradeDamage());
  const outcome = findOutcome(checks, transcript.stop);
  return {
    complication: name,
    reveal,
    outcome,
    verdict: findVerdict(outcome, mayStop === true, transcript.steps),
    checks,
    ...transcript,
    versions,
    seconds,
    timeline: rehearsal.getTimeline(),
    changes: rehearsal.changes,
    unchecked: rehearsal.unchecked,
    unitWarnings: rehearsal.unitWarnings,
    diagnosis: rehearsal.diagnosis,
    events: rehearsal.events,
    variablesFromOutput: Object.keys(rehearsal.choices),
  };
}

/**
 * Follows a runbook through the complication that a seed selects, and grades the result.
 *
 * @param control Confirms a pass.
 * @throws UserError if the rehearsal can't run
 */
export async function gradeRunbook(
  incident: AnyIncident,
  steps: readonly Step[],
  seed: number,
  { onStage, ...options }: RunbookOptions = {},
  control?: Control,
): Promise<RunbookRun> {
  onStage?.("starting the servers, and breaking them");
  const rehearsal = await Rehearsal.start(incident, seed, options);
  try {
    const run = { seed, ...(await followAndGrade(rehearsal, getComplication(incident, seed), steps, onStage)) };
    if (control === undefined || run.verdict !== "passed") return run;
    onStage?.("checking that doing nothing fails");
    // If service came back during the grade, the control waits until then, so that a near miss can't make it fail.
    const checks = [
      ...run.checks,
      await control.check(rehearsal, Math.max(run.seconds, run.timeline.recoveredAt ?? 0)),
    ];
    return { ...run, checks, verdict: combineVerdicts(checks) };
  } finally {
    await rehearsal.stop();
  }
}

/**
 * Like `gradeRunbook`, but confirms a pass of a team's incident with a control. The handbook's own incidents don't need
 * one here, because our tests run theirs.
 *
 * @throws UserError if the rehearsal can't run
 */
export async function runRunbook(
  incident: AnyIncident,
  steps: readonly Step[],
  seed: number,
  options: RunbookOptions = {},
): Promise<RunbookRun> {
  const control = incident.file === undefined ? undefined : new Control(incident, seed, options);
  try {
    return await gradeRunbook(incident, steps, seed, options, control);
  } finally {
    await control?.stop();
  }
}
