/** An edition's changes to a chapter go with the rest of that chapter, whose advice they may contradict. */
import type { SearchHit } from "./search-hit.ts";
import { getPageId } from "./sections.ts";
import type { SearchEntry } from "./sections.ts";

/** Returns the sections that an edition changed in the chapters of these IDs, except for the IDs themselves. */
export function findOverrides(entries: readonly SearchEntry[], ids: readonly string[]): readonly SearchEntry[] {
  const overrides = entries.filter(({ id, change }) => change !== undefined && !ids.includes(id));
  return [...new Set(ids.map(getPageId))].flatMap((page) => overrides.filter(({ id }) => getPageId(id) === page));
}

/** Moves the overrides that match a query to the front, best first, since only the first few are shown. */
export function putMatchesFirst(overrides: readonly SearchEntry[], hits: readonly SearchHit[]): readonly SearchEntry[] {
  const matches = hits.map(({ entry }) => entry).filter((entry) => overrides.includes(entry));
  return [...new Set([...matches, ...overrides])];
}
