import type { Post } from "@fieldbook/content/discussion";
import { accountRoutes } from "../accounts/account-routes.ts";
import type { Team } from "../accounts/team.ts";
import { anchorRoutes } from "../anchors/anchor-routes.ts";
import { operationsRoutes } from "../operations/operations-routes.ts";
import { reviewRoutes } from "../reviews/review-routes.ts";
import { checkSuggestionRoute } from "../suggestions/check-route.ts";
import { submitThread } from "../threads/submit-thread.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { getThreadCache } from "../threads/thread-cache.ts";
import { listNames } from "../threads/people.ts";
import { markRead, readNotifications } from "../threads/notifications.ts";
import { countThreads, listThreads, readPost, readPostVersions, readThread } from "../threads/read-threads.ts";
import type { PostRenderer } from "../threads/render-post.ts";
import { createHistoryDeniedError, canSeeHistory, canResolve, requireActor } from "../threads/permissions.ts";
import { updateThread } from "../threads/update-thread.ts";
import { deletePost, deleteThread } from "../threads/delete-content.ts";
import { editPost, reply, setSubscription } from "../threads/write-threads.ts";
import { VersionedCache } from "../versioned-cache.ts";
import { route, SerializedBody } from "./route.ts";
import type { Route, RouteInput } from "./route.ts";
import * as schemas from "./schemas.ts";

/**
 * Returns every API route. The API can do everything the pages can, except sign in and set passwords.
 *
 * @param team Without a team, the account routes are omitted.
 */
export function createApiRoutes(
  renderer: PostRenderer,
  subjects: Subjects,
  team?: Pick<Team, "accounts" | "mailer" | "warnings">,
  sendsMail = false,
): readonly Route[] {
  const withHtml = (post: Post): Post & { readonly html: string } => ({ ...post, html: renderer.render(post) });
  return [
    ...threadRoutes(renderer, withHtml, subjects),
    ...threadDeletionRoutes,
    ...anchorRoutes(subjects),
    checkSuggestionRoute(subjects),
    ...postRoutes(withHtml),
    ...postHistoryRoutes(withHtml),
    ...subscriptionRoutes(),
    ...peopleRoutes(),
    ...operationsRoutes(subjects, sendsMail, team),
    ...reviewRoutes(subjects),
    ...(team === undefined ? [] : accountRoutes(team)),
  ];
}

type WithHtml = (post: Post) => Post & { readonly html: string };

const threadRoutes = (renderer: PostRenderer, withHtml: WithHtml, subjects: Subjects): readonly Route[] => [
  route({
    name: "listThreads",
    method: "GET",
    path: "/threads",
    summary: "Lists threads that match a filter, most recently active first, with pagination",
    needs: "reader",
    query: schemas.listQuery,
    status: 200,
    response: schemas.listResponse,
    handle: async ({ store, query: { after, size, ...filter } }) => {
      const page = await listThreads(store.db, filter, { after, size });
      return { status: 200, body: { ...page, counts: await countThreads(store.db, filter) } };
    },
  }),
  route({
    name: "startThread",
    method: "POST",
    path: "/threads",
    summary: "Starts a thread with its first post",
    needs: "contributor",
    body: schemas.newThreadBody,
    acceptsIdempotencyKey: true,
    status: 201,
    response: schemas.threadResponse,
    handle: async ({ store, actor, body, key }) => {
      const { threadId } = await submitThread(store, subjects, requireActor(actor), body, key);
      const thread = await readThread(store.db, threadId);
      return { status: 201, body: thread, version: thread.version, location: `/threads/${threadId}` };
    },
  }),
  route({
    name: "readThread",
    method: "GET",
    path: "/threads/:thread",
    summary: "Returns a thread with its posts and state changes",
    needs: "reader",
    params: schemas.threadParams,
    status: 200,
    response: schemas.fullThreadResponse,
    handle: createReadThreadHandler(renderer, withHtml, subjects),
  }),
  route({
    name: "changeThread",
    method: "PATCH",
    path: "/threads/:thread",
    summary: "Updates a thread's title, kind, or lens, resolves or reopens it, or accepts or rejects a decision",
    needs: "contributor",
    params: schemas.threadParams,
    body: schemas.threadChangeBody,
    requiresIfMatch: true,
    status: 200,
    response: schemas.threadResponse,
    handle: async ({ store, actor, params, body, ifVersion }) => {
      const version = await updateThread(store, requireActor(actor), params.thread, ifVersion ?? 0, body);
      return { status: 200, body: await readThread(store.db, params.thread), version };
    },
  }),
];

