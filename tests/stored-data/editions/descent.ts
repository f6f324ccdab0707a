/**
 * Decides which of today's blocks descend from a released one, using only the recorded text. It must not read
 * `formerly`, `moved`, `merged`, or the book's `released-*` files, because it checks the lookup that does.
 */
import type { ReleasedBook } from "./record.ts";

type Chapters = ReleasedBook["chapters"];
type RecordedBlock = Chapters[number]["blocks"][number];

/** A block in one version of the book. */
export interface PlacedBlock extends RecordedBlock {
  readonly chapter: string;
  /** For a heading, the blocks below it, up to the next heading. */
  readonly body: readonly RecordedBlock[];
}

export function placeBlocks(chapter: string, blocks: readonly RecordedBlock[]): readonly PlacedBlock[] {
  return blocks.map(({ id, kind, hash, text }, index) => {
    const rest = kind === "heading" ? blocks.slice(index + 1).filter((block) => block.kind !== "lens") : [];
    const end = rest.findIndex((block) => block.kind === "heading");
    return { chapter, id, kind, hash, text, body: end < 0 ? rest : rest.slice(0, end) };
  });
}

export const toKey = ({ chapter, id }: Pick<PlacedBlock, "chapter" | "id">): string => `${chapter}#${id}`;

const wordSets = new Map<string, ReadonlySet<string>>();

/** Returns the first five letters of each word with at least four, which drops most filler and most endings. */
function listWords(text: string): ReadonlySet<string> {
  const words = wordSets.get(text) ?? new Set(text.toLowerCase().match(/(?<![a-z])[a-z]{4,5}/g));
  wordSets.set(text, words);
  return words;
}

const countSharedWords = (a: string, b: string): number => listWords(a).intersection(listWords(b)).size;

/** Whether two texts share at least 40% of the shorter one's words, as a rewording or a split-off part does. */
function sharesWording(old: string, current: string): boolean {
  const shorter = Math.min(listWords(old).size, listWords(current).size);
  return old === current || countSharedWords(old, current) >= Math.max(1, 0.4 * shorter);
}

const joinBody = ({ body }: PlacedBlock): string => body.map(({ text }) => text).join("\n");

/** Sections on one subject share some words anyway, so one with an unrelated title has to keep 60% of the old ones. */
function continuesSection(old: PlacedBlock, current: PlacedBlock): boolean {
  if (old.text === current.text) return true;
  const oldText = joinBody(old);
  const currentText = joinBody(current);
  if (countSharedWords(old.text, current.text) > 0) return sharesWording(oldText, currentText);
  return countSharedWords(oldText, currentText) >= Math.max(1, 0.6 * listWords(oldText).size);
}

export class Descent {
  /** The keys of each release's blocks. */
  readonly #releases: readonly ReadonlySet<string>[];

  constructor(releases: readonly (readonly PlacedBlock[])[]) {
    this.#releases = releases.map((blocks) => new Set(blocks.map(toKey)));
  }

  /** Whether `current` is `old`, or a rewording of all or part of it. A heading is compared by its section's text. */
  descendsFrom(current: PlacedBlock, old: PlacedBlock): boolean {
    if (toKey(current) === toKey(old)) return true;
    // Two blocks that were released side by side are different blocks, however alike they are.
    if (this.#releases.some((keys) => keys.has(toKey(old)) && keys.has(toKey(current)))) return false;
    if ((old.kind === "heading") !== (current.kind === "heading")) return false;
    if (old.kind === "lens" || old.kind === "claim") return current.kind === old.kind;
    if (old.kind === "heading") return continuesSection(old, current);
    return sharesWording(old.text, current.text);
  }
}
