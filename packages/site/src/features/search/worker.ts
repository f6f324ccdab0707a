/// <reference lib="webworker" />
import { manifestFile } from "./index-files.ts";
import type { SearchManifest } from "./index-files.ts";
import { SearchEngine } from "./search-engine.ts";
import type { SearchOutcome, SiteQuery } from "./search-engine.ts";

/** A request replaces the one before it, which may then get no response. */
export interface SearchRequest extends SiteQuery {
  readonly id: number;
}

export type SearchResponse = { readonly id: number } & (
  | { readonly outcome: SearchOutcome; readonly downloaded: readonly string[] }
  | { readonly problem: string }
);

/** The worker is in `workers/`, under whatever path the site has. */
const root = new URL("..", self.location.href);

/** The URLs that it has downloaded since its last results. */
const downloaded: string[] = [];

/** Looks in the offline copy, which a browser may not have or allow. A hashed file is the same in every version. */
const findCached = async (url: URL): Promise<Response | undefined> =>
  "caches" in self ? caches.match(url, { ignoreVary: true }).catch(() => undefined) : undefined;

/** Each version of the site has its own cache. */
async function listKeptManifests(): Promise<readonly SearchManifest[]> {
  const names = "caches" in self ? await caches.keys() : [];
  const url = new URL(manifestFile, root);
  const kept = await Promise.all(
    names.toReversed().map((cacheName) => caches.match(url, { cacheName, ignoreVary: true })),
  );
  return Promise.all(
    kept.flatMap((response) => (response === undefined ? [] : [response.json() as Promise<SearchManifest>])),
  );
}

async function readJson(path: string, timeoutMs?: number): Promise<unknown> {
  const url = new URL(path, root);
  const cached = path === manifestFile ? undefined : await findCached(url);
  if (cached !== undefined) return cached.json();
  const signal = timeoutMs === undefined ? null : AbortSignal.timeout(timeoutMs);
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`${response.url} returned ${response.status}.`);
  downloaded.push(response.url);
  return response.json();
}

const engine = new SearchEngine(readJson, listKeptManifests);

let latest = new AbortController();

self.addEventListener("message", ({ data: { id, ...request } }: MessageEvent<SearchRequest>) => {
  latest.abort();
  latest = new AbortController();
  const { signal } = latest;
  const send = (response: SearchResponse): void => self.postMessage(response);
  engine.search(request, signal).then(
    (outcome) => send({ id, outcome, downloaded: downloaded.splice(0) }),
    (error: unknown) => (signal.aborted ? undefined : send({ id, problem: String(error) })),
  );
});
