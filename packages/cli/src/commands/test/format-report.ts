import { countOperations } from "@fieldbook/host";
import type { Report } from "@fieldbook/host";
import { percentile } from "@fieldbook/kernel/internal";

const headlines = { passed: "✓ Passed", failed: "✗ Failed", unknown: "? Unknown" } as const;

/** The values of `verdict` in `--json` output. */
const jsonVerdicts = { passed: "right", failed: "wrong", unknown: "unknown" } as const;

/**
 * Returns a percentile in milliseconds, rounded to one decimal.
 *
 * @param times Sorted, in microseconds.
 */
const toPercentileMs = (times: readonly number[], percent: number): number =>
  Math.round((percentile(times, percent) ?? 0) / 100) / 10;

const formatMs = (times: readonly number[], percent: number): string =>
  `${toPercentileMs(times, percent).toFixed(1)} ms`;

const formatCounterexample = ({ counterexample }: Report): readonly string[] =>
  counterexample === undefined ? [] : [...counterexample.timeline, counterexample.notes.join(" ")].filter(Boolean);

/** Formats the verdict, the counterexample if there is one, and the run's statistics. */
export function formatReport(report: Report, workload: string): string {
  const { verdict, message, log, counterexample, warnings, run, runs, fallbackReason } = report;
  const clock = `${run.clock} time${fallbackReason === undefined ? "" : `, because ${fallbackReason}`}`;
  const count = runs === 1 ? "1 run" : `${runs} runs`;
  const seed = runs === 1 ? "" : ` (the last with --seed ${run.result?.seed})`;
  const summary = [
    ...formatStatistics(report),
    ...warnings.map((warning) => `Warning: ${warning}`),
    ...(run.result === undefined ? [] : [`${count} of the ${workload} workload${seed}, in ${clock}`]),
  ];
  return [
    `${headlines[verdict]}: ${counterexample?.message ?? message}`,
    ...log.map((line) => `  │ ${line}`),
    ...formatCounterexample(report).map((line) => `  ${line}`),
    ...(summary.length === 0 ? [] : ["", ...summary.map((line) => `  ${line}`)]),
    "",
  ].join("\n");
}

function formatStatistics({ run: { result, betweenNodes }, stableLatencies }: Report): readonly string[] {
  if (result === undefined) return [];
  const { history } = result.run;
  const rows = [...countOperations(history)].map(([name, { all, ok }]): readonly [string, string] => {
    const times = history
      .filter(({ f, outcome }) => f === name && outcome === "ok")
      .map(({ calledAt, returnedAt }) => returnedAt - calledAt)
      .toSorted((a, b) => a - b);
    return [name, `${ok}/${all} ok${ok === 0 ? "" : `   p50 ${formatMs(times, 50)}   p99 ${formatMs(times, 99)}`}`];
  });
  if (stableLatencies.length > 0) {
    rows.push([
      "spread",
      `p50 ${formatMs(stableLatencies, 50)}   max ${formatMs(stableLatencies, 100)} to reach every node`,
    ]);
  }
  const perRequest = (betweenNodes / Math.max(1, history.length)).toFixed(1);
  rows.push(["messages", `${betweenNodes} between nodes (${perRequest} per request)`]);
  const width = Math.max(10, ...rows.map(([label]) => label.length));
  return rows.map(([label, text]) => `${label.padEnd(width)} ${text}`);
}

export function formatJson(report: Report): string {
  const { verdict, message, run, stableLatencies: latencies, log, warnings } = report;
  const json = {
    verdict: jsonVerdicts[verdict],
    message,
    seed: run.result?.seed,
    clock: run.clock,
    trace: run.trace,
    operations: Object.fromEntries(countOperations(run.result?.run.history ?? [])),
    spread:
      latencies.length === 0 ? undefined : { half: toPercentileMs(latencies, 50), all: toPercentileMs(latencies, 100) },
    story: formatCounterexample(report).map((line) => line.trim()),
    log,
    warnings,
  };
  return `${JSON.stringify(json, null, 2)}\n`;
}
