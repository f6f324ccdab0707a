import { bookDir } from "@fieldbook/book/dir";
import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import { SpeculativeSimulation, computeFingerprint, computeOutcomes } from "@fieldbook/drills";
import type { Drill, StoredOutcomes, Outcomes } from "@fieldbook/drills";
import { existsSync, readFileSync } from "node:fs";
import type { DrillData } from "../../features/drill/drill-data.ts";
import { renderClues } from "../../features/drill/drill-text.ts";
import type { Clues } from "../../features/drill/drill-text.ts";
import { sortByCourseOrder } from "./course.ts";
import { listDrills } from "./drill-files.ts";
import type { DrillFile } from "./drill-files.ts";
import { reuseRendered } from "../result-store/reuse-rendered.ts";
import type { SiteBook } from "./site-book.ts";

function readStoredOutcomes(file: string): StoredOutcomes | undefined {
  const storedFile = file.replace(/\.yaml$/, ".json");
  return existsSync(storedFile) ? (JSON.parse(readFileSync(storedFile, "utf8")) as StoredOutcomes) : undefined;
}

/** Returns the outcomes stored by `fieldbook drill check --write`, or recomputes them if they're out of date. */
const loadOutcomes = (drill: Drill, stored: StoredOutcomes | undefined, simulation: SpeculativeSimulation): Outcomes =>
  reuseRendered(["drill outcomes", drill, stored], () =>
    stored !== undefined && stored.fingerprint === computeFingerprint(drill, simulation)
      ? stored.outcomes
      : computeOutcomes(drill),
  );

/** A drill with its walkthrough. */
export interface LoadedDrill extends DrillData {
  readonly clues: Clues;
}

type PlayedDrill = Omit<LoadedDrill, "chapter">;

function play({ id, file, drill }: DrillFile): PlayedDrill {
  const stored = readStoredOutcomes(file);
  const played = reuseRendered(["drill", drill, stored], () => {
    const simulation = new SpeculativeSimulation(drill);
    const outcomes = loadOutcomes(drill, stored, simulation);
    return { outcomes, clues: renderClues(drill, outcomes, simulation) };
  });
  return { id, drill, ...played };
}

/** Drills by directory. The site, PDF, and EPUB all need them, and each one is slow to run. */
const cache = new Map<string, readonly PlayedDrill[]>();

function playDrills(dir: string): readonly PlayedDrill[] {
  const drills = cache.get(dir) ?? listDrills(dir).map(play);
  cache.set(dir, drills);
  return drills;
}

/** Returns the directories of this edition and its base editions, bases first. Empty for the stock handbook. */
const listEditionDirs = ({ edition }: Pick<SiteBook, "edition">): readonly string[] => edition?.edition.chain ?? [];

/** Returns this book's drills in course order. */
export function readDrills(book: Pick<SiteBook, "parts" | "edition" | "course">): readonly LoadedDrill[] {
  const drills = [bookDir, ...listEditionDirs(book)].flatMap((dir) => readDrillDir(dir, book));
  return sortByCourseOrder(book.course, "drill", drills);
}

/** Returns the drills that an edition adds. */
export const readEditionDrills = (book: Pick<SiteBook, "parts" | "edition">): readonly LoadedDrill[] =>
  listEditionDirs(book).flatMap((dir) => readDrillDir(dir, book));

function readDrillDir(dir: string, { parts }: Pick<SiteBook, "parts">): readonly LoadedDrill[] {
  const chapters = new Map(parts.flatMap((part) => part.chapters).map((chapter) => [chapter.id, chapter]));
  return playDrills(dir).flatMap((loaded) => {
    const chapter = chapters.get(loaded.drill.debrief.chapter);
    if (chapter !== undefined) {
      return { ...loaded, chapter: { url: chapterUrl(chapter.id), name: getChapterSubject(chapter) } };
    }
    // An edition that omits a chapter omits the handbook's drills for it. Its own stay, and `readCourse` reports them.
    return dir === bookDir ? [] : { ...loaded, chapter: { url: "/short-book/", name: "All chapters" } };
  });
}
