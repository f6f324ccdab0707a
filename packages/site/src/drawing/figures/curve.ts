import type { CurveChart } from "@fieldbook/lab";
import { scaleLinear, scaleLog } from "d3-scale";
import { LabelPlacer } from "./claim/label-placer.ts";
import { drawEndLabels, drawGridLine, drawXTick, drawXTitle, toPathData } from "./line-chart.ts";
import type { Scale, Tick } from "./line-chart.ts";
import { element, drawSvgImage, textElement } from "./svg.ts";
import type { FigureSize } from "./svg.ts";
import { formatUnitLabel } from "./unit-label.ts";

interface Layout {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly ticks: number;
}

const layouts: Readonly<Record<FigureSize, Layout>> = {
  wide: { width: 600, height: 260, left: 54, ticks: 8 },
  narrow: { width: 316, height: 230, left: 46, ticks: 4 },
};

const top = 30;
const charWidth = 6.6;

type CurveSeries = CurveChart["series"][number];

/** Plots one quantity against another: lines for closed forms, and points with intervals for measurements. */
export function drawCurve(chart: CurveChart, id: string, size: FigureSize): string {
  const layout = layouts[size];
  const isNarrow = size === "narrow";
  const maxChars = Math.max(0, ...chart.series.map(({ label }) => label.length));
  const end = layout.width - (isNarrow ? 10 : 14 + charWidth * maxChars);
  const scales = buildScales(chart, layout, end);
  const currentX = chart.here === undefined ? undefined : scales.x(chart.here);
  return drawSvgImage(
    {
      width: layout.width,
      height: layout.height + 38,
      id,
      className: "figure-curve",
      title: chart.title,
      description: chart.description,
    },
    [
      drawAxes(chart, layout, end, scales),
      currentX === undefined
        ? ""
        : element("line", { class: "cu-current", x1: currentX, x2: currentX, y1: top, y2: layout.height }),
      ...chart.series.map((series) => drawSeries(series, scales)),
      ...(isNarrow
        ? drawLabelsInside(chart.series, scales, { end, maxY: layout.height })
        : drawLabels(chart.series, scales.y, { end, maxY: layout.height })),
    ].join(""),
  );
}

function buildScales(chart: CurveChart, layout: Layout, end: number): Scales {
  const points = chart.series.flatMap((series) => series.points);
  const values = points.flatMap(({ y, low = y, high = y }) => [low, y, high]);
  const isLog = chart.y.scale === "logarithmic";
  const min = isLog ? Math.min(...values.filter((value) => value > 0)) : Math.min(0, ...values);
  const y = (isLog ? scaleLog() : scaleLinear())
    .domain([min, Math.max(...values, isLog ? 10 * min : 1e-9)])
    .nice()
    .range([layout.height, top]);
  const x = scaleLinear()
    .domain([Math.min(...points.map((point) => point.x)), Math.max(...points.map((point) => point.x))])
    .range([layout.left, end]);
  return {
    x,
    // A log axis can't show 0, so clamp it to the bottom.
    y: (value) => y(Math.max(value, min)),
    xTicks: x.ticks(layout.ticks).map((tick) => ({ at: x(tick), label: x.tickFormat(layout.ticks)(tick) })),
    yTicks: y.ticks(4).map((tick) => ({ at: y(tick), label: y.tickFormat(4)(tick) })),
  };
}

function drawAxes(chart: CurveChart, { left, height }: Layout, end: number, { xTicks, yTicks }: Scales): string {
  return [
    ...yTicks.map((tick) => drawGridLine(tick, left, end)),
    ...xTicks.map((tick) => drawXTick(tick, height)),
    textElement("text", { class: "ts-title", x: left, y: 14 }, formatUnitLabel(chart.y.label, chart.y.unit)),
    drawXTitle(formatUnitLabel(chart.x.label, chart.x.unit), end, height),
  ].join("");
}

interface Scales {
  readonly x: Scale;
  readonly y: Scale;
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
}

function drawSeries({ role, points }: CurveSeries, { x, y }: Scales): string {
  const positions = points.map((point) => [x(point.x), y(point.y)] as const);
  const path = toPathData(positions, ",");
  const line = element("path", { class: `ts-line ${role}`, d: path === "" ? "M0,0" : path });
  if (role === "reference") return line;
  const marks = points.map((point) => {
    const whisker =
      point.low === undefined || point.high === undefined
        ? ""
        : element("line", {
            class: `cu-interval ${role}`,
            x1: x(point.x),
            x2: x(point.x),
            y1: y(point.low),
            y2: y(point.high),
          });
    return whisker + element("circle", { class: `cu-point ${role}`, cx: x(point.x), cy: y(point.y), r: 3 });
  });
  return line + marks.join("");
}

interface LabelBounds {
  readonly end: number;
  readonly maxY: number;
}

/** Labels the ends of the lines, spacing the labels from the bottom up. */
function drawLabels(series: readonly CurveSeries[], y: Scale, { end, maxY }: LabelBounds): string[] {
  const labels = series
    .flatMap(({ label, role, points }) => {
      const last = points.at(-1);
      return last === undefined ? [] : [{ label, role, at: Math.max(top + 8, y(last.y) + 4) }];
    })
    .toSorted((a, b) => b.at - a.at);
  return drawEndLabels(labels, end, maxY);
}

/** On phones, labels go near the ends, above or below their lines and clear of the others. */
function drawLabelsInside(series: readonly CurveSeries[], { x, y }: Scales, { end, maxY }: LabelBounds): string[] {
  const placer = new LabelPlacer(series.map(({ points }) => points.map((point) => [x(point.x), y(point.y)])));
  return series.flatMap(({ label, role, points }) => {
    const last = points.at(-1);
    if (last === undefined) return [];
    const candidates = Array.from({ length: 12 }, (_, index) => 4 * index)
      .flatMap((distance) => [y(last.y) - 6 - distance, y(last.y) + 16 + distance])
      .filter((height) => height > top + 8 && height < maxY)
      .map((height) => ({ x: end - 2, y: height, anchor: "end" as const }));
    const position = placer.find("note", label, [...candidates, { x: end - 2, y: top + 8, anchor: "end" }]);
    return [textElement("text", { class: `ts-name ${role} st-end`, x: position.x, y: position.y }, label)];
  });
}
