import { playScene } from "@fieldbook/lab";
import type { Lesson, LessonBug, PlayedScene, System } from "@fieldbook/lab";
import { drawClusterFigure } from "../../features/lesson/cluster-figure.ts";
import { drawLanesFigure } from "../../features/lesson/lanes-figure.ts";
import type { LessonData, NarratedScene } from "../../features/lesson/lesson-data.ts";
import { renderPlayerParts } from "../../features/lesson/player.ts";
import { describeSymbols } from "../../features/lesson/legend.ts";
import { escapeHtml } from "../html.ts";
import { renderPuzzleLink } from "./puzzle-link.ts";

/** Widths of the static figures, for laptops and phones. */
const widths = { wide: { cluster: 600, lanes: 930 }, narrow: { cluster: 340, lanes: 340 } } as const;

/** A bug and the run that exposes it. */
interface PlayedBug {
  readonly bug: LessonBug;
  readonly played: PlayedScene;
}

/** Renders a system's lesson and its bugs. Readable without JavaScript. */
export function renderLessonSection(system: System, lesson: Lesson): string {
  const { record } = playScene(system, lesson, lesson.scene);
  const steps = lesson.steps.map(({ at, title, description }) => ({ at: at / 1_000, title, description }));
  const bugs = lesson.mistakes.map((bug) => ({
    bug,
    played: playScene(system, lesson, bug.scene, bug),
  }));
  const data: LessonData = {
    lesson: { record, steps },
    bugs: Object.fromEntries(bugs.map((entry) => [entry.bug.mutant, toScene(entry)])),
  };
  return `${renderPlayer(lesson, data)}\n${renderBugs(system, bugs)}`;
}

const toScene = ({ bug, played: { record } }: PlayedBug): NarratedScene => ({
  record,
  steps: [{ at: record.from, title: bug.title, description: bug.description }],
});

/** Renders the player: steps, cluster, buttons, slider, and lanes. The buttons and slider need JavaScript. */
function renderPlayer({ legend }: Lesson, data: LessonData): string {
  const { record, steps } = data.lesson;
  const time = record.from + (record.until - record.from) * 0.8;
  const renderCluster = (size: keyof typeof widths): string =>
    `<div class="ls-${size}">${drawClusterFigure(record, time, widths[size].cluster)}</div>`;
  const renderLanes = (size: keyof typeof widths): string =>
    `<div class="ls-${size}">${drawLanesFigure(record, steps, widths[size].lanes)}</div>`;
  const parts = renderPlayerParts(steps, legend, {
    cluster: renderCluster("wide") + renderCluster("narrow"),
    lanes: renderLanes("wide") + renderLanes("narrow"),
    legend: describeSymbols(record),
  });
  return `<fieldbook-lesson class="not-content" data-lesson="${escapeHtml(JSON.stringify(data))}">
${parts}
</fieldbook-lesson>`;
}

function renderBugs(system: System, bugs: readonly PlayedBug[]): string {
  if (bugs.length === 0) return "";
  const cards = bugs.map(({ bug: { mutant, title, impact, description, seen }, played: { told: effects } }) => {
    const chips = effects.map((effect) => `<span>${escapeHtml(effect)}</span>`).join(" ");
    const source =
      seen === undefined
        ? ""
        : `<p class="ls-source">Seen in <a href="${escapeHtml(seen.url)}">${escapeHtml(seen.description)}</a></p>`;
    return `<li><h3>${escapeHtml(title)}</h3><p class="ls-effects">${chips}</p><p>${escapeHtml(impact)}</p><p class="ls-explanation">${escapeHtml(description)}</p>${source}${renderPuzzleLink(system.id, mutant)}
<button type="button" data-mutant="${escapeHtml(mutant)}" aria-label="Break it: ${escapeHtml(title)}">Break it</button></li>`;
  });
  const remaining = system.mutants.length - bugs.length;
  const subject = remaining === 1 ? "Another known bug is" : `${remaining} more known bugs are`;
  const rest = remaining === 0 ? "" : `\n<p>${subject} <a href="#mutants">listed on the workbench</a>.</p>`;
  return `<h2 id="break-it">Break it</h2>
<p>Choose a bug and see how it affects a client.</p>
<ul class="ls-bugs not-content">${cards.join("\n")}</ul>${rest}`;
}
