import fc from "fast-check";
import { join } from "node:path";
import { expect, it } from "vitest";
import { reviewGuesses } from "@fieldbook/book/stages";
import { buildChapterPage } from "../pages/chapter-page.ts";
import { buildUnitRedirects } from "../pages/redirect-page.ts";
import { buildUnitPages } from "../pages/unit-pages.ts";
import { listChaptersInOrder } from "./contents.ts";
import { groupChaptersByUnit, listCoreChapterSteps } from "./course.ts";
import { renderChapterTools } from "../pages/docs-pages.ts";
import { listManuals, repositoryRoot } from "./manuals.ts";
import { book } from "./site-book.fixture.ts";
import { readSiteBook } from "./site-book.ts";
import { renderStepEnd, renderTrackEnd, renderUnitEnd } from "../sections/step-end.ts";

const { course } = book;
const chapters = listChaptersInOrder(book);
const lastPage = "/short-book/one-page/";
/** The course, as if an edition had renamed every unit. */
const ownCourse = { ...course, units: course.units.map((unit) => ({ ...unit, isOwn: true })) };

/** Returns the URLs that a reader reaches from Start by following the links that match. */
function follow(links: RegExp): readonly string[] {
  const ends = new Map(course.steps.map(({ url, kind, id }) => [url, renderStepEnd(course, kind, id)]));
  const urls = new Set([course.steps[0]!.url]);
  for (const url of urls) for (const [next] of ends.get(url)?.matchAll(links) ?? []) urls.add(next);
  return [...urls];
}

it("leads through exactly the lessons and the last page with Next, and offers everything else on the way", () => {
  expect(follow(/[^"]+(?=" rel="next")/g)).toEqual([...listCoreChapterSteps(course).map(({ url }) => url), lastPage]);
  const everything = [...course.steps.map(({ url }) => url), "/short-book/", lastPage];
  expect(follow(/[^"]+(?=" rel="next")|(?<=<li><a href=")[^"]+/g).toSorted()).toEqual(everything.toSorted());
  expect(course.steps.filter(({ kind, isOptional }) => kind === "exercise" && isOptional !== true)).toEqual([]);
});

it("leads through any start track, and then through each remaining lesson once", () => {
  fc.assert(
    fc.property(fc.shuffledSubarray([...course.steps], { minLength: 1, maxLength: 6 }), (track) => {
      const withTrack = { ...course, start: { title: "Day one", steps: track } };
      const path = [...new Set([...track, ...listCoreChapterSteps(course)])];
      const links = path.map(({ kind, id }) => /[^"]+(?=" rel="next")/.exec(renderStepEnd(withTrack, kind, id))?.[0]);
      expect(links).toEqual([...path.slice(1).map(({ url }) => url), lastPage]);
    }),
    { seed: 1, numRuns: 50 },
  );
});

it("leads from a track's last page to the first lesson, and from a review past the track's lessons", () => {
  const lessons = listCoreChapterSteps(course);
  const page = { ...lessons[0]!, kind: "page", id: "welcome", key: "page:welcome", url: "/pages/welcome/" } as const;
  const withTrack = { ...ownCourse, start: { title: "Day one", steps: [lessons[4]!, page] } };
  expect(renderStepEnd(withTrack, "chapter", "operate/queues")).toContain("Next · Day one · 2/2");
  expect(renderTrackEnd(withTrack, "welcome")).toContain("Next · Lesson 1 of 20");
  const [review] = buildUnitPages({ ...book, course: withTrack });
  expect(review!.html).toContain("Next · Lesson 6 of 20");
});

it("leads from a suggested drill back to the lessons on either side", () => {
  const end = renderStepEnd(course, "drill", "one-order-in-twenty-fails");
  expect(end).toContain('href="/physics/replication/" rel="next"');
  expect(end).toContain('rel="prev" href="/operate/progressive-delivery/"');
});

it("never leads to a unit's review with Next or Previous", () => {
  const ends = course.steps.map(({ kind, id }) => renderStepEnd(ownCourse, kind, id)).join("");
  expect(ends).toContain('<li><a href="/course/failure/">');
  expect(ends).not.toMatch(/\/course\/[\w-]+\/" rel="next"|rel="prev" href="\/course\//);
});

it("asks each review guess in one chapter's Practice tab, where links to a unit's review lead", () => {
  const redirect = buildUnitRedirects(book)["course/failure/index.html"]!;
  for (const id of Object.keys(reviewGuesses)) {
    const page = new RegExp(`id="guess-${id}" href="../../([^"]+)/#guess-${id}"`).exec(redirect)![1];
    const { html } = buildChapterPage(
      chapters.find((chapter) => chapter.id === page)!,
      book,
    );
    expect(html.split(`id="guess-${id}"`), id).toHaveLength(2);
    expect(html, id).toMatch(new RegExp(`<section id="practice".*id="guess-${id}".*<section id="production"`, "s"));
  }
});

it("ends an edition's own unit with a guess, its summaries, and a link to the next lesson", () => {
  const unitPages = buildUnitPages({ ...book, course: ownCourse });
  for (const [index, group] of groupChaptersByUnit(book)
    .filter(({ unit }) => unit !== undefined)
    .entries()) {
    const { html } = unitPages[index]!;
    expect(html).toContain("<fieldbook-guess");
    const findAll = (pattern: RegExp) => [...html.matchAll(pattern)].map(([, value]) => value);
    expect(findAll(/<h3><a href="\/([^"]+)\/">.*\n<ul/g)).toEqual(group.chapters.map(({ id }) => id));
    expect(html).toContain(renderUnitEnd(group.unit!, course));
    expect(html.replaceAll(/<[^>]+>/g, "")).not.toMatch(/\{\w+[:}]|\*\*/);
  }
});

it("links every chapter to a tool, and every command-line tool to a manual", () => {
  for (const { id } of chapters) expect(renderChapterTools(id, book), id).toContain('<li><a href="/');
  const manuals = listManuals().map(({ url }) => url);
  const commands = book.lookups.tools.filter(({ command }) => command !== undefined);
  expect(commands.map(({ url }) => url).filter((url) => !manuals.includes(url))).toEqual([]);
});

it("follows the example edition's order and leaves out what it hides or removes", async () => {
  const edition = await readSiteBook(join(repositoryRoot, "editions/beacon-wireless"));
  const keys = edition.course.steps.map(({ key }) => key);
  expect(keys.slice(0, 2)).toEqual(["chapter:operate/fleet", "chapter:operate/two-regions"]);
  expect(edition.course.units[0]!.steps.filter(({ isCore }) => isCore !== true)).toEqual([]);
  expect(course.steps.map(({ key }) => key).filter((key) => !keys.includes(key))).toEqual([
    "chapter:physics/consistency-models",
    "exercise:new-then-old",
    "lab:viewstamped-replication",
  ]);
});