const threadDeletionRoutes: readonly Route[] = [
  route({
    name: "deleteThread",
    method: "DELETE",
    path: "/threads/:thread",
    summary: "Deletes a thread and all its posts",
    needs: "editor",
    params: schemas.threadParams,
    requiresIfMatch: true,
    status: 200,
    response: schemas.deletedResponse,
    handle: async ({ store, actor, params, ifVersion }) => {
      await deleteThread(store, requireActor(actor), params.thread, ifVersion ?? 0);
      return { status: 200, body: { deleted: params.thread } };
    },
  }),
];

const maxCacheBytes = 8_000_000;

/** Creates the handler for reading a thread. It caches serialized responses. */
function createReadThreadHandler(renderer: PostRenderer, withHtml: WithHtml, { counterexamples }: Subjects) {
  const bodies = new VersionedCache<SerializedBody>(maxCacheBytes);
  return async ({ store, actor, params }: RouteInput<{ readonly thread: string }, unknown, unknown>) => {
    const { cached } = await getThreadCache(store).read(params.thread);
    const { thread, posts, events } = cached;
    const isResolveAllowed =
      actor !== undefined && canResolve(actor, { authorId: thread.author.id, kind: thread.kind });
    // Only counterexamples can dispute a claim.
    const dispute = thread.kind === "counterexample" ? await counterexamples?.findDispute(thread.id) : undefined;
    const counterexample = dispute ?? null;
    const key = `${thread.id} ${isResolveAllowed}`;
    const fingerprint = cached.fingerprint + JSON.stringify(counterexample);
    let body = bodies.get(key, fingerprint);
    if (body === undefined) {
      await renderer.prepare(posts);
      body = new SerializedBody({
        thread,
        posts: posts.map(withHtml),
        events,
        maySettle: isResolveAllowed,
        counterexample,
      });
      bodies.set(key, fingerprint, body, body.json.length);
    }
    return { status: 200, body, version: thread.version } as const;
  };
}

const postRoutes = (withHtml: WithHtml): readonly Route[] => [
  route({
    name: "reply",
    method: "POST",
    path: "/threads/:thread/posts",
    summary: "Adds a post to a thread",
    needs: "contributor",
    params: schemas.threadParams,
    body: schemas.postBody,
    acceptsIdempotencyKey: true,
    status: 201,
    response: schemas.postResponse,
    handle: async ({ store, actor, params, body, key }) => {
      const postId = await reply(store, requireActor(actor), params.thread, body.body, key);
      const post = withHtml(await readPost(store.db, postId));
      return { status: 201, body: post, version: post.version, location: `/posts/${postId}` };
    },
  }),
  route({
    name: "readPost",
    method: "GET",
    path: "/posts/:post",
    summary: "Returns a post",
    needs: "reader",
    params: schemas.postParams,
    status: 200,
    response: schemas.postResponse,
    handle: async ({ store, params }) => {
      const post = withHtml(await readPost(store.db, params.post));
      return { status: 200, body: post, version: post.version };
    },
  }),
  route({
    name: "editPost",
    method: "PATCH",
    path: "/posts/:post",
    summary: "Edits your post; earlier versions are kept",
    needs: "contributor",
    params: schemas.postParams,
    body: schemas.postBody,
    requiresIfMatch: true,
    status: 200,
    response: schemas.postResponse,
    handle: async ({ store, actor, params, body, ifVersion }) => {
      const version = await editPost(store, requireActor(actor), params.post, ifVersion ?? 0, body.body);
      return { status: 200, body: withHtml(await readPost(store.db, params.post)), version };
    },
  }),
];

