import { expect, it } from "vitest";
import type { Chapter } from "../chapter.ts";
import { editChapter, fixtureOptions, parseFixture } from "../small-book.fixture.ts";
import { undefinedTerms } from "./undefined-terms.ts";

const makeBook = (...chapters: readonly Chapter[]) => ({
  parts: [{ id: "operate", title: "T", summary: "S", toCome: {}, chapters }],
  glossary: fixtureOptions.glossary,
});

const unlinked = parseFixture(editChapter(':term[availability]{key="availability"}', "availability"));

it("finds nothing if a term's first use links to the glossary", () => {
  expect(undefinedTerms(makeBook(parseFixture()))).toEqual([]);
});

it("reports an unlinked first use with its location", () => {
  expect(undefinedTerms(makeBook(unlinked))).toMatchObject([
    { location: { path: "book/operate/series.md", line: 11 }, term: { key: "availability" } },
  ]);
});

it("counts definitions in earlier chapters", () => {
  expect(undefinedTerms(makeBook(parseFixture(), unlinked))).toEqual([]);
  expect(undefinedTerms(makeBook(unlinked, parseFixture()))).toHaveLength(1);
});

it("ignores chapter titles, code, and partial words", () => {
  const chapter = parseFixture(
    editChapter(
      'Its :term[availability]{key="availability"} is',
      "See [availability](../physics/reads.md) and `availability`; unavailability is",
    ),
  );
  expect(undefinedTerms(makeBook(chapter))).toEqual([]);
});
