/** Reads `owners` in `edition.yaml`, which gives an owner to the pages that don't name one. */
import { suggestNames } from "@fieldbook/input";
import { posix } from "node:path";
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "./edition-dir.ts";
import type { EditionPlan } from "./edition-file.ts";

/** Owners by directory, such as "pages/runbooks". */
export type DirectoryOwners = ReadonlyMap<string, string>;

/** Returns the directory that an author means by "runbooks", "pages/runbooks/", or "./pages/runbooks". */
function toDirectory(name: string): string {
  const names = name
    .normalize()
    .split("/")
    .filter((part) => part !== "" && part !== ".");
  return (names[0] === "pages" ? names : ["pages", ...names]).join("/");
}

/** Lists the directories that contain a file, deepest first. */
function listParents(file: string): readonly string[] {
  const parent = posix.dirname(file.normalize());
  return parent === "." ? [] : [parent, ...listParents(parent)];
}

/** Returns the owner of the deepest directory that contains a file and has one. */
export const findDirectoryOwner = (owners: DirectoryOwners, file: string): string | undefined =>
  listParents(file).flatMap((directory) => owners.get(directory) ?? [])[0];

/**
 * Merges the entries of an edition and its bases, and warns about each one that covers no page.
 *
 * @param chain Lowest first. For the same directory, the later edition wins.
 * @throws ContentError if an edition lists a directory twice
 */
export function readDirectoryOwners(
  chain: readonly { readonly plan: EditionPlan; readonly dir: EditionDir }[],
  warnings: ContentError[],
): DirectoryOwners {
  const owners = new Map<string, string>();
  if (chain.every(({ plan }) => plan.owners === undefined)) return owners;
  const existing = new Set(chain.flatMap(({ dir }) => dir.listPages().pages.flatMap(listParents)));
  for (const { plan } of chain) {
    const listed = new Set<string>();
    for (const [name, owner] of Object.entries(plan.owners ?? {})) {
      const [directory, location] = [toDirectory(name), plan.locationOf("owners", name)];
      if (listed.has(directory))
        throw new ContentError(location, `The directory "${directory}" is listed twice.`, "Keep one entry.");
      listed.add(directory);
      owners.set(directory, owner);
      if (existing.has(directory)) continue;
      const problem = `"${name}" isn't a directory with pages, so ${owner} owns nothing there.`;
      warnings.push(new ContentError(location, problem, suggestNames(directory, existing)));
    }
  }
  return owners;
}
