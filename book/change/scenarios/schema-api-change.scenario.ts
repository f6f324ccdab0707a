import type { AnyExperiment, RunResult, Visualization } from "@fieldbook/lab";
import { controlSeries, decimal, defineExperiment, flag, integer } from "@fieldbook/lab";
import { keyedRandom, milliseconds, naturalLogarithm, RunningHash, seconds } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import type { Recorder } from "@fieldbook/lab/internal";
import { smallModel } from "../../modeling/small-model.ts";

const instances = 20;
const rolloutMinutes = 10;

function renameGraph({
  moment: renameAtPercent,
  both: keepsBoth,
}: {
  readonly moment: number;
  readonly both: boolean;
}): ServiceGraph {
  const durationSeconds = rolloutMinutes * 60;
  return {
    name: "A service and its database",
    duration: seconds(durationSeconds),
    sources: { users: { arrivals: { kind: "poisson", rate: 20 }, calls: { to: "api", timeout: seconds(1) } } },
    services: {
      api: {
        instances,
        concurrency: 8,
        steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(20) } }],
      },
    },
    rollouts: [
      {
        service: "api",
        what: "version",
        at: 0,
        waves: Array.from({ length: instances }, (_, wave) => (wave + 1) / instances),
        bake: seconds(durationSeconds / instances),
        ...(keepsBoth ? {} : { dataChangesAt: seconds((durationSeconds * renameAtPercent) / 100) }),
      },
    ],
  };
}

/** A column is renamed while old and new versions run side by side. */
export const renamedColumn: AnyExperiment = smallModel({
  id: "renamed-column",
  title: "Renaming a column",
  summary:
    "Twenty instances are replaced one by one over ten minutes. The old version uses a column's old name, and the new version uses its new one. You choose when the database renames it.",
  leavesOut: "Every request uses the column, and clients don't retry.",
  parameters: {
    moment: integer(
      "column is renamed when",
      { unit: "% of instances are replaced", min: 0, max: 100, step: 5, default: 50 },
      "How far along the rollout is at that point.",
    ),
    both: flag("keep both columns", false, "The new column is added alongside the old one, and both are written."),
  },
  metrics: { failed: { label: "failed requests during the rollout", unit: "%", digits: 0 } },
  chart: { metric: "failed", parameter: "moment", at: [0, 25, 50, 75, 100] },
  graph: renameGraph,
  measure(values, seed) {
    const { requests, successes } = simulateGraph(renameGraph(values), seed).sources["users"]!.totals;
    return { failed: (100 * (requests - successes)) / requests };
  },
});

const queriesPerSecond = 200;
const durationSeconds = 60;
const reportStart = 10;
const lockRequestedAt = 15;
const changeDuration = 0.01;

interface LockValues {
  readonly report: number;
  readonly givesUp: boolean;
  readonly queryTimeout: number;
}

/** The intervals in which the change is queued for its lock and blocks everything behind it. */
function computeBlockedIntervals({
  report,
  givesUp: hasLockTimeout,
}: LockValues): readonly { readonly from: number; readonly to: number }[] {
  const lockFreeAt = Math.max(lockRequestedAt, reportStart + report);
  if (!hasLockTimeout) return [{ from: lockRequestedAt, to: lockFreeAt + changeDuration }];
  const intervals: { from: number; to: number }[] = [];
  let requestedAt = lockRequestedAt;
  for (; lockFreeAt > requestedAt + 0.5; requestedAt += 5.5)
    intervals.push({ from: requestedAt, to: requestedAt + 0.5 });
  return [...intervals, { from: requestedAt, to: Math.max(requestedAt, lockFreeAt) + changeDuration }];
}

