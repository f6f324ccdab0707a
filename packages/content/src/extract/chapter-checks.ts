import type { Chapter } from "../chapter.ts";
import { getChapterSubject } from "../chapter.ts";

/** A checklist item that specifies its evidence. */
export interface ChapterCheck {
  /** "operate/ducks-in-a-row#backup-was-restored" */
  readonly id: string;
  readonly description: string;
  readonly evidence: string;
  readonly chapter: { readonly id: string; readonly title: string };
}

/** Returns the checklist items that a service can be assessed against. */
export const collectChapterChecks = (chapters: readonly Chapter[]): readonly ChapterCheck[] =>
  chapters.flatMap((chapter) =>
    chapter.blocks.flatMap((block) =>
      (block.kind === "lens" ? block.checks : []).flatMap(({ id, text, evidence }) => {
        if (evidence === undefined) return [];
        return [
          {
            id: `${chapter.id}#${id}`,
            description: text,
            evidence,
            chapter: { id: chapter.id, title: getChapterSubject(chapter) },
          },
        ];
      }),
    ),
  );
