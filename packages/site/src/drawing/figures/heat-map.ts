import type { HeatMapChart } from "@fieldbook/lab";
import { count } from "@fieldbook/lab";
import { scaleLinear } from "d3-scale";
import { drawXTick, drawXTitle, toPathData } from "./line-chart.ts";
import { element, escapeText, formatCoord, drawSvgImage, textElement } from "./svg.ts";
import type { FigureSize } from "./svg.ts";
import { renderTimeFrame } from "./time-frame.ts";

interface Layout {
  readonly width: number;
  readonly left: number;
  readonly right: number;
  readonly ticks: number;
}

/** Matches the time series layout so that the time axes line up. */
const layouts: Readonly<Record<FigureSize, Layout>> = {
  wide: { width: 600, left: 46, right: 60, ticks: 8 },
  narrow: { width: 316, left: 40, right: 34, ticks: 4 },
};

const top = 40;
const rowHeight = 9;
/** The number of shades. The darkest marks the column's fullest row. */
const shades = 5;

/** Plots latency against time, with darker cells for more requests and labeled percentile lines. */
export function drawHeatMap(chart: HeatMapChart, id: string, size: FigureSize): string {
  const layout = layouts[size];
  const end = layout.width - layout.right;
  const columnTime = (chart.x[1] ?? (chart.x[0] ?? 0) + 1) - (chart.x[0] ?? 0);
  const x = scaleLinear()
    .domain([chart.x[0] ?? 0, (chart.x.at(-1) ?? 0) + columnTime])
    .range([layout.left, end]);
  const bottom = top + chart.y.length * rowHeight;
  const toY = (row: number): number => bottom - (row + 1) * rowHeight;
  const cells = drawCells(chart, layout.left, end, bottom);
  const spans = chart.spans.map((span) =>
    element(
      "g",
      {},
      element("title", {}, escapeText(span.label)) +
        element("rect", {
          class: "hm-span",
          x: x(span.from),
          y: top - 6,
          width: Math.max(1, x(span.to) - x(span.from)),
          height: 4,
        }),
    ),
  );
  const lines = drawLines(chart, { x, toY, bottom, end, columnTime });
  return drawSvgImage(
    {
      width: layout.width,
      height: bottom + 38,
      id,
      className: "figure-heat-map",
      title: chart.title,
      description: chart.description,
    },
    [
      textElement("text", { class: "ts-title", x: layout.left, y: top - 16 }, `${chart.title} (ms)`),
      ...spans,
      cells,
      ...drawRows(chart, layout, toY),
      ...lines,
      ...x.ticks(layout.ticks).map((tick) => drawXTick({ at: x(tick), label: count(tick) }, bottom)),
      drawXTitle("Time (s)", end, bottom),
      renderTimeFrame({ left: layout.left, end, top: top - 8, bottom, from: x.domain()[0]!, to: x.domain()[1]! }),
    ].join(""),
  );
}

/**
 * Draws one path per shade, with one stroke per run of equal cells. Using grid coordinates keeps each cell to a few
 * bytes and makes the paths identical at every size, so they compress well.
 */
function drawCells({ counts, y }: HeatMapChart, left: number, end: number, bottom: number): string {
  const maxCount = Math.max(1, ...counts.flat());
  // Use a square root scale so that a tail of a few requests among thousands is visible.
  const getShade = (requests: number): number => Math.ceil(shades * Math.sqrt(requests / maxCount));
  const paths = Array.from({ length: shades + 1 }, () => "");
  for (const row of y.keys()) {
    const rowShades = counts.map((column) => getShade(column[row] ?? 0));
    for (let from = 0, to = 0; from < rowShades.length; from = to) {
      const shade = rowShades[from]!;
      while (rowShades[to] === shade) to += 1;
      if (shade > 0) paths[shade] += `M${from} ${row}h${to - from}`;
    }
  }
  const columnWidth = Math.round(((end - left) / counts.length) * 1_000) / 1_000;
  const transform = `translate(${formatCoord(left)} ${formatCoord(bottom - rowHeight / 2)}) scale(${columnWidth} -${rowHeight})`;
  const shapes = paths.map((d, shade) => (d === "" ? "" : element("path", { class: `hm-${shade}`, d })));
  return element("g", { transform }, shapes.join(""));
}

/** Labels about five rows with their upper bounds. */
function drawRows({ y }: HeatMapChart, { left }: Layout, toY: (row: number) => number): string[] {
  const step = Math.max(1, Math.round(y.length / 5));
  return y.flatMap((bound, row) => {
    if ((row + 1) % step !== 0) return [];
    const text = bound >= 10 ? count(Math.round(bound)) : String(Math.round(bound * 100) / 100);
    return [textElement("text", { class: "ts-axis st-end", x: left - 6, y: toY(row) + 4 }, text)];
  });
}

interface Frame {
  readonly x: (time: number) => number;
  readonly toY: (row: number) => number;
  readonly bottom: number;
  readonly end: number;
  readonly columnTime: number;
}

function drawLines({ lines, x: times, y: bounds }: HeatMapChart, frame: Frame): string[] {
  /** Buckets grow in width, so interpolate within the value's bucket. */
  const getPosition = (value: number): number => {
    const row = bounds.findIndex((bound) => value <= bound);
    if (row < 0) return frame.toY(bounds.length - 1);
    const low = bounds[row - 1] ?? 0;
    return frame.toY(row) + rowHeight * (1 - (value - low) / (bounds[row]! - low));
  };
  let lowest = -Infinity;
  const sorted = lines
    .map(({ label, values }) => ({ label, values, last: values.findLast((value) => value !== null) ?? 0 }))
    .toSorted((a, b) => b.last - a.last);
  return sorted.map(({ label, values, last }) => {
    const points = values.map((value, index) =>
      value === null ? null : ([frame.x(times[index]! + frame.columnTime / 2), getPosition(value)] as const),
    );
    const path = toPathData(points, ",");
    const y = Math.min(frame.bottom, Math.max(getPosition(last) + 4, lowest + 13));
    lowest = y;
    return (
      element("path", { class: "ts-line hm-line", d: path === "" ? "M0,0" : path }) +
      textElement("text", { class: "ts-name", x: frame.end + 4, y }, label)
    );
  });
}
