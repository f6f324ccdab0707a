/** The results of a build's slow steps, addressed by a hash of their inputs. A changed input is a cache miss. */
import { hasResultStore, useResultStore } from "@fieldbook/content/browser";
import type { ResultGroup, ResultStore } from "@fieldbook/content/browser";
import { packageDir } from "@fieldbook/installation";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

/** Serialized results, by the hash of their inputs. */
type Entries = Map<string, Uint8Array>;

interface Entry {
  readonly value: unknown;
  readonly isAsync: boolean;
}

/** Converts maps, sets, and infinite numbers, which JSON would write as `{}` or `null`. */
function toHashable(key: string, value: unknown): unknown {
  if (typeof value === "object") return value instanceof Map || value instanceof Set ? [...value] : value;
  if (typeof value === "function") throw new TypeError(`The input "${key}" is a function, which can't be hashed.`);
  return typeof value === "number" && !Number.isFinite(value) ? String(value) : value;
}

export const hashInputs = (inputs: unknown): string =>
  createHash("sha256").update(JSON.stringify(inputs, toHashable)).digest("base64");

const checksumBytes = 32;
const getChecksum = (bytes: Uint8Array): Buffer => createHash("sha256").update(bytes).digest();

/** A file that's missing, unreadable, or damaged has no entries, so its results are computed again. */
function readEntries(dir: string | undefined, group: ResultGroup): Entries {
  if (dir === undefined) return new Map();
  let file: Buffer;
  try {
    file = readFileSync(join(dir, group));
  } catch {
    return new Map();
  }
  const packed = file.subarray(checksumBytes);
  if (!getChecksum(packed).equals(file.subarray(0, checksumBytes))) return new Map();
  return deserialize(brotliDecompressSync(packed, { chunkSize: 1 << 22 })) as Entries;
}

interface Dirs {
  /** The stock handbook's results. */
  readonly stock?: string | undefined;
  /** The results of this site's previous build. */
  readonly previous?: string | undefined;
  /** Where `save` writes. Without it, new results aren't kept. */
  readonly next?: string | undefined;
}

/** Results on disk. The directories must all come from the same code and handbook as this process. */
export class StoredResults implements ResultStore {
  readonly #dirs: Dirs;
  readonly #groups = new Map<ResultGroup, Record<keyof Dirs, Entries>>();

  constructor(dirs: Dirs) {
    this.#dirs = dirs;
  }

  reuse<Result>(group: ResultGroup, inputs: readonly unknown[], compute: () => Result): Result {
    const { stock, previous, next } = this.#open(group);
    const willSave = this.#dirs.next !== undefined;
    if (!willSave && stock.size + previous.size === 0) return compute();
    const key = hashInputs(inputs);
    if (previous.has(key)) next.set(key, previous.get(key)!);
    const stored = next.get(key) ?? stock.get(key);
    if (stored !== undefined) {
      const { value, isAsync } = deserialize(stored) as Entry;
      return (isAsync ? Promise.resolve(value) : value) as Result;
    }
    const result = compute();
    const isAsync = result instanceof Promise;
    const keep = (value: unknown): unknown => {
      if (willSave) next.set(key, serialize({ value, isAsync } satisfies Entry));
      return value;
    };
    return (isAsync ? result.then(keep) : keep(result)) as Result;
  }

  /**
   * Writes the results that this build used, except the stock ones. Unused results, such as a deleted page's, are dropped.
   *
   * @param quality The Brotli compression level, from 0 (fastest) to 11 (smallest).
   */
  save(quality = 0): void {
    const dir = this.#dirs.next!;
    const params = { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_LGWIN]: 24 };
    mkdirSync(dir, { recursive: true });
    for (const [group, { next }] of this.#groups) {
      if (next.size === 0) continue;
      const packed = brotliCompressSync(serialize(next), { params });
      writeFileSync(join(dir, group), Buffer.concat([getChecksum(packed), packed]));
    }
  }

  #open(group: ResultGroup): Record<keyof Dirs, Entries> {
    const entries = this.#groups.get(group) ?? {
      stock: readEntries(this.#dirs.stock, group),
      previous: readEntries(this.#dirs.previous, group),
      next: new Map(),
    };
    this.#groups.set(group, entries);
    return entries;
  }
}

export const getShippedResultsDir = (dir: string): string => join(dir, "prebuilt", "results");

/** Skips reading and rendering the stock handbook in the package. That's most of a short command's time. */
export function useShippedResults(): void {
  if (packageDir === undefined || hasResultStore()) return;
  useResultStore(new StoredResults({ stock: getShippedResultsDir(packageDir) }));
}
