import * as path from "node:path";
import { fileURLToPath } from "node:url";

/** The project's root directory. */
export const root = path.resolve(fileURLToPath(new URL("../..", import.meta.url)));

/** @param {string[]} parts path segments, relative to the root */
export const repoPath = (...parts) => path.join(root, ...parts);

/** The Node that the lock file pins. Present once the dependencies are installed. */
export const pinnedNode = repoPath("node_modules", ".bin", "node");

/** @param {string} name a dependency's command */
export const binPath = (name) => repoPath("node_modules", ".bin", name);
