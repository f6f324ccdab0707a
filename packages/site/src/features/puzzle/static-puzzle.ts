import { markup } from "../../drawing/dashboard/markup.ts";
import type { Markup } from "../../drawing/dashboard/markup.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { renderCardAttributes, renderCardBody } from "../stage/static-card.ts";
import { puzzleIds } from "./puzzle-order.ts";
import { puzzleSubject } from "./subject.ts";

/** Returns the URL of a puzzle's own page. Other sites can embed the pages under /c/. */
export const getPuzzleUrl = (id: string): string => `/c/puzzle-${id}/`;

/** Beside a card, this fills the gap that keeps the answer off the screen. */
const renderInstructions = (id: string): Markup => markup`<div class="net-instructions scene-controls">
<p class="net-turn">${uiText.card.yourTurn(puzzleSubject.cards[id]!.title)}</p>
<p>Nothing happens until you move. The machines run real code, and react to whatever you do.</p>
<details class="net-notes"><summary>Keyboard shortcuts and sharing</summary>
<p><kbd>Enter</kbd> delivers, <kbd>X</kbd> drops, <kbd>W</kbd> waits, <kbd>U</kbd> undoes, and <kbd>H</kbd> gives a hint.</p>
<p><a class="card-page" href="${getPuzzleUrl(id)}">Open this puzzle on its own page</a> to share it, or see <a href="/docs/reference/server/#links-from-other-sites">how to embed it</a>.</p></details>
<p class="net-answer-below">${uiText.card.answerBelow}</p></div>`;

/** Renders a puzzle in a page's text. It has its own short rail, so the rest of the page keeps its layout. */
export const renderPuzzle = (id: string): string =>
  markup`<div ${renderCardAttributes(puzzleSubject, id)} data-in-text><div class="net-rail">${renderCardBody(puzzleSubject, id)}</div>${renderInstructions(id)}</div>`.toString();

/** Renders a puzzle for its own page, where it leads to the next one. */
export function renderStandalonePuzzle(id: string): string {
  const { cards } = puzzleSubject;
  const nextId = puzzleIds[puzzleIds.indexOf(id) + 1];
  const next = nextId === undefined ? undefined : { url: getPuzzleUrl(nextId), title: cards[nextId]!.title };
  return markup`<div ${renderCardAttributes(puzzleSubject, id)}>${renderCardBody(puzzleSubject, id, next)}</div>`.toString();
}
