import { truncate, element, textElement } from "../../drawing/figures/svg.ts";
import type { DisplayOperation, HistoryDiagram } from "./history-diagram.ts";

const maxWidth = 640;
const minWidth = 300;
const laneHeight = 84;
const left = 110;
const barHeight = 22;
const charWidth = 7.5;

/** Draws the conflicting operations, with a lane per client and an arrow for each ordering constraint. */
export function drawCore(
  { core, arrows, message }: Pick<HistoryDiagram, "core" | "arrows" | "message">,
  availableWidth = maxWidth,
): string {
  // Drawn at its displayed size, so that labels stay legible on a phone.
  const width = Math.max(minWidth, Math.min(maxWidth, availableWidth));
  if (core.length === 0) return "";
  const lanes = [...new Set(core.map(({ lane }) => lane))];
  const height = lanes.length * laneHeight + 24;
  const x = createTimeScale(core, width);
  const getLaneCenter = ({ lane }: DisplayOperation): number => lanes.indexOf(lane) * laneHeight + laneHeight / 2 + 8;
  const rows = lanes.map((lane, row) => {
    const y = row * laneHeight + laneHeight / 2 + 8;
    const line = element("line", { x1: left - 8, x2: width, y1: y, y2: y, class: "history-lane" });
    return line + textElement("text", { x: 0, y: y + 5, class: "history-client" }, truncate(lane, 14));
  });
  const bars = core.map((operation) => {
    const from = x(operation.from);
    const to = operation.to === Infinity ? width - 4 : x(operation.to);
    const y = getLaneCenter(operation) - barHeight / 2;
    const kind = operation.to === Infinity ? "history-bar history-open" : "history-bar";
    const length = Math.max(26, to - from);
    const bar = element("rect", { x: from, y, width: length, height: barHeight, rx: 4, class: kind });
    // Transactions are too long to spell out, and the explanation refers to them as T1, T2, and so on.
    const label = operation.label.startsWith("T") ? operation.label : truncate(operation.description, 32);
    const labelWidth = label.length * charWidth;
    const position =
      labelWidth + 8 <= length || label === operation.label
        ? { x: from + 6, y: y + 16, class: "history-label" }
        : { x: Math.min(from, width - labelWidth), y: y - 6 };
    return bar + textElement("text", position, label);
  });
  const links = arrows.map(({ from, to, description: label }) => {
    const source = core[from]!;
    const target = core[to]!;
    const start = { x: x(source.from) + 13, y: getLaneCenter(source) };
    const end = { x: x(target.from) + 13, y: getLaneCenter(target) };
    return drawArrow(start, end, label);
  });
  const tip = element("path", { d: "M0 0 8 4 0 8z", class: "history-tip" });
  const marker = element(
    "marker",
    { id: "history-arrow", viewBox: "0 0 8 8", refX: 7, refY: 4, markerWidth: 7, markerHeight: 7, orient: "auto" },
    tip,
  );
  const content = element("defs", {}, marker) + rows.join("") + bars.join("") + links.join("");
  const frame = { viewBox: `0 0 ${width} ${height}`, role: "img", class: "history-core", "aria-label": message };
  return element("svg", frame, content);
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Draws a curved arrow. Within a lane, forward arrows go above the bars and backward arrows go below. */
function drawArrow(start: Point, end: Point, label: string): string {
  const isSameLane = start.y === end.y;
  const side = isSameLane ? (end.x > start.x ? -1 : 1) : Math.sign(end.y - start.y);
  const gap = side * (barHeight / 2 + 2);
  const y1 = start.y + gap;
  const y2 = end.y + (isSameLane ? gap : -gap);
  // Curve to the left of the direction of travel, so that opposing arrows don't overlap.
  const length = Math.hypot(end.x - start.x, y2 - y1);
  const bow = isSameLane ? 0 : ((y2 - y1) / length) * 34;
  const lift = isSameLane ? side * 24 : ((start.x - end.x) / length) * 34;
  const middle = { x: (start.x + end.x) / 2 + bow, y: (y1 + y2) / 2 + lift };
  const points = [start.x, y1, middle.x, middle.y, end.x, y2].map((value) => value.toFixed(1));
  const d = `M${points[0]} ${points[1]}Q${points.slice(2).join(" ")}`;
  const path = element("path", { d, class: "history-link", "marker-end": "url(#history-arrow)" });
  const at = { x: (start.x + end.x) / 4 + middle.x / 2, y: (y1 + y2) / 4 + middle.y / 2 };
  const text = isSameLane
    ? { x: at.x, y: at.y + (side < 0 ? -4 : 13) }
    : { x: at.x + Math.sign(bow) * 6, y: at.y + Math.sign(lift) * 6 + 4 };
  const anchor = isSameLane ? "middle" : bow > 0 ? "start" : "end";
  return path + textElement("text", { ...text, "text-anchor": anchor, class: "history-link-label" }, label);
}

/** Spaces the core's timestamps evenly, since the real gaps can be any size. */
function createTimeScale(core: readonly DisplayOperation[], width: number): (time: number) => number {
  const times = [...new Set(core.flatMap(({ from, to }) => (to === Infinity ? [from] : [from, to])))];
  times.sort((a, b) => a - b);
  const step = (width - left - 40) / Math.max(1, times.length - 1);
  return (time) => left + times.indexOf(time) * step;
}
