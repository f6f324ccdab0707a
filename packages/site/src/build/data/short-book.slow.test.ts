import { bookDir } from "@fieldbook/book/dir";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { buildRefresherPage } from "../pages/recall-pages.ts";
import { renderLessonEnd, renderStepEnd } from "../sections/step-end.ts";
import { renderTakeaways } from "../sections/takeaways.ts";
import { findEntry, outlineContents } from "./contents.ts";
import { findStep } from "./course.ts";
import { repositoryRoot } from "./manuals.ts";
import { planRecall } from "./recall.ts";
import { outlineShortBook } from "./short-book.ts";
import { book as handbook } from "./site-book.fixture.ts";
import { readSiteBook } from "./site-book.ts";
import type { SiteBook } from "./site-book.ts";

const why = "Ours.";

function readEdition(plan: object, copiedPages: readonly string[] = []): Promise<SiteBook> {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-short-book-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "edition.yaml"), JSON.stringify({ title: "Ours", owner: "Us", base: "fieldbook", ...plan }));
  for (const id of copiedPages) cpSync(join(bookDir, `${id}.md`), join(dir, `pages/${id}.md`));
  return readSiteBook(dir);
}

const readNext = (html: string): string | undefined => /[^"]+(?=" rel="next")/.exec(html)?.[0];

/** Returns where Next leads from each lesson that shows no bridge, by chapter ID. */
function findUnbridged(book: SiteBook): Record<string, string | undefined> {
  const ends = outlineShortBook(book).lessons.map(({ chapter }) => ({
    id: chapter.id,
    html: renderLessonEnd(book, chapter),
  }));
  return Object.fromEntries(
    ends.filter(({ html }) => !html.includes('class="bridge"')).map(({ id, html }) => [id, readNext(html)]),
  );
}

const listParts = (book: SiteBook): readonly string[] =>
  outlineShortBook(book).parts.map(({ label, title }) => `${label!}: ${title}`);

const findLesson = ({ course }: SiteBook, chapter: string): string =>
  findEntry(course, findStep(course, `chapter:${chapter}`)!).id;

it("follows the example edition's own unit, including its drill", async () => {
  const book = await readSiteBook(join(repositoryRoot, "editions/beacon-wireless"));
  expect(findUnbridged(book)).toStrictEqual({
    "operate/fleet": "/operate/two-regions/",
    "operate/two-regions": "/operate/on-call-incidents/",
    "operate/on-call-incidents": "/on-call/access-points-are-offline/",
    "operate/finding-the-cause": "/operate/delivery/",
    "secure/tenants-personal-data-audit": "/short-book/one-page/",
  });
  expect(renderStepEnd(book.course, "drill", "access-points-are-offline")).toContain("Next · Lesson 4 of 21");
  expect(listParts(book).slice(0, 2)).toEqual(["Part 1: Your first week", "Part 2: Robust: staying up"]);
  expect(listParts(book)).toHaveLength(5);
  expect(findLesson(book, "robust/testing")).toBe("operate/fleet");
  expect(renderStepEnd(book.course, "drill", "access-points-are-offline")).toContain('"/course/first-week/"');
});

it("drops the bridges around a hidden or replaced lesson", async () => {
  const pages = [
    { hide: "operate/queues", why },
    { replace: "operate/delivery", why },
  ];
  expect(findUnbridged(await readEdition({ pages }, ["operate/delivery"]))).toStrictEqual({
    "robust/metastable-failure": "/robust/failure-domains/",
    "operate/on-call-incidents": "/operate/delivery/",
    "operate/delivery": "/operate/progressive-delivery/",
    "operate/fleet": "/short-book/one-page/",
  });
});

