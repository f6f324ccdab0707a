import { listAnswerPages } from "@fieldbook/content";
import { expect, it } from "vitest";
import { book } from "../data/site-book.fixture.ts";
import type { SiteBook } from "../data/site-book.ts";
import { renderAttribution } from "../sections/attribution.ts";
import { buildAnswerPage } from "./answer-page.ts";

const page = listAnswerPages(book).find(({ id }) => id === "answers/a-manual-failover")!;

it("shows an error's variable parts as text", () => {
  const { html } = buildAnswerPage({ ...page, errors: ["<table> is full"] }, book);
  expect(html).toContain("<samp>&lt;table&gt; is full</samp>");
});

it("says that the handbook's runbook was rehearsed, but not a company's copy of it", () => {
  expect(buildAnswerPage(page, book).html).toContain("Rehearsed with");
  const copy = { ...page, chapter: { ...page.chapter, isEditionPage: true as const } };
  expect(buildAnswerPage(copy, book).html).not.toContain("Rehearsed with");
});

it("says who wrote a stock answer below its title, outside the text that threads anchor to", () => {
  const line = "General advice from Fieldbook, drafted by an AI model.";
  const getHeader = (html: string) => /<header class="page-header not-content">.*?<\/header>/s.exec(html)![0];
  expect(getHeader(buildAnswerPage(page, book).html)).toContain(
    `</h1><p class="answer-attribution" lang="en">${line}</p>`,
  );
});

it("tells our answer in a company's copy of its chapter from one that the company wrote there", () => {
  const location = { path: "ours/edition.yaml", line: 1 };
  const { id } = page.chapter;
  const replaced = {
    edition: "Ours",
    target: "page",
    id,
    action: "replace",
    why: "",
    location,
    state: "fits",
  } as const;
  const chapter = { ...page.chapter, isEditionPage: true as const, overrides: [replaced] };
  const included = buildAnswerPage({ ...page, chapter }, book).html;
  expect(included).toContain("General advice from Fieldbook");
  expect(included).not.toContain("Ours’s default");
  const body = page.body.map((block) => ({ ...block, file: undefined }));
  const own = buildAnswerPage({ ...page, chapter, body }, book).html;
  expect(own).not.toContain("General advice from Fieldbook");
  expect(own).toContain("Ours’s default");
});

it("names an edition's company as text, in preference to its owner", () => {
  const edition = { edition: { company: "Lark & <Spur>", owner: "Platform" } } as SiteBook["edition"];
  expect(renderAttribution(page, { ...book, edition })).toContain("Lark &amp; &lt;Spur&gt; hasn’t reviewed");
});

it("styles the labels of a paragraph that has a former ID", () => {
  const pods = listAnswerPages(book).find(({ id }) => id === "answers/pods-won-t-start-or-nodes-aren-t-ready")!;
  const { html } = buildAnswerPage(pods, book);
  expect(html).toMatch(/class="answer-basis"[^>]*><span id="b-/);
  expect(html).toMatch(/class="answer-part"[^>]*><span id="b-/);
});
