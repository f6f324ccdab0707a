/**
 * A stored search index: a SHA-256 digest, and then Brotli-compressed JSON. The digest covers the inputs and the rest of
 * the file, so one comparison rejects another version's index, a stale one, and a damaged one.
 */
import type { CompletePart, Docs, EntryText, StoredPart } from "@fieldbook/content/browser";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

/** A query replaces an outdated cache, but never the package's file. */
export type IndexFile =
  | { readonly kind: "cache"; readonly path: string }
  | { readonly kind: "shipped"; readonly path: string; readonly siteIndexDir: string };

export const locateShippedIndex = (packageDir: string) =>
  ({
    kind: "shipped",
    path: join(packageDir, "prebuilt", "docs-index"),
    siteIndexDir: join(packageDir, "site", "search-index"),
  }) as const;

interface IndexInputs {
  /** The version of the code that builds the index. */
  readonly indexer: string;
  readonly pages: Docs["pages"];
  /** From `readSiteTexts`. Text is two thirds of an index, so whatever the site has isn't stored again. */
  readonly siteTexts?: readonly Buffer[] | undefined;
}

interface Body {
  readonly stored: StoredPart;
  /** A number is a position in the site's texts. */
  readonly texts: readonly (EntryText | number)[];
}

const digestBytes = 32;
const brotliQuality = { fast: 1, small: 11 };

/** Reads the files in which a site's search keeps the handbook's text. */
export const readSiteTexts = (siteIndexDir: string): readonly Buffer[] =>
  readdirSync(siteIndexDir)
    .filter((name) => name.startsWith("stock-text."))
    .toSorted()
    .map((name) => readFileSync(join(siteIndexDir, name)));

function computeDigest({ indexer, pages, siteTexts = [] }: IndexInputs, body: Buffer): Buffer {
  const hash = createHash("sha256");
  for (const part of [indexer, ...[...pages].flat(), ...siteTexts, body]) hash.update(`${part.length}:`).update(part);
  return hash.digest();
}

const parseSiteTexts = ({ siteTexts = [] }: IndexInputs): readonly EntryText[] =>
  siteTexts.flatMap((file) => JSON.parse(file.toString()) as EntryText[]);

export function encodeIndex(index: CompletePart, inputs: IndexInputs, compression: keyof typeof brotliQuality): Buffer {
  const positions = new Map(parseSiteTexts(inputs).map((text, position) => [JSON.stringify(text), position]));
  const texts = index.texts.map((text) => positions.get(JSON.stringify(text)) ?? text);
  const params = { [constants.BROTLI_PARAM_QUALITY]: brotliQuality[compression] };
  const body = brotliCompressSync(JSON.stringify({ stored: index.stored, texts } satisfies Body), { params });
  return Buffer.concat([computeDigest(inputs, body), body]);
}

/** Returns `undefined` unless the bytes are an intact index of exactly these inputs. */
export function decodeIndex(bytes: Buffer, inputs: IndexInputs): CompletePart | undefined {
  const body = bytes.subarray(digestBytes);
  if (!computeDigest(inputs, body).equals(bytes.subarray(0, digestBytes))) return undefined;
  const { stored, texts } = JSON.parse(brotliDecompressSync(body).toString()) as Body;
  const siteTexts = parseSiteTexts(inputs);
  return { stored, texts: texts.map((text) => (typeof text === "number" ? siteTexts[text]! : text)) };
}
