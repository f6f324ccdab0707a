import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook } from "@fieldbook/content";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import released from "./book-ids.json" with { type: "json" };
import releasedQuestions from "./questions.json" with { type: "json" };

/*
 * Links, editions, and threads depend on released names. To keep a renamed claim working, add `formerly:
 * ["old-id"]`. For a heading, add `formerly: { old-id: new-id }` to the chapter's front matter.
 */

const { parts, glossary, sources } = assembleBook(bookDir, claims);
const chapters = new Map(parts.flatMap((part) => part.chapters).map((chapter) => [chapter.id, chapter]));

it.each(Object.entries(released.pages))(
  "%s keeps every released heading and claim, or maps it to its replacement",
  (id, ids) => {
    const chapter = chapters.get(id);
    const currentIds = new Set([
      ...(chapter?.blocks ?? []).map((block) => block.id),
      ...(chapter?.formerIds.keys() ?? []),
      ...Object.keys(chapter?.moved ?? {}),
    ]);
    expect(ids.filter((item) => !currentIds.has(item))).toEqual([]);
  },
);

it("forwards each moved heading or claim to one that exists", () => {
  const targets = [...chapters.values()].flatMap(({ moved = {} }) => Object.values(moved));
  const exists = ({ chapter, fragment }: (typeof targets)[number]): boolean =>
    chapters.get(chapter)?.blocks.some(({ id }) => id === fragment) === true;
  expect(targets.filter((target) => !exists(target))).toEqual([]);
});

it("shows every claim in a chapter, because that gives it its page and embed", () => {
  const shown = new Set([...chapters.values()].flatMap((chapter) => chapter.claims));
  expect(claims.map(({ id }) => id).filter((id) => !shown.has(id))).toEqual([]);
});

it("keeps every released term and source, because editions link to them", () => {
  expect(released.terms.filter((key) => !glossary.has(key))).toEqual([]);
  expect(released.sources.filter((key) => !sources.has(key))).toEqual([]);
});

const questions = [...chapters.values()].flatMap(({ id: chapter, blocks }) =>
  blocks.flatMap((block) => {
    const grading = block.kind === "quote" && block.content.type === "question" ? block.content.grading : undefined;
    return grading === undefined ? [] : { ...grading, chapter, line: block.line };
  }),
);

it("starts every graded question with a unique ID, so that rewording it keeps readers' answers", () => {
  const unnamed = questions.filter(
    ({ id, chapter }) => !readFileSync(join(bookDir, `${chapter}.md`), "utf8").includes(`:::question{id="${id}"`),
  );
  expect(unnamed.map(({ chapter, line }) => `${chapter}.md:${line}`)).toEqual([]);
  expect(questions.map(({ id }) => id).filter((id, index, ids) => ids.indexOf(id) !== index)).toEqual([]);
});

// A saved answer is a number or a choice's position, so moving the right choice would change the reader's score.
it("keeps every released question's ID and accepted answers", () => {
  const accepted = Object.fromEntries(questions.map(({ id, accept }) => [id, accept.join("..")]));
  expect(accepted).toMatchObject(releasedQuestions);
});
