/**
 * Caches the pages that a reader visits, and the whole site on request. A cached page is only used if the network or
 * the server fails, and it says so. Responses marked private, such as a team server's, are never cached.
 */
import {
  currentCache,
  deleteOldCaches,
  download,
  findCached,
  findSavedCache,
  markSaved,
  root,
  site,
  store,
} from "./offline-cache.ts";
import type { Reply } from "./offline.ts";

declare const self: ServiceWorkerGlobalScope;

const files = site.files.map((file) => root + file.slice(1));
const paths = new Set(files);

/** The archive's links end in index.html, but pages are cached under their directory. */
const toPath = (url: string): string => new URL(url, location.href).pathname.replace("/index.html", "/");

/** A hashed file never changes. A cached page from an earlier version may ask for one that this version doesn't list. */
const isHashed = (path: string): boolean => site.hashedDirs.some((dir) => path.startsWith(`${root}${dir}/`));

async function getStatus(): Promise<Reply> {
  const saved = await findSavedCache();
  const state = saved === undefined ? "none" : saved === currentCache ? "saved" : "outdated";
  return { state, megabytes: Math.ceil(site.bytes / 1e6) };
}

/** Downloads the whole site. After a failure, the next attempt continues where this one stopped. */
async function save(reply: (message: Reply) => void): Promise<Reply> {
  let reported = -1;
  for (const [index, file] of files.entries()) {
    const percent = 5 * Math.floor((20 * index) / files.length);
    if (percent > reported) reply({ state: "saving", percent });
    reported = percent;
    const rejected = await download(file, { cache: "no-cache" });
    if (rejected !== undefined) return { state: rejected.ok ? "private" : "failed" };
  }
  await markSaved();
  return getStatus();
}

/** Caches files that a page has already loaded, normally from the browser's HTTP cache. */
async function keep(urls: readonly string[]): Promise<void> {
  const own = urls.filter((url) => new URL(url).origin === location.origin).map(toPath);
  for (const path of own) if (paths.has(path) && (await download(path)) !== undefined) return;
}

/** The label goes into the HTML, because a page from an earlier version has no script that would show it. */
async function label(cached: Response): Promise<Response> {
  if (cached.headers.get("Content-Type")?.startsWith("text/html") !== true) return cached;
  const time = Date.parse(cached.headers.get("Date") ?? "");
  const note = site.label.replace("{date}", Number.isNaN(time) ? "" : ` (${new Date(time).toLocaleDateString("sv")})`);
  const headers = new Headers(cached.headers);
  for (const name of ["Content-Length", "Content-Encoding", "ETag"]) headers.delete(name);
  const html = (await cached.text()).replace(/<main\b[^>]*>/, (tag) => tag + note);
  return new Response(html, { headers });
}

/** The builder's progress and error pages are more useful than an old copy. */
const isServerFailure = ({ status, headers }: Response): boolean => status >= 500 && !headers.has("Fieldbook-Build");

async function respond(event: FetchEvent, path: string): Promise<Response> {
  const cached = await findCached(path);
  if (cached !== undefined && isHashed(path)) {
    // The older cache will be deleted before this one.
    if (cached.cacheName !== currentCache && paths.has(path)) event.waitUntil(store(path, cached.response));
    return cached.response;
  }
  const fresh = fetch(event.request);
  // An interrupted response isn't cached. The next visit retries.
  event.waitUntil(fresh.then((response) => store(path, response)).catch(() => undefined));
  if (cached === undefined) return fresh;
  const response = await fresh.catch(() => undefined);
  return response === undefined || isServerFailure(response) ? label(cached.response) : response;
}

self.addEventListener("install", () => void self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(Promise.all([self.clients.claim(), deleteOldCaches()])));
self.addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  if (method !== "GET" || new URL(url).origin !== location.origin) return;
  const path = toPath(url);
  if (paths.has(path) || paths.has(`${path}/`) || isHashed(path)) event.respondWith(respond(event, path));
});
self.addEventListener("message", (event) => {
  const reply = (message: Reply): void => event.source?.postMessage(message);
  const { type, urls = [] } = event.data as { readonly type?: string; readonly urls?: readonly string[] };
  // Offline, there's nothing new to keep.
  if (type === "keep") event.waitUntil(keep(urls).catch(() => undefined));
  if (type === "status") event.waitUntil(getStatus().then(reply));
  if (type === "save") event.waitUntil(save(reply).then(reply, () => reply({ state: "failed" })));
});
