/** An edition's named tracks, and the steps that only a track can have. */
import { bookDir } from "@fieldbook/book/dir";
import { chapterUrl, findPageId, formatPlayCommand, getPlayUrl, toStepKey } from "@fieldbook/content";
import type { Chapter, EditionBook, PlannedTrack } from "@fieldbook/content";
import { formatIncidentName } from "@fieldbook/content/edition-incidents";
import { formatAlertTitle } from "@fieldbook/content/incident-file";
import { getTrackUrl, toStockPassName } from "@fieldbook/content/progress";
import { listStockRehearsals, readStoredResult } from "@fieldbook/content/rehearsals";
import { listStockIncidentFiles } from "@fieldbook/content/stock-incidents";
import { toPageKey, toRehearsalKey } from "../../features/course/progress.ts";
import {
  getRehearsalCommand,
  getStockIncidentCommand,
  listAllRehearsalOffers,
  listStockIncidentCards,
} from "./rehearsals.ts";
import type { Step, TrackRehearsal } from "./step.ts";

export interface Track {
  readonly id: string;
  readonly title: string;
  /** Email addresses. */
  readonly leads: readonly string[];
  readonly steps: readonly Step[];
}

/** The track that comes before the course, and that Next and Continue follow. */
export const startTrackId = "start";

const minutesPerRehearsal = 30;

/** Returns the ID of a rehearsal's row on a track's page. */
export const getRehearsalAnchor = ({ id }: Step): string => `rehearse-${id.replaceAll("/", "--")}`;

/** Groups the names that tracks give their pages or rehearsals by page ID. A track can use a page's former name. */
function groupNamesByPage(
  { courseChanges, records = new Map() }: EditionBook,
  kind: "page" | "rehearsal",
): ReadonlyMap<string | undefined, readonly string[]> {
  const tracks = courseChanges.toReversed().flatMap((changes) => Object.entries(changes.tracks ?? {}));
  const startFirst = tracks.toSorted(([a], [b]) => Number(b === startTrackId) - Number(a === startTrackId));
  const names = startFirst.flatMap(([, track]) =>
    track === undefined || Array.isArray(track) ? [] : track.steps.flatMap((step) => step[kind] ?? []),
  );
  return Map.groupBy(names, (name) => findPageId(name, records));
}

