import { bookDir } from "@fieldbook/book/dir";
import { chapterUrl, getChapterSubject, listRecipes, listRetiredRecipes, typeset } from "@fieldbook/content";
import { uiText } from "../../shared/i18n/ui-text.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { collectTestResults } from "../sections/code-note.ts";
import { createLookupPage, renderLookupTable } from "./lookup-pages.ts";
import type { Page } from "./page.ts";

/** Returns every recipe's contents, by root-relative path. A retired recipe's path has its notice. */
export const collectRecipeFiles = ({ parts }: Pick<SiteBook, "parts">): Readonly<Record<string, string>> =>
  Object.fromEntries([
    ...listRetiredRecipes(bookDir).map(({ chapter, file, notice }) => [`recipes/${chapter}/${file}`, notice] as const),
    ...parts
      .flatMap((part) => part.chapters.flatMap(listRecipes))
      .map(({ url, text }) => [url.slice(1), text] as const),
  ]);

/** Lists every recipe with its download link and test status. */
export function buildRecipesPage({ parts }: Pick<SiteBook, "parts">): Page {
  const rows = parts
    .flatMap((part) => part.chapters)
    .flatMap((chapter) => {
      const results = collectTestResults(chapter);
      return listRecipes(chapter).map(({ url, file, description, block, test = "", untested }) => {
        const result = results.get(test);
        const status =
          result === undefined
            ? uiText.notTested(untested ?? "no current result")
            : uiText.testedWith(result.with.join(", "));
        return [
          `<a href="${url}" download>${escapeHtml(file)}</a>`,
          escapeHtml(typeset(description)),
          escapeHtml(status),
          `<a href="${chapterUrl(chapter.id, block)}">${escapeHtml(getChapterSubject(chapter))}</a>`,
        ];
      });
    });
  const html = `<p>Scripts, configs, and alert rules to download and adapt. Each one's chapter explains when to use it and shows what its test covered.</p>
${renderLookupTable(["File", "What it does", "Test", "Chapter"], rows, { filterLabel: "A tool or task: Kafka, outbox, restore…" })}`;
  return createLookupPage("recipes", "Recipes", "The handbook's scripts, configs, and alert rules as files.", html);
}
