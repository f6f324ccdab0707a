import type { Series, TimeSeriesChart } from "@fieldbook/lab";
import { count } from "@fieldbook/lab";
import { scaleLinear } from "d3-scale";
import { drawEndLabels, drawGridLine, drawXTick, drawXTitle, labelHeight, splitAtGaps } from "./line-chart.ts";
import type { Scale } from "./line-chart.ts";
import { element, drawSvgImage, textElement } from "./svg.ts";
import type { FigureSize } from "./svg.ts";
import { renderTimeFrame } from "./time-frame.ts";
import { formatUnitLabel } from "./unit-label.ts";

interface Layout {
  readonly width: number;
  readonly left: number;
  readonly panelHeight: number;
  /** Where line labels go: past the ends of the lines, or above the panel if there's no room. */
  readonly labelPosition: "right" | "above";
  readonly ticks: number;
}

const layouts: Readonly<Record<FigureSize, Layout>> = {
  wide: { width: 600, left: 46, panelHeight: 124, labelPosition: "right", ticks: 8 },
  narrow: { width: 316, left: 40, panelHeight: 128, labelPosition: "above", ticks: 4 },
};

const panelGap = 44;
const top = 40;
const charWidth = 5.6;
/** The length of the line sample in each legend entry. */
const sampleWidth = 14;

type Panel = TimeSeriesChart["panels"][number];

/** The frame that all panels share. */
interface Frame {
  readonly layout: Layout;
  readonly times: readonly number[];
  readonly x: Scale;
  /** The x position of the end of the time axis. */
  readonly end: number;
}

/** Draws stacked panels on one time axis. The run is dark, its control is gray, and references are dashed. */
export function drawTimeSeries(chart: TimeSeriesChart, id: string, size: FigureSize): string {
  const layout = layouts[size];
  const end = layout.width - computeLabelMargin(chart, layout);
  const x = scaleLinear()
    .domain([chart.x[0] ?? 0, chart.x.at(-1) ?? 1])
    .range([layout.left, end]);
  const frame: Frame = { layout, times: chart.x, x, end };
  const { panelHeight, width } = layout;
  const bottom = top + chart.panels.length * (panelHeight + panelGap) - panelGap;
  const content = [
    ...chart.spans.map((span, index) => drawSpan(span, index, frame, bottom)),
    ...chart.panels.map((panel, index) => drawPanel(panel, frame, top + index * (panelHeight + panelGap))),
    ...x.ticks(layout.ticks).map((tick) => drawXTick({ at: x(tick), label: count(tick) }, bottom)),
    drawXTitle("Time (s)", end, bottom),
    renderTimeFrame({
      left: layout.left,
      end,
      top: top - 8,
      bottom,
      from: chart.x[0] ?? 0,
      to: chart.x.at(-1) ?? 1,
    }),
  ];
  return drawSvgImage(
    {
      width,
      height: bottom + 38,
      id,
      className: "figure-time-series",
      title: "Time series of the run",
      description: chart.description,
    },
    content.join(""),
  );
}

function computeLabelMargin({ panels }: TimeSeriesChart, { labelPosition }: Layout): number {
  if (labelPosition === "above") return 10;
  const lengths = panels.flatMap(({ series }) => series.map(({ label }) => label.length));
  return 14 + charWidth * Math.max(0, ...lengths);
}

function drawSpan(span: TimeSeriesChart["spans"][number], index: number, { x, end }: Frame, bottom: number): string {
  const from = x(span.from);
  const width = Math.max(1, x(span.to) - from);
  const box = element("rect", { class: "ts-span", x: from, y: top - 8, width, height: bottom - top + 8 });
  const overflows = from + span.label.length * charWidth > end;
  const attributes = {
    class: overflows ? "ts-note st-end" : "ts-note",
    x: overflows ? from + width : from,
    y: top - 14 - labelHeight * (index % 2),
  };
  return box + textElement("text", attributes, span.label);
}

