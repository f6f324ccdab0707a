import { UserError } from "@fieldbook/kernel";
import { siteBuildCommand } from "@fieldbook/installation";
import { createAdaptorServer } from "@hono/node-server";
import type { Hono, MiddlewareHandler } from "hono";
import { existsSync } from "node:fs";
import type { Server, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createApp } from "./app.ts";
import type { AppOptions } from "./app.ts";
import type { Additions } from "./site-files.ts";

export interface ServeOptions extends AppOptions {
  /** The built site. */
  readonly folder: string;
  /** Use 0 for any free port. Default: 4321. */
  readonly port?: number;
  /** Default: 127.0.0.1, which accepts only local connections. */
  readonly host?: string;
  /** The discussion's routes. See discussion.ts. */
  readonly discussion?: Hono;
  /** Returns dynamic content for static pages. See counterexamples/dispute-marks.ts. */
  readonly additions?: () => Promise<Additions | undefined>;
  /** Middleware that runs for every request. See operations/observe.ts. */
  readonly observing?: MiddlewareHandler;
}

export interface RunningServer {
  /** For example, "http://127.0.0.1:4321/". */
  readonly url: string;
  /** Drains in-flight requests for up to two seconds, then stops. */
  close(): Promise<void>;
}

/** The site can't be served. The message gives the fix. */
export class ServeError extends UserError {
  override readonly name = "ServeError";
}

export const defaultPort = 4321;
const maxPort = 65_535;
const closeTimeoutMs = 2_000;
/**
 * Longer than load balancers keep an idle connection: 60 s on AWS and 600 s on Google Cloud. If the server closes first,
 * a request that's already on its way gets a 502.
 */
const keepAliveTimeoutMs = 620_000;

export const isLoopback = (host = "127.0.0.1"): boolean => ["127.0.0.1", "localhost", "::1"].includes(host);

/**
 * Serves a built site.
 *
 * @throws ServeError if the directory has no site or the port can't be opened.
 * @example
 * const server = await serve({ folder: "packages/site/dist", port: 0 });
 */
export async function serve(options: ServeOptions): Promise<RunningServer> {
  const { folder } = options;
  if (!existsSync(join(folder, "index.html"))) {
    throw new ServeError(`There's no handbook build in ${folder}. Build it with: ${siteBuildCommand}`);
  }
  return listenWith(createServeApp(options).fetch, options);
}

export type FetchHandler = Hono["fetch"];

export const createServeApp = (options: ServeOptions): Hono =>
  createApp(options.folder, options.discussion, options.observing, options.additions, options);

/** @throws ServeError if the port can't be opened. */
export async function listenWith(
  fetch: FetchHandler,
  options: Pick<ServeOptions, "port" | "host">,
): Promise<RunningServer> {
  const { port = defaultPort, host = "127.0.0.1" } = options;
  const inFlight = new Map<Promise<Response>, ServerResponse>();
  let closing = false;
  const server = createAdaptorServer({
    fetch: (request, environment) => {
      const outgoing = environment.outgoing as ServerResponse;
      if (closing) outgoing.shouldKeepAlive = false;
      const response = Promise.resolve(fetch(request, environment)).finally(() => inFlight.delete(response));
      inFlight.set(response, outgoing);
      return response;
    },
  }) as Server;
  server.keepAliveTimeout = keepAliveTimeoutMs;
  await listen(server, port, host);
  const { port: boundPort } = server.address() as AddressInfo;
  const closeAll = async (): Promise<void> => {
    closing = true;
    // Otherwise, clients would send their next request on the same connection.
    for (const outgoing of inFlight.values()) outgoing.shouldKeepAlive = false;
    await close(server);
    // Handlers keep running after their connection closes, and they still need the store.
    await Promise.allSettled(inFlight.keys());
  };
  return { url: `http://${host}:${boundPort}/`, close: closeAll };
}

function listen(server: Server, port: number, host: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", (error: NodeJS.ErrnoException) => {
      const suggested = port < maxPort ? port + 1 : defaultPort;
      const reason =
        error.code === "EADDRINUSE" ? "is already in use" : `can't be opened (${error.code ?? error.message})`;
      reject(
        new ServeError(
          `Port ${port} ${reason}. Stop the process that's using it, or choose another with --port ${suggested}.`,
        ),
      );
    });
    server.listen(port, host, () => resolve());
  });
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => server.closeAllConnections(), closeTimeoutMs);
    server.close(() => {
      clearTimeout(timer);
      resolve();
    });
    server.closeIdleConnections();
  });
}
