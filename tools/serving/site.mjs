import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { hashEdition, listEditionDirs } from "./edition-inputs.mjs";
import { repoPath, pinnedNode, root } from "../shared/paths.mjs";
import { noProgress, progressLine } from "../shared/progress.mjs";
import { lastLines, runProgram } from "../shared/run-program.mjs";
import { compileCache } from "./server.mjs";
import { isSiteInput } from "./site-inputs.mjs";
import { sourceFiles } from "../shared/source-files.mjs";
import { UserError } from "../shared/user-error.mjs";

/** The built site. */
export const siteDir = repoPath("packages", "site", "dist");

const builderProgram = repoPath("packages", "site", "src", "build", "builder", "main.ts");

/** The file in the built site that holds the hash of its inputs. */
const hashFile = ".built-from";

/** The version pages show the book's Git history. @returns {string} empty without Git */
function findLastBookCommit() {
  const result = spawnSync("git", ["-C", root, "log", "-1", "--format=%H", "--", "book"], { encoding: "utf8" });
  return result.status === 0 ? result.stdout : "";
}

/** Environment variables that affect the build. */
const buildSettings = [
  "FIELDBOOK_EDITION",
  "FIELDBOOK_LANGUAGE",
  "FIELDBOOK_EDIT_URL",
  "FIELDBOOK_REPOSITORY_URL",
  "FIELDBOOK_URL",
];

/** Reports whether a build would make the stock handbook, as the package's does. */
export const hasDefaultSettings = () => buildSettings.every((name) => !process.env[name]);

/** Hashes the files and settings that the build uses. */
export function hashInputs() {
  const hash = createHash("sha256").update(findLastBookCommit());
  for (const name of buildSettings) hash.update(`${name}=${process.env[name] ?? ""}\0`);
  /** @param {string} directory @param {readonly string[]} files */
  const add = (directory, files) => {
    for (const file of files) {
      const content = fs.readFileSync(path.join(directory, file));
      hash.update(`${file}\0${content.length}\0`).update(content);
    }
  };
  const files = sourceFiles();
  add(root, files.filter(isSiteInput));
  // With this setting, a manual links to any file in the repository that exists.
  if (process.env["FIELDBOOK_EDIT_URL"]) hash.update(files.join("\0"));
  for (const dir of listEditionDirs(process.env["FIELDBOOK_EDITION"])) hashEdition(hash, dir);
  return hash.digest("hex");
}

/** @param {() => string} [getInputHash] only called if there's a build */
export function isSiteBuilt(getInputHash = hashInputs) {
  const file = path.join(siteDir, hashFile);
  return fs.existsSync(file) && fs.readFileSync(file, "utf8") === getInputHash();
}

/** Reports whether the built site is an earlier version of the edition that's being served. */
export function hasEarlierEdition() {
  const [edition] = listEditionDirs(process.env["FIELDBOOK_EDITION"]);
  const file = path.join(siteDir, ".built-with");
  if (edition === undefined || !fs.existsSync(file)) return false;
  const { settings } = /** @type {{ settings: Record<string, string> }} */ (JSON.parse(fs.readFileSync(file, "utf8")));
  return buildSettings.every((name) => {
    const value = name === "FIELDBOOK_EDITION" ? edition : process.env[name];
    return !value || (settings[name] ?? value) === value;
  });
}

function makeWorkDir() {
  fs.mkdirSync(repoPath("packages", "site", ".cache"), { recursive: true });
  return fs.mkdtempSync(repoPath("packages", "site", ".cache", "build-"));
}

/** Replaces the built site with `next` in a work directory. @param {string} workDir @param {string} inputHash */
function swapIn(workDir, inputHash) {
  fs.writeFileSync(path.join(workDir, "next", hashFile), inputHash);
  if (fs.existsSync(siteDir)) fs.renameSync(siteDir, path.join(workDir, "previous"));
  fs.renameSync(path.join(workDir, "next"), siteDir);
}

/** Makes a copy of a complete build the built site. @param {string} dir @param {string} inputHash */
export function saveBuild(dir, inputHash) {
  const workDir = makeWorkDir();
  try {
    fs.cpSync(dir, path.join(workDir, "next"), { recursive: true });
    swapIn(workDir, inputHash);
  } finally {
    fs.rmSync(workDir, { recursive: true, force: true });
  }
}

/**
 * Rebuilds the site if its inputs changed. The build goes to a temporary directory and is swapped in when it's complete,
 * so a partial build is never served.
 *
 * @param {{ quietly?: boolean }} [options] `quietly`: don't print progress
 * @throws {UserError} with the last lines of the build when it fails
 */
export async function buildSiteIfStale({ quietly = false } = {}) {
  const inputHash = hashInputs();
  if (isSiteBuilt(() => inputHash)) return;
  const workDir = makeWorkDir();
  try {
    await build(path.join(workDir, "next"), quietly);
    swapIn(workDir, inputHash);
  } finally {
    fs.rmSync(workDir, { recursive: true, force: true });
  }
}

/**
 * Limits the build's heap. It needs only a third of what V8 would otherwise allocate. NODE_OPTIONS takes precedence.
 */
export function buildEnvironment() {
  const manifest = fs.readFileSync(repoPath("packages", "site", "package.json"), "utf8");
  const { config } = /** @type {{ config: { buildFlags: string } }} */ (JSON.parse(manifest));
  const options = [config.buildFlags, process.env["NODE_OPTIONS"] ?? ""].join(" ").trim();
  return { NODE_COMPILE_CACHE: compileCache, NODE_OPTIONS: options };
}

/** @param {string} output the build's output */
export function explainBuildFailure(output) {
  const hint = /ENOSPC/.test(output)
    ? "The disk is full. Free some space and try again."
    : `Couldn't build the handbook in ${root}. Fix the errors above.`;
  return `${lastLines(output, 30)}\n${hint}`;
}

/** @param {string} outDir @param {boolean} quietly */
async function build(outDir, quietly) {
  const progress = quietly ? noProgress : progressLine();
  const startedAt = Date.now();
  const seconds = () => `${((Date.now() - startedAt) / 1000).toFixed(0)} s`;
  progress.update("Building the handbook");
  const timer = setInterval(() => progress.update(`Building the handbook, ${seconds()}`), 1_000);
  const { exitCode, output } = await runProgram(pinnedNode, [builderProgram, outDir, "--reuse", siteDir], {
    env: buildEnvironment(),
  });
  clearInterval(timer);
  progress.clear();
  if (exitCode !== 0 || !fs.existsSync(path.join(outDir, "index.html"))) {
    throw new UserError(explainBuildFailure(output));
  }
  if (!quietly && output.includes(": warning: ")) process.stderr.write(output);
  progress.done(`Built the handbook in ${seconds()}.`);
}
