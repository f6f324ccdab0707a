import type { AnyExperiment, RunResult, Visualization } from "@fieldbook/lab";
import { controlSeries, defineExperiment, flag, integer } from "@fieldbook/lab";
import { keyedRandom, RunningHash } from "@fieldbook/kernel";
import { smallModel } from "../../modeling/small-model.ts";
import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";

/** Percentage of customers that have the config after each wave. */
const waves = [1, 10, 40, 100];
const minutesApart = 15;
const requestsPerMinute = 5_000;
const alertWindow = 5;
const alertThreshold = 0.015;

/** Compares a global alert with one scoped to the customers that have the new config. */
export const alertScope: AnyExperiment = smallModel({
  id: "what-the-alert-sees",
  title: "What the alert sees",
  summary:
    "A bad config reaches 1%, 10%, 40%, and then all customers, 15 minutes apart. An alert fires when the five-minute error rate exceeds 1.5%. It covers either all requests or only those from customers with the new config.",
  leavesOut: "Nothing fails without the new config, and all customers send the same amount of traffic.",
  parameters: {
    failing: integer(
      "error rate with the new config",
      { unit: "%", min: 2, max: 100, default: 10 },
      "Percentage of requests that fail for customers who have it.",
    ),
    apart: flag(
      "alert on the new config only",
      false,
      "The alert counts only requests from customers with the new config.",
    ),
  },
  metrics: { reached: { label: "customers affected when the alert fires", unit: "%", digits: 0 } },
  chart: { metric: "reached", parameter: "failing", at: [3, 5, 10, 20, 50, 100] },
  measure({ failing: errorPercent, apart: isScoped }, seed) {
    const random = keyedRandom(seed);
    const failures: number[] = [];
    const requestCounts: number[] = [];
    const sum = (values: readonly number[]): number =>
      values.slice(-alertWindow).reduce((total, value) => total + value, 0);
    for (let minute = 0; minute < waves.length * minutesApart; minute += 1) {
      const reached = waves[Math.floor(minute / minutesApart)]!;
      const affectedRequests = (requestsPerMinute * reached) / 100;
      let failed = 0;
      for (let request = 0; request < affectedRequests; request += 1)
        if (random.unit(1, minute, request) < errorPercent / 100) failed += 1;
      failures.push(failed);
      requestCounts.push(isScoped ? affectedRequests : requestsPerMinute);
      if (minute >= alertWindow - 1 && sum(failures) > alertThreshold * sum(requestCounts)) return { reached };
    }
    return { reached: 100 };
  },
});

const hosts = 1_000;
/** How long a run continues once the cause is known. The slowest rollback fits. */
const rollbackMinutes = 110;

interface Rollback {
  readonly rings: boolean;
  readonly wait: number;
  readonly detectedAt: number;
}

function recordRollbackWaves(record: Recorder, detectedAt: number, wait: number): void {
  for (const wave of waves.keys()) {
    const start = detectedAt + wave * wait;
    record(state(detectedAt, wave, "waiting", "bad"));
    record(state(start, wave, `${start} min`, "ok"));
    record(mark(start, `wave-${wave + 1}`));
  }
  const until = detectedAt + (waves.length - 1) * wait;
  if (wait > 0) record(mark(detectedAt, "waiting", { until, label: "the fix is known" }));
}

/** The number of hosts running the bad config in each minute. */
function countUnhealthyHosts(
  { rings: inWaves, wait, detectedAt }: Rollback,
  seed: number,
  record?: Recorder,
): readonly number[] {
  const durationMinutes = detectedAt + rollbackMinutes;
  const random = keyedRandom(seed);
  const unhealthy = Array.from({ length: durationMinutes }, () => 0);
  for (let host = 0; host < hosts; host += 1) {
    const wave = waves.findIndex((percent) => host < (hosts * percent) / 100);
    const recoveredAt = detectedAt + (inWaves ? wave * wait : 0) + 2 * random.unit(1, host);
    record?.(state(recoveredAt, `${wave}/${host - (hosts * (waves[wave - 1] ?? 0)) / 100}`, "up"));
    for (let minute = 0; minute < Math.min(durationMinutes, recoveredAt); minute += 1)
      unhealthy[minute]! += Math.min(1, recoveredAt - minute);
  }
  if (record) recordRollbackWaves(record, detectedAt, inWaves ? wait : 0);
  return unhealthy;
}

const computeMeanDowntime = (unhealthy: readonly number[]): number =>
  unhealthy.reduce((total, count) => total + count, 0) / hosts;
const describeDowntime = (minutes: number): string =>
  `The average customer was down for ${minutes.toFixed(0)} minutes.`;

function runRollback(values: Rollback, seed: number, record?: Recorder): RunResult {
  const unhealthy = countUnhealthyHosts(values, seed, record);
  const hash = new RunningHash();
  for (const count of unhealthy) hash.add(Math.round(count * 1_000));
  return {
    verdicts: {},
    metrics: { minutes: computeMeanDowntime(unhealthy) },
    traceHash: hash.digest(),
    events: hosts,
  };
}

