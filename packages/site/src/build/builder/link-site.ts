/** Keeps a second copy of a site as hard links, which takes no space and lets one rename publish a few files. */
import { linkSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { SiteUpdate } from "./protocol.ts";

export function linkSite(from: string, to: string): void {
  mkdirSync(to);
  for (const entry of readdirSync(from, { withFileTypes: true }))
    (entry.isDirectory() ? linkSite : linkSync)(join(from, entry.name), join(to, entry.name));
}

/** Brings a copy up to date with a site that has had this update. */
export function linkUpdate(from: string, to: string, { written, removed }: Omit<SiteUpdate, "warnings">): void {
  for (const path of [...written, ...removed]) rmSync(join(to, path), { force: true });
  for (const path of written) linkSync(join(from, path), join(to, path));
}
