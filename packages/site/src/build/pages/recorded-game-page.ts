/** One whole game of `checkout`, for readers who haven't installed anything. `npm run record-game` records it. */
import { bookDir } from "@fieldbook/book/dir";
import { formatElapsed, recordedGameFile } from "@fieldbook/content/runbook-steps";
import type { GamePart, RecordedCommand, RecordedGame } from "@fieldbook/content/runbook-steps";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { findRecordedRehearsal, recordedGamePageId } from "../data/rehearsals.ts";
import type { RehearsalOffer } from "../data/rehearsals.ts";
import type { SiteBook } from "../data/site-book.ts";
import type { Page } from "./page.ts";

const sections = {
  alert: "The alert",
  evidence: "The evidence",
  "wrong-turn": "A wrong turn",
  fix: "The fix",
  debrief: "The debrief",
};

const renderHeading = (id: keyof typeof sections): Markup => markup`<h2 id="${id}">${sections[id]}</h2>`;

/** A wide line of output scrolls instead of wrapping, since it may have columns and charts. */
const renderScreen = (content: Content): Markup => markup`<pre class="game-screen" tabindex="0">${content}</pre>`;

const renderCommand = ({ prompt, text, output }: RecordedCommand): Markup =>
  renderScreen(
    markup`<span class="game-prompt">(rehearsal: ${prompt}) $ </span><kbd>${text}</kbd>${output !== undefined && `\n${output}`}`,
  );

function renderGame(game: RecordedGame, { command, url }: RehearsalOffer): Markup {
  const renderPart = (part: GamePart): readonly Markup[] =>
    game.commands.filter((typed) => typed.part === part).map(renderCommand);
  const duration = formatElapsed(game.commands.at(-1)!.at);
  return markup`<div class="game" data-search-ignore>
<p>A rehearsal breaks real servers in a sandbox, gives you a shell, and grades your recovery. This is one game from start to finish.</p>
<p><strong>It’s scripted, and it gives away one of this rehearsal’s variations</strong>, the one at <code>--seed ${game.seed}</code>. The output is real, but the script knew what to type, and finished in ${duration}. You’ll take longer. If you’d rather not know, <a href="${url}">play it first</a>.</p>
${renderHeading("alert")}
<p>You run <code>${command}</code>, and read this while the servers start.</p>
${renderScreen(game.briefing)}
${renderHeading("evidence")}
<p>Start with what customers are seeing. There are far more attempts than customers, so they’re retrying.</p>
${renderPart("symptoms")}
<p>A release went out just before the alert, which makes it the obvious suspect. But nothing in its diff could slow down an order.</p>
${renderPart("release")}
<p>Many requests get a 503 because the queues are full, so we filter those out. The two logs disagree about the rest. nginx logs 499, which means that the customer hung up, after two seconds. The app logs 200, but only after several. It’s busy finishing orders that no one is waiting for, and the retries keep its queue full.</p>
${renderPart("logs")}
${renderHeading("wrong-turn")}
<p>We add a tight rate limit so that the queues can drain. Then we raise it high enough for the normal traffic.</p>
${renderPart("wrongTurn")}
<div class="game-surprise"><p>It seems to have worked. The health check passes, and the metrics are back to normal.</p>
${renderPart("healthCheck")}
<p>Shedding load was a good first step, but it isn’t a fix. The grade goes on to reboot the servers and play the daily peak. In a second game, we typed <code>exit</code> at this point, and its debrief began like this:</p>
${renderScreen(game.earlyDebrief)}</div>
${renderHeading("fix")}
<p>The history showed <code>queue=100</code>. Each server queues that many orders, which is far more than it can finish in two seconds. With a short queue, a server rejects the excess at once, so the next stall can’t start another retry storm. Then the rate limit can go.</p>
${renderPart("fix")}
${renderHeading("debrief")}
<p>Now we type <code>exit</code>. The grade takes about a minute. The time to recover ends when the rate limit brought checkout back, and it doesn’t affect the grade.</p>
${renderScreen(game.debrief)}
<p>We recorded it on ${game.on}, with ${new Intl.ListFormat("en").format(game.with)}.</p>
<p>The other variations start with the same alert, and most need a different fix. <a href="${url}">Play one yourself</a>, or read about <a href="/docs/guides/rehearse/">how rehearsals work</a>.</p></div>`;
}

/** An edition that has removed the rehearsal doesn't get this page either. */
export function buildRecordedGamePages(book: SiteBook): readonly Page[] {
  const offer = findRecordedRehearsal(book);
  if (offer === undefined) return [];
  const game = JSON.parse(readFileSync(join(bookDir, recordedGameFile), "utf8")) as RecordedGame;
  return [
    {
      id: recordedGamePageId,
      title: "Watch a rehearsal",
      eyebrow: "Rehearsal · a recorded game",
      description: "One whole game on real servers: the alert, the commands, a wrong turn, the fix, and the debrief.",
      html: renderGame(game, offer).toString(),
      headings: [],
      hasToc: false,
    },
  ];
}
