import type { Code } from "mdast";
import { createHash } from "node:crypto";
import type { Chapter } from "../chapter.ts";
import { parseFenceAttributes } from "../parse/fence-attributes.ts";
import { listRunbooks } from "./runbooks.ts";

/** A code block's metadata, from the text after the language on its opening fence. */
export interface CodeMeta {
  /** The file name that readers should save it as. */
  readonly file?: string;
  /** The file in the part's `tests` directory, or the block, that tests it. */
  readonly test?: string;
  /** The reason it has no automated test. */
  readonly untested?: string;
  /** Set if the block is only an illustration. */
  readonly illustration?: true;
}

/** Parses fence metadata such as `file=queue-alerts.yaml test=queues.alerts.yaml`, ignoring unknown words. */
export function parseCodeMeta(code: Pick<Code, "meta">): CodeMeta {
  const attributes = parseFenceAttributes(code);
  const [file, test, untested] = ["file", "test", "untested"].map((name) => attributes.get(name));
  return {
    file,
    test,
    untested,
    illustration: attributes.has("illustration") || undefined,
  };
}

/** A code block in a chapter. */
export interface CodeBlock extends CodeMeta {
  /** The text that readers copy. */
  readonly text: string;
  readonly language: string;
  /** The path for error messages, if the block isn't in the chapter's own file. */
  readonly path: string | undefined;
  readonly line: number;
}

/** Returns a chapter's code blocks in order, excluding diagrams. */
export const extractCodeBlocks = ({ blocks }: Pick<Chapter, "blocks">): readonly CodeBlock[] =>
  blocks.flatMap((block) => {
    if (block.kind !== "code" || block.content.type !== "code" || block.content.data?.sequence !== undefined) return [];
    const { value, lang } = block.content;
    return [
      { ...parseCodeMeta(block.content), text: `${value}\n`, language: lang ?? "", path: block.file, line: block.line },
    ];
  });

/** The blocks that one test covers, by file name. */
export type SnippetFiles = Readonly<Record<string, string>>;

/** Groups a chapter's blocks by test name, omitting untested blocks. A runbook's text is `HEADING-ID.runbook`. */
export function collectSnippetFiles(chapter: Pick<Chapter, "blocks">): ReadonlyMap<string, SnippetFiles> {
  const tests = new Map<string, Record<string, string>>();
  for (const { file, test, text } of extractCodeBlocks(chapter)) {
    if (file === undefined || test === undefined) continue;
    tests.set(test, { ...tests.get(test), [file]: text });
  }
  for (const { id, test, blocks } of listRunbooks(chapter)) {
    if (test === undefined) continue;
    tests.set(test, { ...tests.get(test), [`${id}.runbook`]: blocks.map(({ text }) => `${text}\n`).join("") });
  }
  return tests;
}

/** Returns a digest of the blocks and their test. */
export const computeSnippetsDigest = (files: SnippetFiles, test: string): string =>
  createHash("sha256")
    .update(JSON.stringify([Object.entries(files).toSorted(([a], [b]) => (a < b ? -1 : 1)), test]))
    .digest("hex")
    .slice(0, 16);
