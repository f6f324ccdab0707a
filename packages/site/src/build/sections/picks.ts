/** The illustrated cards on the Practice page. Each thumbnail is drawn from its activity's own run or code. */
import { getMixedIncident, incidentCount } from "@fieldbook/book/hunt";
import { puzzles } from "@fieldbook/book/puzzles";
import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import { reuse } from "@fieldbook/content/internal";
import { formatClock, isDeviceDrill, slice } from "@fieldbook/drills";
import type { AnyExercise } from "@fieldbook/exercises/course";
import { findLesson, findPurpose, playScene, systemGroups, systems } from "@fieldbook/lab";
import type { System } from "@fieldbook/lab";
import type { DrillData } from "../../features/drill/drill-data.ts";
import { drawDrillThumbnail, listFailureRates } from "../../features/drill/thumbnail.ts";
import { renderCells } from "../../features/hunt/heatmaps.ts";
import { runQuery } from "../../features/hunt/simulate.ts";
import { drawClusterFigure } from "../../features/lesson/cluster-figure.ts";
import { getPuzzleUrl } from "../../features/puzzle/static-puzzle.ts";
import { drawOpening } from "../../features/puzzle/thumbnail.ts";
import { drawTimelineThumbnail } from "./rehearsal-timeline.ts";
import { getCardAnchor } from "../../features/stage/card-link.ts";
import { findCardChapter } from "../data/card-chapters.ts";
import { getExerciseUrl } from "../data/course.ts";
import { probeLab } from "../data/probe-lab.ts";
import { listAllRehearsalOffers } from "../data/rehearsals.ts";
import { reuseRendered } from "../result-store/reuse-rendered.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { readExerciseCode } from "./exercise-section.ts";

/** The number of cards that a shelf shows until it's opened. */
export const shelfSize = 4;

interface Card {
  readonly url: string;
  readonly title: string;
  /** Trusted HTML. */
  readonly picture?: string | undefined;
  readonly text?: string;
  readonly note: string;
}

export function renderPick(
  { url, title, picture, text = "", note }: Card,
  attributes: Readonly<Record<string, string>> = {},
): string {
  const extra = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeHtml(value)}"`);
  const figure =
    picture === undefined ? "" : `<div class="pick-picture" aria-hidden="true" data-search-ignore>${picture}</div>`;
  return `<a class="pick" href="${escapeHtml(url)}"${extra.join("")}>${figure}<b>${escapeHtml(title)}</b> <p>${escapeHtml(text)}</p> <small>${escapeHtml(note)}</small></a>`;
}

export const renderPuzzlePick = (id: string, note: string): string =>
  renderPick(
    {
      url: getPuzzleUrl(id),
      title: puzzles[id]!.title,
      picture: reuseRendered(["puzzle opening", id], () => drawOpening(id).toString()),
      note,
    },
    { "data-puzzle": id, ...(puzzles[id]!.rules.isDone === undefined && { "data-breaks": "" }) },
  );

export const listPuzzlePicks = (book: SiteBook): readonly string[] =>
  Object.keys(puzzles).flatMap((id) => {
    const chapter = findCardChapter(book, id);
    return chapter === undefined ? [] : renderPuzzlePick(id, getChapterSubject(chapter));
  });

export const listRehearsalPicks = (book: SiteBook): readonly string[] =>
  listAllRehearsalOffers(book).map(({ url, title, command, note, card }) =>
    renderPick(
      { url, title, picture: drawTimelineThumbnail(card.timeline).toString(), text: command, note },
      { "data-rehearsal": "" },
    ),
  );

const drawIncident = (seed: number): string =>
  reuse("html", ["incident picture", seed], () => {
    const { events } = runQuery({ incident: getMixedIncident(seed), retention: { kind: "everything" }, responses: [] });
    return renderCells(events, {}).toString();
  });

export function listIncidentPicks(book: SiteBook): readonly string[] {
  const card = "hunt-unguided";
  const chapter = findCardChapter(book, card);
  if (chapter === undefined) return [];
  return Array.from({ length: incidentCount }, (_, index) => {
    const seed = index + 1;
    const url = `${chapterUrl(chapter.id)}?moves.${card}=start:${seed}#${getCardAnchor(card)}`;
    // Each heatmap takes a whole simulation, so only the first row has them.
    const picture = index < shelfSize ? drawIncident(seed) : undefined;
    return renderPick(
      { url, title: `Incident ${seed}`, picture, note: "Cause unknown" },
      { "data-incident": `incident-${seed}` },
    );
  });
}

/** Stops at the page, and shows demand if nothing has failed yet, so that it doesn't give away the cause. */
function drawDrill({ drill, outcomes: { waiting } }: DrillData): string {
  const [end, until] = [drill.pagedAt / slice, `until ${formatClock(drill, drill.pagedAt)}`];
  const [failed, demand] = [listFailureRates(waiting).slice(0, end), waiting.came.slice(0, end)];
  const [failedLabel, demandLabel] = isDeviceDrill(drill) ? ["Devices offline", "Devices"] : ["Errors", "Requests"];
  if (failed.some((rate) => rate > 1)) return drawDrillThumbnail(`${failedLabel} ${until}`, failed).toString();
  const peak = Math.max(1, ...demand);
  return drawDrillThumbnail(
    `${demandLabel} ${until}`,
    demand.map((count) => (80 * count) / peak),
  ).toString();
}

export function renderDrillPick(data: DrillData, note: string): string {
  const { id, drill } = data;
  return renderPick(
    { url: `/on-call/${id}/`, title: drill.name.replace(/\.$/, ""), picture: drawDrill(data), note },
    { "data-drill": id, "data-lost": drill.lost },
  );
}

export function renderExercisePick({ id, title, minutes }: AnyExercise): string {
  const source = readExerciseCode(id, "starter");
  const lines = source
    .slice(Math.max(0, source.indexOf("exercise(")))
    .split("\n")
    .slice(1, -1);
  const code = lines.filter((line) => !/^\s*(?:$|\/[/*]|\*)/.test(line)).slice(0, 7);
  const picture = `<span class="pick-code">${escapeHtml(code.map((line) => line.replace(/^ {2}/, "")).join("\n"))}</span>`;
  return renderPick({ url: getExerciseUrl(id), title, picture, note: `${minutes} minutes` }, { "data-exercise": id });
}

function drawLab(system: System): string | undefined {
  const lesson = findLesson(system.id);
  if (lesson === undefined) return undefined;
  const { record } = playScene(system, lesson, lesson.scene);
  return `<div class="ls-cluster">${drawClusterFigure(record, record.from + (record.until - record.from) * 0.8, 340)}</div>`;
}

/** Lists the protocol with the most bugs in every group before the others, so that the first row shows a range. */
export function listLabPicks(): readonly string[] {
  const groups = systemGroups.map((group) =>
    systems
      .filter(({ id }) => findPurpose(id).group === group.id)
      .toSorted((a, b) => b.mutants.length - a.mutants.length)
      .map((system) =>
        renderPick({
          url: `/lab/${system.id}/`,
          title: system.title,
          picture: reuseRendered(["lab picture", system.id], () => drawLab(system)),
          text: findPurpose(system.id).use,
          note: `${group.title} · ${system.mutants.length} bugs to try`,
        }),
      ),
  );
  return [
    ...groups.flatMap((picks) => picks.slice(0, 1)),
    ...groups.flatMap((picks) => picks.slice(1)),
    renderPick({ ...probeLab, text: "Probe a ticket shop that’s written in Express.", note: "On your machine" }),
  ];
}
