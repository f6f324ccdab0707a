import { formatDocsBundle } from "@fieldbook/content/browser";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { createServer } from "node:http";
import type { IncomingHttpHeaders, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { runFieldbookWith } from "../../fieldbook.fixture.ts";
import { locatePrivateFile } from "./private-files.ts";

export const createDocs = (advice: string) => ({
  title: "Acme Handbook",
  pages: new Map([["pages/retries", `# Retries\n\n<!-- Company: Acme -->\n\nRetry ${advice}.\n`]]),
});

/** Returns a user with an empty home directory inside `dir`. */
export function createUser(dir: string, settings = {}) {
  const home = mkdtempSync(join(dir, "home-"));
  const environment = { XDG_CACHE_HOME: home, XDG_CONFIG_HOME: home, ...settings };
  return {
    environment,
    docs: (from: string, ...args: string[]) => runFieldbookWith(environment, "docs", "--from", from, ...args),
    locateCopy: (from: string) => locatePrivateFile("docs", from, environment),
    locateIndex: (from: string) => `${locatePrivateFile("docs", from, environment)}.index`,
  };
}

export type Respond = (response: ServerResponse) => unknown;

/** Serves a one-page edition until the test ends. Set `respond` to replace its responses. */
export async function startSite() {
  const site = {
    url: "",
    advice: "twice",
    requests: [] as IncomingHttpHeaders[],
    respond: undefined as Respond | undefined,
  };
  const server = createServer(({ headers, url }, response) => {
    site.requests.push(headers);
    const ETag = `"${site.advice}"`;
    if (site.respond !== undefined) site.respond(response);
    else if (url !== "/handbook/docs.json") response.writeHead(404).end();
    else if (headers["if-none-match"] === ETag) response.writeHead(304).end();
    else response.writeHead(200, { ETag }).end(formatDocsBundle(createDocs(site.advice)));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  site.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/handbook/`;
  return site;
}
