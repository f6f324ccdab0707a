import { escapeRegExp } from "@fieldbook/kernel/internal";
import type { Nodes } from "mdast";
import { visit } from "unist-util-visit";
import type { Book } from "../assemble/assemble-book.ts";
import type { Block, Chapter } from "../chapter.ts";
import type { SourceLocation } from "../content-error.ts";
import type { Term } from "../assemble/glossary.ts";

/** A glossary term that's used before its first link to the glossary. */
export interface UndefinedTerm {
  readonly chapter: Chapter;
  readonly location: SourceLocation;
  readonly term: Term;
}

/**
 * Returns the nodes to scan. Headings and claims are skipped because they introduce terms that the text then defines.
 */
function listNodes(block: Block): readonly Nodes[] {
  if (block.kind === "lens") return block.blocks.map(({ content }) => content);
  return block.kind === "claim" || block.kind === "heading" ? [] : [block.content];
}

/** Returns a block's text, excluding code and chapter titles. */
function extractProse(nodes: readonly Nodes[]): string {
  const texts: string[] = [];
  for (const node of nodes) {
    visit(node, (inner) => {
      if (inner.type === "chapterLink" || inner.type === "code" || inner.type === "inlineCode") return "skip";
      if (inner.type === "text") texts.push(inner.value);
      return undefined;
    });
  }
  return texts.join(" ");
}

function collectDefinedTerms(nodes: readonly Nodes[]): ReadonlySet<string> {
  const keys = new Set<string>();
  for (const node of nodes) visit(node, "termReference", ({ term }) => void keys.add(term));
  return keys;
}

const buildWordPattern = (term: string): RegExp =>
  new RegExp(`(?<![\\p{L}-])${escapeRegExp(term)}s?(?![\\p{L}-])`, "iu");

/** Finds terms whose first use in the book doesn't link to the glossary, in reading order. */
export function undefinedTerms({ parts, glossary }: Pick<Book, "parts" | "glossary">): readonly UndefinedTerm[] {
  const defined = new Set<string>();
  const patterns = [...glossary.values()].map((term) => ({ term, pattern: buildWordPattern(term.term) }));
  const results: UndefinedTerm[] = [];
  for (const chapter of parts.flatMap((part) => part.chapters)) {
    for (const block of chapter.blocks) {
      const nodes = listNodes(block);
      const definedHere = collectDefinedTerms(nodes);
      const prose = extractProse(nodes);
      for (const { term, pattern } of patterns) {
        if (defined.has(term.key) || definedHere.has(term.key) || !pattern.test(prose)) continue;
        results.push({ chapter, location: { path: block.file ?? chapter.path, line: block.line }, term });
        defined.add(term.key);
      }
      for (const key of definedHere) defined.add(key);
    }
  }
  return results;
}
