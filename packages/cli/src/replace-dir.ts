// The only code that replaces a directory that the user named.
import * as fs from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { UserError } from "./terminal.ts";

const repositoryNames = new Set([".git", ".hg", ".jj", ".svn"]);

/** Reports whether `path` is `dir` or is inside it, before or after following symlinks. */
function contains(dir: string, path: string): boolean {
  if (!fs.existsSync(path)) return false;
  return [resolve, fs.realpathSync.native].some(
    (locate: (path: string) => string) => relative(locate(dir), locate(path)).split(sep)[0] !== "..",
  );
}

/** Other tools write `_astro` too, so look for one of these groups with it. The last matches early releases. */
const siteMarkers = [["search-index.json"], ["static-site.js"], ["pagefind", "operate"]];

const isBuiltSite = (names: readonly string[]): boolean =>
  names.includes("_astro") && siteMarkers.some((group) => group.every((name) => names.includes(name)));

/** Files that only keep an empty directory in Git. They stay when it's replaced. */
const placeholderNames = new Set([".gitkeep", ".keep", ".gitignore"]);

function findRepository(dir: string): string | undefined {
  for (const entry of fs.readdirSync(dir, { withFileTypes: true })) {
    const path = join(dir, entry.name);
    if (repositoryNames.has(entry.name)) return path;
    const repository = entry.isDirectory() ? findRepository(path) : undefined;
    if (repository !== undefined) return repository;
  }
  return undefined;
}

/** Describes what would be lost with the directory, other than an earlier build. */
function describeLoss(dir: string, inputs: readonly string[]): string | undefined {
  if (!fs.statSync(dir).isDirectory()) return "is a file";
  const input = inputs.find((path) => contains(dir, path));
  if (input !== undefined) return `holds this command's input (${input})`;
  if (contains(dir, process.cwd())) return "holds the working directory";
  const names = fs.readdirSync(dir).filter((name) => !placeholderNames.has(name));
  if (names.length > 0 && !isBuiltSite(names)) return "holds something other than a built site";
  const repository = findRepository(dir);
  return repository && `holds a repository (${repository})`;
}

/** Returns the path that publishing to `dir` replaces. For a symlink, that's its target, so the link stays. */
function locateTarget(dir: string): string {
  // An empty path resolves to the working directory, and `missing/..` to one that exists.
  const path = resolve(dir);
  return fs.existsSync(path) ? fs.realpathSync.native(path) : path;
}

/** The new site is assembled next to the target and then renamed, which needs write access to their parent. */
function assertParentWritable(target: string): void {
  const parent = dirname(target);
  // `assertWritable` reports a missing parent.
  if (!fs.existsSync(parent)) return;
  try {
    fs.accessSync(parent, fs.constants.W_OK | fs.constants.X_OK);
  } catch (error) {
    throw new UserError(
      `Can't publish to ${target} without write access to ${parent} (${(error as NodeJS.ErrnoException).code}). Choose a directory inside one that you own.`,
    );
  }
}

/**
 * Checks that a path is unused, an empty directory, or an earlier build of the site, and that it can be replaced.
 *
 * @param inputs The files and directories that the command reads.
 * @throws UserError if replacing it would fail, or remove anything else.
 */
export function assertReplaceable(dir: string, inputs: readonly string[]): void {
  const target = locateTarget(dir);
  const loss = fs.existsSync(target) ? describeLoss(resolve(dir), inputs) : undefined;
  if (loss !== undefined) throw new UserError(`${dir} ${loss}, and --force would delete it. Choose a new directory.`);
  assertParentWritable(target);
  if (fs.existsSync(dirname(target)) && fs.lstatSync(target, { throwIfNoEntry: false })?.isSymbolicLink()) {
    throw new UserError(`${dir} is a link to ${fs.readlinkSync(target)}, which doesn't exist. Create that directory.`);
  }
}

