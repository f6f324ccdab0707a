import { Hono } from "hono";
import type { Context } from "hono";
import { isAtLeast, localUser } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import { isPublicPath } from "../accounts/require-sign-in.ts";
import { countPending } from "../anchors/anchor-routes.ts";
import type { PublishedText } from "../anchors/published-text.ts";
import type { Store } from "../data/store.ts";
import type { BuildStatus } from "../edition/build-status.ts";
import { headerStyle, headerStylePath } from "./header-style.ts";
import { addToHeader } from "./header-templates.ts";
import type { HeaderState } from "./header-templates.ts";
import { setUserAdditions } from "./user-additions.ts";

interface HeaderOptions {
  readonly store: Store;
  readonly identify: (request: Request) => Promise<Actor | undefined>;
  readonly text: PublishedText | undefined;
  readonly builds: BuildStatus;
  /** Called if a query fails. The page is then sent without the menu. */
  readonly onError: (error: unknown) => void;
}

const isPageRequest = ({ req }: Context): boolean =>
  !isPublicPath(req.path) && (req.path.endsWith("/") || (req.header("Accept") ?? "").includes("text/html"));

async function readHeaderState(
  { store, identify, text, builds }: HeaderOptions,
  request: Request,
): Promise<HeaderState | undefined> {
  const actor = await identify(request);
  if (actor === undefined) return undefined;
  const failure = builds.getFailureFor(actor);
  if (actor.id === localUser.id) return failure === undefined ? undefined : { failure };
  const notice = await builds.readNotice(actor);
  // A thread's page clears its notifications, but only after they'd be counted here.
  const shownThread = /^\/threads\/([\w-]+)\/$/.exec(new URL(request.url).pathname)?.[1];
  const unread = (await countPending(store, text, actor, shownThread)) + (notice?.readAt === null ? 1 : 0);
  return { menu: { unread, isOwner: isAtLeast(actor, "owner") }, failure };
}

/** Adds the account menu and any failed build to the pages of all later routes, so both work without JavaScript. */
export const createHeaderRoutes = (options: HeaderOptions): Hono =>
  new Hono()
    .get(headerStylePath, (context) =>
      context.body(headerStyle, 200, { "Content-Type": "text/css; charset=utf-8", "Cache-Control": "no-cache" }),
    )
    .use(async (context: Context, next) => {
      const state = isPageRequest(context)
        ? await readHeaderState(options, context.req.raw).catch(options.onError)
        : undefined;
      if (state) setUserAdditions(context, { key: JSON.stringify(state), addTo: (page) => addToHeader(page, state) });
      await next();
    });
