import { maxMoves } from "@fieldbook/book/puzzles";
import type { Position } from "@fieldbook/book/puzzles";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { joinMoves } from "../stage/card-link.ts";
import type { CardContext } from "../stage/card.ts";
import { fixMove } from "./board.ts";
import type { Board } from "./board.ts";
import { describeMove, describeRow, getName } from "./describe.ts";
import { drawDiagram, getDirection } from "./diagram.ts";
import { drawIcon } from "./icons.ts";
import { layOut } from "./layout.ts";
import type { Layout } from "./layout.ts";
import { drawPanels } from "./panels.ts";

/** Draws the switch between the broken and fixed designs, once the reader has seen one break. */
function drawSwitch({ puzzle: { fix }, position: { moves, isFixed }, outcome }: Board): Content {
  if (fix === undefined || (outcome === "open" && !isFixed)) return undefined;
  const buttons = [moves, [fixMove, ...moves]].map(
    (list, side) =>
      markup`<button type="button" data-jump="${joinMoves(list)}" aria-pressed="${String(isFixed === (side === 1))}">${fix.names[side]}</button>`,
  );
  return markup`<div class="net-switch" data-key="switch" role="group" aria-label="The same moves, without and with the fix">${buttons}</div>`;
}

function drawHeld(position: Position, layout: Layout): Markup {
  const envelopes = layout.held.map(({ message, y }) => {
    const { id, label, from, to } = message;
    const x = (layout.getX(from) + layout.getX(to)) / 2;
    return markup`<div class="net-held" data-key="${id}" data-direction="${getDirection(layout, message)}" style="top:${y}px;--x:${x}px">
<button type="button" class="net-deliver" data-move="deliver.${id}"><b>${label}</b> <small>Deliver to ${getName(position, to)}</small><span class="sr-only"> from ${getName(position, from)}</span></button>
<button type="button" class="net-drop" data-move="drop.${id}" aria-label="${describeMove(position, `drop.${id}`)}">${drawIcon("cross")}<small>Drop</small></button></div>`;
  });
  const title = envelopes.length > 0 ? "Held" : "No messages";
  return markup`<div class="net-band" style="top:${layout.nowY}px"><span>${title}</span></div>${envelopes}`;
}

export function drawPicture(board: Board, { width, isStill, isAnimated }: CardContext): Markup {
  const { position, outcome } = board;
  const isPlayable = !isStill && outcome === "open" && position.moves.length < maxMoves;
  const layout = layOut(position, width, isPlayable);
  const diagram = drawDiagram(board, layout, isAnimated);
  const events = position.rows.map((row) => describeRow(board, row));
  const history = isStill
    ? markup`<div role="img" aria-label="${events.join(" ")}">${diagram}</div>`
    : markup`<div class="net-history" data-key="history" role="group" aria-label="Messages" style="--held:${isPlayable ? position.held.length : 0}"><div class="net-sheet">${diagram}
<ol class="sr-only">${events.map((event) => markup`<li>${event}</li>`)}</ol>${isPlayable && drawHeld(position, layout)}</div></div>`;
  const lanes = Object.keys(position.rules.cast.lanes).length;
  return markup`<div class="net" data-outcome="${outcome}" data-verdict="${position.verdict}" data-lanes="${lanes}" style="--lanes:${lanes}">${!isStill && drawSwitch(board)}${drawPanels(position, isPlayable)}${history}</div>`;
}
