import { getWorkspaceDir } from "../shared/workspaces.mjs";
import { getTier } from "../testing/tiers.mjs";

/** The packages that the site doesn't import, directly or through another package. */
export const unusedPackages = ["assess", "cli", "faults", "host", "publish", "server", "test-servers"];

const unusedDirs = ["bench", "deploy", "editions", "tests", "tools", ...unusedPackages.map(getWorkspaceDir)];

/**
 * Reports whether the site's build may use a file. A new directory counts until it's listed here, because a needless
 * rebuild is cheaper than a stale page. The edition that's being built is tracked separately.
 *
 * @param {string} file a path relative to the project's root
 */
export function isSiteInput(file) {
  if (!file.includes("/")) return /^(package|tsconfig).*\.json$/.test(file);
  return getTier(file) === undefined && !file.startsWith(".") && !unusedDirs.some((dir) => file.startsWith(`${dir}/`));
}
