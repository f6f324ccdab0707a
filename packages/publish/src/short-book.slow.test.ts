import { EpubCheck } from "@likecoin/epubcheck-ts";
import { strFromU8, unzipSync } from "fflate";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { bookHtml, singleDocument } from "./book-html.ts";
import { computeIdentifier } from "./epub-release.ts";
import { readSiteBook, shortBookEpub } from "./index.ts";
import { assembleShortBook } from "./short-book.ts";

const site = "https://example.org/handbook";
const book = await readSiteBook("");
const html = bookHtml(assembleShortBook(book, singleDocument, site));
const findAll = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].map(([, value]) => value!);
const ids = findAll(html, /\sid="([^"]+)"/g);

it("prints the opening, and then only each part's lessons and limits", () => {
  const names = book.course.steps
    .filter(({ kind, isCore }) => kind === "chapter" && isCore)
    .map(({ id }) => id.replace("/", "-"));
  expect(findAll(html, /<section [^>]*data-piece="([^"]+)"/g)).toEqual([
    "opening",
    ...[0, 6, 12, 16, 19].flatMap((start, index, starts) => [
      `part-${index + 1}`,
      ...names.slice(start, starts[index + 1]),
    ]),
    "one-page",
    "answer-key",
  ]);
  expect(findAll(html, /class="section-label">Lesson (\d+)/g).map(Number)).toEqual(names.map((_, index) => index + 1));
  expect(
    ids.filter((id) => /--(?:summary|limits|in-production|try-it-yourself|more-simulations|for-manager)$/.test(id)),
  ).toEqual(names.flatMap((name) => [`${name}--summary`, `${name}--limits`]));
  expect(html.match(/Read the \d+ lessons|no person has reviewed it|Appendix [AB]|\{time\}/g)).toEqual([
    "Read the 20 lessons",
    "no person has reviewed it",
  ]);
});

it("links to what it prints by chapter number, and to the site for everything else", () => {
  expect(findAll(html, /href="#([^"]+)"/g).filter((id) => !ids.includes(id))).toEqual([]);
  expect(findAll(html, /href="(\/[^"]*)"/g)).toEqual([]);
  expect(findAll(html, /href="#physics-cap-and-pacelc--the-cap-theorem" data-chapter="(\d+)"/g)).toEqual(["14"]);
  const online = [
    "/robust/overload/#every-layer-retries",
    "/operate/ducks-in-a-row/#hard-dependencies",
    "/physics/consensus/#entries-from-earlier-terms",
    "/summary/",
  ];
  expect(online.filter((path) => !html.includes(`href="${site}${path}"`))).toEqual([]);
});

it("prints a bridge between each lesson's summary and its limits, and draws the company after each part", () => {
  const order = findAll(html, /(?:id="[\w-]+--|class=")(summary(?=" data-depth)|bridge|limits)"/g).join(" ");
  expect(order).toBe(`${"summary bridge limits ".repeat(19)}summary limits`);
  const bridges = findAll(html, /<div class="bridge">(.*?)<\/div>/gs);
  expect(bridges[0]).toContain("What should we tell them?");
  expect(bridges.flatMap((bridge, index) => (bridge.includes("<svg") ? [index + 1] : []))).toEqual([6, 12, 16, 19]);
});

it("prints each lesson's questions with their answers at the back", () => {
  const [lessons, key] = html.split('data-piece="answer-key">') as [string, string];
  const links = findAll(lessons, /class="question-number" href="#([^"]+)"/g);
  // There are two per lesson but the first, five in the last lesson's text, and two from the last page.
  expect(links).toHaveLength(39 + 5 + 2);
  expect(findAll(key, /id="(answer-key--[^"]+)"/g)).toEqual(links);
  expect(lessons).not.toMatch(/ is right\.<|Reread/);
  expect(key).toContain('href="#physics-transactions-and-sagas--write-skew"');
});

it("has one link to each lesson's evidence, instead of a note under every claim", () => {
  expect(html.match(/class="claim-note"|Stops holding if|\(online\)/g)).toBeNull();
  const lessons = book.course.steps.filter(({ kind, isCore }) => kind === "chapter" && isCore);
  const links = findAll(html, /The evidence for this lesson[^<]*<a href="([^"]+)"/g);
  expect(links).toEqual(lessons.map(({ id }) => `${site}/${id}/`));
});

it("still marks the claims that aren't verified", () => {
  const missing = ["large-batches-fail", "a-key-must-outlast-the-outage"];
  const evidence = new Map([...book.evidence].filter(([id]) => !missing.includes(id)));
  const unverified = bookHtml(assembleShortBook({ ...book, evidence }, singleDocument));
  expect(unverified.match(/class="claim-unverified"/g)).toHaveLength(2);
  expect(html.match(/class="claim-unverified"/g)).toBeNull();
});

it("lists exactly the sources that it cites", () => {
  const cited = new Set(findAll(html, /<sup><a href="#([^"]+)"/g));
  expect(cited.size).toBeGreaterThan(50);
  expect(ids.filter((id) => id.includes("--source-"))).toEqual([...cited]);
});

it("says how a snippet was tested, although the rest of its test's blocks aren't printed", () => {
  expect(/order\.sql.*?<\/div>/s.exec(html)?.[0]).toContain("PostgreSQL");
});

it("is a valid EPUB that doesn't replace the whole book on an e-reader", async () => {
  const epub = shortBookEpub(book);
  const { messages } = await EpubCheck.validate(epub);
  expect(messages.filter(({ severity }) => severity !== "usage" && severity !== "info")).toEqual([]);
  const files = unzipSync(epub);
  expect(strFromU8(files["OEBPS/content.opf"]!)).not.toContain(computeIdentifier(book));
  expect(strFromU8(files["OEBPS/nav.xhtml"]!)).toContain('href="operate-fleet.xhtml">20. ');
  expect(strFromU8(files["OEBPS/part-2.xhtml"]!)).toContain('href="operate-ducks-in-a-row.xhtml">7. ');
  expect(strFromU8(files["OEBPS/operate-queues.xhtml"]!)).toContain("What if they all have the same bad day?");
  expect(strFromU8(files["OEBPS/opening.xhtml"]!)).toContain("fieldbook open");
});

it("has an edition's order, chapters, and wording", async () => {
  const edition = await readSiteBook(fileURLToPath(new URL("../../../editions/beacon-wireless", import.meta.url)));
  const [first, second] = assembleShortBook(edition, singleDocument).parts.flatMap(({ chapters }) => chapters);
  expect([first!.name, second!.name]).toEqual(["operate-fleet", "operate-two-regions"]);
  expect(JSON.stringify(first).includes("Each of our regions has")).toBe(true);
});
