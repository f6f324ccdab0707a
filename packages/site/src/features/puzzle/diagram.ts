/** Draws the sequence diagram that the reader's moves build. */
import { getNote } from "@fieldbook/book/puzzles";
import type { Envelope, Note, Position, Row } from "@fieldbook/book/puzzles";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { textWidth } from "../../drawing/scene/draw.ts";
import type { Board } from "./board.ts";
import { describeSkip, findMessage, formatDuration } from "./describe.ts";
import type { Layout } from "./layout.ts";
import { getConditionClass } from "./panels.ts";

/** The drop from an arrow's tail to its head, in px. */
const slope = 6;
/** The time over which a move's rows start to appear. It fits within one step of a replay. */
const revealMs = 600;

const drawPath = (classes: string, path: string): Markup => markup`<path class="${classes}" d="${path}"/>`;
const getArrowhead = (x: number, y: number, direction: number): string =>
  `M${x - direction * 7} ${y - 4}L${x} ${y}L${x - direction * 7} ${y + 4}`;
export const getDirection = ({ getX }: Layout, { from, to }: Envelope): number => Math.sign(getX(to) - getX(from));

/** Draws boxed text centered on a point, as far as the edges allow. */
function drawTag({ width, fontSize }: Layout, classes: string, x: number, y: number, text: string): Markup {
  const half = Math.round(textWidth(text, fontSize) * 0.42 + 8);
  const center = Math.max(half + 1, Math.min(width - half - 1, x));
  return markup`<g class="net-tag ${classes}"><rect x="${center - half}" y="${y - 9}" width="${2 * half}" height="18" rx="6"/><text x="${center}" y="${y + 4}">${text}</text></g>`;
}

function drawLanes(position: Position, { getX, rowYs, nowY }: Layout): Content {
  let start = position;
  while (start.previous !== undefined) start = start.previous;
  const states = [start, ...position.rows].with(position.rows.length, position);
  const ys = [0, ...rowYs, nowY];
  return Object.keys(position.rules.cast.lanes).map((node) => {
    const conditions = states.map(({ panels }) => getConditionClass(panels[node]!));
    const changes = [...conditions.keys()].filter((index) => conditions[index] !== conditions[index - 1]);
    return changes.map((from, index) =>
      drawPath(`net-lane ${conditions[from]}`, `M${getX(node)} ${ys[from]}V${ys[changes[index + 1] ?? states.length]}`),
    );
  });
}

/**
 * Returns where a message's arrow starts. A delayed message first hangs beside its sender's lane on a thread.
 *
 * @param index The message's row, or the number of rows if it's still held.
 */
function findTail({ rows, offered }: Position, layout: Layout, message: Envelope, index: number, y: number) {
  const sent = rows.slice(0, index).findLastIndex(({ time }) => time <= message.sentAt);
  const laneX = layout.getX(message.from);
  if (message.id === undefined || (sent === index - 1 && index < rows.length)) return { x: laneX, thread: undefined };
  const direction = getDirection(layout, message);
  const track = offered.filter(({ from }) => from === message.from).indexOf(message) % 3;
  const threadX = laneX + direction * (16 - 5 * track);
  const top = (layout.rowYs[sent] ?? -4) + 7;
  const x = threadX + direction * 8;
  const path = `M${laneX} ${top}Q${threadX} ${top} ${threadX} ${top + 8}V${y - 8}Q${threadX} ${y} ${x} ${y}`;
  return { x, thread: drawPath("net-wire net-thread", path) };
}

function drawMessage(
  position: Position,
  layout: Layout,
  row: Row & { message: Envelope },
  isViolation: boolean,
): Markup {
  const { message } = row;
  const index = position.rows.indexOf(row);
  const y = layout.rowYs[index]!;
  const direction = getDirection(layout, message);
  const isLost = row.kind === "lost";
  const tailX = findTail(position, layout, message, index, y - slope).x;
  const headX = Math.round(layout.getX(message.to) - direction * (isLost ? layout.laneWidth * 0.18 : 4));
  const head = isLost ? `M${headX - 5} ${y - 5}l10 10m0-10-10 10` : getArrowhead(headX, y, direction);
  const labelX = Math.round(layout.getX(message.to) - (direction * layout.laneWidth) / 2);
  const usualTone = message.id === undefined ? "gone" : "plain";
  return markup`<g class="net-message tone-${isLost || isViolation ? "bad" : usualTone}"><path class="net-wire net-shaft" pathLength="1" d="M${tailX} ${y - slope}L${headX} ${y}"/>${drawPath("net-wire net-head", head)}<text x="${labelX}" y="${y - 9}">${message.label}</text></g>`;
}

