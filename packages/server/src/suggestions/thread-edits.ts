/** The edits that a thread's posts suggest, and accepting one. */
import { extractSuggestionWithTabs, isUnedited } from "@fieldbook/content/discussion";
import type { Post, Thread } from "@fieldbook/content/discussion";
import { createHash } from "node:crypto";
import type { Actor } from "../accounts/actor.ts";
import type { Store } from "../data/store.ts";
import { canAcceptEdit } from "../threads/permissions.ts";
import { readPost, readThread } from "../threads/read-threads.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { findQuote } from "../threads/suggestions.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { findAcceptStatus } from "./accept-status.ts";
import type { ApplicableEdit, Plan } from "./edit-planner.ts";
import { locateThread } from "./quote-location.ts";

/** Identifies a diff, so that Accept can't apply one that the editor hasn't seen. */
export const hashDiff = ({ file, diff }: ApplicableEdit): string =>
  createHash("sha256")
    .update(JSON.stringify([file, diff]))
    .digest("base64url");

export function findSuggestion({ anchor }: Thread, { body }: Post): string | undefined {
  const [quote, suggestion] = [findQuote(anchor), extractSuggestionWithTabs(body)];
  return quote === undefined || suggestion === undefined || isUnedited(quote, suggestion) ? undefined : suggestion;
}

/** Returns `undefined` if the post has no suggestion, or the server doesn't have the page's source. */
export async function planPost(
  store: Store,
  { resolver, planner }: Subjects,
  thread: Thread,
  post: Post,
): Promise<Plan | undefined> {
  const suggestion = findSuggestion(thread, post);
  if (suggestion === undefined || resolver === undefined) return undefined;
  return planner?.plan(await locateThread(store, resolver.text, thread), suggestion);
}

interface Acceptance {
  readonly threadId: string;
  readonly postId: string;
  /** The hash of the diff that the editor saw. */
  readonly diffHash: string;
}

/**
 * Queues a suggestion to be pushed.
 *
 * @throws ThreadError if the actor can't accept it, or its diff has changed.
 */
export async function acceptEdit(
  store: Store,
  subjects: Subjects,
  actor: Actor,
  { threadId, postId, diffHash }: Acceptance,
): Promise<void> {
  const { acceptQueue } = subjects;
  if (!canAcceptEdit(actor))
    throw new ThreadError("not-allowed", "Only an editor or owner who's signed in can accept an edit. A token can't.");
  if (acceptQueue === undefined)
    throw new ThreadError("not-found", "This server doesn't accept edits, because FIELDBOOK_ACCEPT_BRANCH isn't set.");
  const [thread, post] = [await readThread(store.db, threadId), await readPost(store.db, postId)];
  if (post.threadId !== threadId) throw new ThreadError("not-found", "Post not found.");
  if (thread.state !== "open") throw new ThreadError("changed", "The thread has been resolved. Reopen it first.");
  const plan = await planPost(store, subjects, thread, post);
  if (plan !== undefined && "problem" in plan) throw new ThreadError("changed", plan.problem);
  if (plan === undefined || hashDiff(plan) !== diffHash)
    throw new ThreadError("changed", "The suggestion or its page has changed since you saw the diff. Check it again.");
  // This is a second click, or a form that was open while someone else accepted it.
  if ((await findAcceptStatus(store, subjects, { thread, post, plan })) !== undefined) return;
  acceptQueue.add({ edit: plan.edit, file: plan.file, expected: plan.expected, threadId, postId }, actor);
}
