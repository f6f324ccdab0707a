import { zipSync } from "fflate";
import { readStaticFiles } from "./static-site.ts";

/**
 * Packs the built site into a ZIP archive. Pages opened from disk are readable, but browsers won't run their scripts.
 * Everything works from a file server, under any path.
 *
 * @param dir The built site's directory.
 * @throws OfflineError if the site hasn't been built
 */
export function offlineZip(dir: string): Uint8Array {
  const files = readStaticFiles(dir, { fromDisk: true }).map(([path, bytes]) => [`fieldbook/${path}`, bytes] as const);
  return zipSync(Object.fromEntries(files), { level: 9, mtime: new Date(1980, 0, 1) });
}
