import type { TextBlock } from "@fieldbook/content/incident-file";
import { getTrackUrl } from "@fieldbook/content/progress";
import type { Course } from "../data/course.ts";
import { escapeHtml } from "../html.ts";
import { renderCopyButton } from "./code-note.ts";
import { renderRichText } from "./rich-text.ts";

/** @param trackId The track whose page takes the pass. A script adds its URL to the command. */
export function renderRehearsalCommand(id: string, command: string, trackId: string | undefined): string {
  const link = trackId === undefined ? "" : ` data-add-link="${escapeHtml(getTrackUrl(trackId))}"`;
  return `<pre id="${id}" class="rehearsal-command" tabindex="0"><code${link}>${escapeHtml(command)}</code></pre><div class="code-note">${renderCopyButton(id)}</div>`;
}

export const renderBriefing = (briefing: readonly TextBlock[]): string =>
  briefing.length === 0 ? "" : `<h2 id="briefing">Briefing</h2>${renderRichText(briefing).join("")}`;

/** Returns the first track that leads to a rehearsal's page. A pass counts in every track that has the rehearsal. */
export const findRehearsalTrack = ({ tracks }: Course, pageId: string): string | undefined =>
  tracks.find(({ steps }) => steps.some(({ rehearsal }) => rehearsal?.playUrl === `/${pageId}/`))?.id;
