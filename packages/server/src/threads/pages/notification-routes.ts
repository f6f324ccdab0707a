import type { Hono } from "hono";
import type { Actor } from "../../accounts/actor.ts";
import { readUnconfirmedThreads } from "../../anchors/read-locations.ts";
import type { Store } from "../../data/store.ts";
import type { BuildStatus } from "../../edition/build-status.ts";
import { findNewestUnread, markRead, readNotificationDetails } from "../notifications.ts";
import { requireActor } from "../permissions.ts";
import type { Subjects } from "../submit-thread.ts";
import { markup } from "./html.ts";
import type { Html } from "./html.ts";
import { page, readForm } from "./page.ts";
import type { ErrorPageOptions, PageOptions, PageRequest } from "./page.ts";
import { renderUnconfirmedSection } from "./subject-templates.ts";
import { renderNotificationsPage } from "./templates.ts";

export interface NotificationPagesOptions extends PageOptions {
  readonly store: Store;
  readonly subjects: Subjects;
  readonly builds?: BuildStatus;
  /** Renders extra content at the top of a user's notifications page. */
  readonly extraNotifications?: (actor: Actor) => Promise<Html>;
}

/** Wraps a handler that shows the thread in the URL, so that reading the thread clears the user's notifications about it. */
export const clearingNotifications =
  ({ store, onError }: ErrorPageOptions, showThread: (request: PageRequest) => Promise<Response>) =>
  async (request: PageRequest): Promise<Response> => {
    const { actor, context } = request;
    // A script with a token isn't the user reading.
    if (actor === undefined || actor.scope !== undefined) return showThread(request);
    const threadId = context.req.param("thread") ?? "";
    // This comes first, so that a post that arrives while the thread is rendered stays unread.
    const newest = await findNewestUnread(store.db, actor.id, threadId);
    const response = await showThread(request);
    // A database that can't write, as when its disk is full, can still show the thread.
    if (newest !== undefined) await markRead(store, actor.id, newest, threadId).catch(onError);
    return response;
  };

export function notificationRoutes(pages: Hono, options: NotificationPagesOptions): void {
  const { store, builds } = options;
  pages.get(
    "/threads/news/",
    page(options, async ({ actor, show }) => {
      const user = requireActor(actor);
      await options.subjects.resolver?.resolveMissing();
      const unconfirmed = await readUnconfirmedThreads(store, options.subjects.resolver?.text, user);
      const before = markup`${await options.extraNotifications?.(user)}${renderUnconfirmedSection(unconfirmed)}`;
      return show(
        "Notifications",
        renderNotificationsPage(
          await readNotificationDetails(store.db, user.id),
          before,
          await builds?.readNotice(user),
        ),
      );
    }),
  );
  pages.post(
    "/threads/news/",
    page(
      options,
      async ({ context, actor }) => {
        const { upTo = "" } = await readForm(context);
        await markRead(store, requireActor(actor).id, upTo);
        await builds?.markRead(requireActor(actor), upTo);
        return context.redirect("/threads/news/", 303);
      },
      "reader",
    ),
  );
}