function drawRow(board: Board, layout: Layout, row: Row, y: number, isViolation: boolean): Content {
  const { width, getX } = layout;
  const drawNote = (node: string, [text, tone = "plain"]: Note, noteY: number): Markup =>
    drawTag(layout, `tone-${isViolation ? "bad" : tone}`, getX(node), noteY, text);
  const drawSpan = (tone: string, text: string, ends?: Pick<Envelope, "from" | "to">): Content => [
    ends && drawPath(`net-wire net-dotted tone-${tone}`, `M${getX(ends.from)} ${y}H${getX(ends.to)}`),
    drawTag(layout, `net-ghost tone-${tone}`, ends ? (getX(ends.from) + getX(ends.to)) / 2 : width / 2, y, text),
  ];
  switch (row.kind) {
    case "delivered":
    case "lost":
      return [
        drawMessage(board.position, layout, row, isViolation),
        row.note && drawNote(row.message.to, row.note, y + 15),
      ];
    case "note":
      return drawNote(row.node, row.note, y);
    case "wait":
      return [
        drawPath("net-gap", `M0 ${y}H${width}`),
        drawTag(layout, "net-later tone-gone", width / 2, y, `${formatDuration(row.length)} later`),
      ];
    case "skipped":
      return drawSpan("ok", describeSkip(board, row), findMessage(board.twin, row.move));
    case "cut":
      return drawSpan("bad", "link cut", row);
    case "heal":
      return drawSpan("gone", "repaired", row);
  }
}

/** Draws the threads of delayed messages, and the paths ahead of held ones. They go behind the rows. */
function drawThreads(position: Position, layout: Layout): Content {
  const past = position.rows.map(
    (row, index) =>
      "message" in row && findTail(position, layout, row.message, index, layout.rowYs[index]! - slope).thread,
  );
  const pending = layout.held.map(({ message, y }) => {
    const { x, thread } = findTail(position, layout, message, position.rows.length, y);
    const direction = getDirection(layout, message);
    const headX = layout.getX(message.to) - direction * 4;
    const head = drawPath("net-wire net-thread", getArrowhead(headX, y, direction));
    return [thread, drawPath("net-wire net-thread net-dotted", `M${x} ${y}H${headX}`), head];
  });
  const labels = layout.held.map(({ message: { from, to, label }, y }) =>
    drawTag(layout, "net-ghost tone-retry", (layout.getX(from) + layout.getX(to)) / 2, y, `Held: ${label}`),
  );
  return [past, pending, !layout.isPlayable && labels];
}

/** Picks the row of the winning move to draw in red. */
const findViolation = (rows: readonly Row[]): Row | undefined =>
  rows.find((row) => getNote(row)?.[1] === "bad") ??
  rows.findLast((row) => row.kind !== "lost" && getNote(row)?.[1] !== "gone");

export function drawDiagram(board: Board, layout: Layout, isAnimated: boolean): Markup {
  const { position } = board;
  const latest = position.rows.slice(position.previous?.rows.length);
  const violation = position.verdict === "violated" ? findViolation(latest) : undefined;
  const rows = position.rows.map((row, index) => {
    const delay = Math.round((revealMs * latest.indexOf(row)) / latest.length);
    const animation = isAnimated && latest.includes(row) && markup` class="net-new" style="--delay:${delay}ms"`;
    return markup`<g${animation}>${drawRow(board, layout, row, layout.rowYs[index]!, row === violation)}</g>`;
  });
  return markup`<svg class="net-svg" viewBox="0 0 ${layout.width} ${layout.height}" font-size="${layout.fontSize}" aria-hidden="true">
<g>${drawLanes(position, layout)}</g><g>${drawThreads(position, layout)}</g>${rows}</svg>`;
}
