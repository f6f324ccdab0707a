/** Section search, shared by the site and `fieldbook docs`. It uses no Node APIs and doesn't load the Markdown parser. */
export { removeCodeBlocks } from "./code-fences.ts";
export { findExcerpt } from "./excerpt.ts";
export type { ExcerptPart } from "./excerpt.ts";
export { formatHeadingNotes } from "./heading-notes.ts";
export { isWeakMatch, SectionSearch } from "./section-search.ts";
export type { SearchHit } from "./section-search.ts";
export {
  addQuestions,
  findRenamedId,
  formatFormerId,
  formatSectionTitle,
  getPageId,
  listSearchEntries,
  removeAnnotations,
  splitMarkdown,
  toSearchEntry,
  unsearchedMark,
} from "./sections.ts";
export type { SearchEntry, Section } from "./sections.ts";
