import { pluralize } from "@fieldbook/kernel/internal";
import { listInitialNotes, listUntestedRisks, noteGuesses } from "./caveats.ts";
import { investigate } from "./investigate.ts";
import type { Job, JobResult } from "./job.ts";
import { runJob } from "./job.ts";
import type { Report } from "./report.ts";
import type { RunValue } from "./task.ts";
import { parseVersion } from "./task.ts";
import { reviewStructure } from "./structure.ts";
import { lacksCapacities, listGuessedPaths } from "../document/guesses.ts";

export interface SearchOptions {
  /** The event budget. It's checked between batches, so the last batch can exceed it. */
  readonly maxEvents?: number;
  /** The paths of guessed values. Default: those marked `# guessed` in the text. */
  readonly guesses?: readonly string[];
  /** Whether the graph's capacities are all placeholders. Default: whether the text marks them that way. */
  readonly lacksCapacities?: boolean;
  /** IDs from `listFaults`, to search only those faults. The ID "none" is a normal day. Default: every fault. */
  readonly faults?: readonly string[];
  /** Used in error messages. */
  readonly fileName?: string;
  /** Runs every fault in full instead of screening it first. It's slower, and exists to check the screening. */
  readonly isExhaustive?: boolean;
}

export interface SearchStep {
  /** Independent runs. Pass each one to `runJob`, on any thread. */
  readonly jobs: readonly Job[];
  /** The results so far. */
  readonly report: Report;
}

export const defaultMaxEvents = 500_000_000;

/** Batch sizes ignore the number of workers, so that the budget runs out at the same point on every machine. */
const maxBatchSize = 32;

/**
 * Searches a graph for weak spots. It yields batches of runs, and resumes with their results in the same order. The same
 * text and options give the same report on every machine, however the runs are distributed.
 *
 * @throws DeclarationError on the first `next()` if the text isn't a valid graph.
 * @example
 * const search = searchWeakSpots(text);
 * let step = search.next();
 * while (!step.done) step = search.next(await Promise.all(step.value.jobs.map(runOnWorker)));
 * step.value.weakSpots;
 */
export function* searchWeakSpots(
  text: string,
  options: SearchOptions = {},
): Generator<SearchStep, Report, readonly JobResult[]> {
  const { maxEvents = defaultMaxEvents, fileName, isExhaustive = false, guesses = listGuessedPaths(text) } = options;
  const version = { ...parseVersion(text, fileName), isTraced: true };
  let report: Report = {
    status: "running",
    summary: "Finding the saturation point",
    rate: 0,
    weakSpots: [],
    risks: [],
    guesses,
    tolerated: [],
    singlePointsOfFailure: [],
    untested: listUntestedRisks(version.graph),
    notes: listInitialNotes(version.graph),
    runs: 0,
    events: 0,
  };
  if (options.lacksCapacities ?? lacksCapacities(text, guesses))
    return { ...report, ...reviewStructure(version.graph) };
  let fallback: Partial<Report> | undefined;
  const stop = (): Report =>
    fallback === undefined ? toIncompleteReport(report, maxEvents) : { ...report, ...fallback };
  const task = investigate(version, isExhaustive ? "full" : "screen", options.faults, (changes, nextFallback) => {
    fallback = nextFallback;
    report = { ...report, ...changes };
    report = { ...report, weakSpots: report.weakSpots.map((spot) => noteGuesses(version.graph, guesses, spot)) };
  });
  const cache = new Map<string, RunValue>();
  let largestRun = 1;
  let step = task.next();
  while (step.done !== true) {
    const missing = [...new Map(step.value.filter(({ key }) => !cache.has(key)).map(({ key, job }) => [key, job]))];
    while (missing.length > 0) {
      const remaining = maxEvents - report.events;
      if (remaining <= 0) return stop();
      // Batches shrink toward the end of the budget, so that the last one doesn't exceed it by much.
      const batch = missing.splice(0, Math.max(2, Math.min(maxBatchSize, Math.floor(remaining / largestRun))));
      const results = yield { jobs: batch.map(([, job]) => ({ ...job, maxEvents: remaining })), report };
      for (const [index, { events, value }] of results.entries()) {
        report = { ...report, runs: report.runs + 1, events: report.events + events };
        largestRun = Math.max(largestRun, events);
        if (value !== undefined) cache.set(batch[index]![0], value);
      }
      if (batch.some(([key]) => !cache.has(key))) return stop();
    }
    step = task.next(step.value.map(({ key }) => cache.get(key)!));
  }
  return report;
}

function toIncompleteReport(report: Report, maxEvents: number): Report {
  const reason = report.events >= maxEvents ? "ran out of budget" : "had too many requests in progress and stopped";
  const { length } = report.weakSpots;
  const state =
    length === 0
      ? "before it had tried every fault, so there may be weak spots"
      : `after finding ${pluralize(length, "weak spot")}, before it had tested every fix`;
  const summary = `The search ${reason} ${state}. Try dividing the rates and instances by 10.`;
  return { ...report, status: "out-of-budget", summary };
}

/** Runs a whole search on the current thread. */
export function findWeakSpots(text: string, options: SearchOptions = {}): Report {
  const search = searchWeakSpots(text, options);
  let step = search.next();
  while (step.done !== true) step = search.next(step.value.jobs.map(runJob));
  return step.value;
}
