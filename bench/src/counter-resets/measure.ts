/** Runs the rule for summed counters on a recording. Usage: node bench/src/counter-resets/measure.ts DIRECTORY */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findPartialDrop, readMetricsHistory } from "@fieldbook/assess";
import type { TimeSeries } from "@fieldbook/slo";
import { steps } from "./exporters.ts";

const [directory] = process.argv.slice(2);
if (directory === undefined) throw new Error("Pass the directory that record.ts wrote.");

function read(name: string): readonly TimeSeries[] {
  const path = join(directory!, name);
  return readMetricsHistory([{ path, text: readFileSync(path, "utf8"), as: undefined }]).series;
}

/** Groups series into histories: one service with one traffic shape, as a user would export it. */
const toHistories = (series: readonly TimeSeries[]): Map<string, TimeSeries[]> =>
  Map.groupBy(series, ({ labels }) => `${labels["shape"]} ${labels["service"]}`);

const hasDrop = ({ values }: TimeSeries): boolean => values.some((value, index) => value < (values[index - 1] ?? 0));
const isFlagged = (series: TimeSeries): boolean => findPartialDrop(series) !== undefined;
const withoutLabels = (series: TimeSeries): TimeSeries => ({ ...series, labels: {} });

/** Counts events as `increase()` does, taking each drop for a restart from zero. */
function countEvents(history: readonly TimeSeries[]): number {
  const rises = history.flatMap(({ values }) =>
    Array.from(values.subarray(1), (value, index) => (value < values[index]! ? value : value - values[index]!)),
  );
  return rises.reduce((sum, rise) => sum + rise, 0);
}

const results = steps.flatMap((step) => {
  const sums = toHistories(read(`summed-${step}.json`));
  return [...toHistories(read(`per-pod-${step}.json`))].map(([name, pods]) => {
    const summed = sums.get(name)!;
    const [actual, apparent] = [countEvents(pods), countEvents(summed)];
    // A sum is only wrong if it has a drop that adds events.
    const isInflated = summed.some(hasDrop) && apparent > 1.1 * actual;
    const isMissed = isInflated && !summed.some(isFlagged);
    return {
      step: `step ${step} s`,
      shape: pods[0]!.labels["shape"]!,
      age: `${name.split("-").at(-1)!} pods`,
      counts: {
        restarted: pods.some(hasDrop),
        "false alarms": pods.some(isFlagged),
        "without labels": pods.map(withoutLabels).some(isFlagged),
        "inflated sums": isInflated,
        missed: isMissed,
        "missed, over 2x": isMissed && apparent > 2 * actual,
      },
    };
  });
});

function tally(group: typeof results): Record<string, number> {
  const totals: Record<string, number> = {};
  for (const { counts } of group) {
    for (const [name, isCounted] of Object.entries(counts)) totals[name] = (totals[name] ?? 0) + Number(isCounted);
  }
  return totals;
}

const groups = (["shape", "step", "age"] as const).flatMap((key) => [...Map.groupBy(results, (result) => result[key])]);
console.table({ ...Object.fromEntries(groups.map(([name, group]) => [name, tally(group)])), all: tally(results) });
