/**
 * A stored search index: a SHA-256 digest, and then Brotli-compressed JSON. The digest covers the inputs and the rest of
 * the file, so one comparison rejects another version's index, a stale one, and a damaged one.
 */
import { SectionIndex } from "@fieldbook/content/browser";
import type { Docs, SearchEntry, StoredSections } from "@fieldbook/content/browser";
import { createHash } from "node:crypto";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

/** A query replaces an outdated cache, but never the package's file. */
export type IndexFile =
  | { readonly kind: "cache"; readonly path: string }
  | { readonly kind: "shipped"; readonly path: string; readonly siteEntriesPath: string };

export const locateShippedIndex = (packageDir: string) =>
  ({
    kind: "shipped",
    path: join(packageDir, "prebuilt", "docs-index"),
    siteEntriesPath: join(packageDir, "site", "search-index.json"),
  }) as const;

interface IndexInputs {
  /** The version of the code that builds the index. */
  readonly indexer: string;
  readonly pages: Docs["pages"];
  /** A site's `search-index.json`. Entries are two thirds of an index, so the ones in that file aren't stored again. */
  readonly siteEntries?: Buffer | undefined;
}

interface Body extends Omit<StoredSections, "entries"> {
  /** A number is a position in the site's entries. */
  readonly entries: readonly (SearchEntry | number)[];
}

const digestBytes = 32;
const brotliQuality = { fast: 1, small: 11 };

function computeDigest({ indexer, pages, siteEntries }: IndexInputs, body: Buffer): Buffer {
  const hash = createHash("sha256");
  for (const part of [indexer, ...[...pages].flat(), siteEntries ?? "", body])
    hash.update(`${part.length}:`).update(part);
  return hash.digest();
}

const parseSiteEntries = ({ siteEntries }: IndexInputs): readonly SearchEntry[] =>
  siteEntries === undefined ? [] : (JSON.parse(siteEntries.toString()) as { handbook: SearchEntry[] }).handbook;

export function encodeIndex(index: SectionIndex, inputs: IndexInputs, compression: keyof typeof brotliQuality): Buffer {
  const positions = new Map(parseSiteEntries(inputs).map((entry, position) => [JSON.stringify(entry), position]));
  const entries = index.entries.map((entry) => positions.get(JSON.stringify(entry)) ?? entry);
  const params = { [constants.BROTLI_PARAM_QUALITY]: brotliQuality[compression] };
  const body = brotliCompressSync(JSON.stringify({ ...index.toJSON(), entries } satisfies Body), { params });
  return Buffer.concat([computeDigest(inputs, body), body]);
}

/** Returns `undefined` unless the bytes are an intact index of exactly these inputs. */
export function decodeIndex(bytes: Buffer, inputs: IndexInputs): SectionIndex | undefined {
  const body = bytes.subarray(digestBytes);
  if (!computeDigest(inputs, body).equals(bytes.subarray(0, digestBytes))) return undefined;
  const stored = JSON.parse(brotliDecompressSync(body).toString()) as Body;
  const siteEntries = parseSiteEntries(inputs);
  const entries = stored.entries.map((entry) => (typeof entry === "number" ? siteEntries[entry]! : entry));
  return new SectionIndex({ ...stored, entries });
}
