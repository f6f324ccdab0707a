import { expect, it } from "vitest";
import { findCurrentId } from "../../../packages/content/src/parse/former-ids.ts";
import { book } from "../../../packages/site/src/build/data/site-book.fixture.ts";
import { readChapters } from "./released-edition.ts";

const chapters = new Map(book.parts.flatMap((part) => part.chapters).map((chapter) => [chapter.id, chapter]));

// An override without a pin has no text to search for, so only `formerly` can lead it to a reworded question.
it("finds each of 0.9.0's questions by its block ID", () => {
  const questions = readChapters("0.9.0").flatMap(({ id: chapter, blocks }) =>
    blocks.filter(({ kind }) => kind === "quote").map(({ id }) => ({ chapter, id })),
  );
  expect(questions.length).toBeGreaterThan(100);
  expect(questions.filter(({ chapter, id }) => findCurrentId(chapters.get(chapter)!, id) === undefined)).toEqual([]);
});
