import * as fs from "node:fs";
import * as path from "node:path";
import { pinnedNode, repoPath } from "../shared/paths.mjs";
import { runProgram } from "../shared/run-program.mjs";

const { version } = /** @type {{ version: string }} */ (JSON.parse(fs.readFileSync(repoPath("package.json"), "utf8")));

export const tarball = repoPath("dist", `fieldbook-${version}.tgz`);

/** @param {string} program @param {readonly string[]} args */
async function runOrThrow(program, args) {
  const { exitCode, output } = await runProgram(program, args);
  if (exitCode !== 0) throw new Error(output);
}

/** Builds the package if it's out of date, and packs it. */
export const buildTarball = () => runOrThrow(pinnedNode, [repoPath("tools", "package.mjs")]);

/**
 * Installs the tarball in a new project, as a user would.
 *
 * @param {string} dir an empty directory outside the clone, so that the package can't load the clone's dependencies
 * @returns {Promise<string>} the path of the installed command
 */
export async function installTarball(dir) {
  fs.writeFileSync(path.join(dir, "package.json"), JSON.stringify({ name: "mine", version: "1.0.0", type: "module" }));
  const flags = ["--offline", "--ignore-scripts", "--no-audit", "--no-fund"];
  await runOrThrow("npm", ["install", "--prefix", dir, ...flags, tarball]);
  return path.join(dir, "node_modules", "fieldbook", "lib", "fieldbook.js");
}
