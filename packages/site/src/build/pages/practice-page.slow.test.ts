import { puzzles } from "@fieldbook/book/puzzles";
import { systems } from "@fieldbook/lab";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { featuredPuzzle, findCardChapter } from "../data/card-chapters.ts";
import { probeLab } from "../data/probe-lab.ts";
import { dustDrill } from "../data/dust-drill.fixture.ts";
import { listAllRehearsalOffers } from "../data/rehearsals.ts";
import { book } from "../data/site-book.fixture.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { buildPracticePage } from "./practice-page.ts";

const { html } = buildPracticePage(book);
const groups = html.split("<h2").slice(1);
const listStarts = (text: string): string[] => text.match(/(?<=pill-main" href=")[^"]+/g) ?? [];

it("has three groups, each with one place to start", () => {
  expect(groups.map((group) => [/>([^<]+)/.exec(group)![1], ...listStarts(group)])).toEqual([
    ["A few minutes", "/c/puzzle-two-kettles/"],
    ["Half an hour in the browser", "/on-call/nobody-can-open-the-shop/"],
    ["Real servers", "/practice/rehearse-blocked-table/"],
  ]);
});

it("lists every puzzle, drill, exercise, and lab once", () => {
  const urls = [
    ...Object.keys(puzzles).map((id) => `/c/puzzle-${id}/`),
    ...systems.map(({ id }) => `/lab/${id}/`),
    ...book.course.steps.filter(({ kind, id }) => kind !== "chapter" && id !== probeLab.id).map(({ url }) => url),
  ];
  for (const url of urls) expect(html.split(`<li><a href="${url}"`), url).toHaveLength(2);
  expect(html).not.toMatch(/NaN|Infinity|undefined/);
});

it("shows two of each kind and one rehearsal, and folds the rest", () => {
  const unfolded = html.replaceAll(/<details.*?<\/details>/gs, "");
  const shown = unfolded.match(/<section class="practice-list">.*?<\/section>/gs)!;
  expect(shown.map((list) => list.match(/<dd><a /g)?.length)).toEqual([2, 2, 2, 2, 2]);
  expect(shown[4]).toContain('<a href="/playground/">');
  expect(shown[0]).toMatch(/First<\/dt><dd><a href="\/c\/puzzle-two-kettles\/"/);
  expect(shown[1]).toMatch(/Investigation 1<.*Investigation 2</s);
  expect(shown[2]).toMatch(/First<\/dt><dd><a href="\/on-call\/nobody-can-open-the-shop\/"/);
  expect(unfolded.match(/href="\/practice\/rehearse-/g)).toHaveLength(1);
});

it("lists the labs in course order", () => {
  // The probe's lab is on the Tools page instead.
  const urls = book.course.steps.filter(({ kind, id }) => kind === "lab" && id !== "three-bugs").map(({ url }) => url);
  expect(html.match(/(?<=<li><a href=")\/lab\/[^"]+/g)).toEqual(urls);
});

it("has no anchor that a closed fold would hide", () => {
  for (const folded of html.match(/<\/summary>.*?<\/details>/gs)!) expect(folded).not.toContain(" id=");
  expect(html).toContain('<summary id="with-a-team">');
});

it("names the stored result that each puzzle, drill, and exercise shows", () => {
  for (const id of Object.keys(puzzles))
    expect(html).toContain(`href="/c/puzzle-${id}/" data-puzzle="${id}" data-progress="card:${id}"`);
  for (const { kind, id, url } of book.course.steps) {
    if (kind === "exercise") expect(html).toContain(`href="${url}" data-exercise="${id}"`);
    if (kind === "drill") expect(html).toContain(`href="${url}" data-drill="${id}" data-lost="`);
  }
});

it("lists the investigations under their released anchor and storage keys", () => {
  expect(html).toContain('<h3 id="incidents">Investigations</h3>');
  expect(html.match(/<li><a href="[^"]+start:(\d+)#card-hunt-unguided" data-incident="incident-\1"/g)).toHaveLength(40);
});

it("shows each rehearsal's alert as text, with no chart", () => {
  for (const { alert } of listAllRehearsalOffers(book)) expect(groups[2]).toContain(escapeHtml(alert));
  expect(groups[2]).not.toContain("<svg");
});

it("leaves the testing tools to /tools/", () => {
  expect(html).not.toMatch(/three-bugs|any-language|probe/i);
});

it("starts with another puzzle when an edition hides the featured one", () => {
  const hidden = findCardChapter(book, featuredPuzzle);
  const parts = book.parts.map((part) => ({ ...part, chapters: part.chapters.filter((other) => other !== hidden) }));
  const page = buildPracticePage({ ...book, parts });
  expect(listStarts(page.html)[0]).toMatch(/^\/c\/puzzle-/);
  expect(page.html).not.toContain(featuredPuzzle);
});

it("lists an edition's own drill, with its text escaped", () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-practice-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, "drills"));
  writeFileSync(join(dir, "drills", "dust.drill.yaml"), dustDrill);
  const page = buildPracticePage({ ...book, edition: { edition: { chain: [dir] } } } as unknown as SiteBook);
  expect(page.html).toMatch(/href="\/on-call\/dust\/" data-drill="dust"[^>]*><b>The shop &amp; the bank are down</);
});

it("lists an edition's playable postmortems first, by their alerts, since a title can give away the cause", () => {
  const pages = [
    { id: "pages/notes", title: "Notes" },
    { id: "pages/may", title: "May <outage>", incident: { file: "pages/may.md", alert: "<b>Checkout</b> is down." } },
    { id: "pages/june", title: "June", incident: { file: "pages/june.md", alert: "word ".repeat(100) } },
  ];
  const [first = ""] = buildPracticePage({ ...book, pages } as unknown as SiteBook)
    .html.split("<h2")
    .slice(1);
  expect(first).toMatch(/Our incidents.*href="\/practice\/pages\/may\/".*&lt;b&gt;Checkout&lt;\/b&gt; is down</s);
  expect(first).toContain(`${"word ".repeat(23)}word…<`);
  expect(first).not.toContain("outage&gt;");
  expect(first).not.toContain("pages/notes");
});

it("links to the recorded game, unless an edition has removed its rehearsal", () => {
  expect(groups[2]).toContain('href="/practice/watch-a-rehearsal/"');
  expect(buildPracticePage({ ...book, parts: [] }).html).not.toContain("watch-a-rehearsal");
});

it("keeps every section that's linked to when an edition hides its chapters", () => {
  const empty = buildPracticePage({ ...book, parts: [] }).html;
  for (const id of ["start", "puzzles", "incidents", "drills", "rehearsals", "exercises", "labs"]) {
    for (const page of [html, empty]) expect(page.split(` id="${id}"`), id).toHaveLength(2);
  }
  expect(empty).toContain('<h3 id="drills">Drills</h3><p>There are no drills here yet.');
  expect(empty).not.toMatch(/data-(?:puzzle|incident|drill|exercise)/);
});
