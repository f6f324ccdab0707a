// The other faults last 30 s, so they favor a design that only buys time. This runs the file's incidents in full.
import { microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import { describeCounts, describeWaiting, formatExact } from "../experiment/declared-timeline.ts";
import { maxRecoverySeconds } from "../experiment/outcome.ts";
import type { Fix, TimelineOutcome, WeakSpot } from "./report.ts";
import type { Task, Version } from "./task.ts";
import { all, parseVersion } from "./task.ts";
import type { TimelineJob, TimelineResult } from "./timeline-run.ts";

const windowSeconds = 15;

/** Returns the period in which to check the recovery from each incident, unless another incident is in the way. */
function listRecoveryWindows({ incidents = [] }: ServiceGraph): TimelineJob["windows"] {
  return incidents.flatMap(({ until }) => {
    const from = Math.ceil(until / microsecondsPerSecond) + maxRecoverySeconds;
    const to = from + windowSeconds;
    return incidents.some((other) => other.until > until && other.at < seconds(to)) ? [] : [{ from, to }];
  });
}

export function* checkTimeline({ text, graph }: Version): Task<TimelineOutcome> {
  const wanted = listRecoveryWindows(graph);
  const windows = wanted.filter(({ to }) => seconds(to) <= graph.duration);
  function* run(name: string, variant: ServiceGraph): Task<TimelineResult> {
    const [result] = yield [{ key: `${name} ${text}`, job: { kind: "timeline", graph: variant, windows } }];
    return result as TimelineResult;
  }
  const { windows: counts, ...totals } = yield* run("timeline", graph);
  const isFailing = (control?: TimelineResult): boolean =>
    counts.some((count, index) => {
      const usual = control?.windows[index]!.failed ?? 0;
      return count.failed > usual + 4 * Math.sqrt(usual) + 0.05 * count.requests + 3;
    });
  // A rollout or a burst can fail requests at that time too, so compare with a run that has no incidents.
  const isSlow = isFailing() && isFailing(yield* run("control", { ...graph, incidents: [] }));
  if (isSlow) return { ...totals, recovery: "slow" };
  // Requests that hang don't fail, so a recovery takes successes.
  const hasRecovered = windows.length === wanted.length && counts.every(({ isServing }) => isServing);
  return { ...totals, recovery: hasRecovered ? "quick" : "unknown" };
}

const recoveryNotes = {
  quick: "",
  slow: `Requests are still failing ${maxRecoverySeconds} s after an incident ends.`,
  unknown: "The recovery is unknown: the timeline ends too soon after an incident, or too few requests succeed then.",
};

export function describeTimeline(outcome: TimelineOutcome, before?: TimelineOutcome): string {
  const comparison = before === undefined ? "" : `, against ${formatExact(before.failed)} without the fix`;
  const lag = outcome.lagSeconds === 0 ? "" : `Messages wait up to ${formatExact(outcome.lagSeconds)} s.`;
  const notes = [describeWaiting(outcome.waiting, outcome.requests), lag, recoveryNotes[outcome.recovery]];
  return [`On your declared timeline, ${describeCounts(outcome)}${comparison}.`, ...notes].filter(Boolean).join(" ");
}

/** Runs the timeline with each of a weak spot's fixes, and adds the result to the fix's effect. */
export function* checkFixes(spot: WeakSpot, before: TimelineOutcome): Task<WeakSpot> {
  function* check(fix: Fix): Task<Fix> {
    const timeline = yield* checkTimeline(parseVersion(fix.text));
    return { ...fix, timeline, effect: `${fix.effect} ${describeTimeline(timeline, before)}` };
  }
  return { ...spot, fixes: yield* all(spot.fixes.map(check)) };
}
