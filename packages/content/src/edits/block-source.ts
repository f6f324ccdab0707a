/** Finds the file and lines that each block came from. */
import { isHandbookText } from "../chapter.ts";
import type { Block, Chapter } from "../chapter.ts";

/** The first line of a block, and the first line of the next one in its file, if there is one. Both are 1-based. */
export interface LineRange {
  readonly line: number;
  readonly nextLine?: number | undefined;
}

/** A brief, decision, or `:::lens` box. An edition can only replace one whole. */
interface EnclosingBox extends LineRange {
  readonly id: string;
  readonly hash: string;
  readonly text: string;
}

export interface BlockSource extends LineRange {
  /** The directory name of the edition that wrote the block. Absent for the handbook's text. */
  readonly edition?: string | undefined;
  /** Relative to the edition's or the handbook's directory. */
  readonly file: string;
  /** For a passage in `edition.yaml`, its index in `blocks`. */
  readonly entry?: number | undefined;
  readonly box?: EnclosingBox | undefined;
  /** For code that a `::recipe` includes from another file, the text after its opening fence. */
  readonly recipeInfo?: string | undefined;
  /** Set by a site build if any page links to the block. */
  readonly isLinked?: true | undefined;
}

type Origin = Pick<BlockSource, "edition" | "file" | "entry">;

function findOrigin(block: Block, chapter: Chapter): Origin {
  const { override, file } = block;
  const [dir, ...rest] = (override?.location.path ?? file ?? chapter.path).split("/");
  return {
    edition: isHandbookText(block, chapter) ? undefined : dir,
    file: rest.join("/"),
    entry: override?.entry?.[1],
  };
}

/** The build generates some blocks, such as a title for an edition's passage whose answer has been removed. */
function isInSourceFile(block: Block): boolean {
  if (block.kind === "claim") return false;
  if (block.kind === "lens") return true;
  if (block.kind === "heading") return block.content.some(({ position }) => position !== undefined);
  return block.content.position !== undefined;
}

const findRange = ({ line }: Block, firstLines: readonly number[]): LineRange => ({
  line,
  nextLine: firstLines.find((other) => other > line),
});

const listFirstLines = (blocks: readonly Block[]): readonly number[] =>
  blocks.map(({ line }) => line).toSorted((a, b) => a - b);

function findRecipeInfo(block: Block): string | undefined {
  if (block.kind !== "code" || block.content.type !== "code" || block.content.data?.recipe !== "file") return undefined;
  return `${block.content.lang} ${block.content.meta}`;
}

/** Returns the source of each block that a suggestion can change, by block ID. */
export function listBlockSources(chapter: Chapter): ReadonlyMap<string, BlockSource> {
  const sources = new Map<string, BlockSource>();
  const byOrigin = Map.groupBy(chapter.blocks, (block) => JSON.stringify(findOrigin(block, chapter)));
  for (const blocks of byOrigin.values()) {
    const firstLines = listFirstLines(blocks);
    for (const block of blocks.filter(isInSourceFile)) {
      const origin = findOrigin(block, chapter);
      const range = findRange(block, firstLines);
      if (block.kind !== "lens") {
        sources.set(block.id, { ...origin, ...range, recipeInfo: findRecipeInfo(block) });
        continue;
      }
      const box = { id: block.id, hash: block.hash, text: block.text, ...range };
      const innerLines = listFirstLines([...blocks, ...block.blocks]);
      for (const inner of block.blocks) sources.set(inner.id, { ...origin, ...findRange(inner, innerLines), box });
    }
  }
  return sources;
}
