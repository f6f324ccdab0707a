import type { PublishedPage } from "../anchors/published-text.ts";
import type { PageRow } from "./page-tables.ts";

type Key = string | null | undefined;

interface Evidence {
  readonly getKey: (row: PageRow) => Key;
  readonly listKeys: (page: PublishedPage) => readonly Key[];
  /** Set if it only compares names, which another page can take over. */
  readonly isName?: true;
}

const listOrigins = ({ origin, otherOrigins = [] }: PublishedPage): readonly Key[] => [origin, ...otherOrigins];

/** The kinds of evidence that a row and a page are the same page, strongest first. */
const evidence: readonly Evidence[] = [
  // Nothing about this page has changed, so no new reading of the history can move it.
  { getKey: ({ file, hash }) => `${file} ${hash}`, listKeys: ({ file, hash }) => [`${file} ${hash}`] },
  { getKey: ({ origin }) => origin, listKeys: listOrigins },
  // This page hasn't moved, even if its old text was copied to an archive.
  {
    getKey: ({ file, title }) => `${file} ${title}`,
    listKeys: ({ file, title }) => [`${file} ${title}`],
    isName: true,
  },
  { getKey: ({ id }) => id, listKeys: ({ formerIds }) => formerIds, isName: true },
  // Without Git's history, an unchanged file is still the same page, even if another file has taken its name.
  { getKey: ({ hash }) => hash, listKeys: ({ hash }) => [hash] },
  { getKey: ({ file }) => file, listKeys: ({ file }) => [file], isName: true },
  {
    getKey: ({ id, file, title }) => (file === "" ? undefined : `${id} ${title}`),
    listKeys: ({ id, title }) => [`${id} ${title}`],
    isName: true,
  },
];

/** Returns the page that each published row belongs to now. A row is missing if its page is gone. */
export function matchPages(
  rows: readonly PageRow[],
  pages: readonly PublishedPage[],
): ReadonlyMap<PageRow, PublishedPage> {
  const matches = new Map<PageRow, PublishedPage>();
  const unmatched = new Set(pages);
  // Whether `page` only took over the row's name. Git lists the row as a predecessor if so. Without the history, as in a
  // shallow clone, the sign is that the row's title now belongs to another page.
  const isNameReused = ({ origin, title }: PageRow, page: PublishedPage): boolean =>
    (origin !== null && page.predecessors?.includes(origin) === true) ||
    (title !== page.title && [...unmatched].some((other) => other.title === title));
  const listUnmatchedRows = (): readonly PageRow[] => rows.filter((row) => !matches.has(row));
  for (const { getKey, listKeys, isName } of evidence) {
    if (unmatched.size === 0) break;
    const rowsByKey = Map.groupBy(listUnmatchedRows(), getKey);
    const keyed = [...unmatched].flatMap((page) => listKeys(page).map((key) => ({ key, page })));
    for (const [key, [first, second]] of Map.groupBy(keyed, (entry) => entry.key)) {
      const [row, rival] = typeof key === "string" ? (rowsByKey.get(key) ?? []) : [];
      const { page } = first!;
      // Evidence only counts if it fits just one pair.
      if (row === undefined || rival !== undefined || second !== undefined || !unmatched.has(page)) continue;
      if (isName && isNameReused(row, page)) continue;
      matches.set(row, page);
      unmatched.delete(page);
    }
  }
  // Several pages can become one, through a merge or `movedFrom`.
  for (const row of listUnmatchedRows()) {
    const page =
      pages.find((candidate) => row.origin !== null && listOrigins(candidate).includes(row.origin)) ??
      pages.find((candidate) => candidate.formerIds.includes(row.id) && !isNameReused(row, candidate));
    if (page !== undefined) matches.set(row, page);
  }
  return matches;
}
