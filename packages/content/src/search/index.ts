/** Section search, shared by the site and `fieldbook docs`. It uses no Node APIs and doesn't load the Markdown parser. */
export { removeCodeBlocks } from "./code-fences.ts";
export { groupHits } from "./company-rank.ts";
export { findExcerpt } from "./excerpt.ts";
export type { ExcerptPart } from "./excerpt.ts";
export { formatAnnotation, formatHeadingNotes } from "./heading-notes.ts";
export { addOverdueNote } from "./overdue-test.ts";
export { groupByPage, indexEntries, indexPages, listEntryTexts } from "./index-part.ts";
export type { CompletePart, EntryText, SearchPage, StoredPart } from "./index-part.ts";
export { openPart, readPages, SectionIndex } from "./section-index.ts";
export type { IndexPart } from "./section-index.ts";
export { findOverrides, putMatchesFirst } from "./overrides.ts";
export { isWeakMatch, SectionSearch } from "./section-search.ts";
export type { SearchHit } from "./search-hit.ts";
export {
  addAttributions,
  addQuestions,
  findRenamedId,
  formatFormerId,
  formatSectionTitle,
  getPageId,
  listSearchEntries,
  removeAnnotations,
  splitMarkdown,
  toSearchEntry,
  triageAnswerId,
  unsearchedMark,
} from "./sections.ts";
export type { SearchEntry, Section } from "./sections.ts";
