import { countUntil } from "../../count-until.ts";
import { clamp, count, cross, dot, formatLength, path, rect, text } from "../../draw.ts";
import type { Layout } from "./layout.ts";
import { listArrivals, measureCurrent } from "./queue-run.ts";
import type { QueueRun, Request } from "./queue-run.ts";

/** One bar of the chart, with one number per lane or group. */
interface Bar {
  readonly at: number;
  readonly heights: readonly number[];
  /** The fraction of outcomes in this step that were successes. */
  readonly served: readonly number[];
  /** The number of those outcomes. */
  readonly totals: readonly number[];
}

export function listBars(run: QueueRun): Bar[] {
  const { chart, groups, compares, ignoresRejections } = run.picture;
  const { from, until, step } = chart;
  const bin = (requests: readonly Request[], key: "start" | "end" | "knownAt") =>
    Map.groupBy(requests, (request) => Math.floor((request[key] - from) / step));
  const [known, started] = [
    bin(ignoresRejections ? run.accepted : run.requests, "knownAt"),
    bin(run.accepted, compares === "work" ? "end" : "start"),
  ];
  const mean = (values: number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  return Array.from({ length: Math.round((until - from) / step) }, (_, index) => {
    const at = from + index * step;
    const arrivals = listArrivals(run, at, at + step);
    const heights =
      chart.shows === "time"
        ? [mean((started.get(index) ?? []).map(({ time }) => time)) || measureCurrent(run, at + step), 0]
        : [0, 1].map((lane) => (arrivals.filter((request) => request.lane === lane).length * 1_000) / step);
    const outcomes = (groups ?? [undefined]).map((name) =>
      (known.get(index) ?? [])
        .filter(({ group }) => !name || group === name)
        .map(({ outcome }) => Number(outcome === "ok")),
    );
    return { at, heights, served: outcomes.map(mean), totals: outcomes.map(({ length }) => length) };
  });
}

/** Returns the percentage of a row's recent requests that succeeded, or NaN if it had none. */
export function measureServed({ picture }: QueueRun, bars: readonly Bar[], row: number, time = Infinity): number {
  // Groups are smaller, so one bar's rate is too noisy to report.
  const { step, settledAt = Infinity, recent = picture.groups ? bars.length : 2 } = picture.chart;
  const past = bars.filter(({ at }) => at + step <= time);
  const counted = past.filter(({ at }, index) => at >= settledAt || index >= past.length - recent);
  const successes = counted.reduce((sum, { served, totals }) => sum + (served[row] || 0) * totals[row]!, 0);
  return Math.round((100 * successes) / counted.reduce((sum, { totals }) => sum + totals[row]!, 0));
}

/** Draws the bars up to a time, against the capacity or the timeout. */
export function drawChart(run: QueueRun, bars: readonly Bar[], layout: Layout, base: number, time: number): string {
  const { picture, danger, view } = run;
  const { from, until, step, shows } = picture.chart;
  // A slider can raise the timeout above the chart's scale.
  const max = Math.max(picture.chart.max, shows === "time" ? (picture.timeout ?? 0) : 0);
  const right = layout.width - (layout.narrow ? 88 : 116);
  const x = (at: number): number => clamp((at - from) / (until - from), 0, 1) * right;
  const y = (value: number): number => base - Math.min(1, value / max) * 76;
  const format = (value: number, decimals?: number): string =>
    shows === "time" ? formatLength(value, view.clock, decimals) : `${count(value)}/s`;
  const [past, barWidth] = [bars.filter(({ at }) => at + step <= time), x(from + step)];
  let svg = "";
  if (danger) {
    const [left, end] = [x(danger.at), x(danger.until ?? until)];
    svg +=
      rect(left, base - 80, end - left, 102, "danger") +
      text(Math.max(56, (left + end) / 2), base + 36, danger.label ?? "", "bad middle");
  }
  for (const {
    at,
    heights: [first = 0, second = 0],
  } of past) {
    const width = barWidth - Math.min(1.5, barWidth / 5);
    svg += rect(x(at), y(first), width, base - y(first), "ok");
    if (second)
      svg += rect(x(at), y(first + second), width, y(first) - y(first + second), picture.groups ? "idle" : "retry");
    // A slash marks a bar that's off the scale.
    if (first + second > max) svg += path(`M${x(at) - 1} ${y(max) + 9}l${barWidth} -4`, "casing", 2.5);
  }
  const limits =
    shows === "time" ? [{ at: from, value: picture.timeout ?? 0 }] : run.states.filter(({ of }) => of === "capacity");
  const limit = Number(limits.at(-1)?.value ?? 0);
  const line = `${limits.map(({ at, value }, index) => (index ? `H${x(at)}V` : "M0 ") + y(Number(value))).join("")}H${right + 2}`;
  if (limit) {
    const name = shows === "time" ? "timeout" : layout.narrow ? "max" : "capacity";
    svg +=
      path(line, "casing", 3.5) +
      path(line, "line", 1.5) +
      text(right + 6, y(limit) + 4, `${name} ${format(limit, 2)}`, "small");
  } else
    svg +=
      path(`M0 ${base}H${right}`, "wire") +
      text(right + 6, y(max) + 8, format(max), "muted small") +
      text(right + 6, base, "0", "muted small");
  const latest = past.slice(-3);
  const arrivals = latest.reduce((sum, { heights }) => sum + heights[0]! + heights[1]!, 0) / latest.length;
  const level = shows === "time" ? measureCurrent(run, time) : arrivals;
  if (limit && level > limit * 1.1) {
    svg += text(
      right + 6,
      Math.min(y(level) + 4, y(limit) - 12),
      format(level) + (shows === "time" ? "" : " arrive"),
      "bad bold",
    );
  }
  const title = shows === "arrivals" ? "Arrivals" : picture.compares === "work" ? "Time per request" : "Wait";
  svg += text(0, base - 85, title, "muted small");
  if (picture.timeout) return svg + drawOutcomes(run, past, barWidth, right, base);
  return picture.workers === 1 ? svg + drawIdle(run, x, right, base, time) : svg;
}

/** Draws a row of dots and crosses, in proportion to the successes and failures. */
function drawOutcomes(run: QueueRun, bars: readonly Bar[], width: number, right: number, base: number): string {
  const radius = Math.min(3.5, width * 0.3);
  const rows = (run.picture.groups ?? ["in time"]).map((name, row) => {
    const y = base + 12 + row * 16;
    let [svg, owed] = ["", 0];
    for (const [index, { served }] of bars.entries()) {
      if (Number.isNaN(served[row])) continue;
      owed += 1 - served[row]!;
      const x = (index + 0.45) * width;
      svg += owed > 0.5 ? cross(x, y, radius) : dot(x, y, row ? "idle" : "ok", radius + 0.4);
      if (owed > 0.5) owed -= 1;
    }
    const percent = measureServed(run, bars, row);
    if (Number.isNaN(percent)) return svg;
    return svg + text(right + 6, y + 4, `${percent}% ${name}`, `small bold ${percent < 70 && !row ? "bad" : ""}`);
  });
  return rows.join("");
}

/** Without a timeout nothing fails, so this row shows when a single worker is idle instead. */
function drawIdle(
  { workers, picture }: QueueRun,
  x: (at: number) => number,
  right: number,
  base: number,
  time: number,
): string {
  const { from } = picture.chart;
  const jobs = workers[0]!.slice(countUntil(workers[0]!, "end", from), countUntil(workers[0]!, "start", time) + 1);
  let [gaps, idle, freeAt] = ["", 0, from];
  for (const { start, end } of jobs) {
    const until = Math.min(start, time);
    if (until > freeAt) gaps += `M${x(freeAt)} ${base + 12}H${x(until)}`;
    idle += Math.max(0, until - freeAt);
    freeAt = end;
  }
  const label = `${Math.round((100 * idle) / (time - from || 1))}% idle`;
  return (
    rect(0, base + 6, x(time), 12, "box") +
    path(gaps, "line", 12) +
    text(right + 6, base + 17, label, "bold small") +
    text(0, base + 33, "Each stripe is a moment with nothing to do", "muted small")
  );
}
