/** Resolves the threads whose newest suggestion is now in the published text, unless someone has replied to it. */
import { quoteOf, readAnchor } from "@fieldbook/content/anchors";
import { extractSuggestion, isUnedited } from "@fieldbook/content/discussion";
import type { Post, Thread } from "@fieldbook/content/discussion";
import { suggestionsAuthor } from "../accounts/actor.ts";
import type { PublishedText } from "../anchors/published-text.ts";
import { readLocation } from "../anchors/read-locations.ts";
import type { Store } from "../data/store.ts";
import { readPosts, readThread, readWholeAnchor } from "../threads/read-threads.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { updateThread } from "../threads/update-thread.ts";
import { isAcceptResult } from "./accept-result.ts";
import { isPublished } from "./is-published.ts";

/** Only an editor can resolve these kinds. */
const editorOnlyKinds = ["decision", "counterexample"] as const;

export const canCloseItself = ({ kind }: Thread): boolean => editorOnlyKinds.every((other) => other !== kind);

/** Lists the posts that may have a suggestion. If a thread was reopened, only newer posts count. */
const listCandidates = ({ db }: Store) =>
  db
    .selectFrom("post")
    .innerJoin("thread", "thread.id", "post.thread_id")
    .select(["post.thread_id as threadId", "post.id"])
    .where("thread.state", "=", "open")
    .where("thread.kind", "not in", editorOnlyKinds)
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
    .execute();

/** Returns the last post that a person wrote and hasn't deleted. */
async function findLastComment(store: Store, threadId: string): Promise<Post | undefined> {
  for (const post of (await readPosts(store.db, threadId)).toReversed())
    if (post.deletedAt === null && !(await isAcceptResult(store, post))) return post;
  return undefined;
}

/** Whether the published page has this text in place of the thread's quote. */
export async function isOnPage(
  store: Store,
  text: PublishedText,
  thread: Thread,
  after: string | undefined,
): Promise<boolean> {
  const quote = quoteOf(readAnchor(await readWholeAnchor(store.db, thread.id)));
  if (quote === undefined || after === undefined || isUnedited(quote.exact, after)) return false;
  const location = await readLocation(store, text, thread, undefined);
  const chapter = text.chapters.find(({ id }) => id === location.chapter);
  if (chapter === undefined || location.claim !== null) return false;
  const { prefix, exact: before, suffix } = quote;
  return isPublished(chapter, { prefix, before, after, suffix }, location);
}

async function closeIfPublished(store: Store, text: PublishedText, threadId: string, postIds: readonly string[]) {
  const thread = await readThread(store.db, threadId);
  // Publishing a suggestion doesn't settle a later one, or a reply that may object to it.
  const last = await findLastComment(store, threadId);
  if (last === undefined || !postIds.includes(last.id)) return;
  if (!(await isOnPage(store, text, thread, extractSuggestion(last.body)))) return;
  const update = { state: "resolved", reason: "The page now has the suggested change." } as const;
  await updateThread(store, suggestionsAuthor, threadId, thread.version, update, thread.postCount);
}

/** @throws If a thread changed at the same time, so that the caller tries again. */
export async function closePublishedSuggestions(store: Store, text: PublishedText): Promise<void> {
  for (const [threadId, posts] of Map.groupBy(await listCandidates(store), (post) => post.threadId)) {
    const postIds = posts.map(({ id }) => id);
    await closeIfPublished(store, text, threadId, postIds).catch((error: unknown) => {
      const wasDeleted = error instanceof ThreadError && error.problem === "not-found";
      if (!wasDeleted) throw error;
    });
  }
}
