import { element, escapeText, formatCoord, drawSvgImage, textElement } from "../../drawing/figures/svg.ts";
import type { OrderedEvent } from "./check-history.ts";
import { rollback } from "./edge.ts";
import type { ExampleOperation } from "./edge.ts";

/** The width of a phone's text column. The figure is the same size next to the map. */
const width = 340;
const gutter = 16;
/** Space for the numbers at the edge of the last column. */
const edge = 6;
const charWidth = 7;
const lineHeight = 17;
const padding = 7;
/** The gap between steps in a box. */
const stepGap = 6;
const headerHeight = 26;
/** The minimum gap between a call and the next call or return. */
const minGap = 12;

interface Box {
  readonly operation: ExampleOperation;
  readonly index: number;
  readonly lane: number;
  /** Each step's text, wrapped to fit. */
  readonly lines: readonly (readonly string[])[];
  readonly height: number;
}

/** Optional annotations: the operations that fit no valid order, or each one's position in a valid order. */
export interface Annotations {
  readonly marked?: readonly number[];
  readonly order?: readonly OrderedEvent[];
}

/**
 * Draws a small space-time diagram. Time runs down, each person has a column, and each box spans from call to response.
 *
 * @param id Unique on the page.
 */
export function drawHistory(
  history: readonly ExampleOperation[],
  id: string,
  { marked = [], order = [] }: Annotations,
): string {
  const people = [...new Set(history.map(({ who }) => who))];
  const column = (width - gutter - edge) / people.length;
  const boxes = history.map((operation, index): Box => {
    const maxChars = Math.floor((column - 8 - 2 * padding) / charWidth);
    const lines = formatSteps(operation).map((text) => wrap(text, maxChars));
    const height = getHeight(lines) + 2 * padding;
    return { operation, index, lane: people.indexOf(operation.who), lines, height };
  });
  const timeScale = layOutTimes(boxes);
  const headers = people.map((who, lane) => {
    const x = gutter + column * (lane + 0.5);
    const name = textElement("text", { class: `st-head st-middle lane-${lane}`, x, y: 14 }, who);
    const line = { class: `st-lane client lane-${lane}`, x1: x, x2: x, y1: headerHeight - 4, y2: timeScale.bottom + 8 };
    return name + element("line", line);
  });
  const shapes = boxes.map((box) => {
    const left = gutter + column * box.lane + 4;
    const top = timeScale.at(box.operation.from);
    return drawBox(
      box,
      { left, top, width: column - 8, height: timeScale.at(box.operation.to) - top },
      marked.includes(box.index),
    );
  });
  const badges = order.flatMap(({ operationIndex, steps }, index) => {
    const box = boxes[operationIndex]!;
    const top = timeScale.at(box.operation.from);
    const height = timeScale.at(box.operation.to) - top;
    const y = computeStepTop(box, steps[0] ?? box.lines.length - 1, top, height) + lineHeight / 2;
    return drawBadge(gutter + column * (box.lane + 1) - 6, y, index + 1);
  });
  const arrow = `M5,${formatCoord(headerHeight)}V${formatCoord(timeScale.bottom + 6)}m-3.5,-6l3.5,6l3.5,-6`;
  const description = history.map((operation) => `${operation.who}: ${formatSteps(operation).join(", ")}`).join("; ");
  return drawSvgImage(
    {
      width,
      height: timeScale.bottom + 10,
      id,
      className: "map-history",
      title: "History, from top to bottom",
      description: `${description}.`,
    },
    element("path", { class: "map-time", d: arrow }) + headers.join("") + shapes.join("") + badges.join(""),
  );
}

const formatSteps = ({ steps, aborted = false }: ExampleOperation): readonly string[] => [
  ...steps.map(({ description }) => description),
  ...(aborted ? [rollback] : []),
];

/** Wraps text to at most `maxChars` characters per line. */
function wrap(text: string, maxChars: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= maxChars) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Assigns y positions to all start and end times, spaced so that each box fits its text. */
function layOutTimes(boxes: readonly Box[]): { readonly at: (time: number) => number; readonly bottom: number } {
  const times = [...new Set(boxes.flatMap(({ operation }) => [operation.from, operation.to]))].toSorted(
    (a, b) => a - b,
  );
  const gaps = times.slice(1).map(() => minGap);
  const spans = boxes
    .flatMap(({ operation, lines, height }) => {
      const from = times.indexOf(operation.from);
      const to = times.indexOf(operation.to);
      const all = { from, to, height };
      if (to - from < 3 || lines.length < 2) return [all];
      // Overlapping events go between the box's first and last steps.
      const [first, last] = [lines[0]!, lines.at(-1)!].map((step) => getHeight([step]) + padding);
      return [{ from, to: from + 1, height: first! }, { from: to - 1, to, height: last! }, all];
    })
    .toSorted((a, b) => a.to - a.from - (b.to - b.from));
  for (const { from, to, height } of spans) {
    const missing = height - gaps.slice(from, to).reduce((sum, gap) => sum + gap, 0);
    if (missing <= 0) continue;
    for (let gap = from; gap < to; gap += 1) gaps[gap]! += missing / (to - from);
  }
  const toY = (time: number): number =>
    headerHeight + gaps.slice(0, times.indexOf(time)).reduce((sum, gap) => sum + gap, 0);
  return { at: toY, bottom: toY(times.at(-1)!) };
}

const getHeight = (steps: Box["lines"]): number =>
  steps.flat().length * lineHeight + Math.max(0, steps.length - 1) * stepGap;

/** Returns a step's y position. The first step is at the top of its box, and the last is at the bottom. */
function computeStepTop({ lines }: Box, step: number, top: number, height: number): number {
  const before = getHeight(lines.slice(0, step)) + (step > 0 ? stepGap : 0);
  const slack = height - 2 * padding - getHeight(lines);
  const fraction = lines.length === 1 ? 0.5 : step / (lines.length - 1);
  return top + padding + before + slack * fraction;
}

interface Frame {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

function drawBox(box: Box, { left, top, width: boxWidth, height }: Frame, isMarked: boolean): string {
  const lane = `lane-${box.lane}`;
  const frame = element("rect", {
    class: `map-operation ${lane}${isMarked ? " contradicts" : ""}`,
    x: left,
    y: top,
    width: boxWidth,
    height,
    rx: 5,
  });
  const texts = box.lines.map((lines, step) => {
    const first = computeStepTop(box, step, top, height) + 12.5;
    const rows = lines.map((line, row) =>
      element("tspan", { x: left + boxWidth / 2, y: first + row * lineHeight }, escapeText(line)),
    );
    return element("text", { class: "st-middle" }, rows.join(" "));
  });
  const mark = isMarked ? drawBadge(left + 2, top + 2, "!") : "";
  return frame + texts.join("") + mark;
}

const drawBadge = (x: number, y: number, label: number | string): string =>
  element("circle", { class: typeof label === "number" ? "map-order-badge" : "st-badge", cx: x, cy: y, r: 8.5 }) +
  textElement("text", { class: "map-badge st-middle", x, y: y + 4.2 }, String(label));