/** Gives a new directory the target's mode and group, which decide whether a web server can read it. */
function copyPermissions(target: string, next: string): void {
  const { mode, uid, gid } = fs.statSync(target);
  try {
    // Only root can give a directory to another user.
    fs.chownSync(next, process.getuid?.() === 0 ? uid : -1, gid);
  } catch (error) {
    const isReadableByAll = (mode & 0o005) === 0o005;
    if (!isReadableByAll) {
      throw new UserError(
        `Can't give the new site the group of ${target} (${gid}), so its readers would lose access. Publish as a member of that group.`,
        { cause: error },
      );
    }
  }
  fs.chmodSync(next, mode);
}

/** The name is hidden, so that an edition doesn't read a build inside it as pages. */
const getStagingPrefix = (target: string): string => `.${basename(target)}.building-`;

/** A workspace next to a directory. It's on the same file system, so replacing the directory only takes two renames. */
export interface Staging {
  readonly root: string;
  /** The path to build in. */
  readonly next: string;
  /** The path that the replaced directory moves to. */
  readonly previous: string;
}

const toStaging = (root: string): Staging => ({ root, next: join(root, "next"), previous: join(root, "previous") });

export function createStaging(dir: string): Staging {
  const target = locateTarget(dir);
  fs.mkdirSync(dirname(target), { recursive: true });
  return toStaging(fs.mkdtempSync(join(dirname(target), getStagingPrefix(target))));
}

/** Deletes one file at a time, because thousands at once would queue ahead of a server's reads in the thread pool. */
async function removeGradually(dir: string): Promise<void> {
  for (const entry of await fs.promises.readdir(dir, { withFileTypes: true })) {
    const path = join(dir, entry.name);
    await (entry.isDirectory() ? removeGradually(path) : fs.promises.unlink(path));
  }
  await fs.promises.rmdir(dir);
}

export async function removeStaging({ root }: Staging): Promise<void> {
  if (fs.existsSync(root)) await removeGradually(root);
}

/**
 * Replaces a directory with the staged build. It's synchronous, so this process never finds the directory missing. Call
 * `assertReplaceable` before building too, to fail early.
 *
 * @param inputs The files and directories that the command reads.
 */
export function swapIntoPlace(staging: Staging, dir: string, inputs: readonly string[]): void {
  assertReplaceable(dir, inputs);
  swapCopies(staging, dir);
}

/** Like `swapIntoPlace`, for a staged site that started as a copy of the directory, so that nothing in it can be lost. */
export function swapCopies({ next, previous }: Staging, dir: string): void {
  const target = locateTarget(dir);
  if (fs.existsSync(target)) {
    for (const name of fs.readdirSync(target).filter((entry) => placeholderNames.has(entry))) {
      fs.rmSync(join(next, name), { recursive: true, force: true });
      fs.cpSync(join(target, name), join(next, name), { recursive: true });
    }
    copyPermissions(target, next);
    fs.renameSync(target, previous);
  }
  try {
    fs.renameSync(next, target);
  } catch (error) {
    if (fs.existsSync(previous)) fs.renameSync(previous, target);
    throw error;
  }
}

/**
 * Restores a directory after a crash between the two renames. No other process may be replacing it.
 *
 * @returns The workspaces that crashes left behind, for the caller to remove.
 */
export function recoverFromCrash(dir: string): readonly Staging[] {
  const target = locateTarget(dir);
  const abandoned = fs
    .readdirSync(dirname(target), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name.startsWith(getStagingPrefix(target)))
    .map(({ name }) => toStaging(join(dirname(target), name)));
  // Without `next`, the swap had finished, and `previous` may be partly deleted.
  const interrupted = abandoned.find(({ next, previous }) => fs.existsSync(next) && fs.existsSync(previous));
  if (interrupted !== undefined && !fs.existsSync(target)) fs.renameSync(interrupted.previous, target);
  return abandoned;
}

/** Replaces a directory with a copy of a finished build, which may be on another file system. */
export function moveIntoPlace(buildDir: string, dir: string, inputs: readonly string[]): void {
  const staging = createStaging(dir);
  try {
    fs.cpSync(buildDir, staging.next, { recursive: true });
    swapIntoPlace(staging, dir, inputs);
  } finally {
    fs.rmSync(staging.root, { recursive: true, force: true });
  }
}
