/** Searches a published site. It downloads the index once, and then only the text that each query reads. */
import { openPart, SectionIndex } from "@fieldbook/content/search";
import { manifestFile } from "./index-files.ts";
import type { PartFile, SearchManifest } from "./index-files.ts";
import { createSiteSearch } from "./site-search.ts";
import type { SiteResults, SiteSearch } from "./site-search.ts";
import { optionalFileTimeoutMs, TextFiles } from "./text-files.ts";
import type { ReadJson } from "./text-files.ts";

export interface SearchOutcome extends SiteResults {
  /** Whether some text couldn't be downloaded, so that excerpts and phrase matches may be missing. */
  readonly lacksText: boolean;
}

export interface SiteQuery {
  readonly query: string;
  /** Default: all the results have excerpts. */
  readonly maxExcerpts?: number;
}

interface OpenSite {
  /** Its whole manifest, because a server adds accepted decisions to that without a new build. */
  readonly build: string;
  readonly search: SiteSearch;
  readonly texts: TextFiles;
}

const identifyBuild = (manifest: SearchManifest): string => JSON.stringify(manifest);

async function openSite(manifest: SearchManifest, readJson: ReadJson): Promise<OpenSite> {
  const texts = new TextFiles(readJson);
  const readParts = (paths: readonly string[]) =>
    Promise.all(paths.map(async (path) => texts.open((await readJson(path)) as PartFile)));
  const [stock, others, company] = await Promise.all([
    readParts([manifest.stock]),
    readParts([manifest.others]),
    readParts(manifest.company),
  ]);
  const decisions = manifest.decisions === undefined ? [] : [openPart(manifest.decisions)];
  const indexes = { handbook: new SectionIndex([decisions, company, stock]), others: new SectionIndex([others]) };
  return { build: identifyBuild(manifest), search: createSiteSearch(manifest.facts, indexes), texts };
}

/**
 * Repeats a search until it has all the text that it reads. The first pass finds the sections that may have the query
 * as a phrase. Their text can change the order, and then the next pass finds the sections that still need an excerpt.
 */
async function searchWithText(
  { search, texts }: OpenSite,
  request: SiteQuery,
  signal: AbortSignal,
): Promise<SearchOutcome> {
  for (let canDownload = true; ;) {
    signal.throwIfAborted();
    const { result, missing } = texts.track(() => search(request.query, request.maxExcerpts));
    if (missing.length === 0 || !canDownload) return { ...result, lacksText: missing.length > 0 };
    canDownload = await texts.download(missing, signal);
  }
}

/** A tab can stay open for days, so a search looks for a newer build if the last check is older than this. */
const checkIntervalMs = 10_000;
/** How long that check can delay the results. If it takes longer, the next search gets the newer build. */
const checkWaitMs = 500;

/** Lists the manifests that this browser has kept for offline use, newest first. */
type ListKeptManifests = () => Promise<readonly SearchManifest[]>;

export class SearchEngine {
  readonly #readJson: ReadJson;
  readonly #listKeptManifests: ListKeptManifests;
  #site: Promise<OpenSite> | undefined;
  #checkedAt = 0;

  constructor(readJson: ReadJson, listKeptManifests: ListKeptManifests) {
    this.#readJson = readJson;
    this.#listKeptManifests = listKeptManifests;
  }

  #readManifest(timeoutMs?: number): Promise<SearchManifest> {
    this.#checkedAt = Date.now();
    return this.#readJson(manifestFile, timeoutMs) as Promise<SearchManifest>;
  }

  /** The connection can drop after a new manifest arrives and before its parts do. An older copy is still whole. */
  async #openKept(cause: unknown): Promise<OpenSite> {
    for (const manifest of await this.#listKeptManifests()) {
      const site = await openSite(manifest, this.#readJson).catch(() => undefined);
      if (site !== undefined) return site;
    }
    throw cause;
  }

  #open(): Promise<OpenSite> {
    const open = async () => openSite(await this.#readManifest(), this.#readJson);
    // A publish can remove a part between the request for the manifest and the request for that part.
    this.#site ??= open()
      .catch(open)
      .catch((error: unknown) => this.#openKept(error))
      .catch((error: unknown) => {
        this.#site = undefined;
        throw error;
      });
    return this.#site;
  }

  /** Moves to the published build. If that can't be downloaded, the open one is the best there is. */
  async #update(site: OpenSite): Promise<OpenSite> {
    try {
      const manifest = await this.#readManifest(optionalFileTimeoutMs);
      if (identifyBuild(manifest) === site.build) return site;
      const published = await openSite(manifest, this.#readJson);
      this.#site = Promise.resolve(published);
      return published;
    } catch {
      return site;
    }
  }

  async #openRecent(): Promise<OpenSite> {
    const isCheckDue = this.#site !== undefined && Date.now() - this.#checkedAt > checkIntervalMs;
    const site = await this.#open();
    if (!isCheckDue) return site;
    const waited = new Promise<OpenSite>((resolve) => void setTimeout(resolve, checkWaitMs, site));
    return Promise.race([this.#update(site), waited]);
  }

  /** @throws if the index can't be downloaded, or the signal aborts. The next search tries again. */
  async search(request: SiteQuery, signal: AbortSignal): Promise<SearchOutcome> {
    const site = await this.#openRecent();
    const outcome = await searchWithText(site, request, signal);
    const published = outcome.lacksText ? await this.#update(site) : site;
    return published === site ? outcome : searchWithText(published, request, signal);
  }
}
