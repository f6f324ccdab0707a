import { count } from "@fieldbook/lab";
import type { SpaceTimeDiagram } from "@fieldbook/lab";
import { formatMilliseconds } from "./milliseconds.ts";
import { computeExtentAt } from "./fault-marks.ts";
import {
  drawCrash,
  drawFaults,
  drawPartition,
  labelFaults,
  labelPartition,
  describeFaults,
} from "./space-time-faults.ts";
import { drawMessages } from "./space-time-messages.ts";
import { drawOperations, listConflicts } from "./space-time-operations.ts";
import { clockLineHeight, resolveExtent, margin, createSpaceTimeView } from "./space-time-view.ts";
import type { Extent, LaneLayout, SpaceTimeView } from "./space-time-view.ts";
import { truncate, element, escapeText, formatCoord, drawSvgImage, textElement } from "./svg.ts";
import type { FigureSize } from "./svg.ts";

/** Diagrams up to this width, in SVG units, are scaled down to fit a phone. */
const maxPhoneWidth = 400;

/** Keeps a narrow diagram close to its natural size. With many lanes, it scrolls instead of shrinking. */
function buildNarrowStyle(width: number): string {
  const min = width > maxPhoneWidth ? `min-width:${formatCoord(width * 0.9)}px;` : "";
  return `${min}max-width:${formatCoord(width * 1.2)}px`;
}

/** The text column's width in SVG units. A diagram with many lanes can exceed it if there's room. */
const textColumnWidth = 620;

const buildWideStyle = (width: number): { style?: string } =>
  width > textColumnWidth ? { style: `max-width:${formatCoord(width * 1.15)}px` } : {};

/**
 * Draws a space-time diagram (Lamport, "Time, Clocks, and the Ordering of Events", CACM 21(7), 1978, figure 1,
 * flipped). Time runs down, lanes are columns, messages are arrows, and operations are bars on their client's lane.
 *
 * @param id Unique on the page.
 */
export function drawSpaceTime(diagram: SpaceTimeDiagram, id: string, extent: Extent, size: FigureSize): string {
  const view = createSpaceTimeView(diagram, extent, size);
  // If the faults are known, label each next to its bar. Otherwise, label partitions and crashes inside their shapes.
  const isLabeled = diagram.faults !== undefined;
  const layers = [
    drawHatching(id),
    ...diagram.partitions.map((partition) => drawPartition(partition, view, id)),
    drawAxis(view),
    ...view.lanes.map((column) => drawLane(diagram, column, view)),
    ...diagram.crashes.map((crash) => drawCrash(crash, view, id, isLabeled)),
    drawFaults(view),
    drawMessages(diagram, view),
    isLabeled ? labelFaults(view) : diagram.partitions.map((partition) => labelPartition(partition, view)).join(""),
    ...view.lanes.map((column, index) => drawStates(diagram, column, view.lanes[index + 1], view)),
    drawOperations(diagram, view),
    drawDivergence(diagram, view),
    element("line", { class: "st-cursor", x1: 0, x2: view.width, y1: -9, y2: -9 }),
  ];
  const subject = resolveExtent(diagram, extent) === "whole" ? "of the run" : "of the contradiction";
  return drawSvgImage(
    {
      width: view.width,
      height: view.toY(view.to) + 14 + getNoteHeight(view),
      id,
      ...(size === "narrow" ? { style: buildNarrowStyle(view.width) } : buildWideStyle(view.width)),
      className: "figure-space-time",
      title: `Space-time diagram ${subject}`,
      description: diagram.description,
    },
    layers.join(""),
  );
}

/**
 * Lists the conflicting operations in call order, numbered as in the figure, with a sentence explaining the conflict.
 */
export function describeContradiction(diagram: SpaceTimeDiagram): string {
  if (diagram.contradiction === undefined) return "";
  const steps = listConflicts(diagram).map((operation) => {
    const lane = diagram.lanes[operation.lane]!.label;
    const until =
      operation.returnedAt === undefined
        ? "ms onward, no response"
        : `to ${formatMilliseconds(operation.returnedAt)} ms`;
    return textElement(
      "li",
      {},
      `${lane}: ${operation.label}, from ${formatMilliseconds(operation.calledAt)} ${until}`,
    );
  });
  const sentence = textElement("p", { class: "figure-contradiction" }, diagram.contradiction);
  return sentence + element("ol", { class: "figure-steps" }, steps.join(""));
}

/** Explains how to read the diagram. */
export function explainDiagram(diagram: SpaceTimeDiagram): string {
  const arrows =
    diagram.contradiction === undefined
      ? "arrows are messages"
      : "thick arrows are the outlined operations' messages, and thin arrows are other messages";
  const legend = `Time runs down. Bars are operations from call to return; ${arrows}.`;
  const dots = diagram.states.every(({ text }) => text === "down") ? "" : " A dot marks a node's state change.";
  const bars =
    (diagram.faults ?? []).length === 0 ? "" : " Faults are labeled next to their node's lane, or at the edge.";
  return textElement("p", { class: "figure-key" }, legend + dots + bars) + describeFaults(diagram);
}

function drawHatching(id: string): string {
  const lines = element("path", { d: "M-1,1l2,-2M0,6l6,-6M5,7l2,-2", class: "st-hatch" });
  const pattern = element("pattern", { id: `${id}-hatch`, width: 6, height: 6, patternUnits: "userSpaceOnUse" }, lines);
  return element("defs", {}, pattern);
}

