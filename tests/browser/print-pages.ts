import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Page } from "playwright-core";

/** Prints a page on paper of this format, and returns the text of each sheet. */
export async function printPages(page: Page, format: string): Promise<readonly string[]> {
  const task = getDocument({ data: new Uint8Array(await page.pdf({ format })) });
  const pdf = await task.promise;
  const sheets: string[] = [];
  for (let number = 1; number <= pdf.numPages; number += 1) {
    const { items } = await (await pdf.getPage(number)).getTextContent();
    const pieces = items.map((item) => ("str" in item ? item.str + (item.hasEOL ? " " : "") : ""));
    sheets.push(pieces.join("").normalize("NFKC").replaceAll(/\s+/g, " "));
  }
  await task.destroy();
  return sheets;
}
