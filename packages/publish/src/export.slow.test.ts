import { listAnswerPages, listAnswers, listRecipes } from "@fieldbook/content";
import { listStepsInOrder } from "@fieldbook/site/book-text";
import { EpubCheck } from "@likecoin/epubcheck-ts";
import { strFromU8, unzipSync } from "fflate";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import { afterAll, describe, expect, it } from "vitest";
import { assemblePrintedBook } from "./book-html.ts";
import {
  bookEpub,
  bookHtml,
  bookInOne,
  bookPdf,
  claimFigures,
  offlineZip,
  readSiteBook,
  summaryPdf,
  whyNoChromium,
} from "./index.ts";

const book = await readSiteBook();
const chapters = book.parts.flatMap((part) => part.chapters);
const claims = [...book.claims.values()];
const toPlainText = (html: string): string => html.replaceAll(/<[^>]*>/g, " ").replaceAll(/\s+/g, " ");

/** Claims are numbered in order of appearance. */
const sortClaims = (text: string) =>
  claims
    .map(({ id }) => ({ id, position: text.indexOf(`--claim-${id}"`) }))
    .toSorted((a, b) => a.position - b.position);

/** Returns the text from the first `start` to the next `end`, or to the end of the text. */
function findBetween(text: string, start: string, end: string): string {
  const [, after] = text.split(start, 2);
  return after!.split(end, 1)[0]!;
}

/** A short book, for tests that don't depend on its length. */
const shortBook = {
  ...book,
  parts: book.parts.slice(0, 1).map((part) => ({ ...part, chapters: part.chapters.slice(0, 2) })),
};

/** Built once for all tests, because each build takes seconds. */
const html = bookHtml(bookInOne(book));
const managerEpub = bookEpub(book, "manager");

