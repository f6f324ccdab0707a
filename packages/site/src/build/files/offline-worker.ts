import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { OfflineSite } from "../../features/reading/offline-cache.ts";
import { indexDir } from "../../features/search/index-files.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { bundle, hashedDir, sourcePath } from "../bundles/bundler.ts";
import { escapeHtml } from "../html.ts";

const workerFile = "offline.js";
/** The cached files' hashes and sizes. The server and `fieldbook publish` skip dotfiles. */
const hashesFile = ".offline-hashes.json";
export const offlineFiles = [hashesFile, workerFile];

type FileHash = readonly [path: string, hash: string, bytes: number];

/**
 * The files that a saved copy leaves out: the server's data, files for crawlers and link previews, and videos, which
 * are streamed. Everything else is saved, so a page's links work whatever kind of file they point to.
 */
const uncachedFile = /^(?:\.|published\/|sitemap-[^/]*$|c\/.*\.png$|offline\.js$)|\.(?:mp4|webm)$/;

const hash = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex").slice(0, 16);

const hashFile = (path: string, content: string | Uint8Array): FileHash => [
  path,
  hash(content),
  Buffer.byteLength(content),
];

type BuiltSite = Pick<OfflineSite, "version" | "files" | "bytes">;

const declarationStart = "const offlineSite = ";

/** The worker's first line describes the site, and the rest is the same for every version. */
const formatWorker = (site: OfflineSite, code: string): string =>
  `${declarationStart}${JSON.stringify(site)};\n${code}`;

/** Bundles `features/reading/service-worker.ts` for one version of the site. */
export async function generateWorkerSource(built: BuiltSite): Promise<string> {
  const label = `<p class="offline-copy" data-search-ignore>${escapeHtml(uiText.offlineCopy("{date}"))}</p>`;
  const [worker] = await bundle("offline", sourcePath("features/reading/service-worker.ts"), [], { format: "iife" });
  return formatWorker({ ...built, hashedDir, searchDir: indexDir, label }, worker!.code);
}

function describeSite(unsorted: readonly FileHash[]): { readonly built: BuiltSite; readonly hashes: string } {
  const sorted = unsorted.toSorted(([a], [b]) => (a < b ? -1 : 1));
  const hashes = JSON.stringify(sorted);
  const files = sorted.map(([path]) => `/${path.replace(/(^|\/)index\.html$/, "$1")}`);
  const bytes = sorted.reduce((sum, [, , size]) => sum + size, 0);
  return { built: { version: hash(hashes), files, bytes }, hashes };
}

/**
 * Returns `offline.js` for a built site, and the hashes that `updateOfflineFiles` needs.
 *
 * @param paths The site's files, relative to `dir`.
 */
export async function buildOfflineFiles(dir: string, paths: readonly string[]): Promise<Record<string, string>> {
  const cached = paths.filter((path) => !uncachedFile.test(path));
  const { built, hashes } = describeSite(cached.map((path) => hashFile(path, readFileSync(`${dir}/${path}`))));
  return { [hashesFile]: hashes, [workerFile]: await generateWorkerSource(built) };
}

/**
 * Returns what `buildOfflineFiles` would after some files change, without reading the others.
 *
 * @param read Returns a file of the previous site.
 * @param changed The new and changed files' contents, by path.
 */
export function updateOfflineFiles(
  read: (path: string) => string,
  changed: Readonly<Record<string, string | Uint8Array>>,
  removed: readonly string[],
): Record<string, string> {
  const replaced = new Set([...Object.keys(changed), ...removed]);
  const { built, hashes } = describeSite([
    ...(JSON.parse(read(hashesFile)) as FileHash[]).filter(([path]) => !replaced.has(path)),
    ...Object.entries(changed).flatMap(([path, content]) => (uncachedFile.test(path) ? [] : [hashFile(path, content)])),
  ]);
  const worker = read(workerFile);
  const lineEnd = worker.indexOf(";\n");
  const site = JSON.parse(worker.slice(declarationStart.length, lineEnd)) as OfflineSite;
  return { [hashesFile]: hashes, [workerFile]: formatWorker({ ...site, ...built }, worker.slice(lineEnd + 2)) };
}
