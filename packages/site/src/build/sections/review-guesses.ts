import { reviewGuesses } from "@fieldbook/book/stages";
import type { Guess } from "@fieldbook/book/stages";
import type { Chapter } from "@fieldbook/content";
import type { SiteBook } from "../data/site-book.ts";
import { isUnchanged } from "./cues.ts";

/** Returns the guesses that ask about a chapter's claims again, with new numbers. */
export const listReviewGuesses = (chapter: Chapter, book: SiteBook): readonly (readonly [string, Guess])[] =>
  Object.entries(reviewGuesses).filter(([, { claim }]) => chapter.claims.includes(claim) && isUnchanged(claim, book));