function drawPanel(panel: Panel, frame: Frame, panelTop: number): string {
  const { layout, end } = frame;
  const values = panel.series.flatMap((series) => series.values.filter((value) => value !== null));
  const legend = layout.labelPosition === "above" ? drawLegend(panel.series, layout, panelTop) : undefined;
  const y = scaleLinear()
    .domain([Math.min(0, ...values), Math.max(1, ...values)])
    .nice(4)
    .range([panelTop + layout.panelHeight, panelTop + 16 + (legend?.height ?? 0)]);
  const grid = y.ticks(3).map((tick) => drawGridLine({ at: y(tick), label: y.tickFormat(3)(tick) }, layout.left, end));
  const label = formatUnitLabel(panel.title, panel.unit);
  const title = textElement("text", { class: "ts-title", x: layout.left, y: panelTop + 6 }, label);
  // Draw the run last, on top of its comparisons.
  const order: readonly Series["role"][] = ["reference", "control", "run"];
  const lines = panel.series
    .toSorted((a, b) => order.indexOf(a.role) - order.indexOf(b.role))
    .map((series) => element("path", { class: `ts-line ${series.role}`, d: buildLinePath(series.values, frame, y) }));
  return grid.join("") + title + lines.join("") + (legend?.svg ?? drawLabels(panel.series, frame, y, panelTop));
}

/** Coordinates in tenths of an SVG unit. */
interface Point {
  readonly x: number;
  readonly y: number;
}

/** Half an SVG unit, which is one pixel on a high-DPI screen. */
const columnTenths = 5;

/**
 * Downsamples a line without changing its pixels. Keeps each column's first, highest, lowest, and last points (Jugel et
 * al., "M4: A Visualization-Oriented Time Series Data Aggregation", VLDB 2014), and drops points inside flat segments.
 */
function downsample(points: readonly Point[]): readonly Point[] {
  const columns = Map.groupBy(points, ({ x }) => Math.floor(x / columnTenths));
  const significant = [...columns.values()].flatMap((column) => {
    const ys = column.map(({ y }) => y);
    const indexes = new Set([0, ys.indexOf(Math.min(...ys)), ys.indexOf(Math.max(...ys)), column.length - 1]);
    return column.filter((_, index) => indexes.has(index));
  });
  return significant.filter(({ y }, index) => y !== significant[index - 1]?.y || y !== significant[index + 1]?.y);
}

/**
 * Builds a line path with gaps for missing values. Relative steps in integer tenths of a unit halve the page size.
 * Rounding errors don't accumulate, because each step ends at a rounded point.
 */
function buildLinePath(values: readonly (number | null)[], { times, x }: Frame, y: Scale): string {
  const toTenths = (value: number): number => Math.round(value * 10);
  const line = values.map((value, index) => {
    const time = times[index];
    return value === null || time === undefined ? null : { x: toTenths(x(time)), y: toTenths(y(value)) };
  });
  const format = (a: number, b: number): string => `${a / 10} ${b / 10}`;
  return splitAtGaps(line)
    .map(downsample)
    .map((points) => {
      const [first, ...others] = points as [Point, ...Point[]];
      const steps = others.map((point, index) => format(point.x - points[index]!.x, point.y - points[index]!.y));
      return `M${format(first.x, first.y)}${steps.length > 0 ? "l" : ""}${steps.join(" ")}`;
    })
    .join("");
}

/** Lays out the legend in rows above the panel, clear of the lines. */
function drawLegend(
  series: readonly Series[],
  { left, width }: Layout,
  panelTop: number,
): { readonly svg: string; readonly height: number } {
  let x = left;
  let row = 1;
  const entries = series.map(({ label, role }) => {
    const entryWidth = sampleWidth + 4 + (label.length + 1) * charWidth;
    if (x > left && x + entryWidth > width) [x, row] = [left, row + 1];
    const from = x;
    const y = panelTop + 6 + labelHeight * row;
    x += entryWidth + 8;
    return (
      element("path", { class: `ts-line ${role}`, d: `M${from} ${y - 4}h${sampleWidth}` }) +
      textElement("text", { class: `ts-name ${role}`, x: from + sampleWidth + 4, y }, label)
    );
  });
  return { svg: entries.join(""), height: labelHeight * row };
}

/** Labels the ends of the lines, spreading out labels that would overlap. */
function drawLabels(series: readonly Series[], { layout, end }: Frame, y: Scale, panelTop: number): string {
  const highest = panelTop + 16 + 10;
  const lowest = panelTop + layout.panelHeight + 2;
  const labels = series
    .map(({ label, role, values }) => {
      const last = values.findLast((value) => value !== null) ?? 0;
      return { label, role, at: Math.max(highest, y(last) + 4) };
    })
    .toSorted((a, b) => a.at - b.at);
  // Space the labels from the top down, then from the bottom up to keep them inside the panel.
  for (let index = 1; index < labels.length; index += 1) {
    labels[index]!.at = Math.max(labels[index]!.at, labels[index - 1]!.at + labelHeight);
  }
  return drawEndLabels(labels.toReversed(), end, lowest).toReversed().join("");
}
