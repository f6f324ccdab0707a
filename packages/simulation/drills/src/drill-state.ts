import type { Microseconds } from "@fieldbook/kernel";
import type { GraphRun } from "@fieldbook/load";
import { formatClock, minute } from "./clock.ts";
import { interpolateMetrics } from "./placeholders.ts";
import type { Progress, Phase, Step } from "./progress.ts";
import { computeIncidentEnd } from "./progress.ts";
import type { Traffic } from "./traffic.ts";
import { getCustomerTraffic, computeSuccessRate, countFailedRequests, classifyResult } from "./traffic.ts";
import type { Debrief } from "./debrief.ts";
import type { Change, Drill, Panel } from "./drill.ts";
import type { Prediction, Status } from "./moves.ts";
import type { Telemetry } from "./telemetry/telemetry.ts";
import { buildTelemetry } from "./telemetry/telemetry.ts";

/** The text in a panel. */
export type PanelContent =
  /** A document or a message from a colleague, as of `at`. Live text has metrics that keep updating. */
  | { readonly kind: "text"; readonly text: string; readonly at: string; readonly isLive?: true }
  /** A colleague's reply that hasn't arrived yet. */
  | { readonly kind: "pending"; readonly arrivesAt: string };

export interface OpenPanel {
  readonly panel: Panel;
  readonly content: PanelContent;
}

/** An action the player has taken, as displayed during the drill. */
export interface StepSummary {
  readonly at: string;
  readonly done: string;
  readonly time: Microseconds;
  /** The time of day when it takes effect. */
  readonly readyAt: string;
  readonly prediction?: Prediction | undefined;
  /** The result a minute after the action took effect. A correct prediction matches it. */
  readonly result?: Prediction | "worse" | undefined;
  /** Success rate (0 to 1) over the minute before the action. */
  readonly before: number;
  /** Success rate over the minute after it took effect, or over the last minute until then. */
  readonly served: number;
}

/** Everything the page needs to render a drill. */
export interface DrillState {
  readonly phase: Phase;
  /** Time since the simulation started. */
  readonly now: Microseconds;
  /** `now` as a time of day, such as "3:14". */
  readonly clock: string;
  /** Customer traffic up to `now`. */
  readonly customers: Traffic;
  /** Success rate (0 to 1) over the last minute. */
  readonly served: number;
  readonly failedRequests: number;
  readonly status: Status;
  readonly done: readonly StepSummary[];
  /** Documents and replies, in the order they were requested. */
  readonly open: readonly OpenPanel[];
  readonly telemetry: Telemetry;
  /** The change log up to `now`, oldest first, including the player's actions. */
  readonly changes: readonly Change[];
  readonly debrief?: Debrief;
}

export function buildDrillState(drill: Drill, progress: Progress, run: GraphRun): DrillState {
  const { phase, now, steps, statusUpdates, opened } = progress;
  const customers = getCustomerTraffic(drill, run, now);
  const logs = drill.logs.map((line) =>
    line.during === undefined ? line : { ...line, until: computeIncidentEnd(drill, line.during, steps) },
  );
  return {
    phase,
    now,
    clock: formatClock(drill, now),
    customers,
    served: computeSuccessRate(customers, now - minute, now),
    failedRequests: countFailedRequests(drill, run, now),
    status: statusUpdates.at(-1)?.status ?? 0,
    done: steps.map((step) => summarize(drill, step, customers, now)),
    // The dashboards are always visible. Opening one, as old links do, only takes time.
    open: opened.flatMap(({ panel, at }) =>
      panel.kind === "text" ? { panel, content: buildPanelContent(drill, run, now, panel, at) } : [],
    ),
    telemetry: buildTelemetry(drill, run, now, logs),
    changes: buildChangeLog(drill, progress),
  };
}

function summarize(drill: Drill, { at, action, prediction }: Step, customers: Traffic, now: Microseconds): StepSummary {
  const measuredAt = at + action.ready + minute;
  const until = Math.min(now, measuredAt);
  const before = computeSuccessRate(customers, at - minute, at);
  const successRateAfter = computeSuccessRate(customers, until - minute, until);
  return {
    at: formatClock(drill, at),
    done: action.done,
    time: at,
    readyAt: formatClock(drill, at + action.ready),
    prediction,
    result: now < measuredAt ? undefined : classifyResult(before, successRateAfter),
    before,
    served: successRateAfter,
  };
}

function buildChangeLog(drill: Drill, { steps, now }: Progress): readonly Change[] {
  const playerChanges = steps.map(({ at, action: { done, choice } }, index) => ({
    at: formatClock(drill, at),
    what: done,
    who: "you",
    time: at,
    step: index + 1,
    ...(choice !== undefined && { service: choice.target }),
  }));
  const isLater = ({ time = 0 }: Change): boolean => time > drill.pagedAt;
  const later = drill.changes.filter((change) => isLater(change) && change.time! <= now);
  return [
    ...drill.changes.filter((change) => !isLater(change)),
    ...[...later, ...playerChanges].toSorted((a, b) => a.time! - b.time!),
  ];
}

function buildPanelContent(
  drill: Drill,
  run: GraphRun,
  now: Microseconds,
  panel: Extract<Panel, { readonly kind: "text" }>,
  openedAt: Microseconds,
): PanelContent {
  const arrivesAt = openedAt + panel.comesAfter;
  if (now < arrivesAt) return { kind: "pending", arrivesAt: formatClock(drill, arrivesAt) };
  const text = interpolateMetrics(panel.text, drill, run, now);
  // Text with live metrics is always current. Static text keeps the time it was first displayed.
  if (text !== panel.text) return { kind: "text", text, at: formatClock(drill, now), isLive: true };
  return { kind: "text", text, at: formatClock(drill, Math.min(now, arrivesAt + panel.takes)) };
}