/** Draws round-number time labels where they fit, and a wave at each compressed idle period. */
function drawAxis(view: SpaceTimeView): string {
  const left = Math.min(...view.lanes.map((column) => column.left));
  const step = chooseTickStep((view.to - view.from) / 12);
  const parts = [textElement("text", { class: "st-axis st-end", x: left - 8, y: 16 }, "ms")];
  let lastY = -Infinity;
  for (let time = Math.ceil(view.from / step) * step; time <= view.to; time += step) {
    const y = view.toY(time);
    if (y - lastY < 24) continue;
    lastY = y;
    parts.push(element("line", { class: "st-grid", x1: left - 4, x2: view.width, y1: y, y2: y }));
    parts.push(textElement("text", { class: "st-axis st-end", x: left - 8, y: y + 4 }, count(time / 1_000)));
  }
  for (const { from, to } of listCompressedGaps(view)) {
    const y = (view.toY(from) + view.toY(to)) / 2;
    parts.push(element("path", { class: "st-break", d: buildWavePath(left - 8, y) }));
  }
  if (getNoteHeight(view) > 0) {
    const y = view.toY(view.to) + 24;
    parts.push(element("path", { class: "st-break", d: buildWavePath(4, y - 3) }));
    parts.push(textElement("text", { class: "st-axis", x: 20, y }, "compressed: no messages or changes"));
  }
  return parts.join("");
}

const listCompressedGaps = ({ scale, from, to }: SpaceTimeView): { from: number; to: number }[] =>
  scale.compressed.filter((gap) => gap.to > from && gap.from < to);

const getNoteHeight = (view: SpaceTimeView): number => (listCompressedGaps(view).length > 0 ? 16 : 0);

const buildWavePath = (x: number, y: number): string => `M${formatCoord(x)},${formatCoord(y)}q3,-5 6,0t6,0`;

/** Returns the smallest step of 1, 2, or 5 × 10^n ms that's at least `time` µs. */
function chooseTickStep(time: number): number {
  let power = 1_000;
  while (power * 10 <= time) power *= 10;
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= time) ?? power * 10;
}

function drawLane(diagram: SpaceTimeDiagram, { lane, x, clock }: LaneLayout, view: SpaceTimeView): string {
  const { label, role } = diagram.lanes[lane]!;
  const color = `lane-${lane % 8}`;
  // Align a client's name with its operation labels, left of its line.
  const header =
    role === "client"
      ? { x: x + 6, y: 16, class: `st-head st-end ${color}` }
      : { x, y: 16, class: `st-head st-middle ${color}` };
  const headers = [
    textElement("text", header, label),
    ...clock.map((text, line) =>
      textElement("text", { x, y: 28 + line * clockLineHeight, class: "st-clock st-middle" }, text),
    ),
  ];
  const line = element("line", {
    class: `st-lane ${role} ${color}`,
    x1: x,
    x2: x,
    y1: view.headerHeight - 8,
    y2: view.toY(view.to) + 8,
  });
  return headers.join("") + line;
}

/** The gap between a lane's line and its labels. */
const stateIndent = 6;
const stateCharWidths: Readonly<Record<FigureSize, number>> = { wide: 6, narrow: 5.3 };

/** Marks where the two side-by-side runs diverge, or the top edge if that's before the visible range. */
function drawDivergence({ partsAt }: SpaceTimeDiagram, view: SpaceTimeView): string {
  if (partsAt === undefined || partsAt > view.to) return "";
  const y = view.toY(partsAt);
  const drawText = (text: string, baseline: number): string =>
    textElement("text", { class: "st-divergence-label", x: 2, y: baseline }, text);
  const tooltip = textElement("title", {}, `The runs diverge at ${formatMilliseconds(partsAt)} ms`);
  const line = element("line", { class: "st-divergence", x1: 0, x2: view.width, y1: y, y2: y });
  return element(
    "g",
    {},
    tooltip + line + drawText("runs", y - 4) + drawText(partsAt < view.from ? "differ" : "split", y + 11),
  );
}

/** Where the first clause of a state ends: "2 (version 3)", "leader in term 4, 2 of 2 committed", "1 voting, 0 committed". */
const clauseEnd = /,? (?:\(|in )|, (?=\d+ )/;

/** Labels a node's state changes on its lane, using the space before the next lane. */
function drawStates(
  diagram: SpaceTimeDiagram,
  { lane, x, left, width }: LaneLayout,
  next: LaneLayout | undefined,
  view: SpaceTimeView,
): string {
  if (diagram.lanes[lane]!.role === "client") return "";
  const states = diagram.states.filter((state) => state.lane === lane && state.at <= view.to);
  const initialState = states.findLast(({ at }) => at <= view.from);
  const visible = states.filter((state) => state.at > view.from);
  if (initialState !== undefined) visible.unshift({ ...initialState, at: view.from });
  let lastY = -Infinity;
  let previous = "";
  const end = next?.x ?? left + width + margin;
  const marks = view.marks.byLane.get(next?.lane ?? -1) ?? [];
  const parts = visible.map(({ at, text }) => {
    const y = view.toY(at);
    if (text === "down" || y - lastY < 11) return "";
    lastY = y;
    const tooltip = element("title", {}, escapeText(`from ${formatMilliseconds(at)} ms: ${text}`));
    const dot = element("circle", { class: `st-state lane-${lane % 8}`, cx: x, cy: y, r: 3.2 });
    // Show only the first clause. The full state is described next to the figure.
    const clause = text.split(clauseEnd)[0]!;
    const maxChars = Math.floor((end - computeExtentAt(marks, y) - x - stateIndent) / stateCharWidths[view.size]);
    const value =
      clause === previous
        ? ""
        : textElement("text", { class: "st-value", x: x + stateIndent, y: y + 4 }, truncate(clause, maxChars));
    previous = clause;
    return element("g", {}, tooltip + dot + value);
  });
  return parts.join("");
}
