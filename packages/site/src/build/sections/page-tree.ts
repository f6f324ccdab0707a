/** Renders the table of contents of an edition's pages: all of it, or the part around one page. */
import { chapterUrl } from "@fieldbook/content";
import type { PageEntry } from "@fieldbook/content";
import { companyText } from "../../shared/i18n/company-text.ts";
import { escapeHtml } from "../html.ts";

export const countPages = ({ page, children }: PageEntry): number =>
  children.reduce((sum, child) => sum + countPages(child), page === undefined ? 0 : 1);

export function findFirstPage({ page, children }: PageEntry): string | undefined {
  if (page !== undefined) return page;
  for (const child of children) {
    const id = findFirstPage(child);
    if (id !== undefined) return id;
  }
  return undefined;
}

export function renderEntryLink({ title, page, url }: PageEntry, current?: string): string {
  const href = page === undefined ? url : chapterUrl(page);
  const mark = page !== undefined && page === current ? ' aria-current="page"' : "";
  return href === undefined ? escapeHtml(title) : `<a href="${escapeHtml(href)}"${mark}>${escapeHtml(title)}</a>`;
}

/** Wraps a function so that it runs once for each part of the tree, instead of once for each page. */
function cached<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const values = new WeakMap<Key, Value>();
  return (key) => values.get(key) ?? values.set(key, compute(key)).get(key)!;
}

/** A link can't be in a summary, so a group's own page is its first entry. */
const listMembers = cached((group: PageEntry): readonly PageEntry[] => [
  ...((group.page ?? group.url) === undefined
    ? []
    : [{ page: group.page, url: group.url, title: companyText.overview, children: [] }]),
  ...group.children,
]);

const indexEntries = cached((entries: readonly PageEntry[]) => new Map(entries.map((entry, index) => [entry, index])));

/** The number of links that fit on about one screen. */
const maxLinks = 20;

/** Lists every page. In a large collection, groups start closed. A group's anchor is inside it, so that a link opens it. */
export function renderPageIndex(entries: readonly PageEntry[], anchor?: string): string {
  const isOpen = entries.length === 1 || countPages({ title: "", children: entries }) <= maxLinks;
  const toId = (id: string | undefined): string => (id === undefined ? "" : ` id="${id}"`);
  const items = entries.map((entry) =>
    entry.children.length === 0
      ? `<li${toId(entry.anchor)}>${renderEntryLink(entry)}</li>`
      : `<li><details${isOpen ? " open" : ""}><summary>${escapeHtml(entry.title)} <small>${companyText.pages(countPages(entry))}</small></summary>${renderPageIndex(listMembers(entry), entry.anchor)}</details></li>`,
  );
  return `<ul${toId(anchor)}>${items.join("")}</ul>`;
}

/**
 * Lists the pages around one page, with only its own groups open. Every page has this list, so its length is limited.
 *
 * @param path The page's ancestors, and then its own entry.
 */
export function renderNeighbors(entries: readonly PageEntry[], path: readonly PageEntry[], parent?: PageEntry): string {
  const positions = indexEntries(entries);
  const [position = 0] = path.flatMap((entry) => positions.get(entry) ?? []);
  const start = Math.max(0, Math.min(position - maxLinks / 2, entries.length - maxLinks));
  const items = entries.slice(start, start + maxLinks).map((entry) => {
    if (entry.children.length === 0) return renderEntryLink(entry, path.at(-1)?.page);
    if (parent !== undefined && !path.includes(parent))
      return renderEntryLink({ ...entry, page: findFirstPage(entry) });
    return `<details${path.includes(entry) ? " open" : ""}><summary>${escapeHtml(entry.title)}</summary>${renderNeighbors(listMembers(entry), path, entry)}</details>`;
  });
  if (entries.length > maxLinks)
    items.push(`<a href="/pages/#${parent?.anchor ?? "_top"}">${companyText.more(entries.length - maxLinks)}…</a>`);
  return `<ul>${items.map((item) => `<li>${item}</li>`).join("")}</ul>`;
}