/** Queries completed in each second, and the number that timed out. */
function simulateQueries(
  values: LockValues,
  seed: number,
  record?: Recorder,
): { readonly completions: readonly number[]; readonly lost: number } {
  const random = keyedRandom(seed);
  const blocked = computeBlockedIntervals(values);
  const completions = Array.from({ length: durationSeconds }, () => 0);
  let lost = 0;
  let now = 0;
  for (let query = 0; ; query += 1) {
    now += -naturalLogarithm(1 - random.unit(1, query)) / queriesPerSecond;
    const until = blocked.find(({ from, to }) => now >= from && now < to)?.to ?? now;
    if (until >= durationSeconds) return { completions, lost };
    const isLate = until - now > values.queryTimeout;
    record?.({
      kind: "attempt",
      at: now * 1_000,
      start: until * 1_000,
      end: until * 1_000,
      outcome: isLate ? "late" : "ok",
    });
    if (isLate) lost += 1;
    else completions[Math.floor(until)]! += 1;
  }
}

/** Reports the report and each of the change's lock requests to a scene, in ms. */
function recordLocks(values: LockValues, record: Recorder): void {
  const [at, until] = [reportStart * 1_000, (reportStart + values.report) * 1_000];
  record({ kind: "attempt", at, end: until, outcome: "ok", group: "report" });
  record({ kind: "mark", at, until, name: "danger", label: "report running" });
  const { queryTimeout } = values;
  const intervals = computeBlockedIntervals(values);
  for (const [index, { from, to }] of intervals.entries()) {
    const isGranted = index === intervals.length - 1;
    const [start, end] = [(isGranted ? to - changeDuration : to) * 1_000, to * 1_000];
    record({ kind: "attempt", at: from * 1_000, start, end, outcome: isGranted ? "ok" : "rejected", group: "change" });
    record({ kind: "mark", at: from * 1_000, name: "requested" });
    record({ kind: "mark", at: end, name: isGranted ? "applied" : "gave-up" });
    if (to - from > queryTimeout) record({ kind: "mark", at: (from + queryTimeout) * 1_000, name: "first-timeout" });
  }
}

const describeTimeouts = (lost: number, { queryTimeout }: LockValues): string =>
  `${lost} queries timed out after ${queryTimeout === 1 ? "a second" : `${queryTimeout} s`}.`;

function runLockQueue(values: LockValues, seed: number, record?: Recorder): RunResult {
  if (record) recordLocks(values, record);
  const { completions, lost } = simulateQueries(values, seed, record);
  const hash = new RunningHash();
  for (const count of [lost, ...completions]) hash.add(count);
  return {
    verdicts: { answers: { verdict: lost === 0 ? "holds" : "violated", message: describeTimeouts(lost, values) } },
    metrics: { lost },
    traceHash: hash.digest(),
    events: queriesPerSecond * durationSeconds,
  };
}

/** A 10 ms schema change queues behind a report. */
export const lockQueue: AnyExperiment = defineExperiment({
  id: "lock-queue",
  title: "A change waits for a report",
  summary:
    "A report is reading a table. A schema change needs an exclusive lock for 10 ms and waits for the report. Queries queue behind it at 200 per second.",
  leavesOut: "The database grants locks in FIFO order and has room for every blocked query.",
  parameters: {
    report: integer(
      "report duration",
      { unit: "s", min: 0, max: 45, default: 30 },
      "The change is requested five seconds after the report starts.",
    ),
    givesUp: flag("lock timeout", false, "The change gives up after half a second and retries five seconds later."),
    queryTimeout: decimal(
      "query timeout",
      { unit: "s", min: 0.25, max: 30, step: 0.25, default: 1 },
      "A query fails if it waits longer than this.",
    ),
  },
  properties: { answers: { description: "Every query completes before its timeout." } },
  metrics: { lost: { label: "timed-out queries", unit: "", digits: 0 } },
  run: (values, seed) => runLockQueue(values, seed),
  record: runLockQueue,
  picture(values, seed, comparison): Visualization {
    const { completions, lost } = simulateQueries(values, seed);
    return {
      kind: "time-series",
      x: completions.map((_, second) => second),
      panels: [
        {
          title: "Completed queries",
          unit: "/s",
          series: [
            { label: "sent", role: "reference", values: completions.map(() => queriesPerSecond) },
            ...controlSeries(comparison, (control) => ({ values: simulateQueries(control.values, seed).completions })),
            { label: "completed", role: "run", values: completions },
          ],
        },
      ],
      spans: [
        { from: reportStart, to: Math.max(reportStart + values.report, reportStart + 1), label: "report running" },
      ],
      description: describeTimeouts(lost, values),
    };
  },
});

