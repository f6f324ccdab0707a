import type { Book, Chapter } from "@fieldbook/content";
import type { Claim } from "@fieldbook/lab";
import type { ChapterProblem } from "./doctor-finding.ts";
import { listClaimFiles, readBookFile } from "./doctor-placeholders.ts";

/** Finds claims that readers never see because no chapter displays them. */
export function findUnusedClaims(
  { parts }: Book,
  chapters: readonly Chapter[],
  claims: readonly Claim[],
): ChapterProblem[] {
  const displayed = new Set(parts.flatMap((part) => part.chapters).flatMap((chapter) => chapter.claims));
  const unused = claims.filter(({ id }) => !displayed.has(id));
  if (unused.length === 0) return [];
  return chapters.flatMap((chapter) =>
    listClaimFiles(chapter).flatMap((file) => {
      const lines = readBookFile(file).split("\n");
      return unused.flatMap(({ id }): ChapterProblem[] => {
        const line = lines.indexOf(`  id: "${id}",`) + 1;
        if (line === 0) return [];
        return [
          {
            criterion: "text",
            location: { path: `book/${file}`, line },
            problem: `No chapter shows the claim "${id}".`,
            hint: `Show it in ${chapter.path} with ::claim{id="${id}"}, or remove it.`,
            chapter: chapter.id,
            ring: chapter.ring,
            fails: false,
          },
        ];
      });
    }),
  );
}
