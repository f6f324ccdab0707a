/** Resolves the threads whose newest suggestion is now in the published text. */
import { quoteOf, readAnchor } from "@fieldbook/content/anchors";
import { extractSuggestion, isUnedited } from "@fieldbook/content/discussion";
import { suggestionsAuthor } from "../accounts/actor.ts";
import type { PublishedText } from "../anchors/published-text.ts";
import { readLocation } from "../anchors/read-locations.ts";
import type { Store } from "../data/store.ts";
import { readThread } from "../threads/read-threads.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { updateThread } from "../threads/update-thread.ts";
import { isPublished } from "./is-published.ts";

/** Lists the posts that may have a suggestion, oldest first. If a thread was reopened, only newer posts count. */
const listCandidates = ({ db }: Store) =>
  db
    .selectFrom("post")
    .innerJoin("thread", "thread.id", "post.thread_id")
    .select(["post.thread_id as threadId", "post.body"])
    .where("thread.state", "=", "open")
    // Only an editor can resolve these kinds.
    .where("thread.kind", "not in", ["decision", "counterexample"])
    .where("thread.anchor", "is not", null)
    .where("post.body", "like", "%```suggestion%")
    // The thread is open, so any later state change means that it was reopened.
    .where(({ not, exists, selectFrom }) =>
      not(
        exists(
          selectFrom("thread_event")
            .select("thread_event.id")
            .whereRef("thread_event.thread_id", "=", "thread.id")
            .whereRef("thread_event.at", ">=", "post.created_at"),
        ),
      ),
    )
    .orderBy("post.id")
    .execute();

async function closeIfPublished(store: Store, text: PublishedText, threadId: string, bodies: readonly string[]) {
  const thread = await readThread(store.db, threadId);
  const quote = quoteOf(readAnchor(thread.anchor));
  const location = await readLocation(store, text, thread, undefined);
  const chapter = text.chapters.find(({ id }) => id === location.chapter);
  if (quote === undefined || chapter === undefined || location.claim !== null) return;
  const { prefix, exact: before, suffix } = quote;
  // Publishing an earlier suggestion doesn't settle the newest one.
  const after = bodies.flatMap((body) => extractSuggestion(body) ?? []).at(-1);
  if (after === undefined || isUnedited(before, after)) return;
  if (!isPublished(chapter, { prefix, before, after, suffix }, location)) return;
  const update = { state: "resolved", reason: "The page now has the suggested change." } as const;
  await updateThread(store, suggestionsAuthor, threadId, thread.version, update);
}

/** @throws If a thread changed at the same time, so that the caller tries again. */
export async function closePublishedSuggestions(store: Store, text: PublishedText): Promise<void> {
  for (const [threadId, posts] of Map.groupBy(await listCandidates(store), (post) => post.threadId)) {
    const bodies = posts.map(({ body }) => body);
    await closeIfPublished(store, text, threadId, bodies).catch((error: unknown) => {
      const wasDeleted = error instanceof ThreadError && error.problem === "not-found";
      if (!wasDeleted) throw error;
    });
  }
}
