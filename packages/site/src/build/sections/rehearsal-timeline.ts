// Draws a rehearsal's requests over time. Only the bars stretch with the page, so the labels stay readable on a phone.
import { formatElapsed } from "@fieldbook/content/runbook-steps";
import type { Timeline } from "@fieldbook/content/runbook-steps";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Markup } from "../../drawing/dashboard/markup.ts";
import { formatCoord } from "../../drawing/figures/svg.ts";

const plotTop = 24;
const plotHeight = 120;
const plotBottom = plotTop + plotHeight;
const markerTop = plotBottom + 36;
const markerRowHeight = 24;
const maxMarkerRows = 4;
/** The width of a command's marker on a phone, as a percentage of the chart's. */
const markerWidth = 8;
const tickSteps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800];
const maxTicks = 6;

const getDuration = ({ buckets, bucketSeconds }: Timeline): number => Math.max(1, buckets.length) * bucketSeconds;

const toPercent = (timeline: Timeline, seconds: number): number =>
  Math.min(100, Math.max(0, (100 * (seconds - timeline.start)) / getDuration(timeline)));

const toX = (timeline: Timeline, seconds: number): string => `${formatCoord(toPercent(timeline, seconds))}%`;

/** Draws successes above the axis and failures below it, so that telling them apart doesn't depend on color. */
function drawBars({ buckets }: Timeline): Markup {
  const above = Math.max(1, ...buckets.map(([succeeded]) => succeeded));
  const below = Math.max(1, ...buckets.map(([, failed]) => failed));
  const trace = (heights: readonly number[]): string => `M0 0${heights.map((y) => `V${y}h1`).join("")}V0Z`;
  return markup`<svg y="${plotTop}" width="100%" height="${plotHeight}" viewBox="0 ${-above} ${buckets.length} ${above + below}" preserveAspectRatio="none">
<path fill="var(--accent)" d="${trace(buckets.map(([succeeded]) => -succeeded))}"/>
<path fill="var(--loss)" d="${trace(buckets.map(([, failed]) => failed))}"/>
<path stroke="var(--line-strong)" vector-effect="non-scaling-stroke" d="M0 0H${buckets.length}"/></svg>`;
}

function drawTicks(timeline: Timeline): readonly Markup[] {
  const minStep = getDuration(timeline) / maxTicks;
  const step = tickSteps.find((seconds) => seconds >= minStep) ?? 3600 * Math.ceil(minStep / 3600);
  const count = Math.floor((timeline.start + getDuration(timeline)) / step) + 1;
  return Array.from(
    { length: count },
    (_, index) =>
      markup`<text x="${toX(timeline, index * step)}" y="${plotBottom + 17}">${formatElapsed(index * step)}</text>`,
  );
}

/** Returns the first row with room for each command's number, or `undefined` if they're all full there. */
function assignMarkerRows(timeline: Timeline): readonly (number | undefined)[] {
  const rowEnds = Array.from({ length: maxMarkerRows }, () => -Infinity);
  return timeline.commands.map(({ at }) => {
    const position = toPercent(timeline, at);
    const row = rowEnds.findIndex((end) => end <= position);
    if (row < 0) return undefined;
    rowEnds[row] = position + markerWidth;
    return row;
  });
}

function drawCommand(x: string, number: number, row: number | undefined): Markup {
  const line = markup`<line x1="${x}" x2="${x}" y1="${plotTop}" y2="${plotBottom + 4}" stroke="var(--ink)" stroke-opacity="0.3"/>`;
  if (row === undefined) return line;
  const y = markerTop + row * markerRowHeight;
  return markup`${line}<circle cx="${x}" cy="${y}" r="11" fill="var(--ink)"/><text x="${x}" y="${y + 4}" fill="var(--paper)" font-size="12" font-weight="620">${number}</text>`;
}

/** @param baseline The label's height. The two events use different ones, because they can be close together. */
function drawEvent(timeline: Timeline, label: string, seconds: number, baseline: number): Markup {
  const x = toX(timeline, seconds);
  const isOnRight = toPercent(timeline, seconds) > 70;
  return markup`<line x1="${x}" x2="${x}" y1="${baseline - 10}" y2="${plotBottom}" stroke="var(--ink)" stroke-dasharray="4 3"/>
<text x="${x}" y="${baseline}" dx="${isOnRight ? -4 : 4}" text-anchor="${isOnRight ? "end" : "start"}" fill="var(--ink)">${label}</text>`;
}

/** Gives no time to recover, because the book's runs are scripted. A reader's debrief has its own summary. */
function describeRequests({ failedRequests, recoveredAt }: Timeline): string {
  if (failedRequests === 0) return "No request failed.";
  return recoveredAt === undefined
    ? "Requests were still failing at the end."
    : "Requests stopped failing after a script ran the fix.";
}

/** Draws the requests with a time axis, and numbers the commands from 1. */
export function drawTimeline(timeline: Timeline, summary = describeRequests(timeline)): Markup {
  const { commands, recoveredAt } = timeline;
  const rows = assignMarkerRows(timeline);
  const rowCount = new Set(rows.filter((row) => row !== undefined)).size;
  return markup`<figure class="rehearsal-timeline"><figcaption>Requests that <b class="tone-ok">succeeded</b> are above the line, and those that <b class="tone-bad">failed</b> are below it. ${summary}</figcaption>
<svg width="100%" height="${markerTop + (rowCount - 0.5) * markerRowHeight}" text-anchor="middle" aria-hidden="true">
${drawBars(timeline)}${drawTicks(timeline)}
${commands.map(({ at }, index) => drawCommand(toX(timeline, at), index + 1, rows[index]))}
${drawEvent(timeline, "Paged", 0, 4)}${recoveredAt !== undefined && drawEvent(timeline, "Recovered", recoveredAt, 19)}</svg></figure>`;
}
