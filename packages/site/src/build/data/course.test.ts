import { join } from "node:path";
import { expect, it } from "vitest";
import { buildCoursePage } from "../pages/course-page.ts";
import { buildUnitPages } from "../pages/unit-pages.ts";
import { groupChaptersByUnit } from "./course.ts";
import { buildToolsPage, renderChapterTools } from "../pages/docs-pages.ts";
import { listManuals, repositoryRoot } from "./manuals.ts";
import { readSiteBook } from "./site-book.ts";
import { renderStepEnd } from "../sections/step-html.ts";
import { renderTopFive } from "../sections/top-five.ts";

const book = await readSiteBook("");
const { course } = book;
const chapters = groupChaptersByUnit(book).flatMap((group) => group.chapters);

it("links each step to the next, in the order of the course page", () => {
  const listed = [...buildCoursePage(course).html.matchAll(/<li class="step"[^>]* data-step="([^"]+)"/g)];
  expect(listed.map(([, key]) => key)).toEqual(course.steps.map(({ key }) => key));
  const next = course.steps.map(
    ({ kind, id }) => /href="([^"]+)" rel="next"/.exec(renderStepEnd(course, kind, id))?.[1],
  );
  expect(next).toEqual(
    course.units.flatMap(({ id, steps }) => [...steps.slice(1).map(({ url }) => url), `/course/${id}/`]),
  );
});

it.each(course.units)("has at most three chapters in a row before practice or the review in $id", ({ steps }) => {
  expect(steps.map(({ kind }) => kind).join(" ")).not.toContain("chapter chapter chapter chapter");
});

it("ends each unit with a guess, its summaries, and a link to the next unit", () => {
  const pages = buildUnitPages(book);
  for (const [index, group] of groupChaptersByUnit(book)
    .filter(({ unit }) => unit !== undefined)
    .entries()) {
    const { html } = pages[index]!;
    expect(html).toContain("<fieldbook-guess");
    const findAll = (pattern: RegExp) => [...html.matchAll(pattern)].map(([, value]) => value);
    expect(findAll(/<h3><a href="\/([^"]+)\/">.*\n<ul/g)).toEqual(group.chapters.map(({ id }) => id));
    expect(findAll(/href="([^"]+)" rel="next"/g)).toEqual([course.units[index + 1]?.steps[0]!.url ?? "/course/"]);
    expect(html.replaceAll(/<[^>]+>/g, "")).not.toMatch(/\{\w+[:}]|\*\*/);
  }
});

it.each(["manager", "executive"] as const)("has a top-five list for the %s, each with an action or a cost", (lens) => {
  expect(renderTopFive(course, lens).match(/<small>[^<]+<\/small>/g)).toHaveLength(5);
});

it("links every chapter to a tool, and every command-line tool to a manual", () => {
  for (const { id } of chapters) expect(renderChapterTools(id, book), id).toContain('<li><a href="/');
  const manuals = listManuals().map(({ url }) => url);
  const commands = book.lookups.tools.filter(({ command }) => command !== undefined);
  expect(commands.map(({ url }) => url).filter((url) => !manuals.includes(url))).toEqual([]);
});

it("leads the Tools page with real output, and links to every tool", () => {
  const { html } = buildToolsPage(book);
  expect(html.match(/(?<=<figcaption>\$ fieldbook )\w+/g)).toEqual(["probe", "faults", "slo"]);
  expect(html).toContain("POST /checkout does its work twice");
  for (const { url } of book.lookups.tools) expect(html).toContain(`href="${url}"`);
});

it("follows the example edition's order and leaves out what it hides or removes", async () => {
  const edition = await readSiteBook(join(repositoryRoot, "editions/beacon-wireless"));
  const keys = edition.course.steps.map(({ key }) => key);
  expect(keys.slice(0, 2)).toEqual(["chapter:operate/fleet", "chapter:operate/two-regions"]);
  expect(course.steps.map(({ key }) => key).filter((key) => !keys.includes(key))).toEqual([
    "chapter:physics/consistency-models",
    "exercise:new-then-old",
    "lab:viewstamped-replication",
  ]);
});
