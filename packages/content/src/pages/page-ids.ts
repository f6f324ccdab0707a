import { createHash } from "node:crypto";
import { posix } from "node:path";
import { slugify } from "../parse/block-ids.ts";
import { isIndexPage } from "./page-tree.ts";

/** Comments store a page's URL, which has a length limit. */
const maxIdLength = 150;

/** Derives a page's ID from its path. If that loses letters or is taken, a hash of the path tells it apart. */
export function toPageId(file: string, isTaken: (id: string) => boolean = () => false): string {
  const path = isIndexPage(file) && posix.dirname(file) !== "pages" ? posix.dirname(file) : file.replace(/\.\w+$/, "");
  const plain = path
    .split("/")
    .map((name) => slugify(name))
    .join("/");
  const isLossy = /(?![a-z])\p{L}/iu.test(path.normalize("NFKD")) || plain.length > maxIdLength;
  const hash = createHash("sha256").update(file).digest("hex").slice(0, 6);
  return isLossy || isTaken(plain) ? `${plain.slice(0, maxIdLength).replace(/\/$/, "")}-${hash}` : plain;
}

/** Returns the file that an author means by "runbooks/failover", its file name, or its URL path. */
export function toPageFile(name: string): string {
  const path = `pages/${name.replace(/^\/?(?:pages\/)?/, "").replace(/\/$/, "")}`;
  return /\.(?:md|markdown)$/i.test(path) ? path : `${path}.md`;
}

/** Returns the name that plays a page: its path under `pages/`, unless that would mean a flag or a stock incident. */
export function formatIncidentName(file: string, stockNames: readonly string[]): string {
  const name = file.replace(/^pages\//u, "").replace(/\.md$/u, "");
  const isTaken = name.startsWith("-") || stockNames.includes(name);
  return isTaken || toPageFile(name) !== file ? `pages/${name}` : name;
}

/** Finds the file that a name means. The extension is optional, but the case has to match, as it does in CI. */
export function findPageFile(name: string, files: readonly string[]): string | undefined {
  const wanted = posix.normalize(toPageFile(name.replaceAll("\\", "/"))).normalize();
  return (
    files.find((file) => file.normalize() === wanted) ??
    files.find((file) => file.normalize().replace(/\.\w+$/u, ".md") === wanted)
  );
}

/** The pages of the site that a build replaces: files by ID. Older builds didn't record the files. */
export type PublishedIds = ReadonlyMap<string, string | undefined> & {
  /** Each page's origin, by ID. It distinguishes a page from a later one with the same file name. */
  readonly origins?: ReadonlyMap<string, string | undefined>;
};

/**
 * Returns each file's ID. If several files would get the same one, it stays with the file that was published under it,
 * or else goes to the first.
 *
 * @param spell Returns the Unicode form of a file name that its hash is computed from.
 */
export function assignPageIds(
  oldestFirst: readonly string[],
  reservedIds: readonly string[],
  published: PublishedIds = new Map(),
  spell: (file: string) => string = (file) => file,
): ReadonlyMap<string, string> {
  const rank = (file: string): number =>
    published.get(toPageId(file)) === file ? 0 : published.has(toPageId(file, () => true)) ? 2 : 1;
  const taken = new Set(reservedIds);
  const ids = new Map<string, string>();
  for (const file of oldestFirst.toSorted((a, b) => rank(a) - rank(b))) {
    const toId = (name: string): string => toPageId(name, (plain) => taken.has(plain));
    // A published ID can be the hash of the name as it's spelled on disk.
    const id = published.has(toId(file)) ? toId(file) : toId(spell(file));
    taken.add(id);
    ids.set(file, id);
  }
  return ids;
}
