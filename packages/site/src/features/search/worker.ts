/// <reference lib="webworker" />
import { SearchEngine } from "./search-engine.ts";
import type { SearchOutcome } from "./search-engine.ts";

/** A request replaces the one before it, which may then get no response. */
export interface SearchRequest {
  readonly id: number;
  readonly query: string;
}

export type SearchResponse = { readonly id: number } & (
  | { readonly outcome: SearchOutcome }
  | { readonly problem: string }
);

/** The worker is in `workers/`, under whatever path the site has. */
const root = new URL("..", self.location.href);

const engine = new SearchEngine(async (path, timeoutMs) => {
  const signal = timeoutMs === undefined ? null : AbortSignal.timeout(timeoutMs);
  const response = await fetch(new URL(path, root), { signal });
  if (!response.ok) throw new Error(`${response.url} returned ${response.status}.`);
  return response.json();
});

let latest = new AbortController();

self.addEventListener("message", ({ data: { id, query } }: MessageEvent<SearchRequest>) => {
  latest.abort();
  latest = new AbortController();
  const { signal } = latest;
  const send = (response: SearchResponse): void => self.postMessage(response);
  engine.search(query, signal).then(
    (outcome) => send({ id, outcome }),
    (error: unknown) => (signal.aborted ? undefined : send({ id, problem: String(error) })),
  );
});
