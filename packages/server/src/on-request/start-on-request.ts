import { UserError } from "@fieldbook/kernel";
import { createServeApp, listenWith } from "../serve.ts";
import type { FetchHandler, RunningServer, ServeOptions } from "../serve.ts";
import { SiteFiles } from "../site-files.ts";
import type { Publishing, StartedServer } from "../start.ts";
import type { PendingSite } from "./pending-site.ts";
import { respondStillBuilding, respondToPreview, respondWithBuildError } from "./status-pages.ts";

export interface OnRequestOptions extends ServeOptions {
  readonly site: PendingSite;
  /** Opens the store and the discussion, and passes their routes to `listen`. */
  readonly openDiscussion: (listen: (options: ServeOptions) => Promise<RunningServer>) => Promise<StartedServer>;
  /** Called if the discussion can't be opened. */
  readonly onError: (error: unknown) => void;
  /** How long a browser waits for a page before it's told that the page is being built. Default: 10 s. */
  readonly noticeAfterMs?: number;
}

/** The site has no files here, so these requests don't wait for the builder. */
const serverPath = /^\/(?:api|feeds|healthz|metrics|operations|readyz|services|threads)(?:\/|$)/;

/** The discussion reads the published text, and copies its layout from a page. */
const discussionFiles = ["published/text.json", "sources/index.html"];

class BuildError extends UserError {}

/** Builds the first of these files that the site has, and reports whether there was one. */
async function buildFirst(site: PendingSite, paths: readonly string[]): Promise<boolean> {
  for (const path of paths) {
    const result = await site.buildFile(path);
    if ("error" in result) throw new BuildError(result.error);
    if (result.exists) return true;
  }
  return false;
}

async function buildDiscussionFiles(site: PendingSite): Promise<void> {
  for (const path of discussionFiles) await buildFirst(site, [path]);
}

/**
 * Returns a function that gives the discussion a preview's latest text, so that readers can comment on what they see.
 *
 * @param openedAt The discussion has every edit from before this time.
 */
function createEditFollower(site: PendingSite, openedAt: number, switchTo: (options: ServeOptions) => void) {
  let readAt = openedAt;
  let latest: Promise<void> | undefined;
  const reopen = async (publishing: Publishing): Promise<void> => {
    const now = performance.now();
    if (site.getMsSinceEdit === undefined || now - site.getMsSinceEdit() <= readAt) return;
    try {
      await buildDiscussionFiles(site);
    } catch (error) {
      // The page shows the error. Until it's fixed, the threads stay on the earlier text.
      if (error instanceof BuildError) return;
      throw error;
    }
    switchTo(await publishing.reopenSite());
    readAt = now;
  };
  return (publishing: Publishing): Promise<void> =>
    (latest = Promise.allSettled([latest]).then(() => reopen(publishing)));
}

/** A page's URL without its trailing slash is redirected, so it needs the page too. */
const listCandidates = (pathname: string): readonly string[] =>
  pathname.endsWith("/") ? [`${pathname.slice(1)}index.html`] : [pathname.slice(1), `${pathname.slice(1)}/index.html`];

async function withNotice(response: Promise<Response>, afterMs: number): Promise<Response> {
  const notice = Promise.withResolvers<Response>();
  const timer = setTimeout(() => notice.resolve(respondStillBuilding()), afterMs);
  return Promise.race([response, notice.promise]).finally(() => clearTimeout(timer));
}

/**
 * Serves a site while it's being built. A request waits for its file, which is built next. The discussion takes seconds
 * to load, so it opens on first use or when the build has finished.
 */
export async function startOnRequest(options: OnRequestOptions): Promise<StartedServer> {
  const { site, openDiscussion, onError, noticeAfterMs = 10_000 } = options;
  const isPreview = site.getMsSinceEdit !== undefined;
  const files = new SiteFiles(options.folder);
  let app = createServeApp(options);
  let opened: Promise<StartedServer> | undefined;
  let isFinished = false;
  let followEdits: ReturnType<typeof createEditFollower>;
  let hasResponded = false;

  const listen = async (complete: ServeOptions): Promise<RunningServer> => {
    app = createServeApp(complete);
    return { url: server.url, close: async () => {} };
  };
  const open = async (): Promise<void> => {
    const requestedAt = performance.now();
    if (opened === undefined && !isFinished) await buildDiscussionFiles(site);
    if (opened === undefined) {
      (opened = openDiscussion(listen)).catch(onError);
      followEdits = createEditFollower(site, requestedAt, (next) => (app = createServeApp(next)));
    }
    const { publishing } = await opened;
    if (publishing !== undefined) await followEdits(publishing);
  };
  const prepare = async (method: string, pathname: string): Promise<void> => {
    if ((method !== "GET" && method !== "HEAD") || serverPath.test(pathname)) return open();
    // Only a preview's files can be out of date.
    if (isFinished || (!isPreview && files.find(pathname) !== undefined)) return;
    if (!(await buildFirst(site, listCandidates(pathname)))) await buildFirst(site, ["404.html"]);
  };
  const fetch: FetchHandler = (request, environment) => {
    const { pathname } = new URL(request.url);
    const own = site.getMsSinceEdit && respondToPreview(pathname, site.getMsSinceEdit());
    if (own !== undefined) return own;
    const prepared = prepare(request.method, pathname).finally(() => (hasResponded = true));
    const response = prepared.then(
      () => app.fetch(request, environment),
      (error: unknown) => respondWithBuildError(error instanceof Error ? error.message : String(error), isPreview),
    );
    // Refreshing a form's response would lose what was posted.
    const isNavigation = request.method === "GET" && request.headers.get("Sec-Fetch-Dest") === "document";
    // When a preview reloads, the browser keeps showing the page. A notice would lose the scroll position.
    const isReload = isPreview && hasResponded;
    return isNavigation && !isReload ? withNotice(response, noticeAfterMs) : response;
  };

  const server = await listenWith(fetch, options);
  void site.finished?.then(() => {
    isFinished = true;
    // `onError` has the failure.
    return open().catch(() => undefined);
  });
  const stop = async (): Promise<void> => {
    // Stop the builder as well, because requests may be waiting for it.
    await Promise.all([server.close(), site.close()]);
    await (await opened?.catch(() => undefined))?.stop();
  };
  return { server, stop };
}
