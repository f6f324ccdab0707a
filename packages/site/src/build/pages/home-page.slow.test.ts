import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { book } from "../data/site-book.fixture.ts";
import { readSiteBook } from "../data/site-book.ts";
import { buildCompanyHomePage } from "./company-home-page.ts";
import { buildHomePage } from "./home-page.ts";

const { html } = buildHomePage(book);

const listLinks = (text: string): readonly string[] => text.match(/(?<=<a [^>]*href=")[^"]+/g) ?? [];

const listDoors = (text: string): readonly string[] => text.match(/<section class="door".*?<\/section>/gs) ?? [];

it("has three doors, each with one picture and its links", () => {
  const doors = listDoors(html);
  expect(doors.map((door) => /([^>]+)<\/h2>/.exec(door)?.[1])).toEqual([
    "Read it",
    "Practice it",
    "Make it your company’s",
  ]);
  expect(doors.map(listLinks)).toEqual([
    ["/short-book/"],
    ["/practice/watch-a-rehearsal/", "/practice/"],
    ["/docs/guides/edition/"],
  ]);
  for (const door of doors) expect(door).toMatch(/class="door-picture"[^>]*><(svg|figure)/);
  expect(doors[0]).toMatch(/20 lessons.* 29 optional chapters/);
});

it("then links to the emergencies and the leaders' page, and to no tool", () => {
  expect(listLinks(html.split("</section>").at(-1)!).slice(0, 2)).toEqual(["/answers/#emergencies", "/summary/"]);
  expect(listLinks(html).filter((url) => /^\/(docs|playground|lab)\//.test(url))).toEqual(["/docs/guides/edition/"]);
});

it("links to the comparison with real servers, or to the About page if an edition has removed it", () => {
  expect(listLinks(html).at(-1)).toBe("/robust/metastable-failure/#a-storm-on-real-servers");
  const withoutSection = book.parts.map((part) => ({
    ...part,
    chapters: part.chapters.map((chapter) => ({
      ...chapter,
      blocks: chapter.blocks.filter(({ id }) => id !== "a-storm-on-real-servers"),
    })),
  }));
  expect(listLinks(buildHomePage({ ...book, parts: withoutSection }).html).at(-1)).toBe("/about/#how-to-read-a-claim");
});

it("calls lessons by the same names on a company's front page", () => {
  const page = buildCompanyHomePage(book).html;
  expect(page.match(/(?<=<small>)Lesson \d+/g)).toEqual(["Lesson 1", "Lesson 2", "Lesson 3", "Lesson 4"]);
  expect(page).toContain("<small>20 lessons · 29 optional chapters</small>");
});

it.each([
  [1, "in 1 lesson, with", "<small>1 lesson · 48 optional chapters</small>"],
  [0, "in 49 chapters, with", "<small>49 chapters</small>"],
])("counts a course with %i lessons on both front pages", (lessons, ours, theirs) => {
  const steps = book.course.steps.map((step) => ({ ...step, isCore: (step.number ?? Infinity) <= lessons }));
  const edition = { ...book, course: { ...book.course, steps } };
  expect(buildHomePage(edition).html).toContain(ours);
  expect(buildCompanyHomePage(edition).html).toContain(theirs);
});

it("has each of 0.8.0's anchors once", () => {
  const released = `book chapters part-physics part-robust part-operate part-change part-secure part-cases answers
    learn-by-doing on-call write rehearse probe look-up breaks how-to-read-a-claim`.split(/\s+/);
  expect(released.filter((id) => html.split(` id="${id}"`).length !== 2)).toEqual([]);
});

it("links to an edition's own pages first, and doesn't advertise making an edition", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-home-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "edition.yaml"), JSON.stringify({ title: "R&D", owner: "Us", base: "fieldbook" }));
  mkdirSync(join(dir, "pages"));
  writeFileSync(join(dir, "pages/deploys.md"), "# Deploys\n\nWe deploy on Tuesdays.\n");
  const page = buildHomePage(await readSiteBook(dir)).html;
  expect(page).toContain("This is R&amp;D");
  expect(listLinks(page).slice(0, 2)).toEqual(["/edition/", "/pages/"]);
  expect(listDoors(page).flatMap(listLinks)).toEqual(["/short-book/", "/practice/watch-a-rehearsal/", "/practice/"]);
});
