import { describe, expect, test } from "vitest";
import { catchContentError, editChapter, fixtureOptions, parseFixture } from "../small-book.fixture.ts";
import { renderChapter } from "./render-chapter.ts";
import type { RenderedChapter } from "./render-chapter.ts";

const render = (text?: string): RenderedChapter =>
  renderChapter(parseFixture(text), {
    glossary: fixtureOptions.glossary,
    renderClaim: (id) => `<fieldbook-claim>${id}</fieldbook-claim>`,
  });

test("former heading and claim IDs still work as link targets", () => {
  const text = editChapter("reviewEveryDays: 180", "formerly: { the-sum: multiply, the-claim: twenty }");
  const { html } = render(text.replace("See [reads]", "See [there](#the-sum) and [reads]"));
  expect(html).toMatch(/<h2 id="multiply"[^>]*><span id="the-sum"><\/span>Multiply/);
  expect(html).toContain('<span id="the-claim"></span><span id="claim-the-claim"></span>');
  const invalid = editChapter("reviewEveryDays: 180", "formerly: { the-sum: multiplied }");
  expect(catchContentError(() => parseFixture(invalid)).message).toContain(
    `points to "multiplied", which isn't on this page`,
  );
});

describe("a chapter's HTML", () => {
  const { html, headings } = render();

  test("places the claim at its position in the text", () => {
    expect(html).toContain('<div id="twenty" class="claim-slot"><fieldbook-claim>twenty</fieldbook-claim></div>');
  });

  test("links a number to its claim, a citation to its source, and a term to the glossary", () => {
    expect(html).toContain('<a class="claim-number" href="#twenty">98.0\u00A0%</a>');
    expect(html).toContain(
      '<a class="citation" href="#source-treynor-2017">(<span class="citation-name">Treynor et al. 2017</span>, §3)</a>',
    );
    expect(html).toContain(
      '<a class="term" href="/glossary/#availability" data-definition="The share of the time in which a service answers.">',
    );
    expect(html).toContain('<a href="/physics/reads/#limits">reads</a>');
  });

  test("labels the boxes and marks the blocks that a lens hides", () => {
    expect(html).toContain('<section id="for-manager" class="lens-box" aria-labelledby="for-manager-title"');
    expect(html).toContain('<p id="for-manager-title" class="lens-box-title">For the manager</p>');
    expect(html).toContain('data-lenses="engineer manager"');
    expect(html).toMatch(/<blockquote id="b-[0-9a-f]{12}" data-lenses="engineer">/);
    expect(html).toContain('<section id="for-executive" class="lens-box" aria-labelledby="for-executive-title"');
    expect(html.indexOf('id="for-manager"')).toBeGreaterThan(html.indexOf('id="limits"'));
  });

  test("renders a checklist without form controls, and makes tables and code scrollable by keyboard", () => {
    expect(html).toMatch(/<li data-check="c-[0-9a-f]{12}" class="checklist-item">Each has an owner\.<\/li>/);
    expect(html).not.toContain("<input");
    expect(html).toMatch(/<div id="b-[0-9a-f]{12}" class="table-frame" tabindex="0" role="group" aria-label="Table"/);
    expect(html).toMatch(/<pre id="[^"]+" tabindex="0" data-lenses="engineer"><code class="language-ts">/);
  });

  test("ends with the sources and when they were checked", () => {
    expect(html).toContain(
      '<li id="source-treynor-2017">Ben Treynor, Mike Dahlin, Vivek Rau, and Betsy Beyer. ' +
        '<a href="https://queue.acm.org/detail.cfm?id=3096459"><cite>The Calculus of Service Availability</cite></a>. ' +
        'ACM Queue 15(2), 2017. <span class="source-checked">Checked on <time datetime="2026-11-23">2026-11-23</time>.</span></li>',
    );
  });

  test("returns its headings, including the generated source list", () => {
    expect(headings).toEqual([
      { depth: 2, slug: "multiply", text: "Multiply" },
      { depth: 3, slug: "by-hand", text: "By hand" },
      { depth: 2, slug: "limits", text: "Limits" },
      { depth: 2, slug: "sources", text: "Sources" },
    ]);
    expect(html).toContain('href="#by-hand" aria-label="Link to the section “By hand”"');
  });

  test("has no duplicate IDs", () => {
    const ids = [...html.matchAll(/ id="([^"]+)"/g)].map((match) => match[1]);
    expect(new Set(ids).size).toBe(ids.length);
  });
});

test("escapes markup in code and link URLs", () => {
  const { html } = render(
    editChapter("const up = 0.999 ** 20;", "</code><script>alert(1)</script>").replace(
      "https://example.org/",
      'https://example.org/"onclick="x',
    ),
  );
  expect(html).not.toContain("<script>");
  expect(html).toContain("&#x3C;script>");
  expect(html).not.toMatch(/"onclick="/);
});
