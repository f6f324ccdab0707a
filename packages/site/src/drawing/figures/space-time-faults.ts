import type { DiagramCrash, DiagramPartition, SpaceTimeDiagram } from "@fieldbook/lab";
import { getSlotOffset, breaksLane, markPitch, markWidth } from "./fault-marks.ts";
import type { FaultMark } from "./fault-marks.ts";
import { formatMilliseconds } from "./milliseconds.ts";
import type { SpaceTimeView } from "./space-time-view.ts";
import { element, escapeText, formatCoord, textElement } from "./svg.ts";

/** Draws a band across the partitioned lanes. */
export function drawPartition(partition: DiagramPartition, view: SpaceTimeView, id: string): string {
  const band = computeBand(partition, view);
  if (band === undefined) return "";
  const { label, from, to } = partition;
  const tooltip = element(
    "title",
    {},
    escapeText(`${label}, ${formatMilliseconds(from)} to ${formatMilliseconds(to)} ms`),
  );
  const shade = element("rect", { class: "st-partition", ...band });
  const hatch = element("rect", { class: "st-partition-hatch", ...band, fill: `url(#${id}-hatch)` });
  const edges = element("path", {
    class: "st-partition-edge",
    d: `M${formatCoord(band.x)},${formatCoord(band.y)}h${formatCoord(band.width)}m0,${formatCoord(band.height)}h${formatCoord(-band.width)}`,
  });
  return element("g", {}, tooltip + shade + hatch + edges);
}

/** Labels a partition's band if it's tall enough. */
export function labelPartition(partition: DiagramPartition, view: SpaceTimeView): string {
  const band = computeBand(partition, view);
  if (band === undefined || band.height < 14) return "";
  const at = { x: band.x + band.width - 4, y: band.y + 11 };
  return textElement("text", { class: "st-note st-end", ...at }, partition.label);
}

interface Band {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

function computeBand({ from, to, sides }: DiagramPartition, view: SpaceTimeView): Band | undefined {
  const columns = view.lanes.filter(({ lane }) => sides.some((side) => side.includes(lane)));
  if (columns.length === 0 || to < view.from || from > view.to) return undefined;
  const x = Math.min(...columns.map(({ left }) => left));
  const width = Math.max(...columns.map((column) => column.left + column.width)) - x;
  const y = view.toY(from);
  return { x, y, width, height: Math.max(3, view.toY(to) - y) };
}

/**
 * Draws a node's downtime as a broken, hatched lane.
 *
 * @param isLabeled Whether the fault is already labeled next to the lane.
 */
export function drawCrash(
  { lane, from, to }: DiagramCrash,
  view: SpaceTimeView,
  id: string,
  isLabeled: boolean,
): string {
  const x = view.toX(lane);
  if (x === undefined || to < view.from || from > view.to) return "";
  const y = view.toY(from);
  const box = { x: x - 7, y, width: 14, height: Math.max(4, view.toY(to) - y) };
  const tooltip = element(
    "title",
    {},
    escapeText(`down from ${formatMilliseconds(from)} to ${formatMilliseconds(to)} ms`),
  );
  const blank = element("rect", { class: "st-crash", ...box });
  const hatch = element("rect", { class: "st-crash-hatch", ...box, fill: `url(#${id}-hatch)` });
  const label =
    isLabeled || box.height < 12 ? "" : textElement("text", { x: x + 10, y: y + 11, class: "st-note" }, "down");
  return element("g", {}, tooltip + blank + hatch + label);
}

/** Draws faults as bars, next to the affected lane or at the edge. A broken lane doesn't need a bar. */
export const drawFaults = (view: SpaceTimeView): string =>
  positionMarks(view)
    .filter(([{ fault }]) => !breaksLane(fault))
    .map(([mark, x]) => drawBar(mark, x))
    .join("");

/** Labels each fault along its bar. */
export const labelFaults = (view: SpaceTimeView): string =>
  positionMarks(view)
    .map(([{ fault, label, labelTop }, left]) => {
      const x = left + 2.6;
      const rotation = `rotate(90 ${formatCoord(x)} ${formatCoord(labelTop)})`;
      const index = String(fault.index);
      return textElement(
        "text",
        { class: "st-fault-name", x, y: labelTop, transform: rotation, "data-fault": index },
        label,
      );
    })
    .join("");

/** Pairs each mark with its left edge. */
function positionMarks({ marks, lanes, edge }: SpaceTimeView): readonly (readonly [FaultMark, number])[] {
  const onLanes = lanes.flatMap(({ lane, x }) =>
    (marks.byLane.get(lane) ?? []).map((mark) => [mark, x - getSlotOffset(mark.slot)] as const),
  );
  return [...onLanes, ...marks.edge.map((mark) => [mark, edge + mark.slot * markPitch] as const)];
}

function drawBar({ fault, top, bottom }: FaultMark, x: number): string {
  const { index, family, description } = fault;
  const corners = family === "clock" ? { rx: markWidth / 2 } : {};
  const bar = element("rect", {
    class: `st-fault ${family}`,
    x,
    y: top,
    width: markWidth,
    height: bottom - top,
    ...corners,
  });
  const tooltip = element("title", {}, escapeText(`${family}: ${description}`));
  return element("g", { "data-fault": String(index) }, tooltip + bar);
}

/** Describes the faults in a collapsed list. */
export function describeFaults({ faults = [] }: SpaceTimeDiagram): string {
  if (faults.length === 0) return "";
  const items = faults.map(({ family, description }) => textElement("li", {}, `${family}: ${description}`)).join("");
  const heading = textElement("summary", {}, `Faults in this run (${faults.length})`);
  return element("details", { class: "figure-faults" }, heading + element("ul", {}, items));
}
