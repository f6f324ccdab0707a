// The package bundles its dependencies, and their licenses require their notices to come along.
import * as fs from "node:fs";
import * as path from "node:path";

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
