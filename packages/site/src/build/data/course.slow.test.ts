import fc from "fast-check";
import { join } from "node:path";
import { expect, it } from "vitest";
import { listCountedSteps } from "../../features/course/resume-data.ts";
import type { PathStep } from "../../features/course/resume-data.ts";
import { buildCoursePage } from "../pages/course-page.ts";
import { buildUnitPages } from "../pages/unit-pages.ts";
import { getReviewUrl, groupChaptersByUnit, listCoreChapterSteps } from "./course.ts";
import { renderChapterTools } from "../pages/docs-pages.ts";
import { listManuals, repositoryRoot } from "./manuals.ts";
import { book } from "./site-book.fixture.ts";
import { readSiteBook } from "./site-book.ts";
import { renderResumePanel } from "../sections/resume-panel.ts";
import { renderStepEnd, renderTrackEnd, renderUnitEnd } from "../sections/step-end.ts";

const { course } = book;
const unitPages = buildUnitPages(book);
const chapters = groupChaptersByUnit(book).flatMap((group) => group.chapters);

it("lists every step on the course page", () => {
  const listed = [...buildCoursePage(book).html.matchAll(/<li class="step"[^>]* data-step="([^"]+)"/g)];
  expect(listed.map(([, key]) => key)).toEqual(course.steps.map(({ key }) => key));
});

/** Returns the URLs that a reader reaches from Start by following the links that match. */
function follow(links: RegExp): readonly string[] {
  const ends = new Map(course.steps.map(({ url, kind, id }) => [url, renderStepEnd(course, kind, id)]));
  const urls = new Set([course.steps[0]!.url]);
  for (const url of urls) for (const [next] of ends.get(url)?.matchAll(links) ?? []) urls.add(next);
  return [...urls];
}

it("leads through exactly the lessons with Next, and offers everything else on the way", () => {
  expect(follow(/[^"]+(?=" rel="next")/g)).toEqual(listCoreChapterSteps(course).map(({ url }) => url));
  const everything = [...course.steps.map(({ url }) => url), ...course.units.map(getReviewUrl), "/course/"];
  expect(follow(/[^"]+(?=" rel="next")|(?<=<li><a href=")[^"]+/g).toSorted()).toEqual(everything.toSorted());
  expect(course.steps.filter(({ kind, isOptional }) => kind === "exercise" && isOptional !== true)).toEqual([]);
});

it("leads through any start track, and then through each remaining lesson once", () => {
  fc.assert(
    fc.property(fc.shuffledSubarray([...course.steps], { minLength: 1, maxLength: 6 }), (track) => {
      const withTrack = { ...course, start: { title: "Day one", steps: track } };
      const path = [...new Set([...track, ...listCoreChapterSteps(course)])];
      const links = path.map(({ kind, id }) => /[^"]+(?=" rel="next")/.exec(renderStepEnd(withTrack, kind, id))?.[0]);
      expect(links).toEqual([...path.slice(1).map(({ url }) => url), undefined]);
    }),
    { seed: 1, numRuns: 50 },
  );
});

it("leads from a track's last page to the first lesson, and from a review past the track's lessons", () => {
  const lessons = listCoreChapterSteps(course);
  const page = { ...lessons[0]!, kind: "page", id: "welcome", key: "page:welcome", url: "/pages/welcome/" } as const;
  const withTrack = { ...course, start: { title: "Day one", steps: [lessons[4]!, page] } };
  expect(renderStepEnd(withTrack, "chapter", "operate/queues")).toContain("Next · Day one · 2/2");
  expect(renderTrackEnd(withTrack, "welcome")).toContain("Next · Lesson 1 of 20");
  const [review] = buildUnitPages({ ...book, course: withTrack });
  expect(review!.html).toMatch(/Unit 3: .*Next · Lesson 6 of 20/s);
});

it("leads from a suggested drill back to the lessons on either side", () => {
  const end = renderStepEnd(course, "drill", "a-zone-is-gone");
  expect(end).toContain('href="/operate/fleet/" rel="next"');
  expect(end).toContain('rel="prev" href="/secure/tenants-personal-data-audit/"');
});

it("never leads to a unit's review with Next or Previous", () => {
  const ends = course.steps.map(({ kind, id }) => renderStepEnd(course, kind, id)).join("");
  expect(ends).not.toMatch(/\/course\/[\w-]+\/" rel="next"|rel="prev" href="\/course\//);
});

it("keeps every unit finished for a reader who did all of 0.5.0", () => {
  const added = new Set(["chapter:secure/people-and-agents", "chapter:change/designing-a-service"]);
  const steps = course.units.flatMap((unit) => unit.steps.map((step) => ({ ...step, unit: unit.number })));
  const counted = course.units.flatMap(({ number }) => listCountedSteps(steps, number, (key) => !added.has(key)));
  expect(counted.filter(({ key }) => added.has(key))).toEqual([]);
});

/** Returns the steps that a page passes to its script. */
const readEmbeddedSteps = (html: string): readonly PathStep[] =>
  JSON.parse(/\[\{"key":.*?\}\]/.exec(html.replaceAll("&quot;", '"'))![0]) as PathStep[];

it.each([
  ["security", "secure/how-a-breach-spreads secure/people-and-agents"],
  ["production", "robust/regions-and-recovery a-zone-is-gone change/designing-a-service"],
  [
    "change",
    "operate/progressive-delivery change/configuration-rollout a-third-of-the-orders-fail change/schema-api-change",
  ],
  [
    "on-call",
    "operate/ducks-in-a-row operate/measuring operate/error-budgets the-database-is-busy operate/on-call-incidents",
  ],
])("keeps %s finished for a reader who did its core in 0.6.0, and not for one who did less", (id, former) => {
  const unit = course.units.find((candidate) => candidate.id === id)!;
  const isFinished = (steps: readonly PathStep[], done: readonly string[]): boolean => {
    const isDone = (key: string): boolean => unit.steps.some((step) => step.key === key && done.includes(step.id));
    return listCountedSteps(steps, unit.number, isDone).every(({ key }) => isDone(key));
  };
  const done = former.split(" ");
  for (const html of [renderResumePanel(course, "front"), unitPages[unit.number - 1]!.html]) {
    const steps = readEmbeddedSteps(html);
    expect([isFinished(steps, done), isFinished(steps, done.slice(1))]).toEqual([true, false]);
  }
});

it.each(course.units)("has at most three chapters in a row before practice or the review in $id", ({ steps }) => {
  expect(steps.map(({ kind }) => kind).join(" ")).not.toContain("chapter chapter chapter chapter");
});

it("ends each unit with a guess, its summaries, and a link to the next unit", () => {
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
