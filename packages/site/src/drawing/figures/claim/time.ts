import type { TimeDrawing } from "./claim-drawing.ts";
import type { Scale } from "../line-chart.ts";
import { element } from "../svg.ts";
import { computeTicks, drawText, formatTick, nameCharWidth, noteCharWidth, toPathData } from "./canvas.ts";
import type { Canvas, TextPosition } from "./canvas.ts";
import { LabelPlacer } from "./label-placer.ts";
import { isLost, computeTailMean } from "./time-loss.ts";

type Values = readonly (number | null)[];

/** Room for three lines of text: the axis title, the span's label, and the label of a line near the top. */
const top = 49;
const spanLabelY = 31;
const minLabelY = top - 3;
const bottom = 26;
/** The minimum vertical spacing between stacked labels. */
const labelHeight = 18;

interface Plot {
  readonly drawing: TimeDrawing;
  readonly canvas: Canvas;
  readonly x: Scale;
  readonly y: Scale;
  readonly end: number;
  /** Whether labels go past the ends of their lines. */
  readonly labelsPastEnd: boolean;
}

/** Plots the run against a dotted reference, with the loss between them in red and labels at the ends of the lines. */
export function drawTime(drawing: TimeDrawing, canvas: Canvas): string {
  const { times, run, reference, other, span, loss } = drawing;
  const from = times[0] ?? 0;
  const to = times.at(-1) ?? 1;
  const labelWidth = Math.max(drawing.runEnd.length, reference?.end.length ?? 0) * nameCharWidth + 12;
  const labelsPastEnd = labelWidth <= canvas.width * 0.3;
  const end = canvas.width - (labelsPastEnd ? labelWidth : 2);
  const max =
    canvas.minAxisMax === undefined ? computeTimeAxisMax(drawing) : Math.max(canvas.minAxisMax, findMaxValue(drawing));
  const x: Scale = (time) => 2 + ((end - 2) * (time - from)) / Math.max(1e-9, to - from);
  const y: Scale = (value) => canvas.height - bottom - ((canvas.height - top - bottom) * value) / max;
  const plot: Plot = { drawing, canvas, x, y, end, labelsPastEnd };
  const toLinePath = (values: Values): string =>
    toPathData(values.map((value, index) => (value === null ? null : [x(times[index]!), y(value)])));
  const obstacles = [smooth(run), smooth(other?.values ?? []), reference?.values ?? []].map((values) =>
    values.flatMap((value, index) => (value === null ? [] : [[x(times[index]!), y(value)] as const])),
  );
  const placer = new LabelPlacer(obstacles);
  const [tone, otherTone] = canvas.tones;
  const parts = [
    drawText("note", { x: 0, y: 13, maxWidth: canvas.width }, canvas.axisTitle ?? ""),
    span === undefined ? "" : drawSpan(plot, span),
    // A reference line already gives the scale.
    reference === undefined ? drawScale(plot, max, placer) : "",
    element("path", { class: "cf-axis", d: `M2 ${y(0)}H${end}` }),
    drawTicks(plot, from, to),
    loss === undefined || reference === undefined ? "" : drawLoss(plot, smooth(run)),
    reference === undefined ? "" : element("path", { class: "cf-reference", d: toLinePath(reference.values) }),
    other === undefined
      ? ""
      : element("path", { class: `cf-other tone-${otherTone}`, d: toLinePath(smooth(other.values)) }),
    element("path", { class: `cf-run tone-${tone}`, d: toLinePath(smooth(run)) }),
    drawLabels(plot, placer),
  ];
  return parts.join("");
}

function drawScale({ y, end }: Plot, max: number, placer: LabelPlacer): string {
  const tick = computeTicks(max).at(-1)!;
  const line = element("path", { class: "cf-grid", d: `M2 ${Math.round(y(tick))}H${end}` });
  // A line that stays at zero has no scale.
  if (tick <= 1e-9) return "";
  const label = formatTick(tick);
  const positions = sideOffsets.flatMap((dx) => [14, -5].map((dy) => ({ x: 2 + dx, y: y(tick) + dy })));
  return line + drawText("note", placer.find("note", label, positions), label);
}

const findPeak = (values: Values = []): number => Math.max(1e-9, ...values.map((value) => value ?? 0));

const findMaxValue = ({ run, other, reference }: TimeDrawing): number =>
  Math.max(findPeak(smooth(run)), findPeak(smooth(other?.values ?? [])), findPeak(reference?.values));

/** Returns the axis maximum for a single run, leaving room above the reference. */
export const computeTimeAxisMax = (drawing: TimeDrawing): number =>
  Math.max(findMaxValue(drawing), 1.25 * findPeak(drawing.reference?.values));

/** Returns the time that the axis counts from: the end of the fault, or its start if it lasts to the end of the run. */
function chooseTimeZero({ times }: TimeDrawing, span: NonNullable<TimeDrawing["span"]>): number {
  const from = times[0] ?? 0;
  const to = times.at(-1) ?? 1;
  return to - span.to < (to - from) / 10 ? span.from : span.to;
}

/** Smooths out second-to-second noise with a three-point moving average. */
function smooth(values: Values): Values {
  if (values.length < 60) return values;
  return values.map((value, index) => {
    if (value === null) return null;
    return (value + (values[index - 1] ?? value) + (values[index + 1] ?? value)) / 3;
  });
}

