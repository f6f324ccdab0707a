import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { stringify } from "yaml";
import { listAnswerPages } from "../answers/answer-pages.ts";
import type { EditionBook } from "./assemble-edition.ts";
import {
  assemble,
  catchErrorMessage,
  editBase,
  findChapter,
  paths,
  pin,
  useEdition,
  write,
  writeEdition,
} from "./edition.fixture.ts";

useEdition();

const chapter = "operate/series";
const target = `${chapter}#troubleshooting`;
const cutSection = "### Troubleshooting\n\nRestart it.\n\n";

const getChapter = (book: EditionBook) => findChapter(book, chapter)!;
const readText = (book: EditionBook): string =>
  getChapter(book)
    .blocks.map(({ text }) => text)
    .join("\n");
const listPages = (book: EditionBook) =>
  listAnswerPages(book).map(({ id, heading, body }) => [id, heading.text, ...body.map(({ text }) => text)]);
const writeEntries = (...entries: readonly object[]): void =>
  writeEdition(stringify({ blocks: entries.map((entry) => ({ ...entry, why: "Ours." })) }));

/** Its title is similar enough to "Troubleshooting" for a pinned entry to follow a rewording there. */
const bystander = ["answers/troubleshooting-dns", "Troubleshooting DNS?", "Ask the resolver."];

let paragraphId = "";

beforeEach(() => {
  const production = `## In production\n\n### Troubleshooting DNS?\n\nAsk the resolver.\n\n${cutSection}## Limits`;
  editBase(`${chapter}.md`, "## Limits", production);
  writeEdition("");
  paragraphId = getChapter(assemble()).blocks.find(({ text }) => text === "Restart it.")!.id;
});

/** Releases the section, and then cuts it. */
function cut(): void {
  const releases = { [chapter]: { troubleshooting: "0.8.0" } };
  write("released-answers.json", JSON.stringify({ releases }), paths.book);
  write("released-sections.json", JSON.stringify({ [chapter]: { troubleshooting: paragraphId } }), paths.book);
  editBase(`${chapter}.md`, cutSection, "");
  const keys = "formerly: { troubleshooting: troubleshooting-dns }\ncutHeadings: [troubleshooting]\nring:";
  editBase(`${chapter}.md`, "ring:", keys);
}

it.each(
  ["hide", "replace", "before", "after"].flatMap((action) => [true, false].map((isPinned) => ({ action, isPinned }))),
)("reports a $action entry as missing, and keeps its text (pinned: $isPinned)", ({ action, isPinned }) => {
  writeEntries({ [action]: target, text: action === "hide" ? undefined : "Page Ann." });
  if (isPinned) pin();
  cut();
  const book = assemble();
  expect(book.overrides).toMatchObject([{ id: target, state: "base gone" }]);
  expect(book.warnings.map(({ problem }) => problem)).toEqual([expect.stringContaining(`no longer has "${target}"`)]);
  expect(readText(book).includes("In production\nPage Ann.\n")).toBe(action !== "hide");
  expect(listPages(book)).toEqual([bystander]);
  expect(getChapter(book).formerIds.get("troubleshooting")).toBe("troubleshooting-dns");
});

it("doesn't move an entry to the link's target when it's pinned again", () => {
  writeEntries({ hide: target });
  pin();
  cut();
  pin();
  expect(assemble().overrides).toMatchObject([{ id: target, state: "base gone" }]);
});

it("keeps the text for a cut heading's paragraph off the page that its links lead to", () => {
  writeEntries({ replace: `${chapter}#${paragraphId}`, text: "Page Ann." });
  pin();
  cut();
  const book = assemble();
  expect(readText(book)).toContain("In production\nPage Ann.\n");
  expect(listPages(book)).toEqual([bystander]);
});

it("doesn't replace the link's target with a file in answers/", () => {
  cut();
  writeEdition("", { "answers/troubleshooting.md": "Page Ann.\n" });
  const book = assemble();
  expect(readText(book)).toContain("Page Ann.");
  expect(listPages(book)).toEqual([bystander]);
});

it("keeps the page of an answer that was added at a cut heading", () => {
  writeEntries({ before: target, text: "### Who do we page?\n\nAnn." });
  pin();
  cut();
  expect(listPages(assemble())).toEqual([["answers/who-do-we-page", "Who do we page?", "Ann."], bystander]);
});

it("puts the text for a heading that was cut from the lesson at the lesson's end", () => {
  writeEntries({ replace: `${chapter}#by-hand`, text: "### With a pencil" });
  pin();
  editBase(`${chapter}.md`, "### By hand\n\n", "");
  editBase(`${chapter}.md`, "ring:", "formerly: { by-hand: multiply }\ncutHeadings: [by-hand]\nring:");
  expect(readText(assemble())).toMatch(/\nMultiply\n.*\nWith a pencil\nIn production\n/s);
});

it("still forwards a cut heading's links when the edition rewords their target", () => {
  cut();
  writeEntries({ replace: `${chapter}#troubleshooting-dns`, text: "### Is DNS down?\n\nAsk Ann." });
  expect(getChapter(assemble()).formerIds.get("troubleshooting")).toBe("is-dns-down");
});

function assembleTeamEdition(): EditionBook {
  const dir = join(paths.tmp, "team");
  write("edition.yaml", `title: Team\nowner: Acme\nbase: ours\nblocks: [{ hide: ${target}, why: Ours. }]\n`, dir);
  return assemble(dir);
}

it("hides nothing for an edition whose base edition changed the chapter", () => {
  cut();
  writeEntries({ after: `${chapter}#multiply`, text: "A note." });
  const book = assembleTeamEdition();
  expect(book.overrides.at(-1)).toMatchObject({ id: target, state: "base gone" });
  expect(listPages(book)).toEqual([bystander]);
});

it("gives the ID to a replacement with the same heading, which another edition can then hide", () => {
  cut();
  writeEntries({ replace: target, text: "### Troubleshooting\n\nPage Ann." });
  const book = assemble();
  expect(readText(book)).toContain("In production\nTroubleshooting\nPage Ann.\n");
  expect(getChapter(book).formerIds.has("troubleshooting")).toBe(false);
  expect(readText(assembleTeamEdition())).toContain("In production\nPage Ann.\nTroubleshooting DNS?");
});

it("forwards a cut heading's links to another chapter, until an edition brings the heading back", () => {
  editBase(`${chapter}.md`, cutSection, "");
  const keys = "moved: { troubleshooting: physics/reads#quorums }\ncutHeadings: [troubleshooting]\nring:";
  editBase(`${chapter}.md`, "ring:", keys);
  writeEntries({ hide: target });
  const book = assemble();
  expect(book.overrides).toMatchObject([{ id: target, state: "base gone" }]);
  expect(getChapter(book).moved).toHaveProperty("troubleshooting");
  writeEntries({ replace: target, text: "### Troubleshooting\n\nPage Ann." });
  expect(getChapter(assemble()).moved).toEqual({});
});

it("rejects a cut heading whose links aren't forwarded", () => {
  editBase(`${chapter}.md`, "ring:", "cutHeadings: [on-paper]\nring:");
  expect(catchErrorMessage()).toMatch(/series\.md:6.*"cutHeadings" lists "on-paper", but links to it lead nowhere/s);
});