const rows = 10_000;
const writesPerSecond = 10;
const backfillSeconds = 300;

/** A backfill runs while some instances still write only the old column. */
export const backfillDuringRollout: AnyExperiment = smallModel({
  id: "early-copy",
  title: "Backfilling a column",
  summary:
    "A table with 10,000 rows gets a new column. Over ten minutes, twenty instances start writing both columns. A job backfills the new column in five minutes. Meanwhile, ten rows are updated per second.",
  leavesOut: "All rows are updated equally often.",
  parameters: {
    begins: integer(
      "backfill starts after",
      { unit: "min", min: 0, max: rolloutMinutes, default: 0 },
      "After ten minutes, all instances write both columns.",
    ),
  },
  metrics: { wrong: { label: "rows with a stale value in the new column", unit: "", digits: 0 } },
  chart: { metric: "wrong", parameter: "begins", at: [0, 2, 4, 6, 8, 10] },
  measure({ begins: startMinute }, seed) {
    const random = keyedRandom(seed);
    const oldColumn = new Int32Array(rows);
    const newColumn = new Int32Array(rows);
    const backfillStart = startMinute * 60;
    const end = Math.max(rolloutMinutes * 60, backfillStart + backfillSeconds);
    let copied = 0;
    for (let write = 1; write <= end * writesPerSecond; write += 1) {
      const now = write / writesPerSecond;
      for (; copied < rows && now >= backfillStart + (copied / rows) * backfillSeconds; copied += 1)
        newColumn[copied] = oldColumn[copied]!;
      const row = random.below(rows, 1, write);
      const writesBoth = now >= ((random.below(instances, 2, write) + 0.5) / instances) * rolloutMinutes * 60;
      oldColumn[row] = write;
      if (writesBoth) newColumn[row] = write;
    }
    return { wrong: oldColumn.reduce((count, value, row) => count + (value === newColumn[row] ? 0 : 1), 0) };
  },
});

/** Two services with a coupled change, released together or in sequence. */
export const releasedTogether: AnyExperiment = smallModel({
  id: "released-together",
  title: "Two services, one new field",
  summary:
    "The new version of one service sends a field that only the new version of another understands. Each service has twenty instances, which are replaced over ten minutes.",
  leavesOut: "The old version rejects unknown fields, and clients don't retry.",
  parameters: {
    lead: integer(
      "reader's head start",
      { unit: "min", min: -rolloutMinutes, max: rolloutMinutes, default: 0 },
      "If negative, the writer is released first.",
    ),
  },
  metrics: { failed: { label: "failed calls until both are released", unit: "%", digits: 0 } },
  chart: { metric: "failed", parameter: "lead", at: [-10, -5, 0, 5, 10] },
  measure({ lead }, seed) {
    const random = keyedRandom(seed);
    const calls = 10_000;
    const writerStart = Math.max(0, lead);
    const readerStart = Math.max(0, -lead);
    const end = rolloutMinutes + Math.max(writerStart, readerStart);
    let failed = 0;
    for (let call = 0; call < calls; call += 1) {
      const now = ((call + 0.5) / calls) * end;
      const isNew = (startMinute: number, service: number): boolean =>
        now >= startMinute + ((random.below(instances, service, call) + 0.5) / instances) * rolloutMinutes;
      if (isNew(writerStart, 1) && !isNew(readerStart, 2)) failed += 1;
    }
    return { failed: (100 * failed) / calls };
  },
});
