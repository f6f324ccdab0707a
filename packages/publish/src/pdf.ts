import type { Lens } from "@fieldbook/content";
import type { SiteBook } from "@fieldbook/site/static";
import type { Page } from "playwright-core";
import { assemblePrintedBook, bookHtml, listSectionNames, singleDocument, textArea } from "./book-html.ts";
import type { PageNumbers } from "./book-html.ts";
import { launchChromium } from "./chromium.ts";
import { floatFigures } from "./float-figures.ts";
import { renumberNodes } from "./renumber-nodes.ts";
import { assembleShortBook } from "./short-book.ts";
import { renderSummaryHtml } from "./summary-html.ts";
import { findLatestDate } from "./whole-book.ts";
import type { WholeBook } from "./whole-book.ts";

/** Matches the timestamps that the browser writes. Replacements must be the same length to preserve byte offsets. */
const timestampPattern = /\((?<time>D:\d{14}[+-Z][\d'+-]*)\)/g;

/** Replaces the print time with the book's date and renumbers the elements, so the output is reproducible. */
function withBookDate(pdf: Uint8Array, date: string): Buffer {
  const fixed = `D:${date.replaceAll("-", "")}000000+00'00'`;
  const text = Buffer.from(pdf).toString("latin1");
  const fixedText = text.replaceAll(timestampPattern, (match, time: string) =>
    time.length === fixed.length ? `(${fixed})` : match,
  );
  return Buffer.from(renumberNodes(fixedText), "latin1");
}

/** Opens a document in the browser, with its print styles and fonts loaded. */
async function withDocument<Result>(html: string, use: (page: Page) => Promise<Result>): Promise<Result> {
  const browser = await launchChromium();
  try {
    const page = await browser.newPage({ viewport: textArea });
    // The document makes no requests, so there's nothing to time out. It's just slow on a busy machine.
    page.setDefaultTimeout(0);
    await page.emulateMedia({ media: "print" });
    await page.setContent(html, { waitUntil: "load" });
    await page.evaluate(async () => void (await Promise.all(Array.from(document.fonts, (font) => font.load()))));
    return await use(page);
  } finally {
    await browser.close();
  }
}

const print = (page: Page): Promise<Uint8Array> =>
  page.pdf({ tagged: true, outline: true, preferCSSPageSize: true, printBackground: true });

/** Returns the 1-based page number of each named destination. */
async function findDestinationPages(pdf: Uint8Array, names: readonly string[]): Promise<PageNumbers> {
  const { getDocument } = await import("pdfjs-dist/legacy/build/pdf.mjs");
  const document = await getDocument({ data: Uint8Array.from(pdf), verbosity: 0 }).promise;
  const pages = new Map<string, number>();
  for (const name of names) {
    const destination = await document.getDestination(name);
    const page = destination?.[0] as Parameters<typeof document.getPageIndex>[0] | undefined;
    if (page !== undefined) pages.set(name, (await document.getPageIndex(page)) + 1);
  }
  await document.loadingTask.destroy();
  return pages;
}

/** Exports the whole book as a tagged PDF with an outline. Requires Chromium (see `launchChromium`). */
export async function bookPdf(siteBook: SiteBook, lens?: Lens): Promise<Buffer> {
  return printBook(assemblePrintedBook(siteBook, lens));
}

/** Like `bookPdf`, for the short book. */
export async function shortBookPdf(siteBook: SiteBook, siteUrl?: string): Promise<Buffer> {
  return printBook(assembleShortBook(siteBook, singleDocument, siteUrl));
}

/** Prints twice, because the table of contents needs the page numbers from the first pass. */
function printBook(book: WholeBook): Promise<Buffer> {
  return withDocument(bookHtml(book), async (page) => {
    await page.evaluate(floatFigures, textArea);
    const pages = await findDestinationPages(await page.pdf({ preferCSSPageSize: true }), listSectionNames(book));
    await page.evaluate(
      (entries) => {
        for (const [name, number] of entries)
          document.querySelector(`.contents a[href="#${name}"] .contents-page`)!.textContent = String(number);
      },
      [...pages],
    );
    return withBookDate(await print(page), book.date);
  });
}

/** Exports the executive summary as a PDF. */
export async function summaryPdf(siteBook: SiteBook): Promise<Buffer> {
  return withBookDate(await withDocument(renderSummaryHtml(siteBook), print), findLatestDate(siteBook));
}
