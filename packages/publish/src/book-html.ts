import type { Lens } from "@fieldbook/content";
import type { SiteBook } from "@fieldbook/site/static";
import type { Element } from "hast";
import { toHtml } from "hast-util-to-html";
import { bookStyles } from "./book-styles.ts";
import { getChapterNumber, renderHeading } from "./section.ts";
import type { LayoutOptions, Section } from "./section.ts";
import { buildPrintStylesheet, embedFonts } from "./styles.ts";
import { element } from "./tree.ts";
import { listSections, renderTitlePage, assembleWholeBook } from "./whole-book.ts";
import type { WholeBook } from "./whole-book.ts";

/** Page numbers by section name. */
export type PageNumbers = ReadonlyMap<string, number>;

/** Returns the names of all sections in the table of contents. */
export const listSectionNames = (book: WholeBook): readonly string[] => listSections(book).map(({ name }) => name);

export const singleDocument: LayoutOptions = {
  headingOffset: 1,
  prefixOf: (name) => `${name}--`,
  urlOf: (name, fragment) => `#${name}${fragment === undefined ? "" : `--${fragment}`}`,
};

/** Builds the book as a single document, prefixing each chapter's IDs to keep them unique. */
export const bookInOne = (book: SiteBook, lens?: Lens): WholeBook => assembleWholeBook(book, singleDocument, lens);

/** Like `bookInOne`, but without the claims' evidence, which would take about 50 pages. */
export const assemblePrintedBook = (book: SiteBook, lens?: Lens): WholeBook =>
  assembleWholeBook(book, { ...singleDocument, hasProofs: false }, lens);

const isOptional = ({ kind, isLesson }: Section): boolean => kind === "drill" || isLesson === false;

const renderTocEntry = (section: Section, pages: PageNumbers, children: readonly Element[] = []): Element =>
  element("li", isOptional(section) ? { className: ["contents-optional"] } : {}, [
    element("a", { href: `#${section.name}` }, [
      element("span", { className: ["contents-label"] }, [getChapterNumber(section) ?? section.label ?? ""]),
      " ",
      element("span", { className: ["contents-title"] }, [section.title]),
      " ",
      element("span", { className: ["contents-page"] }, [String(pages.get(section.name) ?? "")]),
    ]),
    ...children,
  ]);

function renderContents(book: WholeBook, pages: PageNumbers): Element {
  const parts = book.parts.map(({ piece: item, chapters }) =>
    renderTocEntry(item, pages, [
      element(
        "ol",
        {},
        chapters.map((chapter) => renderTocEntry(chapter, pages)),
      ),
    ]),
  );
  const front = (book.front ?? []).map((item) => renderTocEntry(item, pages));
  const list = element("ol", {}, [...front, ...parts, ...book.back.map((item) => renderTocEntry(item, pages))]);
  return element("nav", { className: ["contents"], ariaLabelledBy: ["contents"] }, [
    element("h1", { id: "contents" }, ["Contents"]),
    list,
  ]);
}

const getHeadingTag = (item: Section, { parts }: WholeBook): "h1" | "h2" =>
  parts.some(({ chapters }) => chapters.includes(item)) ? "h2" : "h1";

const renderSection = (item: Section, book: WholeBook): Element =>
  element(
    "section",
    { id: item.formerName, className: ["prose", "piece", `piece-${item.kind}`], dataPiece: item.name },
    [...renderHeading(item, getHeadingTag(item, book), item.name), ...item.content],
  );

const toCssString = (text: string): string => `"${text.replaceAll(/["\\]/g, (char) => `\\${char}`)}"`;

/** The margins and the text area of an A4 page, in CSS pixels. */
const margins = { block: 92, inline: 120 } as const;
export const textArea = { width: 794 - 2 * margins.inline, height: 1123 - 2 * margins.block } as const;

/** Returns CSS that puts the page number in the footer and the current section in the header. */
function buildPageStyles(book: WholeBook): string {
  const font = `font: 8.5pt "Source Sans 3", sans-serif; color: #655f55;`;
  const namedPages = listSections(book).map(({ name, title, label, kind }) => {
    const header = kind === "part" ? "" : [label, title].filter(Boolean).join(" · ");
    return `@page p-${name} { @top-center { content: ${toCssString(header)}; ${font} } }
[data-piece="${name}"] { page: p-${name}; }`;
  });
  return `@page { size: A4; margin: ${margins.block}px ${margins.inline}px; @bottom-center { content: counter(page); ${font} } }
@page title { @bottom-center { content: ""; } }
.title-page { page: title; padding-top: 60mm; }
.contents, .piece { break-before: page; }
.piece:is(.piece-chapter, .piece-part) > .section-label { padding-top: 4rem; }
@media screen {
body { max-width: 42rem; margin-inline: auto; padding-inline: 1rem; }
.contents, .piece { margin-block: 4rem; }
}
@media print {
/* Font sizes are in rem, so the root size scales them all. */
html { font-size: 12.5px; }
.back-columns { columns: 2; column-gap: 1.6rem; }
.drawing.sketch { float: right; width: 38%; margin: 1rem 0 0.5rem 1.5rem; }
.piece > :is(figure, div, section, pre):not(.sketch) { clear: both; }
}
${namedPages.join("\n")}`;
}

/** Renders the whole book as one self-contained HTML document. */
export function bookHtml(book: WholeBook, pages: PageNumbers = new Map()): string {
  const body = element("body", {}, [
    element("section", { className: ["title-page"] }, renderTitlePage(book)),
    renderContents(book, pages),
    element(
      "main",
      {},
      listSections(book).map((item) => renderSection(item, book)),
    ),
  ]);
  const head = element("head", {}, [
    element("meta", { charSet: "utf-8" }, []),
    element("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }, []),
    element("title", {}, [`${book.title}: ${book.subtitle}`]),
    element("style", {}, [[embedFonts(), buildPrintStylesheet(), bookStyles, buildPageStyles(book)].join("\n")]),
  ]);
  return `<!doctype html>\n${toHtml(element("html", { lang: "en" }, [head, body]))}\n`;
}
