import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { OfflineSite } from "../../features/reading/offline-cache.ts";
import { indexDir } from "../../features/search/index-files.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { bundle, hashedDir, sourcePath } from "../bundles/bundler.ts";
import { escapeHtml } from "../html.ts";

/** Whether to cache a file. Skips machine-readable files and embeddable figures, which duplicate the chapters. */
const shouldCache = (file: string): boolean =>
  (!file.startsWith("c/") || file.endsWith("/evidence/index.html")) &&
  /\.(html|css|js|mjs|woff2|svg|json|wasm)$/.test(file);

/** Bundles `features/reading/service-worker.ts` for one version of the site. */
export async function generateWorkerSource(built: Pick<OfflineSite, "version" | "files" | "bytes">): Promise<string> {
  const label = `<p class="offline-copy" data-search-ignore>${escapeHtml(uiText.offlineCopy("{date}"))}</p>`;
  const site: OfflineSite = { ...built, hashedDirs: [hashedDir, indexDir], label };
  const [worker] = await bundle("offline", sourcePath("features/reading/service-worker.ts"), [], { format: "iife" });
  return `const offlineSite = ${JSON.stringify(site)};\n${worker!.code}`;
}

/**
 * Returns `offline.js` for a built site.
 *
 * @param paths The site's files, relative to `dir`.
 */
export function buildOfflineWorker(dir: string, paths: readonly string[]): Promise<string> {
  const files = paths.filter(shouldCache).toSorted();
  const hash = createHash("sha256");
  let bytes = 0;
  for (const file of files) {
    const content = readFileSync(`${dir}/${file}`);
    hash.update(`${file}\0`).update(content);
    bytes += content.length;
  }
  const urls = files.map((file) => `/${file.replace(/(^|\/)index\.html$/, "$1")}`);
  return generateWorkerSource({ version: hash.digest("hex").slice(0, 12), files: urls, bytes });
}
