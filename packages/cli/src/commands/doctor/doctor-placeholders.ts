import { bookDir } from "@fieldbook/book/dir";
import type { Chapter } from "@fieldbook/content";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readTextFile } from "../../files.ts";
import { findClaimTasks } from "../new/claim-tasks.ts";
import type { ChapterProblem } from "./doctor-finding.ts";
import { listImportedClaimFiles, resolveClaimsFile } from "../new/experiment-code.ts";
import { formerPlaceholders, placeholders } from "../new/new-chapter.ts";

/** Reads a file by its path relative to the book. */
export const readBookFile = (file: string): string => readTextFile(join(bookDir, file));

/** Finds the placeholders that `fieldbook new` left in a chapter's text and claims. */
export function checkPlaceholders(
  chapters: readonly Chapter[],
  fails: (chapter: Chapter) => boolean,
): ChapterProblem[] {
  return chapters.flatMap((chapter) => {
    const file = findChapterFile(chapter);
    if (file === undefined) return [];
    const createFinding = (path: string, line: number, problem: string, hint: string): ChapterProblem => ({
      criterion: "text",
      location: { path, line },
      problem,
      hint,
      chapter: chapter.id,
      ring: chapter.ring,
      fails: fails(chapter),
    });
    const inText = findPlaceholders(readBookFile(file)).map(({ line, text }) =>
      createFinding(
        chapter.path,
        line,
        `This is still placeholder text: "${text}"`,
        "Replace it with your own text or remove it.",
      ),
    );
    const inClaims = listClaimFiles(chapter).flatMap((claims) =>
      findClaimTasks(readBookFile(claims)).map(({ line, text }) =>
        createFinding(
          `book/${claims}`,
          line,
          `This claim isn't finished: "${text}"`,
          "Do what the comment says, then remove it.",
        ),
      ),
    );
    return [...inText, ...inClaims];
  });
}

/** The chapter's text, by path relative to the book. Undefined for an edition's own page. */
function findChapterFile({ path }: Chapter): string | undefined {
  const file = path.replace(/^book\//, "");
  return path.startsWith("book/") && existsSync(join(bookDir, file)) ? file : undefined;
}

/** The files with a chapter's claims: its main claims file and the ones that file imports. */
export function listClaimFiles(chapter: Chapter): readonly string[] {
  const text = findChapterFile(chapter);
  const file = text === undefined ? undefined : resolveClaimsFile(text.replace(/\.md$/, ""), readBookFile);
  return file !== undefined && existsSync(join(bookDir, file))
    ? [file, ...listImportedClaimFiles(file, readBookFile)]
    : [];
}

/** Finds the placeholders in a chapter's text, with 1-based line numbers. */
export const findPlaceholders = (text: string): readonly { readonly line: number; readonly text: string }[] =>
  text.split("\n").flatMap((line, index) => {
    const placeholder = [...placeholders, ...formerPlaceholders].find((instruction) => line.includes(instruction));
    return placeholder === undefined ? [] : [{ line: index + 1, text: placeholder }];
  });
