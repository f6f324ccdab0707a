import { capitalize, percentile } from "@fieldbook/kernel/internal";
import type { ServiceRun } from "@fieldbook/load";
import type { Series, TimeSeriesChart } from "../visualization.ts";
import { computeOutcome } from "./retry-storm-outcome.ts";
import type { RetryStormOutcome } from "./retry-storm-outcome.ts";
import type { RetryStormValues } from "./retry-storm-parameters.ts";

/** A run and its parameters. */
export interface RetryStormRun {
  readonly values: RetryStormValues;
  readonly run: ServiceRun;
}

/** Plots goodput, attempts, and queue length per second, with the comparison run in gray. */
export function drawRetryStorm(
  main: RetryStormRun,
  comparisonRun: (RetryStormRun & { readonly name: string }) | undefined,
): TimeSeriesChart {
  const { values, run } = main;
  const { offered, capacity, timeoutMs, calmSeconds, dipSeconds, dipCapacity } = values;
  const buildPanel = (
    title: string,
    unit: string,
    column: "goodput" | "attempts" | "queueLength",
    reference: { readonly label: string; readonly value: number },
  ): TimeSeriesChart["panels"][number] => {
    const series: Series[] = [
      { label: reference.label, role: "reference", values: Array.from(run.series[column], () => reference.value) },
      { label: title.toLowerCase(), role: "run", values: Array.from(run.series[column]) },
    ];
    if (comparisonRun !== undefined) {
      series.unshift({
        label: comparisonRun.name,
        role: "control",
        values: Array.from(comparisonRun.run.series[column]),
      });
    }
    return { title, unit, series };
  };
  return {
    kind: "time-series",
    x: Array.from(run.series.offered, (_, second) => second),
    panels: [
      buildPanel("Goodput", "requests/s", "goodput", { label: "offered", value: offered }),
      buildPanel("Attempts", "attempts/s", "attempts", { label: "capacity", value: capacity }),
      buildPanel("Queue", "attempts", "queueLength", {
        label: "served within the timeout",
        value: (capacity * timeoutMs) / 1_000,
      }),
    ],
    spans:
      dipSeconds === 0
        ? []
        : [
            {
              from: calmSeconds,
              to: calmSeconds + dipSeconds,
              label: `capacity ${dipCapacity} of ${capacity} requests/s`,
            },
          ],
    description:
      capitalize(describe(values, run)) +
      (comparisonRun === undefined
        ? ""
        : ` ${capitalize(comparisonRun.name)}: ${describe(comparisonRun.values, comparisonRun.run)}`),
  };
}

/** Summarizes a run in one sentence, which is also the verdict's explanation. */
export function describeOutcome(outcome: RetryStormOutcome): string {
  const rates = `goodput in the last minute is ${outcome.goodput.toFixed(1)} of ${outcome.offered.toFixed(1)} requests/s offered`;
  const wasted = `${outcome.wastedShare.toFixed(0)}% of the work in that minute is for requests that already timed out`;
  const recovery =
    outcome.secondsToRecover === undefined
      ? "it doesn't recover within the run"
      : `it recovered ${outcome.secondsToRecover} s after the dip`;
  return `${rates}; ${recovery}; ${wasted}.`;
}

function describe(values: RetryStormValues, run: ServiceRun): string {
  const latency = percentile(run.latencies, 99);
  const latencyText =
    latency === undefined
      ? ""
      : ` The p99 latency of responses within the timeout was ${(latency / 1_000).toFixed(0)} ms.`;
  return describeOutcome(computeOutcome(values, run)) + latencyText;
}
