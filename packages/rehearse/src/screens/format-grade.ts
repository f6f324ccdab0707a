import { pluralize } from "@fieldbook/kernel/internal";
import type { GradedCheck, Verdict } from "../grade/grade.ts";
import { formatTimeline } from "../contract/timeline/format-timeline.ts";
import type { Debrief } from "./debrief.ts";
import type { Failure } from "./failures.ts";
import { formatLabeled } from "./format-rich-text.ts";
import { indent, maxWidth, wrap } from "../text/wrap.ts";

export const marks: Readonly<Record<Verdict, string>> = { passed: "✓", failed: "✕", unknown: "?" };

export function formatCheck(check: GradedCheck, width: number, margin = "  "): string {
  const { name, label = name, verdict, saw, consequence } = check;
  const evidence = wrap(`${label}: ${saw}`, width, `${margin}${marks[verdict]} `);
  return verdict === "failed" ? `${evidence}\n${wrap(consequence, width, `${margin}  `)}` : evidence;
}

function formatFailure({ checks, diagnosis, clue, fix, commands, step }: Failure, width: number): string {
  return [
    ...checks.map((check) => formatCheck(check, width)),
    ...(diagnosis === undefined ? [] : [wrap(diagnosis, width, "    ")]),
    ...(clue === undefined ? [] : [wrap(clue, width, "    Clue:  ")]),
    ...(fix === undefined ? [] : [wrap(fix, width, "    Fix:   ")]),
    ...commands.map((command) => indent(command, 6)),
    ...(step === undefined ? [] : [wrap(`step ${step.number} of the runbook, "${step.title}"`, width, "    See:   ")]),
  ].join("\n");
}

function formatOtherChecks({ failures, unknown, passed }: Debrief, width: number, isVerbose: boolean): string {
  const lines = [...unknown, ...(isVerbose ? passed : [])].map((check) => formatCheck(check, width));
  if (!isVerbose && passed.length > 0) {
    const count = pluralize(passed.length, failures.length + unknown.length > 0 ? "other check" : "check");
    lines.push(wrap(`${count} passed (--verbose lists ${passed.length === 1 ? "it" : "them"})`, width, "  ✓ "));
  }
  if (failures.length > 0) lines.push(wrap("A fix may uncover more, since some checks depend on others.", width, "  "));
  return lines.join("\n");
}

export function formatChanges(changes: readonly string[], width: number): string {
  if (changes.length === 0) return "";
  const heading = wrap("The grade doesn't say whether these changes are safe, so review them:", width);
  return [heading, ...changes.map((change) => wrap(change, width, "  - "))].join("\n");
}

function formatWhatHappened({ whatHappened, richWhatHappened }: Debrief, width: number): string {
  if (richWhatHappened !== undefined) return formatLabeled("What happened:", richWhatHappened, width);
  return whatHappened === undefined ? "" : wrap(`What happened: ${whatHappened}`, width);
}

function formatTakeaway({ takeaway }: Debrief, width: number): string {
  if (takeaway === undefined) return "";
  const { clue, rule, lessonCommand } = takeaway;
  return [
    ...(clue === undefined ? [] : [wrap(clue, width, "The clue: ")]),
    ...(rule === undefined ? [] : [wrap(rule, width, "At work:  ")]),
    `Lesson:   ${lessonCommand}`,
  ].join("\n");
}

export const unitWarningsHeading = "The units didn't run exactly as written:";

export const formatUnitWarnings = (warnings: readonly string[] = [], width = maxWidth): string =>
  warnings.length === 0 ? "" : [unitWarningsHeading, ...warnings.map((text) => wrap(text, width, "  - "))].join("\n");

/** Lays out a debrief for a terminal. Its last line is the command that replays the incident. */
export function formatGrade(debrief: Debrief, { width = maxWidth, isVerbose = false } = {}): string {
  const { headline, failures, changes, timeline, recovery, replayCommand, runbookCommand } = debrief;
  const runbook = runbookCommand === undefined ? "" : `Runbook:  ${runbookCommand}\n`;
  const sections = [
    wrap(headline, width),
    ...failures.map((failure) => formatFailure(failure, width)),
    formatOtherChecks(debrief, width, isVerbose),
    debrief.unchecked === undefined ? "" : wrap(debrief.unchecked, width),
    formatUnitWarnings(debrief.unitWarnings, width),
    formatChanges(changes, width),
    formatTimeline(timeline, Math.min(width, maxWidth), debrief.events),
    wrap(recovery, width),
    formatWhatHappened(debrief, width),
    formatTakeaway(debrief, width),
    `${runbook}Again:    ${replayCommand}`,
  ];
  return sections.filter((section) => section !== "").join("\n\n");
}
