// The report on a runbook's runs.
import { selectVariation } from "@fieldbook/content/incident-file";
import type { IncidentFile } from "@fieldbook/content/incident-file";
import { pluralize, quoteForShell } from "@fieldbook/kernel/internal";
import assert from "node:assert";
import { join } from "node:path";
import type { GradedCheck, Verdict } from "../grade/grade.ts";
import type { AnyIncident } from "../contract/incident.ts";
import type { StepResult } from "../grade/runbook/follow-runbook.ts";
import { getUserShell } from "../sandbox/machine.ts";
import { formatDocsCommand, listNames, nameStockSteps } from "../grade/runbook/read-runbook.ts";
import type { ParsedRunbook } from "../grade/runbook/read-runbook.ts";
import { combineRuns } from "../grade/runbook/run-runbook.ts";
import type { Outcome, RunbookRun } from "../grade/runbook/run-runbook.ts";
import { formatHosts } from "./briefing.ts";
import { formatChanges, formatCheck, formatUnitWarnings, marks } from "./format-grade.ts";
import { formatLabeled } from "./format-rich-text.ts";
import { listMissingVariables } from "./skipped-steps.ts";
import { formatStepErrors, formatStepTitle } from "./step-output.ts";
import { formatList, indent, maxWidth, wrap } from "../text/wrap.ts";
import { formatAdvice } from "./format-advice.ts";
import type { Advice } from "../contract/teaching.ts";

const headlines: Readonly<Record<Verdict, string>> = { passed: "Passed", failed: "Failed", unknown: "No verdict" };

const outcomes: Readonly<Record<Outcome, string>> = {
  restored: "restored service",
  stopped: "stopped safely",
  stuck: "got stuck",
  unfixed: "finished without fixing it",
  damaged: "did damage",
  unknown: "couldn't be graded",
};

/** Whether the incident wasn't fixed by a runbook that we didn't run in full. It still fails, but we can't blame it. */
const isIncomplete = (run: RunbookRun): boolean => run.outcome === "unfixed" && listMissingVariables([run]).length > 0;

const isOnlyUnrepaired = ({ outcome, checks }: RunbookRun): boolean =>
  outcome === "unfixed" && checks.every(({ verdict, isUnrepaired }) => verdict !== "failed" || isUnrepaired === true);

function describeOutcome(run: RunbookRun): string {
  if (isIncomplete(run)) return `couldn't run in full without ${formatList(listMissingVariables([run]))}`;
  return isOnlyUnrepaired(run) ? "left data missing" : outcomes[run.outcome];
}

function formatStep(step: StepResult): string {
  const { typed, output, needs } = step;
  const result =
    needs === undefined
      ? (output ?? `Not run, because ${step.untested}.`)
      : `Skipped, because it needs ${needs.join(" and ")}.`;
  return `${formatStepTitle(step)}\n${indent([...typed.map((text) => `$ ${text}`), result].join("\n"), 2)}`.trimEnd();
}

function formatScenario(reveal: string, file: IncidentFile | undefined, width: number): string {
  const written = file?.richText.whatHappened ?? [];
  return written.length === 0 ? wrap(`The scenario: ${reveal}`, width) : formatLabeled("The scenario:", written, width);
}

/**
 * Reports what happened, starting with the steps' own errors. It never suggests a step, because the runbook may already
 * have that step under another title.
 *
 * @param isVerbose Whether to show every step's output and every check.
 * @param source The incident's file or its path, if it has one. The path names the run, unless the file has
 *   variations.
 */
export function formatRun(
  run: RunbookRun,
  isVerbose: boolean,
  width = maxWidth,
  source?: IncidentFile | string,
): string {
  const file = typeof source === "object" ? selectVariation(source, run.seed) : undefined;
  const path = typeof source === "string" ? source : file?.variations === undefined ? file?.path : undefined;
  const { complication, seed, verdict, outcome, reveal, steps, stop, checks, changes } = run;
  const isPassed = verdict === "passed";
  const room = Math.min(width, maxWidth) - 4;
  const sentences = [
    ...(stop === undefined ? [] : [`Stopped at "${stop.title}" (line ${stop.line}), because ${stop.reason}.`]),
    ...(stop?.advice === undefined || isPassed ? [] : [`The runbook says: ${stop.advice}`]),
    ...(outcome === "stuck" ? ["Nothing says what to do next."] : []),
    ...(outcome === "stopped" && verdict === "failed" ? ["A runbook is expected to recover from this one."] : []),
  ];
  const details = [
    ...(isPassed || isVerbose ? [] : formatStepErrors(run)),
    ...steps.filter(({ needs }) => isVerbose || (!isPassed && needs !== undefined)).map(formatStep),
    ...sentences.map((sentence) => wrap(sentence, room)),
    ...checks.filter((check) => isVerbose || check.verdict !== "passed").map((check) => formatCheck(check, room, "")),
    ...(run.diagnosis?.wait === undefined ? [] : [wrap(run.diagnosis.wait, room)]),
    ...(run.unchecked === undefined ? [] : [wrap(run.unchecked, room)]),
    ...[formatUnitWarnings(run.unitWarnings, room)].filter(Boolean),
    ...(changes.length > 0 ? [formatChanges(changes, room)] : []),
    ...(isPassed || outcome === "restored" ? [] : [formatScenario(reveal, file, room)]),
  ];
  return [
    `${marks[verdict]} ${path ?? `${complication} (--seed ${seed})`}: ${describeOutcome(run)}`,
    ...details.map((text) => indent(text, 4)),
  ].join("\n");
}

