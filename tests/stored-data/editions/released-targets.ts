/** Lists everything in the recorded books that an edition's `blocks` entry can name. */
import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { Descent, placeBlocks, toKey } from "./descent.ts";
import type { PlacedBlock } from "./descent.ts";
import type { ReleasedBook } from "./record.ts";
import { readChapters } from "./released-edition.ts";

export interface Target extends PlacedBlock {
  /** The newest release that has it. */
  readonly version: string;
  /** The ID of the heading above it. */
  readonly section: string | undefined;
  /** A heading's Markdown marks, such as "###". */
  readonly marks: string | undefined;
  /** What `edition pin` records: the block, or for a question in "In production," its whole answer. */
  readonly base: { readonly kind: string; readonly text: string };
}

function listTargets(version: string, { id, markdown, blocks }: ReleasedBook["chapters"][number]): readonly Target[] {
  const placed = placeBlocks(id, blocks);
  const headings = placed.filter(({ kind }) => kind === "heading");
  const allMarks = markdown.replaceAll(/^```[^]*?^```/gm, "").match(/^#{2,4}(?= )/gm) ?? [];
  if (allMarks.length !== headings.length) throw new Error(`Can't match the headings of ${id} in ${version}.`);
  const getMarks = (block: PlacedBlock): string | undefined => allMarks[headings.indexOf(block)];
  return placed.map((block, index) => {
    const above = placed.slice(0, index).filter(({ kind }) => kind === "heading");
    const target = { ...block, version, section: above.at(-1)?.id, marks: getMarks(block), base: block };
    const isInProduction = above.findLast((heading) => getMarks(heading) === "##")?.id === "in-production";
    if (!isInProduction || target.marks !== "###" || !block.text.endsWith("?")) return target;
    const rest = placed.slice(index + 1).filter(({ kind }) => kind !== "lens");
    const end = rest.findIndex((next) => next.kind === "heading" && getMarks(next) !== "####");
    const text = [block, ...rest.slice(0, end)].map((part) => part.text).join("\n\n");
    return { ...target, base: { kind: "answer", text } };
  });
}

/** Newest first. */
export const versions = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith(".json.br"))
  .map((name) => basename(name, ".json.br"))
  .toSorted((a, b) => b.localeCompare(a, "en", { numeric: true }));

const releases = versions.map((version) => readChapters(version).flatMap((chapter) => listTargets(version, chapter)));

export const descent = new Descent(releases);

/** Releases that share a block's ID and pinned text would write the same entry, so it's only listed once. */
export const targets: readonly Target[] = [
  ...Map.groupBy(releases.flat(), (target) => `${toKey(target)}\n${target.base.text}`).values(),
].map(([newest]) => newest!);
