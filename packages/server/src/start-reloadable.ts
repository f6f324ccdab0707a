import { setTimeout as wait } from "node:timers/promises";
import { createServeApp, listenWith } from "./serve.ts";
import type { FetchHandler, serve, ServeOptions } from "./serve.ts";
import type { Publishing, StartedServer } from "./start.ts";

export interface ReloadableServer extends StartedServer, Pick<Publishing, "reportBuild"> {
  /**
   * Switches to the site that has just replaced the served directory. Until its comments have moved to the new text,
   * reads get the previous site. Writes wait, so that a comment can't land on a page that has just been renamed.
   *
   * @param previousDir The replaced site, which can be deleted once this succeeds.
   * @throws If the new site can't be opened, such as during a database outage. The previous site is served until
   * another call with the same directory succeeds. If comments had started to move, discussion writes get a 503.
   */
  reload(previousDir: string): Promise<void>;
}

/** A client that stalls in the middle of a request can't hold up a reload for longer than this. */
const drainTimeoutMs = 10_000;

const drain = (responses: Iterable<Promise<Response>>): Promise<unknown> =>
  Promise.race([Promise.allSettled(responses), wait(drainTimeoutMs, undefined, { ref: false })]);

/**
 * Starts a server that can pick up a new build without closing its port.
 *
 * @param openDiscussion Opens the store and the discussion, and passes their routes to `listen`.
 */
export async function startReloadable(
  options: ServeOptions,
  openDiscussion: (listen: typeof serve) => Promise<StartedServer>,
): Promise<ReloadableServer> {
  let site: ServeOptions;
  let fetch: FetchHandler;
  const switchTo = (next: ServeOptions): void => {
    site = next;
    ({ fetch } = createServeApp(next));
  };
  const reads = new Set<Promise<Response>>();
  const writes = new Set<Promise<Response>>();
  // The port opens first, so that a second server fails before it touches the data.
  const server = await listenWith(async (request, environment) => {
    const isRead = request.method === "GET" || request.method === "HEAD";
    await (isRead ? opened : writable);
    const inFlight = isRead ? reads : writes;
    const response = Promise.resolve(fetch(request, environment));
    inFlight.add(response);
    return response.finally(() => inFlight.delete(response));
  }, options);
  const opened = openDiscussion(async (complete) => {
    switchTo(complete);
    return server;
  });
  let writable: Promise<unknown> = opened;
  const started = await opened.catch(async (error: unknown) => {
    await server.close();
    throw error;
  });
  const { publishing } = started;
  return {
    ...started,
    reportBuild: async (failure) => publishing?.reportBuild(failure),
    reload: async (previousDir) => {
      if (publishing === undefined) return;
      switchTo({ ...site, folder: previousDir });
      const reopened = drain(writes).then(async () => switchTo(await publishing.reopenSite()));
      writable = Promise.allSettled([reopened]);
      await reopened;
      await drain(reads);
    },
  };
}
