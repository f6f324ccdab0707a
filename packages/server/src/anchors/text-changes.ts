import type { AnchorChapter } from "@fieldbook/content/anchors";

export type Chapters = readonly AnchorChapter[];

type Block = AnchorChapter["blocks"][number];

const isSameBlock = (a: Block, b: Block | undefined): boolean =>
  a.id === b?.id &&
  a.text === b.text &&
  a.hash === b.hash &&
  a.section === b.section &&
  a.answers?.join() === b.answers?.join() &&
  a.formerly?.join() === b.formerly?.join();

const countCopies = (blocks: readonly Block[], { text }: Block): number =>
  blocks.filter((block) => block.text === text).length;

/** The pages and blocks that differ between two revisions. */
export class TextChanges {
  readonly #before: ReadonlyMap<string, readonly Block[]>;
  readonly #after: ReadonlyMap<string, readonly Block[]>;
  readonly #samePages: ReadonlySet<string>;

  constructor(before: Chapters, after: Chapters) {
    this.#before = new Map(before.map(({ id, blocks }) => [id, blocks]));
    this.#after = new Map(after.map(({ id, blocks }) => [id, blocks]));
    const same = after.filter(({ id, blocks }) => {
      const old = this.#before.get(id);
      if (old === blocks) return true;
      return old?.length === blocks.length && blocks.every((block, index) => isSameBlock(block, old[index]));
    });
    this.#samePages = new Set(same.map(({ id }) => id));
  }

  isPageUnchanged(page: string): boolean {
    return this.#samePages.has(page);
  }

  /** Lists the pages that were edited or removed. */
  listChangedPages(): readonly string[] {
    return [...this.#before.keys()].filter((page) => !this.isPageUnchanged(page));
  }

  /** Identical blocks are numbered in order, so on a page that has changed, a copy's ID may now be another copy's. */
  isBlockUnchanged(page: string, blockId: string): boolean {
    if (this.isPageUnchanged(page)) return true;
    const [before = [], after = []] = [this.#before.get(page), this.#after.get(page)];
    const block = before.find(({ id }) => id === blockId);
    if (block === undefined || !after.some((other) => isSameBlock(block, other))) return false;
    return countCopies(before, block) === 1 && countCopies(after, block) === 1;
  }

  /** Lists the pages that have changed, with only their new and edited blocks. */
  listNewText(): Chapters {
    return [...this.#after]
      .filter(([id]) => !this.isPageUnchanged(id))
      .map(([id, blocks]) => {
        const old = new Map(this.#before.get(id)?.map((block) => [block.id, block]));
        return { id, blocks: blocks.filter((block) => !isSameBlock(block, old.get(block.id))) };
      });
  }
}
