/** Adds accepted decisions to the built site's search index and Markdown, so that accepting one needs no rebuild. */
import {
  docsBundleFile,
  formatDocsBundle,
  indexEntries,
  listSearchEntries,
  parsePageList,
} from "@fieldbook/content/browser";
import type { MiddlewareHandler } from "hono";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { chooseEncoding, encode } from "../content-encoding.ts";
import type { Store } from "../data/store.ts";
import { matchesEntityTag } from "../entity-tags.ts";
import { getContentType } from "../site-files.ts";
import { VersionedCache } from "../versioned-cache.ts";
import { listAcceptedDecisions } from "./accepted-decisions.ts";
import type { AcceptedDecision } from "./accepted-decisions.ts";
import { addDecisionList, addOutcomes, formatDecisionPage, getDecisionId } from "./decision-markdown.ts";

interface DocsOptions {
  readonly store: Store;
  readonly siteDir: string;
  /** Default: the site's title. */
  readonly company: string | undefined;
  readonly publicUrl: string | undefined;
  /** Whether a request may see decisions. If not, it gets the files as they were built. */
  readonly canReadThreads: (request: Request) => Promise<boolean>;
}

const listFile = "llms.txt";
const indexFile = "search-index.json";
const markdownFile = /^(?:[\w-]+\/)*[\w-]+\.md$/;
const maxCachedBytes = 64_000_000;

const hashText = (text: string): string => createHash("sha256").update(text).digest("base64url");

/** Whether a file has to be rendered, instead of being served as it was built. */
function needsRendering(file: string, decisions: readonly AcceptedDecision[], siteDir: string): boolean {
  if (file === docsBundleFile || decisions.some((item) => file === `${getDecisionId(item)}.md`)) return true;
  const isAffected = decisions.some(({ chapter }) => [listFile, indexFile, `${chapter}.md`].includes(file));
  return isAffected && existsSync(join(siteDir, file));
}

/** It's synchronous, so that a new build can't replace the site between two reads. */
function renderFile(file: string, decisions: readonly AcceptedDecision[], options: DocsOptions): string {
  const read = (name: string): string => readFileSync(join(options.siteDir, name), "utf8");
  const list = read(listFile);
  const { title = "Fieldbook", files } = parsePageList(list, (name) => existsSync(join(options.siteDir, name)));
  const company = options.company ?? title;
  if (file === listFile) return addDecisionList(list, decisions, company, options.publicUrl);
  const pages = new Map(decisions.map((item) => [getDecisionId(item), formatDecisionPage(item, company)]));
  if (file === indexFile) {
    // The decisions go in this response, so that no other URL has to check who may read them.
    const manifest = JSON.parse(read(file)) as object;
    return JSON.stringify({ ...manifest, decisions: indexEntries(listSearchEntries(pages)) });
  }
  if (file === docsBundleFile) {
    for (const [id, name] of files) pages.set(id, addOutcomes(id, read(name), decisions));
    return formatDocsBundle({ title, pages });
  }
  const page = file.replace(/\.md$/, "");
  return pages.get(page) ?? addOutcomes(page, read(file), decisions);
}

/** Decisions are read on every request, because another server process may have accepted or reopened one. */
export function serveDocs(options: DocsOptions): MiddlewareHandler {
  const { store, siteDir, canReadThreads } = options;
  const cache = new VersionedCache<{ content: Uint8Array<ArrayBuffer>; entityTag: string }>(maxCachedBytes);
  return async (context, next) => {
    const file = context.req.path.slice(1);
    const isDocsFile = [docsBundleFile, listFile, indexFile].includes(file) || markdownFile.test(file);
    if (!isDocsFile || !["GET", "HEAD"].includes(context.req.method)) return next();
    // Every build writes the list, so it identifies the build.
    const build = statSync(join(siteDir, listFile), { throwIfNoEntry: false });
    if (build === undefined || !(await canReadThreads(context.req.raw))) return next();
    const decisions = await listAcceptedDecisions(store.db);
    if (!needsRendering(file, decisions, siteDir)) return next();

    const encoding = chooseEncoding(context.req.header("Accept-Encoding"));
    const key = `${encoding} ${file}`;
    const version = hashText(JSON.stringify([build.ino, build.ctimeMs, decisions]));
    let response = cache.get(key, version);
    if (response === undefined) {
      const text = renderFile(file, decisions, options);
      const content = new Uint8Array(await encode(Buffer.from(text), encoding));
      response = { content, entityTag: `"${hashText(text)}-${encoding}"` };
      cache.set(key, version, response, content.length);
    }
    const headers = { "Cache-Control": "private, no-cache", ETag: response.entityTag, Vary: "Accept-Encoding" };
    if (matchesEntityTag(context.req.header("If-None-Match"), response.entityTag))
      return context.body(null, 304, headers);
    if (encoding !== "identity") context.header("Content-Encoding", encoding);
    return context.body(response.content, 200, { ...headers, "Content-Type": getContentType(file) });
  };
}
