/** Repairs the titles that lost characters such as `_` and `*` when they were derived from a first post. */
import { extractSuggestion, replaceSuggestion } from "@fieldbook/content/discussion";
import type { Kysely } from "kysely";
import type { Migration } from "../data/migrations.ts";
import type { Tables } from "../data/schema.ts";
import { shorten, toTitle } from "./excerpt.ts";
import { normalizeForSearch } from "./mentions.ts";

function toStrippedExcerpt(body: string): string | null {
  const line = body.split("\n").find((candidate) => /[\p{L}\p{N}]/u.test(candidate)) ?? "";
  return shorten(line.replaceAll(/!?\[([^\]]*)\]\([^)]*\)/g, "$1").replaceAll(/^[\s>#*+-]+|[*_`~|]/g, ""));
}

/** Lists each title that a release up to 0.10.0 could have derived from a post. */
function listFormerTitles(body: string): readonly (string | null)[] {
  const comment = replaceSuggestion(body, "");
  const suggestion = extractSuggestion(body);
  const sources = [body, comment, comment.replaceAll(/^\s*```text\s*$/gm, "")];
  return [...sources, ...(suggestion === undefined ? [] : [`Suggested edit: ${suggestion}`])].map(toStrippedExcerpt);
}

/**
 * Derives those titles again, and leaves the ones that people typed. Deleting or editing a post only clears a title that
 * equals `toTitle` of it, so without this, a deleted post's first words would stay in its title.
 */
export async function restoreTitles(db: Kysely<Tables>): Promise<void> {
  const threads = await db
    .selectFrom("thread")
    .innerJoin("post", "post.thread_id", "thread.id")
    .select(["thread.id", "thread.title", "post.body"])
    .where("thread.title", "is not", null)
    .where("post.id", "=", ({ selectFrom }) =>
      selectFrom("post as sibling")
        .select(({ fn }) => fn.min("sibling.id").as("id"))
        .whereRef("sibling.thread_id", "=", "thread.id"),
    )
    .execute();
  for (const { id, title: stored, body } of threads) {
    const title = toTitle(body);
    if (title === stored || !listFormerTitles(body).includes(stored)) continue;
    await db
      .updateTable("thread")
      .set({ title, search_text: normalizeForSearch(title ?? "") })
      .where("id", "=", id)
      .execute();
  }
}

export const titleMigration: Migration = { name: "1150-thread-titles", up: (db) => restoreTitles(db) };
