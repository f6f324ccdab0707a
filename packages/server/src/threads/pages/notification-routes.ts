import type { Hono } from "hono";
import type { Actor } from "../../accounts/actor.ts";
import { readUnconfirmedThreads } from "../../anchors/read-locations.ts";
import type { Store } from "../../data/store.ts";
import type { BuildStatus } from "../../edition/build-status.ts";
import { markRead, readNotificationDetails } from "../notifications.ts";
import { requireActor } from "../permissions.ts";
import type { Subjects } from "../submit-thread.ts";
import { markup } from "./html.ts";
import type { Html } from "./html.ts";
import { page, readForm } from "./page.ts";
import type { PageOptions } from "./page.ts";
import { renderUnconfirmedSection } from "./subject-templates.ts";
import { renderNotificationsPage } from "./templates.ts";

export interface NotificationPagesOptions extends PageOptions {
  readonly store: Store;
  readonly subjects: Subjects;
  readonly builds?: BuildStatus;
  /** Renders extra content at the top of a user's notifications page. */
  readonly extraNotifications?: (actor: Actor) => Promise<Html>;
}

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
