import { readFileSync } from "node:fs";
import { repoPath } from "./paths.mjs";

const lock = /** @type {{ packages: Record<string, { resolved?: string }> }} */ (
  JSON.parse(readFileSync(repoPath("package-lock.json"), "utf8"))
);

/**
 * Returns a workspace's directory, relative to the project's root.
 *
 * @param {string} name its name without `@fieldbook/`, such as `kernel`
 */
export function getWorkspaceDir(name) {
  const dir = lock.packages[`node_modules/@fieldbook/${name}`]?.resolved;
  if (dir === undefined) throw new Error(`The lock file has no workspace @fieldbook/${name}. Run npm install.`);
  return dir;
}
