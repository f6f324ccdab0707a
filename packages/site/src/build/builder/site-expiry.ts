/** Records when a site goes out of date without any edit, because a page's `publishDate` or `expiryDate` arrives. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The server and `fieldbook publish` skip dotfiles. */
const expiryFile = ".valid-until";

/** @param validUntil In milliseconds since 1970, or `Infinity`. */
export const saveExpiry = (siteDir: string, validUntil: number): void =>
  writeFileSync(join(siteDir, expiryFile), String(validUntil));

/** Returns the milliseconds until a site needs a full build. That's zero or less once it does. */
export function getMsUntilExpiry(siteDir: string): number {
  const file = join(siteDir, expiryFile);
  return existsSync(file) ? Number(readFileSync(file, "utf8")) - Date.now() : Infinity;
}