it("drops a bridge when a start track or a required drill comes first", async () => {
  const steps = ["operate/queues", "robust/failure-domains", "physics/consensus"].map((chapter) => ({ chapter }));
  const units = [{ id: "load", steps: [{ drill: "you-lead" }] }];
  const book = await readEdition({ course: { why, units, tracks: { start: { title: "Day one", steps } } } });
  expect(findUnbridged(book)).toStrictEqual({
    "robust/metastable-failure": "/on-call/you-lead/",
    "robust/failure-domains": "/physics/consensus/",
    "physics/cap-and-pacelc": "/physics/transactions-and-sagas/",
    "physics/consensus": "/physics/why-more-than-one-machine/",
    "operate/fleet": "/short-book/one-page/",
  });
  expect(renderLessonEnd(book, outlineShortBook(book).lessons[5]!.chapter)).toContain('"/operate/ducks-in-a-row/"');
});

it("continues a part that's split, and only calls the last part a finale", async () => {
  const book = await readEdition({ course: { why, units: [{ id: "production", before: "change" }] } });
  expect(listParts(book).slice(0, 5)).toEqual([
    "Part 1: Robust: staying up",
    "Part 2: Maintainable: living with it",
    "Part 3: One bad Monday",
    "Part 4: Maintainable: living with it, continued",
    "Part 5: Robust: staying right",
  ]);
});

it("moves a unit that has no lessons, as a part by itself", async () => {
  const book = await readEdition({ course: { why, units: [{ id: "data-and-models", before: "failure" }] } });
  const { title, entries } = outlineContents(book.course)[0]!;
  expect([title, entries[0]!.id]).toEqual(["Data and models", "physics/object-storage"]);
});

it("moves a unit whose only lesson is hidden, with its optional chapters", async () => {
  const course = { why, units: [{ id: "production", before: "failure" }] };
  const book = await readEdition({ pages: [{ hide: "operate/fleet", why }], course });
  const { title, entries } = outlineContents(book.course)[0]!;
  expect([title, entries[0]!.id]).toEqual(["Ready for production", "robust/regions-and-recovery"]);
});

it("leaves a unit's chapters under their lessons if its move names an unknown unit", async () => {
  const book = await readEdition({ course: { why, units: [{ id: "data-and-models", before: "typo" }] } });
  expect(findLesson(book, "physics/object-storage")).toBe("physics/transactions-and-sagas");
});

it("puts an optional chapter under the nearest lesson when its own is hidden, or when an edition moves it", async () => {
  const units = [{ id: "security", steps: [{ chapter: "robust/testing", core: false }] }];
  const book = await readEdition({ pages: [{ hide: "operate/queues", why }], course: { why, units } });
  expect(findLesson(book, "robust/overload")).toBe("robust/metastable-failure");
  expect(findLesson(book, "robust/testing")).toBe("secure/how-a-breach-spreads");
});

it("keeps a chapter's labs and exercises with it when an edition moves only the chapter", async () => {
  const units = [
    { id: "week", title: "Week one", goal: "Onboard.", steps: [{ chapter: "physics/time-and-order" }] },
    {
      id: "security",
      steps: [
        { chapter: "robust/caching", core: false },
        { exercise: "steady-clock", core: false },
      ],
    },
  ];
  const { course } = await readEdition({ course: { why, units } });
  const keys = ["lab:causal-broadcast", "exercise:single-flight", "exercise:steady-clock", "lab:quorum-register"];
  expect(keys.map((key) => findStep(course, key)!.under)).toEqual([
    "physics/time-and-order",
    "secure/how-a-breach-spreads",
    "secure/how-a-breach-spreads",
    "physics/cap-and-pacelc",
  ]);
});

it("shows a renamed unit with all its steps, and doesn't number one without lessons", async () => {
  const units = [
    { id: "containment", title: "Our cells" },
    { id: "data-and-models", title: "Our data" },
  ];
  const book = await readEdition({ course: { why, units } });
  expect(findLesson(book, "robust/caching")).toBe("robust/failure-domains");
  const own = outlineContents(book.course).filter(({ unit }) => unit !== undefined);
  expect(own.map(({ label, title, entries }) => [label, title, entries.length])).toEqual([
    ["Part 2", "Our cells", 1],
    [undefined, "Our data", 3],
  ]);
  expect(readNext(renderStepEnd(book.course, "chapter", "physics/object-storage"))).toBe("/robust/silent-corruption/");
});

