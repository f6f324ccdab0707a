import { isAtLeast } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import { ThreadError } from "./thread-error.ts";

/** Asserts that there's a user. The actor is undefined only on public routes. */
export function requireActor(actor: Actor | undefined): Actor {
  if (actor === undefined) throw new ThreadError("not-allowed", "Sign in first.");
  return actor;
}

/** Contributors can reply and start any kind of thread. */
export const canPost = (actor: Actor): boolean => isAtLeast(actor, "contributor");

/** Only the author can edit a post, regardless of role. */
export const canEditPost = (
  actor: Actor,
  post: { readonly authorId: string; readonly deletedAt: number | null },
): boolean => post.deletedAt === null && post.authorId === actor.id && canPost(actor);

/** The author or an editor can delete a post. Either way, a tombstone remains. */
export const canDeletePost = (
  actor: Actor,
  post: { readonly authorId: string; readonly deletedAt: number | null },
): boolean => post.deletedAt === null && ((post.authorId === actor.id && canPost(actor)) || isAtLeast(actor, "editor"));

/** Readers act on decisions, and disputes affect claims, so only editors can resolve these. */
const editorOnlyKinds: ReadonlySet<string> = new Set(["decision", "counterexample"]);

/** Deleting a thread removes other people's posts, so its author can only delete their own. */
export const canDeleteThread = (actor: Actor): boolean => isAtLeast(actor, "editor");

/** Accepting an edit changes what everyone reads and runs, so a token can't, whatever its scope. */
export const canAcceptEdit = (actor: Actor): boolean => isAtLeast(actor, "editor") && actor.scope === undefined;

/** The author or an editor can resolve or reopen a thread. */
export const canResolve = (actor: Actor, thread: { readonly authorId: string; readonly kind: string }): boolean =>
  isAtLeast(actor, "editor") || (thread.authorId === actor.id && !editorOnlyKinds.has(thread.kind) && canPost(actor));

/** The author and editors can change the title, kind, and lens. */
export const canEditThread = (actor: Actor, thread: { readonly authorId: string }): boolean =>
  isAtLeast(actor, "editor") || (thread.authorId === actor.id && canPost(actor));

/** Edit history is visible to the author and editors. */
export const canSeeHistory = (actor: Actor, post: { readonly authorId: string }): boolean =>
  post.authorId === actor.id || isAtLeast(actor, "editor");

export const createHistoryDeniedError = (): ThreadError =>
  new ThreadError("not-allowed", "Only the author and editors can see earlier versions of a post.");
