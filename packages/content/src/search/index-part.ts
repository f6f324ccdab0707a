/** Indexes some pages on their own. A `SectionIndex` ranks any number of these parts as if they were one. */
import { getFileName, joinPhrasalVerbs } from "./company-rank.ts";
import { storeCompounds } from "./compounds.ts";
import type { StoredCompounds } from "./compounds.ts";
import { removeVariables } from "./error-index.ts";
import { listStopWordAcronyms } from "./exact-names.ts";
import { listFields } from "./phrases.ts";
import { getPageId } from "./sections.ts";
import type { SearchEntry } from "./sections.ts";
import { formatNumbers, formatTable } from "./stored-table.ts";
import { indexTerms } from "./stored-terms.ts";
import type { StoredTerms, WeightedText } from "./stored-terms.ts";
import { storeWords } from "./unfinished-words.ts";

const codeWeight = 0.25;
const headingWeight = 3;

export interface SearchPage {
  readonly id: string;
  /** The page's place among the pages of all the parts in its group. Of two equal matches, the earlier page's is first. */
  readonly order: number;
  /** Its sections, which all have its ID and the same title. */
  readonly entries: readonly SearchEntry[];
}

/** The long fields of an entry. They're kept out of the index, because a query only reads a few entries' text. */
export type EntryText = Pick<SearchEntry, "text" | "code" | "questions">;

/** The fields that most entries don't have, or that many have in common. */
export type EntryNotes = Omit<SearchEntry, "id" | "title" | "heading" | keyof EntryText>;

/** A part's index, as JSON. */
export interface StoredPart {
  readonly pages: readonly (readonly [id: string, title: string, order: number, entryCount: number])[];
  /** The end of each entry's ID, from its "#". */
  readonly anchors: readonly string[];
  readonly headings: readonly string[];
  readonly notes: readonly EntryNotes[];
  /** Each entry's index in `notes`. */
  readonly noteIndexes: string;
  /** Each entry's number of prompts. */
  readonly promptCounts: string;
  readonly compounds: StoredCompounds;
  /** A table from `storeWords`. */
  readonly words: string;
  /** A table of the entries that write each stop word as an acronym. Without it, typing "the" would read all the text. */
  readonly acronyms: string;
  readonly texts: StoredTerms;
  readonly prompts: StoredTerms;
  readonly pageNames: StoredTerms;
}

/** A part together with its entries' text. */
export interface CompletePart {
  readonly stored: StoredPart;
  readonly texts: readonly EntryText[];
}

function listIndexedTexts(entry: SearchEntry): { text: WeightedText; prompts: string[]; name: WeightedText } {
  const { title, heading, text, lead = "", warning = "", code = "", errors = [] } = entry;
  // Another version of a program may word its error a little differently.
  const questions = [...(entry.questions ?? []), ...errors.map(removeVariables)];
  const isOwn = entry.company !== undefined;
  const pageName = isOwn ? [title, getFileName(entry), ...joinPhrasalVerbs(title)] : [title];
  const nouns = isOwn ? joinPhrasalVerbs(heading) : [];
  // A chapter's title says little about one changed passage.
  const name = entry.isOverride ? [heading, ...nouns] : pageName;
  return {
    text: [
      // The page's title gives a heading such as "Troubleshooting" its subject.
      [[...pageName, ...questions, text].join("\n"), 1],
      [[heading, ...nouns].join("\n"), headingWeight],
      // An answer's opening is also in its text, so it counts twice. The rest is mostly exceptions.
      [`${lead}\n${warning}`, 1],
      [code, codeWeight],
    ],
    prompts: [heading, ...questions],
    name: isOwn ? [[name.join("\n"), 1]] : [],
  };
}

/** Sorts the keys, so that an entry that was read back from a part is stored as the same bytes. */
function formatNotes(entry: SearchEntry): string {
  const {
    id: _id,
    title: _title,
    heading: _heading,
    text: _text,
    code: _code,
    questions: _questions,
    ...notes
  } = entry;
  return JSON.stringify(notes, Object.keys(notes).toSorted());
}

function storeAcronyms(entries: readonly SearchEntry[]): string {
  const indexes = new Map<string, number[]>();
  for (const [index, entry] of entries.entries()) {
    for (const word of new Set(listStopWordAcronyms(listFields(entry).join("\n")))) {
      if (!indexes.has(word)) indexes.set(word, []);
      indexes.get(word)!.push(index);
    }
  }
  return formatTable([...indexes].map(([word, list]) => [word, formatNumbers(list)]));
}

export const listEntryTexts = (pages: readonly SearchPage[]): readonly EntryText[] =>
  pages.flatMap(({ entries }) => entries.map(({ text, code, questions }) => ({ text, code, questions })));

/** @param pages In ascending `order`. */
export function indexPages(pages: readonly SearchPage[]): StoredPart {
  const entries = pages.flatMap((page) => page.entries);
  const indexed = entries.map(listIndexedTexts);
  const texts = indexTerms(indexed.map(({ text }) => text));
  const notes = entries.map(formatNotes);
  const noteIndexes = new Map([...new Set(notes)].map((json, index) => [json, index]));
  const headings = entries.map(({ heading }) => heading);
  return {
    pages: pages.map((page) => [page.id, page.entries[0]?.title ?? "", page.order, page.entries.length]),
    anchors: pages.flatMap((page) => page.entries.map(({ id }) => id.slice(page.id.length))),
    headings,
    notes: [...noteIndexes.keys()].map((json) => JSON.parse(json) as EntryNotes),
    noteIndexes: formatNumbers(notes.map((json) => noteIndexes.get(json)!)),
    promptCounts: formatNumbers(indexed.map(({ prompts }) => prompts.length)),
    compounds: storeCompounds(headings),
    words: storeWords(texts.words),
    acronyms: storeAcronyms(entries),
    texts: texts.stored,
    prompts: indexTerms(indexed.flatMap(({ prompts }) => prompts.map((prompt): WeightedText => [[prompt, 1]]))).stored,
    pageNames: indexTerms(indexed.map(({ name }) => name)).stored,
  };
}

/** Groups neighboring entries from the same page. */
export function groupByPage(entries: readonly SearchEntry[]): readonly SearchPage[] {
  const pages: { id: string; order: number; entries: SearchEntry[] }[] = [];
  for (const entry of entries) {
    const [id, last] = [getPageId(entry.id), pages.at(-1)];
    if (last?.id === id && last.entries[0]!.title === entry.title) last.entries.push(entry);
    else pages.push({ id, order: pages.length, entries: [entry] });
  }
  return pages;
}

export function indexEntries(entries: readonly SearchEntry[]): CompletePart {
  const pages = groupByPage(entries);
  return { stored: indexPages(pages), texts: listEntryTexts(pages) };
}
