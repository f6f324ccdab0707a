import type { ItemView, RecordedMessage, SceneRecord } from "@fieldbook/lab";
import { element, escapeText, textElement } from "../../drawing/figures/svg.ts";
import { arePartitioned, findPartitionAt, getName, getNodesAt, assignSides, describeNode } from "./scene-state.ts";
import type { NodeDisplay } from "./scene-state.ts";
import {
  interpolatePoint,
  getClientPosition,
  isUpper,
  overlaps,
  findPartitionLine,
  layOutRing,
  getLabelPosition,
} from "./ring.ts";
import type { Box, Point, Ring } from "./ring.ts";

/** The minimum display time for a response and for a lost message's X, in ms. */
const holdMs = { response: 26, lost: 5 } as const;
/** Longer lists are truncated with an ellipsis. */
const maxItems = 8;

export const getToneClass = (tone = 0): string => `ls-tone-${tone === 0 ? 0 : 1 + ((tone - 1) % 6)}`;

/**
 * Draws the nodes, their state, in-flight messages, and clients at one point in time.
 *
 * @param since The start of the current step; responses after it stay visible.
 */
export function drawClusterFigure(record: SceneRecord, time: number, width: number, since = time): string {
  const ring = layOutRing(record.nodes, width);
  const views = getNodesAt(record, time);
  const sides = findPartitionAt(record, time);
  const bubbles = listBubblesAt(record, time, since);
  const description = [
    ...views.map((view, node) => describeNode(view, getName(node))),
    ...(sides === undefined ? [] : ["The network is partitioned."]),
    ...bubbles.map(({ node, description: text }) => `Next to ${getName(node).toLowerCase()}: ${text}.`),
  ];
  const boxes = placeBubbles(ring, bubbles);
  const occupied = [...boxes];
  const content = [
    drawLinks(ring, sides === undefined ? undefined : assignSides(record.nodes, sides)),
    ...record.messages.map((message) => drawMessage(ring, views, message, time, occupied)),
    ...views.map((view, node) => drawItems(ring, ring.nodes[node]!, view)),
    ...views.map((view, node) => drawNode(ring, node, view)),
    drawBubbles(bubbles, boxes),
  ];
  return element(
    "svg",
    {
      class: "ls-cluster-svg",
      viewBox: `0 0 ${width} ${ring.height}`,
      width,
      height: ring.height,
      role: "img",
      "aria-label": description.join(" "),
    },
    content.join(""),
  );
}

function drawLinks(ring: Ring, sides: readonly (number | undefined)[] = []): string {
  const { nodes } = ring;
  const drawLine = (from: Point, to: Point, className: string): string =>
    element("line", { class: className, x1: from.x, y1: from.y, x2: to.x, y2: to.y });
  const divider = findPartitionLine(ring, sides);
  const all = nodes.flatMap((from, position) =>
    nodes.slice(position + 1).map((to, index) => {
      const className =
        divider === undefined && arePartitioned(sides[position], sides[position + 1 + index])
          ? "ls-link ls-link-partitioned"
          : "ls-link";
      return drawLine(from, to, className);
    }),
  );
  return all.join("") + (divider === undefined ? "" : drawLine(...divider, "ls-partition"));
}

function drawNode({ nodes, size, isNarrow }: Ring, node: number, view: NodeDisplay): string {
  const { x, y } = nodes[node]!;
  const { tone, leads = false, waits = false, description } = view === "down" ? { description: "down" } : view;
  const kind = `${leads ? " ls-leader" : ""}${waits ? " ls-waiting" : ""}${view === "down" ? " ls-down" : ""}`;
  const label =
    description === undefined
      ? ""
      : textElement("text", { class: "ls-caption", x, y: y + size + (isNarrow ? 14 : 16) }, description);
  return element(
    "g",
    { class: `ls-node ${getToneClass(tone)}${kind}` },
    element("circle", { cx: x, cy: y, r: size }) +
      textElement("text", { class: "ls-number", x, y: y + 6 }, String(node + 1)) +
      label,
  );
}

const getWidth = ({ text }: ItemView, cell: number): number =>
  text === "" ? cell / 3 : Math.max(cell, 8 + text.length * cell * 0.42);

function drawItems(ring: Ring, node: Point, view: NodeDisplay): string {
  if (view === "down" || view.items === undefined) return "";
  const { size, cell } = ring;
  const all = view.items;
  const items: readonly ItemView[] = all.length > maxItems ? [{ text: "…" }, ...all.slice(1 - maxItems)] : all;
  const total = items.reduce((sum, item) => sum + getWidth(item, cell) + 2, -2);
  const top = isUpper(ring, node)
    ? node.y - size - cell - 7
    : node.y + size + (view.description === undefined ? 7 : 22);
  let left = node.x - total / 2;
  return items
    .map((item) => {
      const at = left;
      left += getWidth(item, cell) + 2;
      return drawItem(item, { x: at, y: top }, cell);
    })
    .join("");
}

function drawItem(item: ItemView, { x, y }: Point, cell: number): string {
  const width = getWidth(item, cell);
  const text =
    item.text === ""
      ? ""
      : textElement("text", { x: x + width / 2, y: y + cell * 0.74, "font-size": cell * 0.66 }, item.text);
  return element(
    "g",
    { class: `ls-item ${getToneClass(item.tone)}${item.open === true ? " ls-open" : ""}` },
    element("rect", { x, y, width, height: cell, rx: 2 }) + text,
  );
}

