import { lookup } from "mime-types";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Chapter } from "../chapter.ts";
import { parseRetiredRecipes, retiredListName } from "../parse/retired-recipes.ts";
import type { RetiredRecipe } from "../parse/retired-recipes.ts";
import { parseCodeMeta } from "./snippets.ts";
import type { CodeMeta } from "./snippets.ts";

/** A file that a chapter offers as a download. */
export interface Recipe extends CodeMeta {
  readonly file: string;
  /** The root-relative URL of the download. */
  readonly url: string;
  readonly description: string;
  readonly text: string;
  /** The ID of the block that shows the file. */
  readonly block: string;
}

/** A browser would run the scripts in an HTML, SVG, or XML file on the site's origin, so it's published as plain text. */
const toPublishedName = (file: string): string => (/html|xml|xsl/.test(lookup(file) || "") ? `${file}.txt` : file);

/** Returns a chapter's recipes in order. */
export const listRecipes = ({ id, blocks }: Pick<Chapter, "id" | "blocks">): readonly Recipe[] =>
  blocks.flatMap((block, index) => {
    if (block.kind !== "code" || block.content.type !== "code" || block.content.data?.recipe !== "file") return [];
    const { file = "", ...meta } = parseCodeMeta(block.content);
    const previous = blocks[index - 1];
    const isDescribed = previous?.kind === "paragraph" && previous.content.data?.recipe === "description";
    const [url, text] = [`/recipes/${id}/${toPublishedName(file)}`, `${block.content.value}\n`];
    return [{ ...meta, file, url, description: isDescribed ? previous.text : "", text, block: block.id }];
  });

/** Returns the recipes that the book no longer ships. */
export const listRetiredRecipes = (bookDir: string): readonly RetiredRecipe[] =>
  readdirSync(bookDir, { recursive: true, encoding: "utf8" })
    .filter((path) => /^[^/]+\/recipes\/[^/]+\/(.+)/.exec(path)?.[1] === retiredListName)
    .toSorted()
    .flatMap((list) => {
      const path = join(bookDir, list);
      return parseRetiredRecipes(readFileSync(path, "utf8"), path, dirname(list).replace("/recipes/", "/"));
    });
