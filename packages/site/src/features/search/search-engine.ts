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
  /** The paths of its parts, which identify the build. */
  readonly build: string;
  readonly search: SiteSearch;
  readonly texts: TextFiles;
}

const identifyBuild = ({ company, stock, others }: SearchManifest): string => [...company, stock, others].join(" ");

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

export class SearchEngine {
  readonly #readJson: ReadJson;
  #site: Promise<OpenSite> | undefined;

  constructor(readJson: ReadJson) {
    this.#readJson = readJson;
  }

  #readManifest(timeoutMs?: number): Promise<SearchManifest> {
    return this.#readJson(manifestFile, timeoutMs) as Promise<SearchManifest>;
  }

  #open(): Promise<OpenSite> {
    const open = async () => openSite(await this.#readManifest(), this.#readJson);
    // A publish can remove a part between the request for the manifest and the request for that part.
    this.#site ??= open()
      .catch(open)
      .catch((error: unknown) => {
        this.#site = undefined;
        throw error;
      });
    return this.#site;
  }

  /** Reports whether the site has been published again. If it can't be reached, the open index is the best there is. */
  #isReplaced({ build }: OpenSite): Promise<boolean> {
    return this.#readManifest(optionalFileTimeoutMs).then(
      (manifest) => identifyBuild(manifest) !== build,
      () => false,
    );
  }

  /** @throws if the index can't be downloaded, or the signal aborts. The next search tries again. */
  async search(request: SiteQuery, signal: AbortSignal): Promise<SearchOutcome> {
    const site = await this.#open();
    const outcome = await searchWithText(site, request, signal);
    if (!outcome.lacksText || !(await this.#isReplaced(site))) return outcome;
    this.#site = undefined;
    return searchWithText(await this.#open(), request, signal);
  }
}
