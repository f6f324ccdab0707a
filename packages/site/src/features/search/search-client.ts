/** Runs searches in a worker, so that neither loading the index nor ranking blocks typing. */
import type { SearchOutcome, SiteQuery } from "./search-engine.ts";
import type { SearchRequest, SearchResponse } from "./worker.ts";

interface Pending {
  readonly id: number;
  readonly resolve: (outcome: SearchOutcome | undefined) => void;
  readonly reject: (error: Error) => void;
}

let worker: Worker | undefined;
let pending: Pending | undefined;

/** The index bypasses the service worker, which has to be told what to cache. */
function keepForOffline(urls: readonly string[]): void {
  if (urls.length > 0 && "serviceWorker" in navigator)
    navigator.serviceWorker.controller?.postMessage({ type: "keep later", urls });
}

function startWorker(): Worker {
  const started = new Worker(new URL("./worker.ts", import.meta.url), { type: "module" });
  started.addEventListener("message", ({ data }: MessageEvent<SearchResponse>) => {
    if ("downloaded" in data) keepForOffline(data.downloaded);
    if (data.id !== pending?.id) return;
    if ("outcome" in data) pending.resolve(data.outcome);
    else pending.reject(new Error(data.problem));
  });
  started.addEventListener("error", () => {
    started.terminate();
    worker = undefined;
    pending?.reject(new Error("The search worker failed."));
  });
  return started;
}

/** Returns a query's results, or `undefined` if another search replaces it first. An empty query loads the index. */
export const searchSite = (request: SiteQuery): Promise<SearchOutcome | undefined> =>
  new Promise((resolve, reject) => {
    pending?.resolve(undefined);
    pending = { id: (pending?.id ?? 0) + 1, resolve, reject };
    worker ??= startWorker();
    worker.postMessage({ id: pending.id, ...request } satisfies SearchRequest);
  });
