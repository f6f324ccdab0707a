/**
 * Exports the handbook as HTML, EPUB, PDF, or an offline ZIP archive.
 *
 * @example
 * import { writeFileSync } from "node:fs";
 * import { bookEpub, readSiteBook } from "@fieldbook/publish";
 *
 * const book = await readSiteBook();
 * writeFileSync("fieldbook-for-managers.epub", bookEpub(book, "manager"));
 */
export { bookHtml, bookInOne } from "./book-html.ts";
export { whyNoChromium } from "./chromium.ts";
export { bookEpub, shortBookEpub } from "./epub.ts";
export { claimFigures } from "./figures.ts";
export { offlineZip } from "./offline-zip.ts";
export { bookPdf, shortBookPdf, summaryPdf } from "./pdf.ts";
export { readSiteBook } from "@fieldbook/site/static";
