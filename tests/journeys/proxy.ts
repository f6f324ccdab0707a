import { once } from "node:events";
import { createServer, request as sendRequest } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";

export interface SiteProxy {
  readonly port: number;
  /** The hosts that a browser asked for and didn't get. */
  readonly blockedHosts: ReadonlySet<string>;
  /** Returns the errors that pages have reported since the last call. */
  takeErrors(): readonly string[];
  close(): void;
}

const reporterPath = "/journey-errors.js";

/** Runs in the page, before its own scripts. The requests are synchronous so that they arrive in order. */
function reportErrors(path: string): void {
  const report = (...parts: readonly unknown[]): void => {
    const request = new XMLHttpRequest();
    request.open("POST", path, false);
    request.send(parts.map(String).join(" "));
  };
  console.error = report;
  const onError = (event: Event): void =>
    report(event instanceof ErrorEvent ? event.message : `Can't load ${(event.target as Element).outerHTML}`);
  addEventListener("error", onError, { capture: true });
  addEventListener("unhandledrejection", ({ reason }) => report("Unhandled rejection:", reason));
  document.addEventListener("securitypolicyviolation", (event) =>
    report("CSP:", event.violatedDirective, event.blockedURI),
  );
}

async function forward(url: URL, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const headers = { ...request.headers, "accept-encoding": "identity" };
  const outgoing = request.pipe(sendRequest(url, { method: request.method, headers }));
  const [incoming] = (await once(outgoing, "response")) as [IncomingMessage];
  const { "content-length": _, ...responseHeaders } = incoming.headers;
  response.writeHead(incoming.statusCode!, responseHeaders);
  if (responseHeaders["content-type"]?.startsWith("text/html") !== true) return pipeline(incoming, response);
  response.end((await text(incoming)).replace(/<head>/, `$&<script src="${reporterPath}"></script>`));
}

/** Starts an HTTP proxy that rejects every host but the site's, and adds an error reporter to the site's pages. */
export async function startProxy(siteHost: string): Promise<SiteProxy> {
  const blockedHosts = new Set<string>();
  const errors: string[] = [];
  const handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const url = new URL(request.url!);
    if (url.host !== siteHost) {
      blockedHosts.add(url.host);
      response.writeHead(403).end();
    } else if (url.pathname !== reporterPath) await forward(url, request, response);
    else if (request.method === "POST") {
      errors.push(await text(request));
      response.writeHead(204).end();
    } else response.setHeader("Content-Type", "text/javascript").end(`(${String(reportErrors)})("${reporterPath}")`);
  };
  // The browser sees a failure as a broken connection.
  const server = createServer((request, response) => void handle(request, response).catch(() => response.destroy()));
  server.on("connect", (request, socket) => {
    blockedHosts.add(request.url!);
    socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    blockedHosts,
    takeErrors: () => errors.splice(0),
    close: () => server.close().closeAllConnections(),
  };
}
