/** The play views of an edition's postmortems. Each has the alert, the briefing, and the command, and gives nothing away. */
import { chapterUrl, formatPlayCommand, getPlayUrl } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { formatAlertTitle } from "@fieldbook/content/incident-file";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { findRehearsalTrack, renderBriefing, renderRehearsalCommand } from "../sections/rehearsal-command.ts";
import type { Page, PageGroup } from "./page.ts";

const getPlayId = (page: Chapter): string => getPlayUrl(chapterUrl(page.id)).slice(1, -1);

function buildPlayPage(page: Chapter, book: SiteBook): Page {
  const { file, alert, briefing, variations } = page.incident!;
  const command = formatPlayCommand(file);
  // The briefing comes from the file, so it could have text that another edition has hidden or replaced.
  const isPatched = page.overrides?.some(({ target }) => target === "block") === true;
  return {
    id: getPlayId(page),
    title: formatAlertTitle(alert),
    eyebrow: `Rehearsal · Our incident${variations === 1 ? "" : ` · ${variations} variations`}`,
    description: "Rehearse one of our incidents on real servers.",
    html: `<div data-search-ignore><p><strong>You’ve been paged.</strong> ${escapeHtml(alert).replaceAll("\n", "<br>")}</p>
<p>Run this on Linux, in a clone of our handbook’s repository, after <code>npm install</code>. On any machine with Podman or Docker, you can <a href="/docs/guides/rehearse/#use-a-container">add <code>--container</code></a>.</p>
${renderRehearsalCommand("command", command, findRehearsalTrack(book.course, getPlayId(page)))}
<p>You get a shell on real servers, in a sandbox. Type <code>hint</code> if you’re stuck, and <code>exit</code> for your grade.</p>
<p>Afterward, read <a href="${escapeHtml(chapterUrl(page.id))}">the postmortem</a>, which gives away the cause.</p>
${isPatched ? "" : renderBriefing(briefing)}</div>`,
    headings: [],
    hasToc: false,
  };
}

export const listPlayPageGroups = (book: SiteBook): readonly PageGroup[] =>
  book.pages.flatMap((page) =>
    page.incident === undefined ? [] : { ids: [getPlayId(page)], render: () => buildPlayPage(page, book) },
  );