const postHistoryRoutes = (withHtml: WithHtml): readonly Route[] => [
  route({
    name: "deletePost",
    method: "DELETE",
    path: "/posts/:post",
    summary: "Deletes a post's text and leaves a tombstone",
    needs: "contributor",
    params: schemas.postParams,
    requiresIfMatch: true,
    status: 200,
    response: schemas.postResponse,
    handle: async ({ store, actor, params, ifVersion }) => {
      await deletePost(store, requireActor(actor), params.post, ifVersion ?? 0);
      const post = withHtml(await readPost(store.db, params.post));
      return { status: 200, body: post, version: post.version };
    },
  }),
  route({
    name: "readPostVersions",
    method: "GET",
    path: "/posts/:post/versions",
    summary: "Lists a post's earlier versions (author and editors only)",
    needs: "contributor",
    params: schemas.postParams,
    status: 200,
    response: schemas.versionsResponse,
    handle: async ({ store, actor, params }) => {
      const post = await readPost(store.db, params.post);
      if (!canSeeHistory(requireActor(actor), { authorId: post.author.id })) throw createHistoryDeniedError();
      return { status: 200, body: { versions: await readPostVersions(store.db, post.id) } };
    },
  }),
];

const subscriptionRoutes = (): readonly Route[] => [
  route({
    name: "readSubscription",
    method: "GET",
    path: "/threads/:thread/subscription",
    summary: "Returns whether you follow a thread",
    needs: "reader",
    params: schemas.threadParams,
    status: 200,
    response: schemas.subscriptionBody,
    handle: async ({ store, actor, params }) => {
      const { follows } = await getThreadCache(store).read(params.thread, requireActor(actor).id);
      return { status: 200, body: { active: follows } };
    },
  }),
  route({
    name: "setSubscription",
    method: "PUT",
    path: "/threads/:thread/subscription",
    summary: "Follows or unfollows a thread",
    needs: "reader",
    params: schemas.threadParams,
    body: schemas.subscriptionBody,
    status: 200,
    response: schemas.subscriptionBody,
    handle: async ({ store, actor, params, body }) => {
      await setSubscription(store, requireActor(actor), params.thread, body.active);
      return { status: 200, body };
    },
  }),
];

const peopleRoutes = (): readonly Route[] => [
  route({
    name: "listNames",
    method: "GET",
    path: "/names",
    summary: "Lists the users you can @-mention, with their handles",
    needs: "contributor",
    status: 200,
    response: schemas.namesResponse,
    handle: async ({ store, actor }) => ({
      status: 200,
      body: { people: await listNames(store, requireActor(actor).id) },
    }),
  }),
  route({
    name: "listNotifications",
    method: "GET",
    path: "/notifications",
    summary: "Lists your last 100 notifications, newest first",
    needs: "reader",
    status: 200,
    response: schemas.notificationsResponse,
    handle: async ({ store, actor }) => ({
      status: 200,
      body: { notifications: await readNotifications(store.db, requireActor(actor).id) },
    }),
  }),
  route({
    name: "markNotificationsRead",
    method: "POST",
    path: "/notifications/read",
    summary: "Marks your notifications as read, up to the given one",
    needs: "reader",
    body: schemas.readBody,
    status: 200,
    response: schemas.notificationsResponse,
    handle: async ({ store, actor, body }) => {
      await markRead(store, requireActor(actor).id, body.upTo);
      return { status: 200, body: { notifications: await readNotifications(store.db, requireActor(actor).id) } };
    },
  }),
];