function drawSpan({ x, canvas: { height, width } }: Plot, span: NonNullable<TimeDrawing["span"]>): string {
  const from = x(span.from);
  const to = x(span.to);
  const box = { class: "cf-span", x: from, y: top, width: Math.max(2, to - from), height: height - top - bottom };
  const overflows = from + span.label.length * noteCharWidth > width;
  const note = overflows
    ? ({ x: Math.max(to, span.label.length * noteCharWidth), anchor: "end" } as const)
    : { x: from };
  return element("rect", box) + drawText("note", { ...note, y: spanLabelY }, span.label);
}

function drawLoss({ drawing: { times, reference, loss }, x, y }: Plot, run: Values): string {
  const limits = reference!.values;
  const points = run.flatMap((value, index) => {
    const limit = limits[index];
    if (value === null || limit === null || limit === undefined) return [];
    return [{ x: x(times[index]!), run: y(isLost(value, limit, loss) ? value : limit), limit: y(limit) }];
  });
  const forward = points.map((point) => [point.x, point.run] as const);
  const backward = points.toReversed().map((point) => [point.x, point.limit] as const);
  return element("path", { class: "cf-loss", d: `${toPathData([...forward, ...backward])}Z` });
}

/** Candidate label offsets in pixels: from the line, and from the end of the top row. */
const distances = Array.from({ length: 11 }, (_, index) => index * 4);
const sideOffsets = Array.from({ length: 20 }, (_, index) => index * 10);

/** Returns candidate positions for a line's label: past its end, above or below it, or in the top row. */
function listLabelPositions(
  { canvas, end, labelsPastEnd }: Plot,
  lineY: number,
  isBelow: boolean,
): readonly TextPosition[] {
  if (labelsPastEnd) return [{ x: end + 8, y: lineY + 5 }];
  const listInsidePositions = (y: number): readonly TextPosition[] =>
    y < minLabelY || y > canvas.height - bottom - 4 ? [] : [{ x: end - 4, y, anchor: "end" }];
  const above = distances.flatMap((distance) => listInsidePositions(lineY - 7 - distance));
  const below = distances.flatMap((distance) => listInsidePositions(lineY + 17 + distance));
  const row = sideOffsets.map((dx) => ({ x: end - 4 - dx, y: minLabelY, anchor: "end" }) as const);
  return isBelow ? [...below, ...above, ...row] : [...above, ...below, ...row];
}

function drawLabels(plot: Plot, placer: LabelPlacer): string {
  const { drawing, canvas, y, labelsPastEnd } = plot;
  const { run, runEnd, reference } = drawing;
  const lowest = canvas.height - bottom;
  const referenceY = reference === undefined ? undefined : y(computeTailMean(reference.values));
  let runY = y(computeTailMean(run));
  const isClose = referenceY !== undefined && Math.abs(runY - referenceY) < labelHeight;
  if (isClose && labelsPastEnd) {
    runY = referenceY + labelHeight > lowest + 4 ? referenceY - labelHeight : referenceY + labelHeight;
  }
  const drawName = (kind: string, text: string, lineY: number, isBelow: boolean): string =>
    drawText(kind, placer.find("name", text, listLabelPositions(plot, lineY, isBelow)), text);
  return [
    referenceY === undefined ? "" : drawName("muted-name", reference!.end, referenceY, false),
    drawName(`name tone-${canvas.tones[0]}`, runEnd, runY, isClose),
  ].join("");
}

/** Seconds between ticks. Each is at most twice the one before, so even a phone has room for two ticks. */
const steps = [
  1, 2, 3, 5, 10, 15, 30, 60, 120, 180, 300, 600, 900, 1_800, 3_600, 7_200, 14_400, 21_600, 43_200, 86_400,
] as const;
const minTickSpacing = 52;

/** Draws ticks along the whole axis, with times relative to the fault. */
function drawTicks({ drawing, canvas, x, end }: Plot, from: number, to: number): string {
  const { span } = drawing;
  const zero = span === undefined ? from : chooseTimeZero(drawing, span);
  const minStep = ((to - from) * Math.max(minTickSpacing, end / 8)) / end;
  const step = steps.find((candidate) => candidate >= minStep) ?? Math.ceil(minStep / 86_400) * 86_400;
  const [unit, name]: readonly [number, string] =
    step < 60 ? [1, "s"] : step < 3_600 ? [60, "min"] : step < 86_400 ? [3_600, "h"] : [86_400, "d"];
  const ticks: string[] = [];
  for (let offset = Math.ceil((from - zero) / step) * step; zero + offset <= to; offset += step) {
    const sign = span === undefined || offset === 0 ? "" : offset < 0 ? "−" : "+";
    const text = `${sign}${Math.abs(offset) / unit} ${name}`;
    const [middle, halfWidth] = [x(zero + offset), (text.length * noteCharWidth) / 2];
    if (middle >= halfWidth && middle + halfWidth <= canvas.width)
      ticks.push(drawText("note", { x: middle, y: canvas.height - 7, anchor: "middle" }, text));
  }
  return ticks.join("");
}
