import type { Lens } from "@fieldbook/content";
import type { SiteBook } from "@fieldbook/site/static";
import { createHash } from "node:crypto";

/**
 * Returns a name-based UUID (RFC 9562, version 8, SHA-256). It doesn't depend on the text, so e-readers treat a new
 * release as an update to the same book.
 */
export function computeIdentifier({ edition }: Pick<SiteBook, "edition">, variant: Lens | "core" = "engineer"): string {
  const editionNames = edition === undefined ? [] : [edition.edition.name, edition.edition.title];
  const hex = createHash("sha256")
    .update(["fieldbook", variant, ...editionNames].join("\0"))
    .digest("hex");
  const parts = [
    hex.slice(0, 8),
    hex.slice(8, 12),
    `8${hex.slice(13, 16)}`,
    `8${hex.slice(17, 20)}`,
    hex.slice(20, 32),
  ];
  return `urn:uuid:${parts.join("-")}`;
}

/** Returns the timestamp that distinguishes releases: the last commit's time or, without Git, the book's date. */
export function formatModifiedTime(committed: Date | undefined, date: string): string {
  const day = new Date(`${date}T00:00:00Z`);
  return (committed !== undefined && committed > day ? committed : day).toISOString().replace(/\.\d+Z$/, "Z");
}
