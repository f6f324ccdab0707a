import { bookDir } from "@fieldbook/book/folder";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { renderLessonEnd, renderStepEnd } from "../sections/step-end.ts";
import { listRequiredSteps } from "./course.ts";
import { repositoryRoot } from "./manuals.ts";
import { outlineShortBook } from "./short-book.ts";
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
  outlineShortBook(book).parts.map(({ label, title }) => `${label}: ${title}`);

it("follows the example edition's own unit, including its drill", async () => {
  const book = await readSiteBook(join(repositoryRoot, "editions/beacon-wireless"));
  expect(findUnbridged(book)).toStrictEqual({
    "operate/fleet": "/operate/two-regions/",
    "operate/two-regions": "/operate/on-call-incidents/",
    "operate/on-call-incidents": "/on-call/access-points-are-offline/",
    "operate/finding-the-cause": "/operate/delivery/",
    "secure/tenants-personal-data-audit": undefined,
  });
  expect(renderStepEnd(book.course, "drill", "access-points-are-offline")).toContain("Next · Lesson 4 of 21");
  expect(listParts(book).slice(0, 2)).toEqual(["Part 1: Your first week", "Part 2: Robust: staying up"]);
  // The edition moves this unit's only lesson, so one drill finished it in 0.7.0.
  expect(listRequiredSteps(book.course.units.at(-1)!).map(({ id }) => id)).toEqual(["a-zone-is-gone"]);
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
    "operate/fleet": undefined,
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
    "operate/fleet": undefined,
  });
  expect(renderLessonEnd(book, outlineShortBook(book).lessons[5]!.chapter)).toContain('"/operate/ducks-in-a-row/"');
});

it("uses the units' titles for a part that's split, and only calls the last part a finale", async () => {
  const book = await readEdition({ course: { why, units: [{ id: "production", before: "change" }] } });
  expect(listParts(book).slice(0, 5)).toEqual([
    "Part 1: Robust: staying up",
    "Part 2: Operations and on-call",
    "Part 3: One bad Monday",
    "Part 4: Shipping safely",
    "Part 5: Robust: staying right",
  ]);
});