function describeSettings(incident: AnyIncident, checks: readonly GradedCheck[]): readonly Advice[] {
  const hasFailed = (check: string): boolean =>
    checks.some(({ name, verdict }) => name === check && verdict === "failed");
  if (incident.file?.on === "ours") {
    const text =
      'If a correct fix leaves a service off, add may-change=NAME after "sh fault". For a host that won\'t come back, use "net lose HOST" in the fault.';
    return hasFailed("services") && !incident.file.isStock ? [{ text }] : [];
  }
  const text = `These variables and functions are already defined: ${listNames(incident.settings).join(", ")}.`;
  if (incident.file !== undefined) {
    const advice = ' If a correct fix failed "safeguards," add may-change=NAME after "sh fault".';
    return [{ text: hasFailed("safeguards") ? text + advice : text }];
  }
  const { workedSolution } = incident;
  return [
    {
      text: `${text} The handbook's ${nameStockSteps(incident)} shows how to use them:`,
      commands: [
        workedSolution === undefined
          ? formatDocsCommand(incident)
          : `cat ${quoteForShell(join(getUserShell().bookDir, workedSolution))}`,
      ],
    },
  ];
}

/** Describes the sandbox to a runbook's author, who may never have seen the briefing. */
export function formatRunbookHelp(
  incident: AnyIncident,
  runs: readonly Pick<RunbookRun, "checks">[],
  width = maxWidth,
): string {
  const checks = runs.flatMap((run) => run.checks);
  return [
    wrap("Your runbook runs on app, and can only use the rehearsal's hosts and programs:", width),
    formatHosts(incident, width),
    ...describeSettings(incident, checks).map((advice) => formatAdvice(advice, width)),
  ].join("\n");
}

/** Lists the steps that were skipped or never reached in every run, apart from those that are reported as untested. */
export const listUnrunSteps = <Step extends { readonly line: number }>(
  steps: readonly Step[],
  runs: readonly RunbookRun[],
): readonly Step[] =>
  steps.filter(
    ({ line }) => !runs.some((run) => run.steps.some((step) => step.line === line && step.needs === undefined)),
  );

/** Counts the blocks that were skipped on purpose, and lists what a rehearsal ignores. */
export function formatOmissions({ skipped, notes }: Omit<ParsedRunbook, "steps">): readonly string[] {
  const counts = [...Map.groupBy(skipped, ({ reason }) => reason)].map(([reason, blocks]) =>
    pluralize(blocks.length, `${reason} block`),
  );
  return [
    ...(counts.length === 0 ? [] : [`Skipped: ${counts.join(", ")}.`]),
    ...notes.map(({ line, text }) => `Line ${line}: ${text}`),
  ];
}

export function formatSummary(
  steps: readonly { title: string; line: number }[],
  runs: readonly RunbookRun[],
  { subject = "runbook", isOnlyRun = false } = {},
): string {
  const [firstRun] = runs;
  assert(firstRun !== undefined, "A summary needs at least one run.");
  const sorted = Object.keys(outcomes).flatMap((outcome) => runs.filter((run) => run.outcome === outcome));
  const counts = [...Map.groupBy(sorted, describeOutcome)].map(([text, { length }]) => `${text} in ${length}`);
  const result = isOnlyRun
    ? `the ${subject} ${describeOutcome(firstRun)}`
    : `of ${pluralize(runs.length, "complication")}, the ${subject} ${counts.join(", ")}`;
  return [
    ...listUnrunSteps(steps, runs).map(({ title, line }) => `Never ran: "${title}" (line ${line})`),
    `${headlines[combineRuns(runs)]}: ${result}.`,
    ...(firstRun.versions.length === 0 ? [] : [`Ran on ${firstRun.versions.join(", ")}.`]),
  ].join("\n");
}
