import { findLines, suggestNames, textSchema } from "@fieldbook/input";
import { existsSync, readFileSync } from "node:fs";
import { basename, join, posix } from "node:path";
import * as v from "valibot";
import type { Chapter } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import { findCurrentId } from "../parse/former-ids.ts";
import { reuse } from "../reuse.ts";
import { readYaml } from "../yaml-data.ts";

/** The questions that sections answer, in a reader's words, by section ID, such as "robust/caching#invalidation". */
export type SectionQuestions = ReadonlyMap<string, readonly string[]>;

const fileName = "questions.yaml";

const questionSchema = v.pipe(textSchema, v.regex(/^[^\r\n<>]*$/, 'expected one line without "<" or ">"'));
const fileSchema = v.record(
  v.string(),
  v.record(v.string(), v.array(questionSchema, "expected a list of questions"), "expected heading IDs"),
  "expected chapter IDs",
);

/** Returns the ID of the section that a current or former ID leads to. A former heading may have become a claim. */
function findSectionId(chapter: Chapter, key: string): string | undefined {
  const id = findCurrentId(chapter, key);
  if (id === undefined) return undefined;
  const preceding = chapter.blocks.slice(0, chapter.blocks.findIndex((block) => block.id === id) + 1);
  const heading = preceding.findLast(({ kind }) => kind === "heading");
  return heading === undefined ? chapter.id : `${chapter.id}#${heading.id}`;
}

/**
 * Loads `questions.yaml` from the book's directory. A missing file has no questions.
 *
 * @param isEdition Whether the chapters are an edition's, which may hide or replace the sections that the file names.
 * @throws ContentError if the handbook itself has no such chapter or heading
 */
export function readSectionQuestions(dir: string, chapters: readonly Chapter[], isEdition: boolean): SectionQuestions {
  const questions = new Map<string, readonly string[]>();
  if (!existsSync(join(dir, fileName))) return questions;
  const text = readFileSync(join(dir, fileName), "utf8");
  const path = posix.join(basename(dir), fileName);
  const locate = (...keys: string[]) => ({ path, line: findLines(text).of(keys) });
  const byId = new Map(chapters.map((chapter) => [chapter.id, chapter]));
  const file = reuse("book", ["questions", text], () => readYaml(text, fileSchema, { path, firstLine: 1 }));
  for (const [chapterId, sections] of Object.entries(file)) {
    const chapter = byId.get(chapterId);
    if (chapter === undefined) {
      if (isEdition) continue;
      throw new ContentError(
        locate(chapterId),
        `Unknown chapter "${chapterId}".`,
        suggestNames(chapterId, byId.keys()),
      );
    }
    for (const [key, list] of Object.entries(sections)) {
      const id = findSectionId(chapter, key);
      if (id !== undefined) questions.set(id, [...(questions.get(id) ?? []), ...list]);
      else if (!isEdition) {
        throw new ContentError(
          locate(chapterId, key),
          `${chapter.path} has no heading "${key}".`,
          `Use a current heading ID, or list "${key}" under "formerly" in the chapter's front matter.`,
        );
      }
    }
  }
  return questions;
}
