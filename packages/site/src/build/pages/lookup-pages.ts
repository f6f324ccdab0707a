import { reuse } from "@fieldbook/content/browser";
import { collectChapterNames, renderChapterName } from "../data/chapter-names.ts";
import { typeset } from "@fieldbook/content";
import { escapeHtml } from "../html.ts";
import { findSynonyms } from "../search/search-keywords.ts";
import type { Page } from "./page.ts";
import type { SiteBook } from "../data/site-book.ts";

/**
 * Renders a table from HTML cells. A script adds a filter field.
 *
 * @param filterLabel A table-specific prompt for the filter field.
 */
export function renderLookupTable(
  headers: readonly string[],
  rows: readonly (readonly string[])[],
  { filterLabel = "", also = [] }: { readonly filterLabel?: string; readonly also?: readonly string[] } = {},
): string {
  const headerCells = headers.map((item) => `<th scope="col">${item}</th>`).join("");
  // On phones, each row becomes a block with labeled cells.
  const renderCells = (row: readonly string[]): string =>
    row.map((cell, index) => `<td data-head="${headers[index] ?? ""}">${cell}</td>`).join("");
  const renderAliasAttribute = (index: number): string =>
    also[index] ? ` data-also="${escapeHtml(also[index])}"` : "";
  const body = rows.map((row, index) => `<tr${renderAliasAttribute(index)}>${renderCells(row)}</tr>`).join("\n");
  return `<div class="lookup" data-filter="${escapeHtml(filterLabel)}"><table><thead><tr>${headerCells}</tr></thead>\n<tbody>\n${body}\n</tbody></table></div>`;
}

const renderText = (plain: string): string => escapeHtml(typeset(plain));

/** Builds a page with filterable tables. */
export const createLookupPage = (id: string, title: string, description: string, html: string): Page => ({
  id,
  title,
  description,
  html,
  headings: [],
  hasToc: false,
  lookup: true,
  layout: "index",
});

export function buildIncidentsPage(book: SiteBook): Page {
  const names = collectChapterNames(book);
  const rows = book.lookups.incidents.map(({ pattern, incident, happened, source, chapter }) => [
    escapeHtml(pattern),
    `<strong>${escapeHtml(incident)}</strong>`,
    renderText(happened),
    `<a href="${escapeHtml(source.url)}">${escapeHtml(source.name)}</a>${source.read === "part" ? " (partially read)" : ""}`,
    renderChapterName(names, chapter),
  ]);
  const also = reuse("html", ["incident synonyms", book.lookups], () =>
    book.lookups.incidents.map(({ pattern, happened }) => findSynonyms(book, `${pattern} ${happened}`)),
  );
  const html = `<p>Most triggers were small, and most had been possible for months. In many incidents, the tools needed to diagnose or fix the fault depended on the part that had failed.</p>
${renderLookupTable(["Pattern", "Incident", "What happened", "Report", "Chapter"], rows, { also })}`;
  return createLookupPage("incidents", "Public incidents", "Public incidents, sorted by what went wrong.", html);
}
