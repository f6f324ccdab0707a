import { expect, it } from "vitest";
import { renderContents } from "../frame/contents.ts";
import { buildNavigation } from "../frame/navigation.ts";
import { buildUnitRedirects } from "../pages/redirect-page.ts";
import { buildCoursePage, buildShortBookPage } from "../pages/short-book-page.ts";
import { buildUnitPages } from "../pages/unit-pages.ts";
import { renderBridge } from "../sections/bridge.ts";
import { renderChapterTitle } from "../sections/chapter-title.ts";
import { renderLessonEnd, renderStepEnd } from "../sections/step-end.ts";
import { findPart, listStepsUnder } from "./contents.ts";
import { outlineShortBook } from "./short-book.ts";
import { book } from "./site-book.fixture.ts";

const { parts, lessons } = outlineShortBook(book);
const ends = lessons.map(({ chapter }) => renderLessonEnd(book, chapter));
const contentsPage = buildShortBookPage(book);
const contents = contentsPage.html;
const renderMenu = (id: string): string => renderContents({ ...contentsPage, id }, buildNavigation(book, []));
const listLessonsWith = (pattern: RegExp): readonly number[] =>
  ends.flatMap((html, index) => (pattern.test(html) ? index + 1 : []));

it("has four parts and a finale", () => {
  const starts = parts.map((part) => `${part.label}: ${part.lessons[0]!.number}`);
  expect(starts).toEqual(["Part 1: 1", "Part 2: 7", "Part 3: 13", "Part 4: 17", "Finale: 20"]);
  expect(parts.flatMap((part) => part.lessons)).toEqual(lessons);
});

it("puts a bridge above each Next, the company at the end of each part, and the last page after the last lesson", () => {
  expect(listLessonsWith(/<div class="bridge">.*<p>.* rel="next"/s)).toHaveLength(19);
  expect(listLessonsWith(/<svg.*<\/figcaption><\/figure><p>/s)).toEqual([6, 12, 16, 19]);
  expect(listLessonsWith(/one-page\/" rel="next"/)).toEqual([20]);
  expect(ends[14]).toContain("<em>Buy</em>");
});

it("offers the rehearsal, the drill, and deeper chapters below Next", () => {
  const below = ends[12]!.split('rel="next"')[1]!;
  for (const link of ["/practice/rehearse-failover/", "cannot-reach-its-database/", "partitioning-and-rebalancing/"]) {
    expect(below).toContain(`${link}"`);
  }
});

it("only links to the Practice tab's questions from a chapter that asks none above Next", () => {
  const chapter = book.parts.flatMap(({ chapters }) => chapters).find(({ id }) => id === "robust/overload")!;
  expect(renderLessonEnd(book, chapter)).toContain('"#practice"');
  expect(listLessonsWith(/"#practice"/)).toEqual([]);
});

it("gives a lesson the same number everywhere, and other chapters none", () => {
  const drawer = renderMenu("about");
  for (const { number, chapter, step } of lessons) {
    expect(renderChapterTitle(chapter, book)).toContain(`>Lesson ${number} of 20</a>`);
    for (const html of [drawer, contents]) {
      const link = html.split(`<a href="${step.url}">`)[1]!.split("</a>")[0]!;
      expect(link.replaceAll(/<[^>]+>/g, "")).toMatch(new RegExp(`^(Lesson )?${number}\\b`));
    }
  }
  expect(ends[4]).toContain("Next · Lesson 6 of 20");
  expect([contents, drawer, ...ends].join("")).not.toMatch(/Chapter \d/);
  expect(drawer).toContain('href="/short-book/"');
});

it("lists every step once, under a lesson, and the appendix last", () => {
  const listed = [...contents.matchAll(/<div class="step"[^>]* data-step="([^"]+)"/g)].map(([, key]) => key!);
  expect(listed.toSorted()).toEqual(book.course.steps.map(({ key }) => key).toSorted());
  expect(listed).toEqual(
    lessons.flatMap(({ step }) => [step, ...listStepsUnder(book.course, step)]).map(({ key }) => key),
  );
  expect(contents).toMatch(/id="part-5".*<h3>Appendix<\/h3><p><a href="\/cases\/this-handbook\/">/s);
  expect(contents).toContain("20 lessons to read in order, and 29 more chapters");
});

it("lists a lesson's drills last, so that the chapter above one doesn't give away its cause", () => {
  const kinds = lessons.map(({ step }) => listStepsUnder(book.course, step).map(({ kind }) => kind));
  expect(kinds.flat()).toContain("drill");
  for (const list of kinds) expect(list.join(" ")).not.toMatch(/drill (?!drill)/);
});

it("puts an optional chapter under the same lesson in its header, the menu, and the lesson's ending", () => {
  const chapter = book.parts.flatMap(({ chapters }) => chapters).find(({ id }) => id === "physics/object-storage")!;
  expect(renderChapterTitle(chapter, book)).toContain('#chapter-physics-transactions-and-sagas">More on lesson 16<');
  expect(renderMenu(chapter.id)).toMatch(
    /<details open><summary>Part 3 .*Lesson 16.*object-storage\/" aria-current.*Part 4/,
  );
  expect(listLessonsWith(/physics\/object-storage\//)).toEqual([16]);
});

it("gives a lesson the same part in its header and the menu", () => {
  for (const { chapter, step } of lessons) {
    const { label, title } = findPart(book.course, step);
    expect(renderChapterTitle(chapter, book)).toContain(`</a> · ${title}</p>`);
    expect(renderMenu(chapter.id)).toContain(`<details open><summary>${label!} · ${title}</summary>`);
  }
});

it("never shows a unit", () => {
  const stepEnds = book.course.steps.map(({ kind, id }) => renderStepEnd(book.course, kind, id));
  const html = [contents, renderMenu("about"), ...stepEnds].join("");
  expect(html).not.toMatch(/\bUnit\b|href="\/course\//);
  expect(book.course.units.filter(({ title }) => html.includes(title))).toEqual([]);
  expect(buildUnitPages(book)).toEqual([]);
});

it("keeps the course page's anchors, and leads from each unit's review to a lesson", () => {
  const anchors = ["start", "units", "leaders", "executives", "managers"];
  for (const id of [...anchors, ...book.course.units.map((unit) => `unit-${unit.id}`)])
    for (const html of [contents, buildCoursePage(book).html]) expect(html.split(` id="${id}"`), id).toHaveLength(2);
  const redirects = Object.values(buildUnitRedirects(book));
  const targets = redirects.map((html) => /url=\.\.\/\.\.\/short-book\/#([\w-]+)/.exec(html)![1]!);
  const numbers = targets.map((id) => Number(/"lesson-number">(\d+)/.exec(contents.split(`<li id="${id}">`)[1]!)![1]));
  expect(numbers).toEqual([1, 5, 6, 7, 11, 13, 14, 15, 16, 17, 16, 20]);
});

it("reports a bridge whose figure is missing", () => {
  const figure = { file: "physics/figures/gone.svg", alt: "A.", caption: "B." };
  expect(() => renderBridge({ ...lessons[0]!.bridge!, figure })).toThrow(/course\.yaml:\d+: .*gone\.svg is missing/);
});