/** Rolling back a bad config, either in waves or everywhere at once. */
export const rollbackSpeed: AnyExperiment = defineExperiment({
  id: "way-back",
  title: "Rolling back a config change",
  summary:
    "A bad config reaches all 1,000 servers at once and takes them down. By default, it takes ten minutes to find the cause. The last known good config is then restored everywhere at once, or in waves of 1%, 10%, 40%, and 100%.",
  leavesOut: "The last known good config is available and really is good, and servers apply it without restarting.",
  parameters: {
    rings: flag("roll back in waves", true, "Off: all servers at once, which takes two minutes."),
    wait: integer(
      "time between waves",
      { unit: "min", min: 0, max: 35, step: 5, default: 30 },
      "Only used when rolling back in waves.",
    ),
    detectedAt: integer(
      "time to find the cause",
      { unit: "min", min: 0, max: 120, step: 5, default: 10 },
      "The rollback starts then.",
    ),
  },
  metrics: { minutes: { label: "mean downtime per customer", unit: "min", digits: 0 } },
  run: (values, seed) => runRollback(values, seed),
  record: runRollback,
  picture(values, seed, comparison): Visualization {
    const unhealthy = countUnhealthyHosts(values, seed);
    const toHealthyCounts = (counts: readonly number[]): number[] =>
      unhealthy.map((_, minute) => hosts - (counts[minute] ?? 0));
    return {
      kind: "time-series",
      x: unhealthy.map((_, minute) => minute),
      panels: [
        {
          title: "Healthy servers",
          unit: "",
          series: [
            { label: "all", role: "reference", values: unhealthy.map(() => hosts) },
            ...controlSeries(comparison, (control) => ({
              values: toHealthyCounts(countUnhealthyHosts(control.values, seed)),
            })),
            { label: "healthy", role: "run", values: toHealthyCounts(unhealthy) },
          ],
        },
      ],
      spans: [{ from: 0, to: values.detectedAt, label: "cause unknown" }],
      description: describeDowntime(computeMeanDowntime(unhealthy)),
    };
  },
});

const flagCount = 20;

/** Each number has four of its upper seven bits set, so any two columns cover all four combinations in eight rows. */
const columns = Array.from({ length: 128 }, (_, bits) => bits)
  .filter((bits) => [0, 1, 2, 3, 4, 5, 6].filter((bit) => (bits >> bit) % 2 === 1).length === 4)
  .slice(0, flagCount)
  .map((bits) => bits * 2);
const pairwiseTests = Array.from({ length: 8 }, (_, row) => columns.map((column) => (column >> row) % 2));
const singleFlagTests = Array.from({ length: flagCount + 1 }, (_, on) =>
  Array.from({ length: flagCount }, (_unused, flagIndex) => (flagIndex + 1 === on ? 1 : 0)),
);

/** Test strategies for a bug that depends on several flags. */
export const flagTests: AnyExperiment = defineExperiment({
  id: "switch-tests",
  title: "Twenty feature flags",
  summary:
    "A service has twenty feature flags, and a bug appears only when some of them have particular values. Either eight test runs cover all four combinations of every pair, or 21 runs test each flag alone.",
  leavesOut: "A test that triggers the bug always detects it.",
  parameters: {
    needs: integer("flags the bug depends on", { min: 1, max: 5, default: 2 }, "Each must have a particular value."),
    pairs: flag("pairwise test runs", true, "Off: 21 runs, one with all flags off and one for each flag alone."),
  },
  properties: { found: { description: "A test run triggers the bug." } },
  metrics: { runs: { label: "test runs", unit: "", digits: 0 } },
  run({ needs: flagsInvolved, pairs }, seed) {
    const random = keyedRandom(seed);
    const trigger = new Map<number, number>();
    for (let draw = 0; trigger.size < flagsInvolved; draw += 1)
      trigger.set(random.below(flagCount, 1, draw), random.below(2, 2, draw));
    const tests = pairs ? pairwiseTests : singleFlagTests;
    const firstHit = tests.findIndex((test) => [...trigger].every(([flagIndex, value]) => test[flagIndex] === value));
    const message = firstHit < 0 ? "No test run triggers the bug." : `Test run ${firstHit + 1} triggers the bug.`;
    const hash = new RunningHash();
    for (const value of [firstHit + 1, ...[...trigger].flat()]) hash.add(value);
    return {
      verdicts: { found: { verdict: firstHit < 0 ? "violated" : "holds", message } },
      metrics: { runs: tests.length },
      traceHash: hash.digest(),
      events: tests.length,
    };
  },
  picture({ pairs }): Visualization {
    const tests = pairs ? pairwiseTests : singleFlagTests;
    return {
      kind: "curve",
      title: "Flags enabled in each test run",
      x: { label: "test run", unit: "" },
      y: { label: "flags enabled", unit: "", scale: "linear" },
      series: [
        {
          label: "this run",
          role: "run",
          points: tests.map((test, index) => ({ x: index + 1, y: test.filter((value) => value === 1).length })),
        },
      ],
      description: `${tests.length} test runs.`,
    };
  },
});

/** Manual changes to servers, and a tool that reverts them. */
export const drift: AnyExperiment = smallModel({
  id: "drift",
  title: "Manual changes",
  summary:
    "500 servers are provisioned from one repository. Occasionally, an engineer changes a setting on one by hand. Either a tool resets them regularly or nothing does.",
  leavesOut: "No one reverts a change by hand.",
  parameters: {
    days: integer("days since the last reset", { min: 1, max: 730, default: 365 }, "1 if the tool runs every night."),
    changes: integer("manual changes per server", { unit: "per year", min: 0, max: 50, default: 3 }, "On average."),
  },
  metrics: { differ: { label: "servers that differ from the repository", unit: "%", digits: 0 } },
  chart: { metric: "differ", parameter: "days", at: [1, 30, 90, 180, 365, 730] },
  measure({ days, changes }, seed) {
    const random = keyedRandom(seed);
    let drifted = 0;
    for (let server = 0; server < 500; server += 1) {
      for (let day = 0; day < days; day += 1) {
        if (random.unit(1, server, day) >= changes / 365) continue;
        drifted += 1;
        break;
      }
    }
    return { differ: drifted / 5 };
  },
});
