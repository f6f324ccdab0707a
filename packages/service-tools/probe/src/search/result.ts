// Turns the task list into a result, at any point of a run.
import { pluralize } from "@fieldbook/kernel/internal";
import type { Summary } from "../backend.ts";
import type { Coverage, Result } from "../types.ts";
import type { TaskList, CaseTask, RequestEntry } from "./task-list.ts";
import { obstacles } from "./race-cases.ts";
import type { Remarks } from "./remarks.ts";

const maxListed = 12;

const unique = (items: readonly string[]): string[] => [...new Set(items)];

function formatList(label: string, given: readonly string[]): string[] {
  const names = unique(given);
  const more = names.length > maxListed ? `, and ${names.length - maxListed} more` : "";
  return names.length > 0 ? [`${label}: ${names.slice(0, maxListed).join(", ")}${more}`] : [];
}

const hasVerdict = ({ outcome }: CaseTask): boolean => outcome?.unknown.length === 0 && outcome.skipped.length === 0;

function listRemarks(taskList: TaskList, request: RequestEntry, kind: keyof Remarks): string[] {
  const all = [
    ...request.batches.map(({ listing }) => listing),
    ...taskList.listCases(request).map(({ outcome }) => outcome),
  ];
  return all.flatMap((remarks) => remarks?.[kind] ?? []);
}

function describeShortfall(taskList: TaskList, request: RequestEntry): string[] {
  const cases = taskList.listCases(request).filter((task) => task.outcome === undefined && taskList.isPlanned(task));
  const batches = taskList.listUnlisted(request).filter((task) => taskList.isPlanned(task));
  const parts = [
    ...(cases.length > 0 ? [`with ${pluralize(cases.length, "case")} left`] : []),
    ...(batches.length > 0 ? [`before ${batches.map(({ name }) => name).join(", ")}`] : []),
  ];
  if (parts.length === 0 && request.summaries.some(({ isUnchecked }) => isUnchecked))
    parts.push("before the last fault-free run");
  return parts.length > 0 ? [`the budget ran out ${parts.join(", and ")}. Raise --budget.`] : [];
}

function measureCoverage(taskList: TaskList, request: RequestEntry, isFinal: boolean): Coverage {
  const { route, batches, summaries } = request;
  const blocker = taskList.findBlocker(request);
  if (blocker !== undefined) {
    const unknown = [`not tried, because ${blocker.route} didn't run.`];
    return { route, tables: [], rivals: [], tried: 0, total: 0, unknown };
  }
  const cases = taskList.listCases(request);
  const unlisted = taskList.listUnlisted(request).map(({ name }) => name);
  return {
    route,
    tables: batches[0]!.listing?.baseline?.tables ?? [],
    rivals: batches.flatMap((batch) =>
      batch.rival !== undefined && batch.cases.some(({ outcome }) => outcome)
        ? taskList.plan.steps[batch.rival]!.route
        : [],
    ),
    tried: cases.filter(hasVerdict).length,
    total: cases.length,
    ...(unlisted.length > 0 && { unlisted }),
    unknown: [
      ...listRemarks(taskList, request, "unknown"),
      ...unique(summaries.flatMap(({ unknown }) => unknown)).sort(),
      ...(isFinal ? describeShortfall(taskList, request) : []),
    ],
  };
}

/** Returns the result to report if the user stops the run now. */
export const buildPartialResult = (taskList: TaskList): Result => ({
  findings: taskList.listFindings(),
  coverage: taskList.requests.map((request) => measureCoverage(taskList, request, false)),
  unknown: ["the run was interrupted, so the remaining cases weren't tried."],
  notes: [],
  ...(taskList.plan.isQuick && { quick: true }),
});

/** Returns the result of a run that has used up the budgets of all its requests. */
export const buildOverdueResult = (taskList: TaskList, reason: string): Result => ({
  ...buildPartialResult(taskList),
  coverage: taskList.requests.map((request) => measureCoverage(taskList, request, true)),
  unknown: [reason],
});

export function buildResult(taskList: TaskList, summaries: readonly Summary[]): Result {
  const { only, workers, ignore, isQuick } = taskList.plan;
  const coverage = taskList.requests.map((request) => measureCoverage(taskList, request, true));
  const requests = taskList.requests.filter((request) => !taskList.findBlocker(request));
  const skipped = requests.flatMap((request) =>
    listRemarks(taskList, request, "skipped").map((reason) => `for ${request.route}: ${reason}`),
  );
  const unknown = unique(summaries.flatMap((summary) => summary.unknown));
  if (coverage.every((counts) => counts.unknown.length === 0)) {
    const hasRun = coverage.some(({ tried }) => tried > 0);
    if (only !== undefined) {
      if (!hasRun) unknown.push(skipped[0] ?? `there's no case ${only}. Run without --case for the current IDs.`);
    } else if (!requests.some(({ batches }) => batches[0]!.listing?.baseline?.hasCalls))
      unknown.push("no request called a database or another service, so no fault was injected.");
    else if (isQuick && !hasRun) unknown.push("--quick only tries writes, and it found none to try. Run without it.");
  }
  const mayLackWorker = workers.length === 0 && coverage.some(({ tables }) => tables.join() === "redis:bull");
  const details = requests.flatMap((request) => request.summaries);
  const hasRunAll = coverage.every((counts) => counts.tried > 0 || counts.unknown.length === 0);
  const backgroundTables = details.flatMap((summary) => summary.backgroundTables);
  const maskedPaths = details.flatMap((summary) => summary.maskedPaths);
  const notes = [
    ...(mayLackWorker ? ["A request only queued a job. If another process runs it, add --worker FILE."] : []),
    ...summaries.flatMap((summary) => summary.notes),
    ...requests
      .flatMap((request) => taskList.listCases(request).flatMap(({ outcome }) => outcome?.obstacle ?? []))
      .map((obstacle) => `Some requests only overlapped across instances, because ${obstacles[obstacle]}.`),
    ...details.flatMap((summary) => summary.notes),
    ...formatList("Not compared", ignore),
    ...formatList("Not compared, because they change with no request", backgroundTables),
    ...formatList("Masked, because they vary between clean runs", maskedPaths),
    ...skipped.map((reason) => `Skipped ${reason}`),
    // Runners have the same files, and the first line has the name.
    ...(hasRunAll
      ? []
      : new Map(summaries.flatMap(({ logs = [] }) => logs).map((log) => [log.split("\n")[0], log])).values()),
  ];
  return {
    findings: taskList.listFindings(),
    coverage,
    unknown,
    notes: unique(notes),
    ...(isQuick && { quick: true }),
  };
}