describe("the book as one document", () => {
  it("says who wrote each answer below its title, in its chapter and in the list of defaults", () => {
    const attributions = html.match(/<\/h\d><p class="answer-attribution"[^>]*>General advice from Fieldbook/g);
    expect(attributions).toHaveLength(listAnswerPages(book).length + chapters.flatMap(listAnswers).length);
  });

  it("has the chapters and drills in the order of the contents", () => {
    const names = listStepsInOrder(book.course).flatMap(({ kind, id }) => {
      if (kind === "drill") return `on-call-${id}`;
      return kind === "chapter" ? id.replaceAll("/", "-") : [];
    });
    expect([...html.matchAll(/\sid="([^"]+)"/g)].map(([, id]) => id!).filter((id) => names.includes(id))).toEqual(
      names,
    );
  });

  it("has every chapter, and every claim with its simplifications and its proof", () => {
    for (const { title } of chapters) expect(html).toContain(`>${title.replaceAll("&", "&#x26;")}<`);
    const [text = "", proofs = ""] = html.split('id="proofs"');
    for (const [index, { id }] of sortClaims(text).entries()) {
      const number = new RegExp(`Claim ${index + 1}\\b`);
      const claim = toPlainText(findBetween(text, `--claim-${id}"`, "claim-slot"));
      expect(claim, id).toMatch(number);
      expect(claim, id).toContain("Stops holding if: ");
      const proof = toPlainText(findBetween(proofs, `--proof-${id}"`, "</section>"));
      const { date, engine } = book.evidence.get(id)!;
      expect(proof, id).toMatch(number);
      expect(proof, id).toContain(`verified ${date} · engine ${engine.version}`);
      expect(proof, id).toMatch(/starts with seed \d+.* Leaves out: .* Parameters: /);
    }
  });

  it("numbers a chapter's sources in citation order", () => {
    const chapter = html.split('id="robust-caching"')[1]!.split('data-piece="')[0]!;
    const [text = "", notes = ""] = chapter.split('class="sources"');
    const cited = [...text.matchAll(/<sup><a href="#robust-caching--(source-[\w-]+)">(\d+)/g)];
    const listed = [...notes.matchAll(/<li id="robust-caching--(source-[\w-]+)"/g)].map(([, id]) => id);
    expect(cited.length).toBeGreaterThan(5);
    for (const [, source, number] of cited) expect(listed[Number(number) - 1]).toBe(source);
    expect([...new Set(cited.map(([, source]) => source))]).toEqual(listed);
  });

  it("numbers each chapter's figures in order, and links to other chapters by number", () => {
    const sections = html.split('class="prose piece piece-chapter"').slice(1);
    expect(sections).toHaveLength(chapters.length);
    const labels = sections.map((section) => /class="section-label">([^<]+)/.exec(section)![1]!);
    expect(labels.slice(4, 7)).toEqual(["Lesson 5", "Chapter 5a", "Chapter 5b"]);
    expect(labels.filter((label) => label.startsWith("Lesson"))).toHaveLength(20);
    expect(new Set(labels).size).toBe(chapters.length);
    for (const [index, section] of sections.entries()) {
      const numbers = [...section.matchAll(/class="figure-number">Figure ([\w.]+)/g)].map(([, number]) => number);
      expect(numbers.length).toBeGreaterThan(0);
      expect(numbers).toEqual(numbers.map((_, position) => `${labels[index]!.split(" ")[1]!}.${position + 1}`));
    }
    expect(html).toMatch(/<a href="#robust-caching[^"]*" data-chapter="5d"/);
  });

  it("has four parts, a finale, and an appendix, and no units", () => {
    const labels = bookInOne(book).parts.map(({ piece }) => piece.label ?? piece.title);
    expect(labels).toEqual(["Part 1", "Part 2", "Part 3", "Part 4", "Finale", "Appendix"]);
    expect(html.match(/\bUnit \d|Caches and cells/g)).toBeNull();
  });

  it("keeps each unit's anchor, at its first chapter", () => {
    for (const { id } of book.course.units) expect(html.split(` id="unit-${id}"`), id).toHaveLength(2);
    expect(html).toMatch(/<section id="unit-load"[^>]* data-piece="operate-queues">/);
  });

  it("lists each answer's default, with a link to its chapter", () => {
    expect(html.split('data-piece="answers">')[1]).toMatch(
      /href="#physics-consistency-models-+is-eventual-[^"]*" data-chapter="14b">[^<]+<\/a><\/h\d><p class="answer-attribution"[^>]*>[^<]+<\/p><p>Yes, if/,
    );
  });

  it("links a default's citation to its source", () => {
    const target = /class="citation" href="#([^"]+)"/.exec(html.split('data-piece="answers">')[1]!)![1]!;
    expect(target).toMatch(/^sources-+source-/);
    expect(html.includes(` id="${target}"`)).toBe(true);
  });

  it("prints a short recipe, and lists a long one in the appendix", () => {
    const [text = "", appendix = ""] = html.split('id="recipes"');
    const recipes = chapters.flatMap((chapter) =>
      listRecipes(chapter).map((recipe) => ({ ...recipe, id: `${chapter.id.replaceAll("/", "-")}--${recipe.block}` })),
    );
    for (const { id, url, text: file } of recipes) {
      const isShort = file.trimEnd().split("\n").length <= 30;
      expect(new RegExp(`<(?:pre|div)[^>]* id="${id}"`).test(text), url).toBe(isShort);
      expect(appendix.includes(`${url}<`), url).toBe(!isShort);
    }
  });

  it("names each claim in print, and only points to its evidence", () => {
    const printed = bookHtml(assemblePrintedBook(shortBook));
    const id = shortBook.parts[0]!.chapters[0]!.claims[0]!;
    expect(printed).toContain(`<a href="#proofs">Claim <code>${id}</code>.</a>`);
    expect(printed.match(/--proof-|Parameters:/g)).toBeNull();
  });

  it("doesn't mention a page's controls (wrap such text in :web[…])", () => {
    const text = toPlainText(html.slice(html.indexOf("<main"), html.indexOf('id="proofs"')));
    const controls =
      /(?:\bslider|Drag the|scroll past|with JavaScript|Run it yourself|simulated run, [\d,.]+×).{0,60}/g;
    expect(text.match(controls)).toBeNull();
  });

  it("renders a Markdown file's table, and keeps section titles out of superscripts", () => {
    expect(html.match(/\| -{3,} \||<sup><a [^>]*>\d+[^\d<]/g)).toBeNull();
    expect(/class="markdown-file.*?<\/div>/s.exec(html)?.[0]).toContain("<table>");
    expect(/class="markdown-file.*?<table>/s.exec(html)?.[0]).not.toContain("<div");
    expect(/ See [^<]*§[^<]*<\/li>/.test(html)).toBe(true);
  });

  it("states a scene's result once", () => {
    const scene = toPlainText(html.split('--claim-slowest-of-a-hundred"')[1]!.split("claim-note")[0]!);
    expect(scene.match(/63%/g)).toHaveLength(1);
    expect(scene).toContain("of calls are slow.");
  });

  it("has unique IDs and no broken links", () => {
    const ids = [...html.matchAll(/\sid="([^"]+)"/g)].map(([, id]) => id);
    expect(new Set(ids).size).toBe(ids.length);
    const idSet = new Set(ids);
    const brokenLinks = [...html.matchAll(/href="#([^"]+)"/g)].map(([, id]) => id).filter((id) => !idSet.has(id));
    expect(brokenLinks).toEqual([]);
    expect(html).not.toMatch(/href="\//);
  });

  it("is self-contained, with no scripts or external files", () => {
    expect(html).not.toMatch(/<script|<link|<img|@import|url\((?!#|data:)/);
  });
});

describe("the EPUB", () => {
  const epub = bookEpub(book);

  it("passes EPUBCheck, which rejects a corrupted copy", async () => {
    const { messages } = await EpubCheck.validate(epub);
    expect(messages.filter(({ severity }) => severity !== "usage" && severity !== "info")).toEqual([]);
    const corrupted = Buffer.from(bookEpub(shortBook));
    corrupted.write("application/epub-zip", corrupted.indexOf("application/epub+zip"));
    expect((await EpubCheck.validate(corrupted)).valid).toBe(false);
  });

  it("is reproducible, with one document per chapter", () => {
    expect(Buffer.from(bookEpub(shortBook)).equals(bookEpub(shortBook))).toBe(true);
    const files = Object.keys(unzipSync(epub));
    expect(files[0]).toBe("mimetype");
    for (const { id } of chapters) expect(files).toContain(`OEBPS/${id.replaceAll("/", "-")}.xhtml`);
  });

  it("keeps its identifier across corrections and has a different one per lens", () => {
    const readIdentifier = (data: Uint8Array): string | undefined =>
      /<dc:identifier id="id">([^<]+)</.exec(strFromU8(unzipSync(data)["OEBPS/content.opf"]!))?.[1];
    const corrected = {
      ...shortBook,
      parts: shortBook.parts.map((part) => ({ ...part, summary: `${part.summary} Corrected.` })),
    };
    expect(readIdentifier(epub)).toMatch(/^urn:uuid:[0-9a-f-]{36}$/);
    expect(readIdentifier(bookEpub(corrected))).toBe(readIdentifier(epub));
    expect(readIdentifier(managerEpub)).not.toBe(readIdentifier(epub));
  });
});

describe("a lens", () => {
  it("omits hidden content, names its audience, and has no broken links", () => {
    const sizes = (["engineer", "manager", "executive"] as const).map((lens) => {
      const lensHtml = lens === "engineer" ? html : bookHtml(bookInOne(book, lens));
      const ids = new Set([...lensHtml.matchAll(/\sid="([^"]+)"/g)].map(([, id]) => id));
      expect([...lensHtml.matchAll(/href="#([^"]+)"/g)].map(([, id]) => id).filter((id) => !ids.has(id))).toEqual([]);
      expect(lensHtml.includes(`, for ${lens}s<`)).toBe(lens !== "engineer");
      for (const { id } of claims) expect(lensHtml).toContain(`--claim-${id}"`);
      return toPlainText(lensHtml).length;
    });
    expect(sizes[0]).toBeGreaterThan(sizes[1]!);
    expect(sizes[1]).toBeGreaterThan(sizes[2]!);
  });

  it("produces a valid EPUB", async () => {
    const { messages } = await EpubCheck.validate(managerEpub);
    expect(messages.filter(({ severity }) => severity !== "usage" && severity !== "info")).toEqual([]);
  });
});

describe("an unverified claim", () => {
  it("is counted on the title page", () => {
    expect(toPlainText(html)).toContain("Every claim was verified with engine");
    const evidence = new Map(book.evidence);
    evidence.delete(shortBook.parts[0]!.chapters[0]!.claims[0]!);
    expect(toPlainText(bookHtml(bookInOne({ ...shortBook, evidence })))).toContain("1 claim is marked as not verified");
    // An edition has a stored result for the claim, but it needs a rerun.
    const id = [...shortBook.evidence.keys()].find((key) => !evidence.has(key))!;
    const override = {
      edition: "Ours",
      target: "claim",
      id,
      action: "add",
      why: "",
      location: { path: "", line: 1 },
      state: "fits",
    } as const;
    const stale = {
      claim: shortBook.claims.get(id)!,
      evidence: shortBook.evidence.get(id)!,
      handbook: undefined,
      override,
      standing: "not run again",
    } as const;
    expect(bookInOne({ ...shortBook, evidence, here: new Map([[id, stale]]) }).unproved).toBe(1);
  });
});

describe("the figures", () => {
  it("have one page per claim, with its sentence and both verdicts", () => {
    const figures = claimFigures(book);
    expect([...figures.keys()]).toEqual(claims.map(({ id }) => `${id}.html`));
    for (const { id, description, control } of claims) {
      const page = toPlainText(figures.get(`${id}.html`)!);
      for (const sentence of [description, control.description])
        expect(page, id).toContain(toPlainText(sentence.replaceAll("&", "&#x26;").replaceAll("<", "&#x3C;")));
      expect(page, id).toMatch(/Checked: (?:.+?: (?:mean|violated|held) ){2}.+ Both results are as predicted/);
      expect(page).toContain("Every parameter");
    }
  });
});

describe("the archive", () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-offline-"));
  afterAll(() => rmSync(dir, { recursive: true }));

  it("has working links when opened from disk", () => {
    mkdirSync(join(dir, "operate", "queues"), { recursive: true });
    writeFileSync(join(dir, "index.html"), '<link href="/_a/x.css"><a href="/operate/queues/?lens=manager#b">');
    writeFileSync(join(dir, "operate", "queues", "index.html"), '<a href="/">x</a><a href="https://a.example/">');
    const files = unzipSync(offlineZip(dir));
    const readText = (path: string): string => Buffer.from(files[path]!).toString();
    expect(readText("fieldbook/index.html")).toBe(
      '<link href="_a/x.css"><a href="operate/queues/index.html?lens=manager#b">',
    );
    expect(readText("fieldbook/operate/queues/index.html")).toContain('<a href="../../index.html">');
    expect(readText("fieldbook/operate/queues/index.html")).toContain('href="https://a.example/"');
    expect(Buffer.from(offlineZip(dir)).equals(offlineZip(dir))).toBe(true);
  });

  it("fails with a hint if the site isn't built", () => {
    expect(() => offlineZip(join(dir, "none"))).toThrow(/Build it with npm run build/);
  });
});

describe.skipIf(whyNoChromium !== undefined)(`the PDF ${whyNoChromium ?? ""}`.trim(), { timeout: 120_000 }, () => {
  // All chapters print the same way, and printing them all takes almost a minute.
  const parts = [...shortBook.parts, ...book.parts.filter(({ id }) => id === "cases")];
  const printed = parts.flatMap((part) => part.chapters);

  it("is tagged, has an outline, and has correct page numbers in its table of contents", async () => {
    const pdf = await bookPdf({ ...book, parts });
    const document = await getDocument({ data: Uint8Array.from(pdf), verbosity: 0 }).promise;
    expect(pdf.includes("/StructTreeRoot")).toBe(true);
    for (const font of ["SourceSerif4", "SourceSans3", "DejaVuSansMono"])
      expect(pdf.includes(`+${font}`), font).toBe(true);
    const outline = (await document.getOutline()) as readonly { title: string; items: readonly { title: string }[] }[];
    const titles = outline.flatMap(({ title, items }) => [title, ...items.map((item) => item.title)]);
    const readPageTexts = async (page: number): Promise<readonly string[]> => {
      const { items } = await (await document.getPage(page)).getTextContent();
      return items.map((item) => ("str" in item ? item.str.trim() : ""));
    };
    const contents = (await readPageTexts(2)).join("").replaceAll(/\s+/g, "");
    for (const { id, title } of printed) {
      expect(titles).toContain(title);
      const [destination] = (await document.getDestination(id.replaceAll("/", "-"))) as [
        Parameters<typeof document.getPageIndex>[0],
      ];
      const page = (await document.getPageIndex(destination)) + 1;
      expect((await readPageTexts(page)).join("").replaceAll(/\s+/g, ""), title).toContain(
        title.replaceAll(/\s+/g, ""),
      );
      expect(contents).toContain(`${title.replaceAll(/\s+/g, "")}${page}`);
    }
    // Glossary terms must be in reading order, so that searching and copying work.
    const pages = await Promise.all(Array.from({ length: document.numPages }, (_, index) => readPageTexts(index + 1)));
    const fullText = pages.flat().join("").replaceAll(/\s+/g, "");
    expect(fullText).toContain("ourgraphsoflatencyanderrors");
  });

  it("prints the executive summary reproducibly, with six chapters per page", async () => {
    const summary = await summaryPdf(book);
    const document = await getDocument({ data: Uint8Array.from(summary), verbosity: 0 }).promise;
    expect(document.numPages).toBeLessThanOrEqual(Math.ceil(chapters.length / 6));
    expect(Buffer.compare(await summaryPdf(book), summary)).toBe(0);
  });
});