/** Half of a message's drawn width and height. */
interface HalfSize {
  readonly x: number;
  readonly y: number;
}

/** Fractions of the path to try from each end, up to just under half. */
const steps = Array.from({ length: 24 }, (_, step) => step / 50);

/** The character width of a node's label. */
const charWidth = 6.6;

/** Whether a box around a point would overlap a node or its label. */
function overlapsNode({ size }: Ring, node: Point, view: NodeDisplay | undefined, at: Point, half: HalfSize): boolean {
  const dx = Math.abs(at.x - node.x);
  const dy = at.y - node.y;
  if (dx < size + half.x && Math.abs(dy) < size + half.y) return true;
  const stateText = view === "down" ? "down" : view?.description;
  if (stateText === undefined) return false;
  return dx < (stateText.length * charWidth) / 2 + half.x && dy > 0 && dy < size + 18 + half.y;
}

/** Returns a message's position along its path, which starts and ends next to the nodes. */
function getPointOnPath(
  ring: Ring,
  views: readonly NodeDisplay[],
  { from, to }: { readonly from: number; readonly to: number },
  half: HalfSize,
  fraction: number,
): Point {
  const source = ring.nodes[from]!;
  const target = ring.nodes[to]!;
  const findClearance = (node: Point, index: number, away: Point): number =>
    steps.find((step) => !overlapsNode(ring, node, views[index], interpolatePoint(node, away, step), half)) ?? 0;
  const first = findClearance(source, from, target);
  const last = 1 - findClearance(target, to, source);
  return interpolatePoint(source, target, first + (last - first) * fraction);
}

/**
 * Draws a message. Even if it's lost immediately, it's shown leaving and then disappearing.
 *
 * @param occupied The bounds of other labels; a message that would overlap one isn't drawn.
 */
function drawMessage(
  ring: Ring,
  views: readonly NodeDisplay[],
  message: RecordedMessage,
  time: number,
  occupied: Box[],
): string {
  const { sentAt, endedAt, lost = false, look: view } = message;
  const arrivesAt = lost && endedAt - sentAt < 1 ? sentAt + 6 : endedAt;
  if (time < sentAt || time >= arrivesAt + (lost ? holdMs.lost : 0)) return "";
  const fraction = Math.min(1, (time - sentAt) / Math.max(arrivesAt - sentAt, 0.1));
  const width = view === undefined ? 5 : view.item === true ? 18 : 12 + view.text.length * 7;
  const isClientMessage = message.client !== undefined;
  const progress = lost ? fraction / 2 : fraction;
  const { x, y } = isClientMessage
    ? interpolatePoint(...getEndpoints(ring, message), progress)
    : getPointOnPath(ring, views, message, { x: width / 2, y: view === undefined ? 2.5 : 10 }, progress);
  if (lost && fraction === 1) {
    return element("path", { class: "ls-lost", d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10` });
  }
  const box = { x: x - width / 2, y: y - 10, width, height: 20 };
  if (view === undefined) return element("circle", { class: "ls-muted", cx: x, cy: y, r: isClientMessage ? 5 : 2.5 });
  if (occupied.some((other) => overlaps(box, other))) return "";
  occupied.push(box);
  const { text, tone, item = false } = view;
  if (item) return drawItem({ text, tone }, { x: x - (text === "" ? 3 : 9), y: y - 9 }, 18);
  return element(
    "g",
    { class: `ls-message ${getToneClass(tone)}` },
    element("rect", { ...box, rx: 10 }) + textElement("text", { x, y: y + 4.5 }, text),
  );
}

function getEndpoints(ring: Ring, { from, to }: RecordedMessage): readonly [Point, Point] {
  const getPosition = (index: number): Point => ring.nodes[index] ?? getClientPosition(ring, Math.min(from, to));
  return [getPosition(from), getPosition(to)];
}

/** A label next to a node: a client's request or response or, at the end, a bug's effect. */
interface Bubble {
  readonly node: number;
  readonly description: string;
  readonly isViolation?: boolean;
}

function listBubblesAt({ calls, notes, until: end }: SceneRecord, time: number, since: number): Bubble[] {
  if (time >= end && notes.length > 0) {
    return notes.map((note, index) => ({ ...note, isViolation: index === notes.length - 1 }));
  }
  return calls
    .filter(({ at, until }) => at <= time && until >= Math.min(since, time - holdMs.response))
    .map(({ node, until, asks, told }) => ({ node, description: time >= until ? told : asks }));
}

const placeBubbles = (ring: Ring, bubbles: readonly Bubble[]): Box[] =>
  bubbles.map((bubble) => {
    const sameNode = bubbles.filter(({ node }) => node === bubble.node);
    const width = 22 + bubble.description.length * 7.2;
    const { x, y } = getLabelPosition(ring, bubble.node, { nth: sameNode.indexOf(bubble), of: sameNode.length }, width);
    return { x, y: y - 15, width, height: 30 };
  });

const drawBubbles = (bubbles: readonly Bubble[], boxes: readonly Box[]): string =>
  bubbles
    .map(({ description, isViolation = false }, index) => {
      const box = boxes[index]!;
      return (
        `<g class="ls-client${isViolation ? " ls-violation" : ""}">` +
        element("rect", { ...box, rx: 15 }) +
        `<text x="${box.x + box.width / 2}" y="${box.y + 20}">${escapeText(description)}</text></g>`
      );
    })
    .join("");
