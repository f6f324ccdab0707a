/** An answer is a file in `answers/`. Its blocks belong to the chapter that includes it with `::answer{id="…"}`. */
import { textSchema } from "@fieldbook/input";
import { posix } from "node:path";
import * as v from "valibot";
import { answerTopics } from "../answers/topics.ts";
import { readYaml } from "../yaml-data.ts";
import { movedTargetSchema, splitYaml } from "./front-matter.ts";

const titleSchema = v.pipe(textSchema, v.regex(/^[^\n]+$/u, "expected a title on one line"));

const frontMatterSchema = v.strictObject({
  title: titleSchema,
  formerTitle: v.optional(titleSchema),
  topic: v.optional(v.picklist(answerTopics.map(({ id }) => id))),
  errors: v.optional(v.array(textSchema), []),
  merged: v.optional(v.array(movedTargetSchema)),
});

export interface AnswerFile extends v.InferOutput<typeof frontMatterSchema> {
  /** The answer as a chapter's section. A heading replaces the front matter, and the other lines keep their numbers. */
  readonly section: string;
}

/** Returns an answer's path in the book's directory. */
export const getAnswerFile = (id: string): string => `answers/${id}.md`;

/** @throws ContentError */
export function parseAnswerFile(text: string, path: string): AnswerFile {
  const { yaml, body } = splitYaml(text, path, "answer");
  const frontMatter = readYaml(yaml.join("\n"), frontMatterSchema, { path, firstLine: 2 });
  return { ...frontMatter, section: `### ${frontMatter.title}${body}` };
}

const includeLines = /^ *::answer\{ *(?:id=|#)["']?([a-z0-9-]+)["']? *\} *$/gmu;

/** Returns the files that a chapter's Markdown includes, as paths in the book's directory. */
export const listAnswerFiles = (markdown: string): readonly string[] =>
  [...markdown.matchAll(includeLines)].map((match) => getAnswerFile(match[1]!));

/**
 * Returns a chapter's Markdown as if its answers were written in it, so that pins and version history cover them.
 *
 * @param read Reads a file in the book's directory. The `::answer` line stays if the file is missing.
 * @throws ContentError if an answer's front matter is invalid
 */
export const inlineAnswers = (
  chapterId: string,
  markdown: string,
  read: (file: string) => string | undefined,
): string =>
  markdown.replaceAll(includeLines, (line, id: string) => {
    const text = read(getAnswerFile(id));
    if (text === undefined) return line;
    return parseAnswerFile(text, getAnswerFile(id))
      .section.replace(/\n+/u, "\n\n")
      .replaceAll(`](../${chapterId}.md#`, "](#")
      .replaceAll(`](../${posix.dirname(chapterId)}/`, "](")
      .trimEnd();
  });
