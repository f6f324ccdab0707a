/** Each track's checklist, and the list of tracks that the server reads. */
import { getTrackUrl } from "@fieldbook/content/progress";
import type { PublishedTrack, TrackStep } from "@fieldbook/content/progress";
import { pluralize } from "@fieldbook/kernel/internal";
import { getStepKeys } from "../../features/course/progress.ts";
import type { TrackData } from "../../features/tracks/track-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { isLesson } from "../data/course.ts";
import type { Course, Step } from "../data/course.ts";
import { findStepAfter } from "../data/reading-order.ts";
import { getRehearsalAnchor, startTrackId } from "../data/tracks.ts";
import type { Track } from "../data/tracks.ts";
import { escapeHtml } from "../html.ts";
import { renderRehearsalCommand } from "../sections/rehearsal-command.ts";
import { formatStepLabel, renderStepAttributes } from "../sections/step-html.ts";
import type { Page, PageGroup } from "./page.ts";

const describeStep = (step: Step): TrackStep => ({
  kind: step.kind,
  // A lesson's number would only confuse the track's own order.
  label: isLesson(step) ? labels.lesson : formatStepLabel(step),
  title: step.title,
  keys: getStepKeys(step.key),
  variations: step.rehearsal?.variations,
});

export const listPublishedTracks = ({ tracks }: Course): readonly PublishedTrack[] =>
  tracks.map((track) => ({ ...track, steps: track.steps.map(describeStep) }));

function renderStep(step: Step, index: number, trackId: string): string {
  const { title, minutes, blurb, rehearsal } = step;
  const url = rehearsal === undefined ? step.url : rehearsal.playUrl;
  const name = url === undefined ? escapeHtml(title) : `<a href="${escapeHtml(url)}">${escapeHtml(title)}</a>`;
  const { variations = 1 } = rehearsal ?? {};
  const size = rehearsal === undefined ? `${minutes} min` : variations > 1 && `Pass any of ${variations} variations`;
  const notes = [describeStep(step).label, size, blurb].filter(Boolean).join(" · ");
  const id = rehearsal === undefined ? "" : ` id="${escapeHtml(getRehearsalAnchor(step))}"`;
  return `<li${id} ${renderStepAttributes(step)}><label class="needs-script"><input type="checkbox" class="step-done" autocomplete="off"${rehearsal === undefined ? "" : " disabled"} aria-label="${labels.done}: ${escapeHtml(title)}"></label>
<div class="track-step"><b>${name}</b><small>${escapeHtml(notes)}</small></div><p class="track-result" data-field="result"></p>
${rehearsal === undefined ? "" : `<div class="track-command">${renderRehearsalCommand(`command-${index + 1}`, rehearsal.command, trackId)}</div>`}</li>`;
}

function renderRehearsalHelp({ id, steps }: Track): string {
  const rehearsals = steps.flatMap(({ rehearsal }) => rehearsal ?? []);
  if (rehearsals.length === 0) return "";
  const hasOwn = rehearsals.some(({ isOwn }) => isOwn);
  const where = hasOwn
    ? " Run a command that starts with <code>npx</code> in a clone of our handbook’s repository, after <code>npm install</code>."
    : "";
  return `<section class="track-help"><h2>Passing a rehearsal</h2>
<p><a href="/docs/reference/package/#install">Install Fieldbook</a>, and run the step’s command on Linux. On any machine with Podman or Docker, you can <a href="/docs/guides/rehearse/#use-a-container">add <code>--container</code></a>.${where} When you pass, it prints a link. Open that link to check off the step. You can use hints, and try as often as you like.</p>
<div class="needs-script"><p>If you lose the link, or played without <code>--link</code>, print it again on the same machine:</p>
${renderRehearsalCommand("command-link", `${hasOwn ? "npx --no-install " : ""}fieldbook rehearse`, id)}</div></section>`;
}

/** The course goes on after the start track, whose last step may be a rehearsal with no Next link. */
function renderCourseLink({ id }: Track, course: Course): string {
  const next = id === startTrackId ? findStepAfter(course, course.start.steps.at(-1)!) : undefined;
  return next === undefined
    ? ""
    : `<p class="track-after">After this track, the course continues with <a href="${next.url}">${escapeHtml(next.title)}</a>.</p>`;
}

function buildTrackPage(track: Track, course: Course): Page {
  const { id, title, leads, steps } = track;
  const data: TrackData = {
    id,
    title,
    steps: steps.map((step) => ({
      ...describeStep(step),
      incident: step.rehearsal?.name,
      nameReusedAt: step.rehearsal?.nameReusedAt,
    })),
  };
  const size = pluralize(steps.length, "step");
  const leadLine = `<p class="track-leads">${leads.length === 1 ? "Lead" : "Leads"}: ${escapeHtml(leads.join(", "))}</p>`;
  return {
    id: getTrackUrl(id).slice(1, -1),
    title,
    description: `A track with ${size}.`,
    html: `<div class="track-page landing not-content" data-track-page="${escapeHtml(JSON.stringify(data))}"><p class="eyebrow">Track · <span data-field="count">${size}</span></p>
<h1 id="_top">${escapeHtml(title)}</h1><div data-search-ignore>${leads.length === 0 ? "" : leadLine}
<section class="track-box" data-field="offer" aria-label="Pass from a link" tabindex="-1" hidden></section>
<noscript><p>Checking off steps needs JavaScript.</p></noscript>
<ol class="track-steps">${steps.map((step, index) => renderStep(step, index, id)).join("\n")}</ol>${renderCourseLink(track, course)}
<section class="track-box needs-script" aria-label="Sharing"><div data-field="sharing" tabindex="-1"><p><b>Your progress is private.</b> To show it to someone, copy it as text.</p></div>
<p class="track-actions"><button type="button" data-field="copy">Copy as text</button> <span role="status" data-field="copied"></span></p><pre data-field="text" tabindex="0" hidden></pre>
<p class="track-saved" data-save-status>Saved on this device</p></section>
${renderRehearsalHelp(track)}</div></div>`,
    headings: [],
    hasToc: false,
    landing: true,
  };
}

export const listTrackPageGroups = (course: Course): readonly PageGroup[] =>
  course.tracks.map((track) => ({
    ids: [getTrackUrl(track.id).slice(1, -1)],
    render: () => buildTrackPage(track, course),
  }));
