/** Turns an incident's run into the words and pictures on its card. */
import { microsecondsPerSecond } from "@fieldbook/kernel";
import {
  countRequests,
  countWaiting,
  describeCounts,
  describeWaiting,
  formatExact,
  formatNumber,
} from "@fieldbook/playground";
import type { ChartLine } from "../../drawing/dashboard/chart.ts";
import type { Playback } from "../../features/incident/incident-view.ts";
import { buildDiagram } from "../../features/playground/diagram.ts";
import type { IncidentRun, IncidentRuns } from "./incidents.ts";

const toSeconds = (microseconds: number): number => microseconds / microsecondsPerSecond;
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export function formatTime(microseconds: number): string {
  const second = Math.round(toSeconds(microseconds));
  if (second < 60) return `${second} s`;
  return `${Math.floor(second / 60)} min${second % 60 === 0 ? "" : ` ${second % 60} s`}`;
}

const listSliceStarts = ({ run, calls }: IncidentRun): number[] => calls.slice(1).map((_, index) => index * run.slice);

const countBySlice = (recording: IncidentRun, key: "requests" | "successes" | "failures"): number[] =>
  listSliceStarts(recording).map((_, index) =>
    sum(Object.values(recording.run.sources).map(({ series }) => series[key][index]!)),
  );

/** States what was counted, without judging it, because the graph's numbers are the author's guesses. */
export function summarize(recording: IncidentRun): { headline: string; detail: string } {
  const { run } = recording;
  const counts = countRequests(run);
  const totals = Object.values(run.sources).map((source) => source.totals);
  const failures = countBySlice(recording, "failures");
  const end = failures.findLastIndex((count) => count > 0) + 1;
  const degraded = sum(totals.map((total) => total.degraded));
  const slowest = toSeconds(Math.max(...totals.map(({ latency }) => latency.max || 0)));
  const lag = toSeconds(Math.max(0, ...(run.queues ?? []).map(({ maxLag }) => maxLag)));
  const details = [
    end === failures.length && "Requests are still failing when the run ends.",
    end > 0 && end < failures.length && `None fail after ${formatTime(end * run.slice)}.`,
    describeWaiting(countWaiting(run), counts.requests),
    degraded > 0 && `${formatExact(degraded)} succeed without an optional call.`,
    slowest >= 1 && `The slowest success takes ${formatNumber(slowest)} s.`,
    lag >= 1 && `Messages wait up to ${formatNumber(lag)} s.`,
  ];
  return { headline: `With these numbers, ${describeCounts(counts)}.`, detail: details.filter(Boolean).join(" ") };
}

/** Picks the still picture: the end of the incident. */
export function findFirstFrame({ original, focus }: IncidentRuns): number {
  const end = Math.max(focus.at + 1, focus.until);
  return listSliceStarts(original).findLastIndex((start) => start < end);
}

function listTicks(duration: number): Playback["chart"]["timeTicks"] {
  const steps = [10, 20, 60, 120, 300, 600, 1_200, 1_800].map((step) => step * microsecondsPerSecond);
  const hour = 3_600 * microsecondsPerSecond;
  const step = steps.find((length) => 4 * length >= duration) ?? Math.ceil(duration / 4 / hour) * hour;
  const times = [0, 1, 2, 3].map((index) => index * step).filter((at) => at < 0.9 * duration);
  return times.map((at) => ({ at, label: formatTime(at) }));
}

/** @param original The run without the fix, if `recording` has it. */
export function buildPlayback(recording: IncidentRun, original: IncidentRun | undefined): Playback {
  const { run, model, periods } = recording;
  const times = listSliceStarts(recording);
  // The last slice can be shorter than the others.
  const toRates = (counts: readonly number[]): number[] =>
    counts.map((count, index) =>
      Number((count / toSeconds(Math.min(run.slice, run.duration - times[index]!))).toFixed(2)),
    );
  const sent = toRates(countBySlice(recording, "requests"));
  const successful = toRates(countBySlice(recording, "successes"));
  const failed = toRates(countBySlice(recording, "failures"));
  const earlier: ChartLine[] = original
    ? [{ values: toRates(countBySlice(original, "successes")), tone: "muted", name: "without the fix" }]
    : [];
  const frames = times.map((time, second) => {
    const faulty = periods.filter(({ at, until }) => at < time + run.slice && time < until).map(({ target }) => target);
    return {
      map: buildDiagram(model, { recording, second, faulty }),
      note: `At ${formatTime(time)}: ${successful[second]!} requests per second succeed, and ${failed[second]!} fail.`,
    };
  });
  return {
    frames,
    chart: {
      description: `Requests per second, sent and successful. ${summarize(recording).headline}`,
      times,
      timeTicks: listTicks(run.duration),
      lines: [
        ...earlier,
        { values: sent, tone: "reference", name: "sent" },
        { values: successful, name: "successful" },
      ],
      shortfall: { expected: sent, actual: successful },
      bands: periods.map(({ at, until }) => ({ from: at, to: Math.max(until, at + run.slice) })),
      height: 110,
    },
  };
}
