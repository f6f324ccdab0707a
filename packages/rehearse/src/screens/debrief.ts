// The content of a debrief, as text that both the terminal and the HTML page lay out.
import { selectVariation } from "@fieldbook/content/incident-file";
import type { TextBlock } from "@fieldbook/content/incident-file";
import { formatElapsed } from "@fieldbook/content/runbook-steps";
import type { Timeline } from "@fieldbook/content/runbook-steps";
import { pluralize, quoteForShell } from "@fieldbook/kernel/internal";
import { combineVerdicts } from "../grade/grade.ts";
import type { GradedCheck, Verdict } from "../grade/grade.ts";
import type { AnyIncident, IncidentEvent } from "../contract/incident.ts";
import { getUserShell } from "../sandbox/machine.ts";
import { getComplication, getVariation } from "../grade/rehearsal.ts";
import { formatDocsCommand } from "../grade/runbook/read-runbook.ts";
import { combineRuns } from "../grade/runbook/run-runbook.ts";
import type { RunbookRun } from "../grade/runbook/run-runbook.ts";
import { describeCause } from "./cause.ts";
import { formatPass, listChangesToReview } from "./changes.ts";
import { explainFailures } from "./failures.ts";
import type { Failure } from "./failures.ts";
import { explainNoVerdict } from "./no-verdict.ts";
import { explainSkippedSteps } from "./skipped-steps.ts";

/** A player's or a runbook's attempt. Only a runbook's has an outcome. */
export interface Attempt extends Partial<
  Pick<RunbookRun, "outcome" | "stop" | "verdict" | "steps" | "variablesFromOutput" | "diagnosis" | "events">
> {
  readonly incident: AnyIncident;
  readonly seed: number;
  readonly checks: readonly GradedCheck[];
  readonly timeline: Timeline;
  /** All of the player's changes that don't count as damage. */
  readonly changes: readonly string[];
  readonly unchecked?: string | undefined;
  /** The settings in the started units that had no effect. */
  readonly unitWarnings?: readonly string[] | undefined;
  /** `false` if the player left without changing anything, and may want to try the same complication again. */
  readonly isRevealed: boolean;
  readonly hasTraffic?: boolean | undefined;
}

/** If the cause is hidden, so are the checks, because even their names depend on the complication. */
export interface Debrief {
  readonly incident: string;
  readonly summary: string;
  readonly alert: string;
  readonly seed: number;
  readonly verdict: Verdict;
  readonly headline: string;
  readonly failures: readonly Failure[];
  readonly unknown: readonly GradedCheck[];
  readonly passed: readonly GradedCheck[];
  /** The changes to review. */
  readonly changes: readonly string[];
  /** A sentence about damage that the grade ignores. */
  readonly unchecked?: string | undefined;
  /** The settings in the started units that had no effect. */
  readonly unitWarnings?: readonly string[] | undefined;
  readonly timeline: Timeline;
  /** The events to list among the timeline's commands, in order. */
  readonly events: readonly IncidentEvent[];
  /** A sentence with the time to recover, if there is one, and the number of failed requests. */
  readonly recovery: string;
  /** Absent if the cause is hidden. */
  readonly whatHappened?: string;
  /** The same text as `alert` and `whatHappened`, with its paragraphs, lists, and links, if it's from a file. */
  readonly richAlert?: readonly TextBlock[];
  readonly richWhatHappened?: readonly TextBlock[];
  /** Absent if the cause is hidden. A file's only has its lesson. The clue is left out if a failure already has it. */
  readonly takeaway?: { readonly clue?: string | undefined; readonly rule?: string; readonly lessonCommand: string };
  readonly replayCommand: string;
  /** Absent if the cause is hidden. */
  readonly runbookCommand?: string;
}

const getServiceVerdict = ({ checks }: Attempt): Verdict | undefined =>
  checks.find(({ name }) => name === "service")?.verdict;

/** A few good requests at the end of the timeline aren't a recovery unless the grade agrees. */
const isServiceBack = (attempt: Attempt): boolean =>
  attempt.incident.outage !== undefined && getServiceVerdict(attempt) === "passed";

function describeRecovery(attempt: Attempt): string {
  const { outage } = attempt.incident;
  const { failedRequests, recoveredAt } = attempt.timeline;
  const failed = pluralize(failedRequests, "failed request");
  if (outage === undefined) return `${failed}. In this incident, requests succeed even if nothing is fixed.`;
  const service = getServiceVerdict(attempt);
  if (service === "failed") return `${outage} didn't recover (${failed}).`;
  if (service !== "passed") return `The time to recover is unknown (${failed}).`;
  if (recoveredAt === undefined) return `${outage} recovered after the timeline ends (${failed}).`;
  return `Time to recover: ${formatElapsed(recoveredAt)} (${failed}).`;
}

