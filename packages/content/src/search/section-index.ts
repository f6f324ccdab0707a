import { Compounds } from "./compounds.ts";
import { ErrorIndex } from "./error-index.ts";
import type { CompletePart, EntryNotes, EntryText, SearchPage, StoredPart } from "./index-part.ts";
import type { SearchEntry } from "./sections.ts";
import { findRow, parseNumbers } from "./stored-table.ts";
import { TermIndex } from "./term-index.ts";

export interface IndexPart {
  readonly stored: StoredPart;
  /** Returns the text of the part's entry with this index. It's called each time that a field of the text is read. */
  readonly readText: (index: number) => EntryText;
}

export const openPart = ({ stored, texts }: CompletePart): IndexPart => ({
  stored,
  readText: (index) => texts[index]!,
});

/** An entry that only asks for its text when it's read. */
class IndexedEntry implements SearchEntry {
  readonly id: string;
  readonly title: string;
  readonly heading: string;
  readonly #part: IndexPart;
  readonly #index: number;

  constructor(part: IndexPart, index: number, page: StoredPart["pages"][number], notes: EntryNotes) {
    this.id = page[0] + part.stored.anchors[index]!;
    this.title = page[1];
    this.heading = part.stored.headings[index]!;
    this.#part = part;
    this.#index = index;
    Object.assign(this, notes);
  }

  get text(): string {
    return this.#part.readText(this.#index).text;
  }

  get code(): string | undefined {
    return this.#part.readText(this.#index).code;
  }

  get questions(): readonly string[] | undefined {
    return this.#part.readText(this.#index).questions;
  }
}

/** Returns the pages that a part was built from. */
export function readPages({ stored, texts }: CompletePart): readonly SearchPage[] {
  const noteIndexes = parseNumbers(stored.noteIndexes);
  let index = -1;
  return stored.pages.map(([id, title, order, length]) => {
    const entries = Array.from({ length }, (): SearchEntry => {
      index += 1;
      const name = { id: id + stored.anchors[index]!, title, heading: stored.headings[index]! };
      return { ...name, ...stored.notes[noteIndexes[index]!], ...texts[index]! };
    });
    return { id, order, entries };
  });
}

interface PlacedPart extends IndexPart {
  readonly noteIndexes: readonly number[];
  /** Each entry's position in the whole index. */
  readonly positions: number[];
}

interface PlacedPage {
  readonly part: PlacedPart;
  readonly page: StoredPart["pages"][number];
  /** The position of its first entry, and that entry's index in its part. */
  readonly start: number;
  readonly startInPart: number;
}

/** Everything that a search has before it has a query. Opening it reads no postings and no text. */
export class SectionIndex {
  readonly compounds: Compounds;
  readonly errors = new ErrorIndex<SearchEntry>();
  readonly texts: TermIndex;
  /** Each question and heading on its own, so that words count more when they appear in the same one. */
  readonly prompts: TermIndex;
  /** The position of each prompt's entry. */
  readonly promptOwners: number[] = [];
  /** Each company section's page title and file name, or an override's heading. */
  readonly pageNames: TermIndex;
  readonly #parts: PlacedPart[] = [];
  /** Each entry's page, by the entry's position. */
  readonly #pages: PlacedPage[] = [];
  readonly #entries = new Map<number, SearchEntry>();

  /** @param groups Entries are numbered group by group, and within a group by their pages' `order`. */
  constructor(groups: readonly (readonly IndexPart[])[]) {
    for (const group of groups) this.#place(group);
    const parts = this.#parts;
    const select = (name: "texts" | "pageNames") =>
      parts.map(({ stored, positions }) => ({ stored: stored[name], positions }));
    const words = parts.map(({ stored }) => stored.words);
    this.texts = new TermIndex(select("texts"), words);
    this.pageNames = new TermIndex(select("pageNames"));
    this.prompts = new TermIndex(
      parts.map((part) => ({ stored: part.stored.prompts, positions: this.#placePrompts(part) })),
    );
    this.compounds = new Compounds(parts.map(({ stored, positions }) => ({ stored: stored.compounds, positions })));
    for (const entry of this.filterEntries(({ errors }) => errors !== undefined))
      for (const error of entry.errors!) this.errors.add(entry, error);
  }

  #place(group: readonly IndexPart[]): void {
    const parts = group.map((part): PlacedPart => ({
      ...part,
      noteIndexes: parseNumbers(part.stored.noteIndexes),
      positions: [],
    }));
    this.#parts.push(...parts);
    const pages = parts.flatMap((part) => part.stored.pages.map((page) => ({ part, page, order: page[2] })));
    for (const { part, page } of pages.toSorted((a, b) => a.order - b.order)) {
      const placed = { part, page, start: this.size, startInPart: part.positions.length };
      for (let count = page[3]; count > 0; count -= 1) part.positions.push(this.#pages.push(placed) - 1);
    }
  }

  /** Returns the positions of a part's prompts. */
  #placePrompts({ stored, positions }: PlacedPart): readonly number[] {
    const placed: number[] = [];
    parseNumbers(stored.promptCounts).forEach((total, index) => {
      for (let count = total; count > 0; count -= 1) placed.push(this.promptOwners.push(positions[index]!) - 1);
    });
    return placed;
  }

  /** The number of entries. */
  get size(): number {
    return this.#pages.length;
  }

  /** Returns the same object each time for a position. */
  getEntry(position: number): SearchEntry {
    const known = this.#entries.get(position);
    if (known !== undefined) return known;
    const { part, page, start, startInPart } = this.#pages[position]!;
    const index = startInPart + position - start;
    const entry = new IndexedEntry(part, index, page, part.stored.notes[part.noteIndexes[index]!]!);
    this.#entries.set(position, entry);
    return entry;
  }

  /** Returns the positions of the entries that write a stop word as an acronym, in order. */
  findAcronym(stopWord: string): readonly number[] {
    return this.#parts
      .flatMap(({ stored, positions }) =>
        parseNumbers(findRow(stored.acronyms, stopWord) ?? "").map((index) => positions[index]!),
      )
      .toSorted((a, b) => a - b);
  }

  /** Returns the entries whose notes pass a test, in order. */
  filterEntries(test: (notes: EntryNotes) => boolean): readonly SearchEntry[] {
    const found = this.#parts.flatMap(({ stored, noteIndexes, positions }) => {
      const passes = stored.notes.map(test);
      return passes.includes(true) ? positions.filter((_, index) => passes[noteIndexes[index]!]) : [];
    });
    return found.toSorted((a, b) => a - b).map((position) => this.getEntry(position));
  }
}
