import { queryGit } from "@fieldbook/processes/git";
import { root } from "../shared/paths.mjs";
import { sourceFiles } from "../shared/source-files.mjs";

const listing = queryGit(root, "ls-files", "-z");
const inGit = listing ? new Set(listing.split("\0")) : undefined;

/**
 * The files that the package may copy. A clone can also hold settings, and the binaries and reports that running an
 * example leaves behind. A source archive has no Git, but none of those either.
 */
export const trackedFiles: readonly string[] = sourceFiles().filter((file) => inGit?.has(file) ?? true);