function writeHeadline(attempt: Attempt, verdict: Verdict): string {
  const { incident, checks, stop, isRevealed } = attempt;
  const result = verdict === "failed" ? "Not yet." : "No verdict.";
  const count = (wanted: Verdict): number => checks.filter((check) => check.verdict === wanted).length;
  const unknown = count("unknown") === 0 ? "" : ` ${pluralize(count("unknown"), "check")} couldn't be completed.`;
  const stopped = stop && `The runbook stopped at "${stop.title}" (line ${stop.line}), because ${stop.reason}.`;
  if (attempt.outcome !== undefined && verdict === "unknown") {
    return [result, stopped, explainNoVerdict([attempt])].filter(Boolean).join(" ");
  }
  if (stopped !== undefined) return `${result} ${stopped}${unknown}`;
  if (verdict === "passed") return formatPass(listChangesToReview(incident, attempt));
  if (!isRevealed) {
    return `${result}${unknown} The cause stays hidden so that you can try again. If you get stuck, type hint.`;
  }
  if (verdict === "unknown") return result + unknown;
  const skipped = attempt.outcome === "unfixed" ? explainSkippedSteps(incident, [attempt]) : undefined;
  if (skipped !== undefined) return `${result} ${skipped}`;
  const failed = `${pluralize(count("failed"), "check")} failed.`;
  return isServiceBack(attempt) ? `${result} ${incident.outage} came back, but ${failed}` : `${result} ${failed}`;
}

/** A runbook that stopped is only checked for damage, so passing checks don't make it a pass. */
const findVerdict = ({ outcome, verdict, checks }: Attempt): Verdict =>
  outcome === undefined || verdict === undefined ? combineVerdicts(checks) : combineRuns([{ outcome, verdict }]);

function formatReplayCommand({ incident, seed, hasTraffic }: Attempt): string {
  // A path that starts with a dash would be read as a flag.
  const path = incident.file?.path.replace(/^-/u, "./-");
  const option = incident.complications.length > 1 ? ` --seed ${seed}` : "";
  const target = (path === undefined ? incident.name : quoteForShell(path)) + option;
  return `${getUserShell().command} ${target}${hasTraffic === true ? " --traffic" : ""}`;
}

const formatLessonCommand = (section: string): string => `fieldbook docs '${section}'`;

function findTakeaway({ incident, seed }: Attempt, failures: readonly Failure[]): Pick<Debrief, "takeaway"> {
  if (incident.file !== undefined) {
    const { lesson } = incident.file;
    return lesson === undefined ? {} : { takeaway: { lessonCommand: formatLessonCommand(lesson) } };
  }
  const { clue, takeaway = incident.takeaway } = getVariation(incident, seed);
  return {
    takeaway: {
      clue: failures.some((failure) => failure.clue === clue) ? undefined : clue,
      rule: takeaway.rule,
      lessonCommand: formatLessonCommand(takeaway.section),
    },
  };
}

function listEvents(attempt: Attempt): readonly IncidentEvent[] {
  const { incident, timeline, events = [], isRevealed } = attempt;
  const at = isServiceBack(attempt) ? timeline.recoveredAt : undefined;
  const recovery = at === undefined ? [] : [{ at, text: `${incident.outage} recovered` }];
  return [...(isRevealed ? events : []), ...recovery].toSorted((a, b) => a.at - b.at);
}

function findRichText({
  incident: { file },
  seed,
  isRevealed,
}: Attempt): Pick<Debrief, "richAlert" | "richWhatHappened"> {
  if (file === undefined) return {};
  const { alert, whatHappened } = selectVariation(file, seed).richText;
  return { richAlert: alert, ...(isRevealed && whatHappened.length > 0 && { richWhatHappened: whatHappened }) };
}

export function buildDebrief(attempt: Attempt): Debrief {
  const { incident, seed, checks, isRevealed } = attempt;
  const timeline = { ...attempt.timeline, commands: attempt.timeline.commands.filter(({ text }) => text !== "clear") };
  const verdict = findVerdict(attempt);
  const { recoveredAt: _, ...withoutRecovery } = timeline;
  const listShown = (wanted: Verdict) => (isRevealed ? checks.filter((check) => check.verdict === wanted) : []);
  const failures = explainFailures(attempt, listShown("failed"));
  return {
    incident: incident.name,
    summary: incident.summary,
    alert: incident.alert,
    ...findRichText(attempt),
    seed,
    verdict,
    headline: writeHeadline(attempt, verdict),
    failures,
    unknown: listShown("unknown"),
    passed: listShown("passed"),
    changes: isRevealed ? listChangesToReview(incident, attempt) : [],
    unitWarnings: attempt.unitWarnings,
    timeline: isServiceBack(attempt) ? timeline : withoutRecovery,
    events: listEvents(attempt),
    recovery: describeRecovery(attempt),
    replayCommand: formatReplayCommand(attempt),
    ...(isRevealed && {
      whatHappened: describeCause(incident, seed),
      unchecked: attempt.unchecked,
      ...findTakeaway(attempt, failures),
    }),
    ...(isRevealed &&
      incident.file === undefined && {
        runbookCommand: formatDocsCommand(incident, getComplication(incident, seed).name),
      }),
  };
}