/** Lists the ways that a track may have spelled a page's former names: as a path, a file name, or a URL's path. */
function listFormerNames({ records }: EditionBook, id: string): readonly string[] {
  const { formerFiles = [], formerIds = [] } = records?.get(id) ?? {};
  const paths = [...formerFiles.flatMap((file) => [file.replace(/\.\w+$/u, ""), file]), ...formerIds];
  return paths.map((path) => path.replace(/^pages\//u, ""));
}

/**
 * Returns a step for each ordinary page, by the keys that tracks can use for it. Its check mark is stored under the name
 * that the start track uses, or else the first track that lists it, so that all tracks share one. A mark under one of
 * its other names counts too.
 */
export function listPageSteps(edition: EditionBook, estimateMinutes: (page: Chapter) => number): Map<string, Step> {
  const namesById = groupNamesByPage(edition, "page");
  return new Map(
    edition.pages.flatMap((page) => {
      const { id, title, subtitle } = page;
      const names = namesById.get(id) ?? [id];
      const key = toPageKey([...new Set([...names, ...listFormerNames(edition, id)])]);
      const minutes = estimateMinutes(page);
      const step: Step = { kind: "page", id, key, title, url: chapterUrl(id), minutes, blurb: subtitle };
      return names.map((name) => [toStepKey("page", name), step] as const);
    }),
  );
}

/** @param passIds The IDs that its passes are stored under. A new pass gets the first. */
const createRehearsalStep = (
  id: string,
  passIds: readonly string[],
  title: string,
  rehearsal: TrackRehearsal,
): Step => ({
  kind: "rehearsal",
  id,
  key: toRehearsalKey(passIds),
  title,
  // `resolveTracks` sets this.
  url: "",
  minutes: minutesPerRehearsal,
  rehearsal,
});

/**
 * Returns a step for each incident, by the keys that tracks can use for it. As in the CLI, a built-in incident takes
 * precedence over the edition's, and the edition's over a stock Markdown one.
 */
export function listRehearsalSteps(edition: EditionBook): ReadonlyMap<string, Step> {
  const builtInNames = listStockRehearsals(bookDir);
  const stockNames = [...builtInNames, ...listStockIncidentFiles(bookDir)];
  const namesById = groupNamesByPage(edition, "rehearsal");
  const steps = new Map<string, Step>();
  for (const { id, incident } of edition.pages) {
    const record = edition.records?.get(id);
    if (incident === undefined || record === undefined) continue;
    const name = formatIncidentName(record.file, builtInNames);
    const playUrl = getPlayUrl(chapterUrl(id));
    const nameReusedAt = record.predecessors.length > 0 ? record.named : undefined;
    // Outside the edition's directory, a stock name would play the stock incident.
    const command = formatPlayCommand(formatIncidentName(record.file, stockNames));
    const rehearsal = { name, command, variations: incident.variations, isOwn: true, playUrl, nameReusedAt };
    const step = createRehearsalStep(id, record.exclusiveIds, formatAlertTitle(incident.alert), rehearsal);
    for (const spelling of namesById.get(id) ?? [name]) steps.set(toStepKey("rehearsal", spelling), step);
  }
  const offers = listAllRehearsalOffers(edition);
  const addStockStep = (
    id: string,
    title: string,
    rehearsal: Pick<TrackRehearsal, "name" | "command" | "variations">,
  ): void => {
    const playUrl = offers.find(({ name }) => name === id)?.url;
    steps.set(
      toStepKey("rehearsal", id),
      createRehearsalStep(id, [id], title, { ...rehearsal, isOwn: false, playUrl }),
    );
  };
  for (const name of builtInNames) {
    const { summary, variations } = readStoredResult(bookDir, name)!.card;
    addStockStep(name, summary, { name, command: getRehearsalCommand({ name }), variations });
  }
  for (const card of listStockIncidentCards(edition)) {
    const { name, title, variations } = card;
    // A track may already use this name for a page that has since been renamed.
    if (steps.has(toStepKey("rehearsal", name))) continue;
    addStockStep(name, title, { name: toStockPassName(name), command: getStockIncidentCommand(card), variations });
  }
  return steps;
}

/** Looks up each track's steps. Hidden steps drop out, and so does a track that has none left. */
export function resolveTracks(
  planned: ReadonlyMap<string, PlannedTrack>,
  catalog: ReadonlyMap<string, Step>,
  courseSteps: readonly Step[],
): readonly Track[] {
  const tracks = [...planned].map(([id, { title, leads, steps: entries }]): Track => {
    const steps = entries.flatMap(({ key, kind, blurb }) => {
      const inCourse = courseSteps.find((step) => step.key === key);
      // Next couldn't lead on from a step that was removed from the course.
      const needsCourse = id === startTrackId && kind !== "page" && kind !== "rehearsal";
      const step = needsCourse ? inCourse : (inCourse ?? catalog.get(key));
      if (step === undefined) return [];
      const url = kind === "rehearsal" ? `${getTrackUrl(id)}#${getRehearsalAnchor(step)}` : step.url;
      return { ...step, url, blurb: blurb ?? step.blurb };
    });
    // Two names can lead to one page.
    const unique = steps.filter((step) => step === steps.find(({ key }) => key === step.key));
    return { id, title, leads, steps: unique };
  });
  return tracks.filter(({ steps }) => steps.length > 0);
}

/** Returns the start track with the course's own step objects, which is how Next recognizes them. */
export function findStartTrack(tracks: readonly Track[], courseSteps: readonly Step[]): Pick<Track, "title" | "steps"> {
  const { title = "Start here", steps = [] } = tracks.find(({ id }) => id === startTrackId) ?? {};
  return { title, steps: steps.map((step) => courseSteps.find(({ key }) => key === step.key) ?? step) };
}
