import { bookDir } from "@fieldbook/book/dir";
import { listAnswerPages, renderChapter, renderOrdinaryPage } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { listSearchEntries, splitMarkdown } from "@fieldbook/content/browser";
import { listRehearsals } from "@fieldbook/content/rehearsals";
import { computeStepsDigest, parseRunbookSteps, readMarkdown } from "@fieldbook/content/runbook-steps";
import { listStockIncidentFiles } from "@fieldbook/content/stock-incidents";
import { expect, it } from "vitest";
import { buildMarkdownPages } from "../data/markdown-files.ts";
import { listAllRehearsalOffers } from "../data/rehearsals.ts";
import { book } from "../data/site-book.fixture.ts";
import { buildAnswerPage } from "../pages/answer-page.ts";
import { buildRehearsalPages } from "../pages/rehearsal-pages.ts";
import { createRehearsalNoteRenderer, trimOutput } from "./rehearsal-note.ts";
import { renderOptions } from "./render-options.ts";
import { renderLessonEnd } from "./step-end.ts";

const chapters = book.parts.flatMap((part) => part.chapters);
const chapter = chapters.find(({ id }) => id === "physics/replication")!;
const { steps, result } = listRehearsals(bookDir, chapter).find(({ name }) => name === "failover")!;
const blocks = chapter.blocks.filter(({ section }) => section === "a-manual-failover");

const render = (medium: "page" | "paper", shown: Chapter["blocks"] = blocks): string =>
  renderChapter(
    { ...chapter, blocks: shown },
    {
      medium,
      glossary: book.glossary,
      renderClaim: () => "",
      renderRehearsalNote: createRehearsalNoteRenderer(medium),
    },
  ).html;

it("shows each step's output, what we typed, the result, and the offer", () => {
  const html = render("page");
  expect(html.match(/class="runbook-step"/gu)).toHaveLength(steps.length);
  expect(html.match(/<samp>/gu)).toHaveLength(result!.outputs.filter(({ text }) => text.trim() !== "").length);
  expect(html).toMatch(/after we typed <kbd>NEW=db\d<\/kbd>/u);
  expect(html).toContain("We didn’t run this block.");
  expect(html).toContain(`Run on ${result!.on} with PostgreSQL`);
  expect(html).toMatch(/<details>.*stopped safely.*Doing nothing.*<\/details>.*fieldbook rehearse failover/su);
});

it("prints the result in one line, without outputs", () => {
  expect(render("paper")).toContain("Restored service in");
  expect(render("paper")).not.toMatch(/<samp|<details|<button/u);
});

it.each(["page", "paper"] as const)("shows no result or output once a step is gone: %s", (medium) => {
  const html = render(
    medium,
    blocks.filter(({ id }) => id !== steps[1]!.blockId),
  );
  expect(html).toContain("Not run:");
  expect(html).not.toMatch(/<samp|Restored service|Run on/u);
});

it("says that a company's copy of the runbook wasn't run", () => {
  const { html } = renderOrdinaryPage({ ...chapter, blocks, isEditionPage: true }, renderOptions(book));
  expect(html).toContain("Not run:");
  expect(html).not.toMatch(/<samp|Restored service/u);
});

it("exports the steps that were run as Markdown, and keeps the notes out of search", () => {
  const markdown = buildMarkdownPages(book, []).get(chapter.id)!;
  const section = splitMarkdown(chapter.id, markdown).find(({ id }) => id.endsWith("#a-manual-failover"))!;
  expect(computeStepsDigest(parseRunbookSteps(readMarkdown(section.markdown).children))).toBe(result!.of);
  expect(markdown).toMatch(/^\*\*Rehearsal:\*\* Restored service .*`fieldbook rehearse failover`\.$/mu);
  const entry = listSearchEntries(new Map([[chapter.id, markdown]])).find(({ id }) =>
    id.endsWith("#a-manual-failover"),
  );
  // The page's own prose quotes "Fill in".
  expect(entry!.text).not.toMatch(/Restored service|Fill in(?!")|-XAtq/u);
});

it("offers every rehearsal, easiest first", () => {
  const offers = listAllRehearsalOffers(book);
  const names = chapters.flatMap((item) => listRehearsals(bookDir, item).map(({ name }) => name));
  expect(new Set(offers.map(({ name }) => name))).toEqual(new Set([...names, ...listStockIncidentFiles(bookDir)]));
  expect(offers.map(({ note }) => note.split(" ")[0]).join("")).toMatch(/^(?:Easy)+(?:Medium)+(?:Hard)+$/u);
  expect(offers[0]!.url).toBe("/practice/rehearse-blocked-table/");
});

it("doesn't give away a cause or a step on the page that a card opens", () => {
  const { html } = buildRehearsalPages(book).find(({ id }) => id === "practice/rehearse-failover")!;
  const spoilers = [...steps.map(({ title }) => title), ...result!.complications.map(({ reveal }) => reveal)];
  expect(spoilers.filter((spoiler) => html.includes(spoiler))).toEqual([]);
  expect(html).toMatch(/fieldbook rehearse failover.*stopped failing.*href="\/answers\/a-manual-failover\/"/su);
});

it("offers a worked solution once, from both of its answers, without saying that their text was run", () => {
  const answers = listAnswerPages(book).filter(({ id }) => /the-cause-is-fixed|a-release-is-failing/u.test(id));
  const pages = buildRehearsalPages(book).filter(({ id }) => id === "practice/rehearse-checkout");
  const offers = listAllRehearsalOffers(book).filter(({ name }) => name === "checkout");
  expect([answers.length, pages.length, offers.length]).toEqual([2, 1, 1]);
  expect(pages[0]!.html).not.toContain("the runbook");
  for (const answer of answers) {
    const { html } = buildAnswerPage(answer, book);
    expect(html).toMatch(/for the worked solution.*Restored service.*fieldbook rehearse checkout/su);
    expect(html).not.toMatch(/Rehearsed with|Not run:|Example output|runbook-toggle/u);
    expect(pages[0]!.html).toContain(`href="${answer.url}"`);
    expect(renderLessonEnd(book, answer.chapter)).toContain("/practice/rehearse-checkout/");
  }
});

it("trims a long output, but keeps the line that the step expects", () => {
  const lines = Array.from({ length: 40 }, (_, index) => `row ${index}.`);
  expect(trimOutput(lines.slice(0, 16).join("\n"), [])).toBe(lines.slice(0, 16).join("\n"));
  expect(trimOutput(lines.join("\n"), ["row 20."]).split("\n")).toEqual([
    ...lines.slice(0, 6),
    "[14 lines left out]",
    "row 20.",
    "[13 lines left out]",
    ...lines.slice(-6),
  ]);
});