/** Returns the ID of the first paragraph in one of the handbook's sections, as an edition names it. */
function findParagraph(chapter: string, section: string): string {
  const { blocks } = handbook.parts.flatMap(({ chapters }) => chapters).find(({ id }) => id === chapter)!;
  return `${chapter}#${blocks.find((block) => block.kind === "paragraph" && block.section === section)!.id}`;
}

const listQuestionIds = (book: SiteBook): readonly string[] =>
  outlineShortBook(book).lessons.flatMap(({ chapter }) =>
    chapter.blocks.flatMap((block) =>
      block.kind === "quote" && block.content.type === "question" ? (block.content.grading?.id ?? []) : [],
    ),
  );

it("only asks about a changed section in the Practice tab, and drops its rules, unless the edition just adds to it", async () => {
  const blocks = [
    { replace: findParagraph("operate/error-budgets", "alerting-on-the-burn-rate"), why, text: "We page on errors." },
    { hide: findParagraph("operate/fleet", "cached-logins"), why },
    { hide: findParagraph("operate/ducks-in-a-row", "restore-a-backup"), why },
    { after: findParagraph("physics/transactions-and-sagas", "write-skew"), why, text: "We saw this in May." },
  ];
  const book = await readEdition({ blocks });
  const kept = listQuestionIds(book);
  const dropped = listQuestionIds(handbook).filter((id) => !kept.includes(id));
  expect(dropped).toEqual(["monday-locked-out"]);
  const unasked = ["3cbce3674e78", "1a48b2a72078", "monday-locked-out", "a86ebd4aa7ec"];
  const pages = planRecall(book).lessons.map(({ lesson }) => renderLessonEnd(book, lesson.chapter));
  expect([...pages, buildRefresherPage(book).html].join("")).not.toMatch(new RegExp(unasked.join("|")));
  expect(pages[7]).toContain("asked-fbfdbf7c719e");
  const takeaways = renderTakeaways(book);
  expect(takeaways.match(/<li value=/g)).toHaveLength(19);
  expect(takeaways).not.toMatch(/budget is burning|Restore a backup/);
  expect(takeaways).toContain("A snapshot checks");
});

it("asks nothing about a hidden or replaced lesson, and looks to the one before it instead", async () => {
  const pages = [
    { hide: "operate/queues", why },
    { replace: "operate/delivery", why },
  ];
  const book = await readEdition({ pages }, ["operate/delivery"]);
  expect(buildRefresherPage(book).html + renderTakeaways(book)).not.toMatch(/operate\/(?:queues|delivery)\/#/);
  const { lessons } = planRecall(book);
  const copy = lessons.findIndex(({ lesson }) => lesson.chapter.id === "operate/delivery");
  expect(lessons[copy + 3]!.earlier!.lesson.chapter.id).toBe("operate/on-call-incidents");
  expect(renderLessonEnd(book, lessons[copy]!.lesson.chapter)).toContain('"#practice"');
});

it("only asks about lessons that come earlier in an edition's own order", async () => {
  const steps = ["physics/consensus", "operate/queues"].map((chapter) => ({ chapter }));
  const units = [{ id: "production", before: "change" }];
  const book = await readEdition({ course: { why, units, tracks: { start: { title: "Day one", steps } } } });
  const { lessons } = planRecall(book);
  const urls = lessons.map(({ lesson }) => lesson.step.url);
  expect(lessons.map(({ lesson }) => readNext(renderLessonEnd(book, lesson.chapter)))).toEqual([
    ...urls.slice(1),
    "/short-book/one-page/",
  ]);
  expect(lessons[0]!.earlier).toBeUndefined();
  for (const [index, { earlier, ifMissed }] of lessons.slice(1).entries())
    for (const { lesson } of [earlier!, ...ifMissed]) expect(urls.slice(0, index + 1)).toContain(lesson.step.url);
});
