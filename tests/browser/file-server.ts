import { writeStaticSite } from "@fieldbook/publish/static-site";
import { securityHeaders } from "@fieldbook/server/startup";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFile, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { extname, join, relative } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { siteDir } from "../../tools/serving/site.mjs";

const contentTypes: Readonly<Record<string, string>> = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
};

/** Copies the built site with only these pages, and returns the copy's directory. */
function copyPages(pages: readonly string[], dir: string): string {
  const files = new Set(pages.map((path) => path.replace(/[?#].*/, "").replace(/\/$/, "/index.html")));
  const filter = (file: string): boolean => !file.endsWith(".html") || files.has(`/${relative(siteDir, file)}`);
  cpSync(siteDir, dir, { recursive: true, filter });
  return dir;
}

/**
 * Serves a static copy of the built site under a prefix, with no header but the content type.
 *
 * @param format The `fieldbook publish` format whose files to serve.
 * @param pages The paths of the only pages to serve, since converting them all is slow. Other files are always served.
 */
export function useFileServer(prefix: string, format: "site" | "zip" = "site", pages?: readonly string[]) {
  let dir = "";
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? "/", "http://localhost").pathname.replace(/\/$/, "/index.html");
    readFile(join(dir, path), (error, content) => {
      if (error !== null) response.writeHead(404).end();
      else response.writeHead(200, { "Content-Type": contentTypes[extname(path)] ?? "text/plain" }).end(content);
    });
  });
  const served = { url: "", stop: (): void => server.close().closeAllConnections() };
  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), "fieldbook-static-"));
    await once(server.listen(0, "127.0.0.1"), "listening");
    served.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`;
    const policy = securityHeaders["Content-Security-Policy"];
    const source = pages === undefined ? siteDir : copyPages(pages, join(dir, ".source"));
    writeStaticSite(source, join(dir, prefix), format === "zip" ? { fromDisk: true } : { url: served.url, policy });
  });
  afterAll(() => {
    served.stop();
    rmSync(dir, { recursive: true });
  });
  return served;
}
