/** Facts about earlier releases that a pin doesn't record. `tests/stored-data/editions/record.ts` writes the `released-*` files. */
import type { Vocabulary } from "../parse/inline.ts";

type ByChapter<Value> = Readonly<Partial<Record<string, Value>>>;
type BookFiles = Pick<Vocabulary, "readFile">;

interface ReleasedAnswers {
  /** The space-separated releases that had each section of "In production", oldest first, by heading ID. */
  readonly releases?: ByChapter<Readonly<Record<string, string>>>;
  /** The last title of each of those sections, by heading ID. */
  readonly titles?: ByChapter<Readonly<Record<string, string>>>;
  /** The text of every "Basis" paragraph, one per line. */
  readonly bases?: ByChapter<string>;
  /** Every tool that a stored result has named, such as "PostgreSQL 15.18". */
  readonly tools?: readonly string[];
}

/** Stands for the heading of a chapter's introduction. */
export const introductionId = "_top";

const readJson = (file: string, { readFile }: BookFiles): unknown => JSON.parse(readFile?.(file)?.text ?? "{}");

export const readReleasedAnswers = (book: BookFiles): Required<ReleasedAnswers> => ({
  releases: {},
  titles: {},
  bases: {},
  tools: [],
  ...(readJson("released-answers.json", book) as ReleasedAnswers),
});

/** Returns the ID of the heading that a block was last released under. */
export function findReleasedHeading(page: string, blockId: string, book: BookFiles): string | undefined {
  const sections = readJson("released-sections.json", book) as ByChapter<Readonly<Record<string, string>>>;
  return Object.entries(sections[page] ?? {}).find(([, ids]) => ids.split(" ").includes(blockId))?.[0];
}

/** Returns the hashes of the paragraphs that reword all or part of a pinned one. Contributors keep this list. */
export function listRewordedSplits(pin: string | undefined, book: BookFiles): readonly string[] {
  const splits = readJson("split-paragraphs.json", book) as Readonly<Partial<Record<string, readonly string[]>>>;
  return splits[pin ?? ""] ?? [];
}
