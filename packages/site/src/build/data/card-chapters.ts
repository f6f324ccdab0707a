import type { Chapter } from "@fieldbook/content";
import { puzzleIds } from "../../features/puzzle/puzzle-order.ts";
import type { SiteBook } from "./site-book.ts";

/** Returns the IDs of a chapter's guesses, or of its steps, cards, and puzzles, in order. */
export const listCueIds = ({ blocks }: Chapter, wanted: "step" | "guess"): readonly string[] =>
  blocks.flatMap(({ cues = [] }) => cues.flatMap(({ kind, id }) => (kind === wanted ? (id ?? []) : [])));

/** Finds the chapter that has a card or puzzle. An edition may have left it out. */
export const findCardChapter = ({ parts }: Pick<SiteBook, "parts">, id: string): Chapter | undefined =>
  parts.flatMap((part) => part.chapters).find((chapter) => listCueIds(chapter, "step").includes(id));

/** The puzzle to show someone who has played none. */
export const featuredPuzzle = puzzleIds[0]!;
