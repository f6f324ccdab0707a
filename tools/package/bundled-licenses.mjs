// The package bundles its dependencies, and their licenses require their notices to come along.
import * as fs from "node:fs";
import * as path from "node:path";
import { repoPath } from "../shared/paths.mjs";

/**
 * Reads a dependency's license files. Some only have a section in their README.
 * @param {string} dir
 */
function readNotice(dir) {
  const read = (/** @type {RegExp} */ pattern) =>
    fs
      .readdirSync(dir)
      .filter((file) => pattern.test(file))
      .map((file) => fs.readFileSync(path.join(dir, file), "utf8").trim())
      .join("\n\n");
  const { name, version, license } = /** @type {{ name: string, version: string, license: string }} */ (
    JSON.parse(read(/^package\.json$/))
  );
  const text = read(/^(licen[cs]e|copying|notice)/i) || /^#+ licen[cs]e.*/ims.exec(read(/^readme/i))?.[0];
  return `${name} ${version} (${license})\n\n${text ?? "This package includes no license text."}\n`;
}

/** Lists the directories of the libraries that the site's scripts and vendored files come from. */
export function listSiteLibraries() {
  // The set grows during the loop.
  const dirs = new Set([repoPath("packages", "site"), repoPath("node_modules", "prismjs")]);
  for (const dir of dirs) {
    const { dependencies = {} } = /** @type {{ dependencies?: Record<string, string> }} */ (
      JSON.parse(fs.readFileSync(path.join(dir, "package.json"), "utf8"))
    );
    for (const name of Object.keys(dependencies)) {
      const nested = path.join(dir, "node_modules", name);
      if (!name.startsWith("@fieldbook/")) dirs.add(fs.existsSync(nested) ? nested : repoPath("node_modules", name));
    }
  }
  return [...dirs].slice(1);
}

/**
 * Joins the notices of every dependency that has a module in the bundle.
 * @param {readonly string[]} modulePaths
 */
export function formatBundledLicenses(modulePaths) {
  const dirs = modulePaths.flatMap((file) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []);
  return [...new Set(dirs)]
    .map(readNotice)
    .toSorted()
    .join(`\n${"-".repeat(80)}\n\n`);
}
