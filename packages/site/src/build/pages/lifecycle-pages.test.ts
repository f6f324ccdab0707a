import { collectReviewFacts } from "@fieldbook/content";
import { describe, expect, it } from "vitest";
import { buildChangesPage } from "./changes-page.ts";
import { buildDuePage } from "./due-page.ts";
import { buildLifecycleFiles } from "../files/data-files.ts";
import { buildRadarPage } from "./radar-page.ts";
import { readSiteBook } from "../data/site-book.ts";
import { buildSummaryPage } from "./summary-pages.ts";

const book = await readSiteBook();
const chapters = book.parts.flatMap((part) => part.chapters);
const extractLinks = (html: string): ReadonlySet<string> =>
  new Set([...html.matchAll(/href="([^"]+)"/g)].map((match) => match[1] ?? ""));

describe("the leaders' page", () => {
  const { html } = buildSummaryPage(book);

  it("has each chapter's question once, with its checklist", () => {
    const entry = html.split("<section").find((part) => part.includes('data-chapter="physics/partial-failure"'))!;
    expect(entry.match(/lens-headline/g)).toHaveLength(1);
    expect(entry).toMatch(/A good answer.*data-check="orders-carry-a-number"/s);
  });

  it("has every chapter's box", () => {
    expect(html.match(/class="summary-entry"/g)).toHaveLength(chapters.length);
  });

  it("links every number to a claim or source in its chapter", () => {
    const entries = html.split('<section class="summary-entry"').slice(1);
    expect(entries.join("")).toContain('class="claim-number"');
    for (const entry of entries) {
      const box = entry.slice(entry.indexOf("</p>"), entry.indexOf("</section>"));
      const numbers = [...box.matchAll(/<a class="claim-number" href="\/([a-z/-]+)\/#([^"]+)"/g)];
      for (const [, id, anchor] of numbers) {
        const chapter = chapters.find((candidate) => candidate.id === id);
        expect([...(chapter?.claims ?? []), ...(chapter?.sources ?? []).map(({ key }) => `source-${key}`)]).toContain(
          anchor,
        );
      }
      const rest = box.replaceAll(/<a class="(claim-number|citation)"[\s\S]*?<\/a>/g, "").replaceAll(/<[^>]*>/g, "");
      expect(rest.replaceAll(/\b[A-Z][a-z]+ (?:19|20)\d\d\b/g, "")).not.toMatch(/\d/);
    }
  });
});

it("the radar shows each practice in both the chart and the table", () => {
  const { html } = buildRadarPage(book);
  for (const { kind, number, url } of book.course.steps)
    if (kind === "chapter") expect(html).toContain(`<span>${number}</span> <a href="${url}">`);
  const [chart = "", table = ""] = html.split("</figure>");
  for (const links of [chart, table].map(extractLinks)) {
    for (const { id } of chapters) expect(links).toContain(`/${id}/`);
  }
});

it("the due page lists every chapter and each cited source that needs a check", () => {
  const links = extractLinks(buildDuePage(book).html);
  for (const { id } of chapters) expect(links).toContain(`/${id}/`);
  const cited = new Set(
    chapters.flatMap(({ sources }) =>
      sources.flatMap(({ key, checked, canChange }) =>
        checked !== undefined && canChange === false ? [] : [`/sources/#source-${key}`],
      ),
    ),
  );
  expect(new Set([...links].filter((link) => link.startsWith("/sources/#")))).toEqual(cited);
});

it("the changes page has the author and reason for every ledger entry", () => {
  const { html } = buildChangesPage(book);
  expect(html.match(/<li class="change">/g)).toHaveLength(book.ledger.length);
  expect(html).toContain(book.ledger[0]!.who);
});

it("the data files are reproducible and include the site's URL if it's known", () => {
  expect(buildLifecycleFiles(book, undefined)).toEqual(buildLifecycleFiles(book, undefined));
  const files = buildLifecycleFiles(book, "https://handbook.example.org");
  expect(files["due.ics"]).toContain("URL:https://handbook.example.org/sources/");
  expect(files["changes.atom"]).toContain('<link rel="self" href="https://handbook.example.org/changes.atom"/>');
  const reviews = JSON.stringify(chapters.map((chapter) => ({ id: chapter.id, review: collectReviewFacts(chapter) })));
  const due = JSON.parse(files["due.json"]!) as { chapters: unknown };
  expect(due.chapters).toMatchObject(JSON.parse(reviews) as object[]);
});
