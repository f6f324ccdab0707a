import { describeStepResult, getTrackUrl } from "@fieldbook/content/progress";
import type { PublishedTrack, StepResult, TrackStep } from "@fieldbook/content/progress";
import { markup } from "../threads/pages/html.ts";
import type { Html } from "../threads/pages/html.ts";
import type { LearnerProgress } from "./shared-progress.ts";
import type { Share } from "./shares.ts";

function renderCell(step: TrackStep, result: StepResult | undefined): Html {
  if (result === undefined)
    return markup`<td data-step="${step.title}"><span role="img" aria-label="Nothing recorded">–</span></td>`;
  const { summary, detail } = describeStepResult(step, result);
  const text = result.state === "passed" ? markup`<b>${summary}</b>` : summary;
  return markup`<td data-step="${step.title}">${text}${detail !== undefined && markup` <small>${detail}</small>`}</td>`;
}

const renderRow = ({ name, email, results }: LearnerProgress, { steps }: PublishedTrack): Html =>
  markup`<tr><th scope="row"><bdi>${name}</bdi> <small>${email}</small>
    <small>${results.filter(Boolean).length} of ${steps.length} done</small></th>
    ${steps.map((step, index) => renderCell(step, results[index]))}</tr>`;

const renderTable = (track: PublishedTrack, learners: readonly LearnerProgress[]): Html =>
  markup`<div class="track-table" role="region" aria-label="Progress by person" tabindex="0"><table>
      <thead><tr><th scope="col">Person</th>${track.steps.map(({ label, title }) => markup`<th scope="col"><small>${label}</small> ${title}</th>`)}</tr></thead>
      <tbody>${learners.map((learner) => renderRow(learner, track))}</tbody>
    </table></div>
    <p class="threads-muted">A date is the latest reported pass. A dash means that nothing is recorded. People who haven't shared aren't listed.</p>`;

function describeCount(count: number): string {
  if (count === 0) return "Nobody is sharing their progress with you.";
  return count === 1 ? "One person shares their progress with you." : `${count} people share their progress with you.`;
}

export const renderLeadPage = (track: PublishedTrack, learners: readonly LearnerProgress[], publicUrl: string): Html =>
  markup`<p><a href="${getTrackUrl(track.id)}">${track.title}</a></p>
    <h1>Shared with you</h1>
    <p>${describeCount(learners.length)} <strong>Results are self-reported, and Fieldbook can't verify them.</strong>
      A pass may have used hints or help.</p>
    ${learners.length > 0 && renderTable(track, learners)}
    <div class="threads-created"><p>To ask someone to take this track, send them its link. They choose whether to share.</p>
      <p class="threads-row"><code data-link>${publicUrl}${getTrackUrl(track.id)}</code><button type="button" data-copy hidden>Copy the link</button></p></div>`;

const renderShare = ({ trackId, track, leadId, email, isPaused }: Share): Html =>
  markup`<li><form class="threads-row" method="post" action="/account/shares/stop">
    <input type="hidden" name="track" value="${trackId}" />
    <span>${track === undefined ? trackId : markup`<a href="${getTrackUrl(trackId)}">${track.title}</a>`}, with ${email}${isPaused && " (paused while they don't lead this track)"}</span>
    <button name="lead" value="${leadId}">Stop sharing</button></form></li>`;

/** The account page's list of shares. */
export const renderSharesSection = (shares: readonly Share[]): Html | false =>
  shares.length > 0 &&
  markup`<h2 id="shared-tracks">Tracks you share</h2>
    <p>Each lead sees which of that track's steps you've done, and when you passed each rehearsal, in how many variations.</p>
    <ul class="threads-list">${shares.map(renderShare)}</ul>`;

/** The first column stays in view while the steps scroll, as they do on a phone. */
export const tableStyleSheet = `body:has(.track-table) :is(.threads-main, .threads-header) { max-width: 76rem; }
.track-table { overflow-x: auto; }
.track-table:focus-visible { outline: 2px solid var(--ink, #111); outline-offset: 2px; }
.track-table table { width: 100%; border-collapse: separate; border-spacing: 0; font-size: 0.875rem; line-height: 1.4; }
.track-table :is(th, td) { min-width: 8.5rem; padding: 0.5rem 0.75rem 0.5rem 0; border-bottom: 1px solid var(--line, #ccc);
  text-align: start; vertical-align: top; }
.track-table thead th { vertical-align: bottom; }
.track-table th { font-weight: 600; }
.track-table th:first-child { position: sticky; left: 0; width: 14rem; min-width: 9rem; background: var(--paper, #fff); }
.track-table small { display: block; color: var(--ink-muted, #555); font-size: 0.8125rem; font-weight: 400; }
.track-table b { padding: 0.125rem 0.375rem; border-radius: 0.25rem; background: var(--accent-soft, #e2eef4); font-weight: 600;
  white-space: nowrap; }
@media (max-width: 40rem) {
  .track-table thead { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  .track-table tbody :is(tr, th) { display: block; }
  .track-table th:first-child { position: static; width: auto; padding-top: 1.25rem; }
  .track-table td { display: grid; grid-template-columns: 1fr auto; gap: 0 0.75rem; min-width: 0; padding-right: 0; }
  .track-table td::before { content: attr(data-step) / ""; }
  .track-table td small { grid-column: 2; text-align: end; }
}
`;
