import { quoteOf } from "@fieldbook/content/anchors";
import type { Dispute, ChapterThreads } from "@fieldbook/content/discussion";
import type { Actor } from "../accounts/actor.ts";
import { route } from "../api/route.ts";
import type { Route } from "../api/route.ts";
import * as schemas from "../api/schemas.ts";
import type { Store } from "../data/store.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { countUnread } from "../threads/notifications.ts";
import { readThread } from "../threads/read-threads.ts";
import { canPost } from "../threads/permissions.ts";
import { createMissingTextError } from "../threads/thread-error.ts";
import type { PublishedText } from "./published-text.ts";
import { readUnconfirmedThreads, readLocation, readLocatedThreads } from "./read-locations.ts";

const serializeActor = (actor: Actor | undefined) =>
  actor === undefined ? null : { id: actor.id, name: actor.name, role: actor.role, mayPost: canPost(actor) };

/** Counts a user's unread notifications and unconfirmed anchors. */
export const countPending = async (
  store: Store,
  text: PublishedText | undefined,
  actor: Actor,
  exceptThread?: string,
): Promise<number> =>
  (await countUnread(store.db, actor.id, exceptThread)) + (await readUnconfirmedThreads(store, text, actor)).length;

/** Whether the chapter contains the disputed claim. */
const isInChapter = (text: PublishedText | undefined, chapter: string, { claim }: Dispute): boolean =>
  text?.chapters
    .find(({ id }) => id === chapter)
    ?.blocks.some(({ kind, text: id }) => kind === "claim" && id === claim) ?? false;

const quoteRoute = (resolver: Subjects["resolver"]): Route =>
  route({
    name: "quoteSelection",
    method: "POST",
    path: "/quote",
    summary: "Returns the whole sentences that a thread on a selection would quote, and a suggestion would replace",
    needs: "contributor",
    body: schemas.quoteBody,
    status: 200,
    response: schemas.quoteResponse,
    handle: async ({ body: { chapter, selection } }) => {
      if (resolver === undefined) throw createMissingTextError();
      return { status: 200, body: { quote: quoteOf(resolver.createAnchor(chapter, selection))?.exact ?? null } };
    },
  });

/** API routes for thread locations and disputed claims. */
export const anchorRoutes = ({ resolver, counterexamples }: Subjects): readonly Route[] => [
  quoteRoute(resolver),
  route({
    name: "listPlacedThreads",
    method: "GET",
    path: "/placed-threads",
    summary: "Lists a chapter's threads with their locations, and its disputed claims",
    needs: "reader",
    query: schemas.locatedThreadsQuery,
    status: 200,
    response: schemas.locatedThreadsResponse,
    handle: async ({ store, actor, query: { chapter } }) => {
      await resolver?.resolveMissing();
      const threads = await readLocatedThreads(store, resolver?.text, chapter, actor);
      const allDisputes = (await counterexamples?.disputes()) ?? [];
      const disputes = allDisputes.filter((dispute) => isInChapter(resolver?.text, chapter, dispute));
      const pendingCount = actor === undefined ? 0 : await countPending(store, resolver?.text, actor);
      const revision = resolver?.text.revision ?? null;
      const body: ChapterThreads = { revision, actor: serializeActor(actor), news: pendingCount, threads, disputes };
      return { status: 200, body };
    },
  }),
  route({
    name: "listAskedThreads",
    method: "GET",
    path: "/asked-threads",
    summary: "Lists your open threads whose location needs confirmation because their sentence was edited or removed",
    needs: "reader",
    status: 200,
    response: schemas.unconfirmedThreadsResponse,
    handle: async ({ store, actor }) => {
      await resolver?.resolveMissing();
      const threads = actor === undefined ? [] : await readUnconfirmedThreads(store, resolver?.text, actor);
      return { status: 200, body: { threads } };
    },
  }),
  route({
    name: "confirmPlace",
    method: "POST",
    path: "/threads/:thread/place",
    summary: "Confirms whether a thread still belongs to its edited sentence",
    needs: "contributor",
    params: schemas.threadParams,
    body: schemas.confirmLocationBody,
    requiresIfMatch: true,
    status: 200,
    response: schemas.confirmLocationResponse,
    handle: async ({ store, actor, params, body, ifVersion }) => {
      if (resolver === undefined || actor === undefined) throw createMissingTextError();
      const version = await resolver.confirmOrReject(actor, params.thread, ifVersion ?? 0, body.confirm);
      const thread = await readThread(store.db, params.thread);
      const location = await readLocation(store, resolver.text, thread, actor);
      return { status: 200, body: { thread, place: location }, version };
    },
  }),
  route({
    name: "listDisputes",
    method: "GET",
    path: "/disputes",
    summary: "Lists disputed claims and systems, with the result of each counterexample",
    needs: "reader",
    status: 200,
    response: schemas.disputesResponse,
    handle: async () => ({ status: 200, body: { disputes: (await counterexamples?.disputes()) ?? [] } }),
  }),
];
