/** Checks the front matter keys that Fieldbook doesn't use, in case they have text for its readers. */
import type { PageSource } from "./page-source.ts";

/** Text for menus and search engines, which isn't on the page in other tools either. */
const metadataKey =
  /title|label|name|author|keyword|tag|categor|description|excerpt|image|meta|seo|parent|menu|class|date/i;

const minSentenceWords = 4;

/** @param key The path of a value, such as "search.exclude". */
export function checkForeignKey(key: string, value: string, line: number, source: PageSource): void {
  if (!metadataKey.test(key) && value.split(/\s+/).length >= minSentenceWords) {
    source.warnGrouped(
      line,
      `The text in "${key}" isn't on the page.`,
      "Move it out of the front matter, or remove it.",
    );
  }
}
