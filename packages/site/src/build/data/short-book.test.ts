import { expect, it } from "vitest";
import { renderContents } from "../frame/contents.ts";
import { buildNavigation } from "../frame/navigation.ts";
import { buildCoursePage } from "../pages/course-page.ts";
import { buildShortBookPage } from "../pages/short-book-page.ts";
import { renderBridge } from "../sections/bridge.ts";
import { renderChapterTitle } from "../sections/chapter-title.ts";
import { renderLessonEnd } from "../sections/step-end.ts";
import { outlineShortBook } from "./short-book.ts";
import { book } from "./site-book.fixture.ts";

const { parts, lessons } = outlineShortBook(book);
const ends = lessons.map(({ chapter }) => renderLessonEnd(book, chapter));
const listLessonsWith = (pattern: RegExp): readonly number[] =>
  ends.flatMap((html, index) => (pattern.test(html) ? index + 1 : []));

it("has four parts and a finale", () => {
  const starts = parts.map((part) => `${part.label}: ${part.lessons[0]!.number}`);
  expect(starts).toEqual(["Part 1: 1", "Part 2: 7", "Part 3: 13", "Part 4: 17", "Finale: 20"]);
  expect(parts.flatMap((part) => part.lessons)).toEqual(lessons);
});

it("puts a bridge above each Next, the company at the end of each part, and a closing after the last lesson", () => {
  expect(listLessonsWith(/^<div class="bridge">.*<p>.* rel="next"/s)).toHaveLength(19);
  expect(listLessonsWith(/<svg.*<\/figcaption><\/figure><p>/s)).toEqual([6, 12, 16, 19]);
  expect(listLessonsWith(/class="book-end"/)).toEqual([20]);
  expect(ends[14]).toContain("<em>Buy</em>");
});

it("offers the questions, the rehearsal, the drill, and deeper chapters below Next", () => {
  const below = ends[12]!.split('rel="next"')[1]!;
  for (const link of [
    "#practice",
    "/practice/rehearse-failover/",
    "cannot-reach-its-database/",
    "partitioning-and-rebalancing/",
  ]) {
    expect(below).toContain(`${link}"`);
  }
});

it("gives a lesson the same number everywhere, and other chapters none", () => {
  const coursePage = buildCoursePage(book);
  const drawer = renderContents(coursePage, buildNavigation(book, []));
  const { html: contents } = buildShortBookPage(book);
  for (const { number, chapter, step } of lessons) {
    expect(renderChapterTitle(chapter, book)).toContain(`>Lesson ${number} of 20</a>`);
    for (const html of [coursePage.html, drawer, contents]) {
      const link = html.split(`<a href="${step.url}">`)[1]!.split("</a>")[0]!;
      expect(link.replaceAll(/<[^>]+>/g, "")).toMatch(new RegExp(`^(Lesson )?${number}\\b`));
    }
  }
  expect(ends[4]).toContain("Next · Lesson 6 of 20");
  expect([coursePage.html, drawer, ...ends].join("")).not.toMatch(/Chapter \d/);
  expect(drawer).toContain('href="/short-book/"');
});

it("reports a bridge whose figure is missing", () => {
  const figure = { file: "physics/figures/gone.svg", alt: "A.", caption: "B." };
  expect(() => renderBridge({ ...lessons[0]!.bridge!, figure })).toThrow(/course\.yaml:\d+: .*gone\.svg is missing/);
});
