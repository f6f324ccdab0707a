import { lstatSync, readdirSync, readFileSync } from "node:fs";
import { isAbsolute, join, relative, resolve } from "node:path";
import { dirPlaceholder } from "./invocation.ts";
import type { Files } from "./invocation.ts";

export interface Inputs {
  readonly args: readonly string[];
  /** The files and directories that the arguments name. */
  readonly named: Files;
  /** The test's whole directory, in case a named file refers to another. Tests share it, so most of it is unrelated. */
  readonly all: Files;
}

/** Git doesn't need these directories to read a history, and they differ between runs. */
const gitState = /(?:^|\/|\w)\.git\/(?:hooks|logs)$/;

/** Tests of size limits create sparse files of hundreds of megabytes. */
const maxFileBytes = 20_000_000;

/** Returns a file, or everything in a directory. If a call needs a symlink or a huge file, `recordCall` skips it. */
function readTree(root: string, path: string): [string, string][] {
  const stats = lstatSync(join(root, path), { throwIfNoEntry: false });
  if (stats?.isFile() && stats.size <= maxFileBytes)
    return [[path, readFileSync(join(root, path), "latin1").replaceAll(root, dirPlaceholder)]];
  if (!stats?.isDirectory() || gitState.test(path)) return [];
  const names = readdirSync(join(root, path)).toSorted();
  return names.length === 0 ? [[`${path}/`, ""]] : names.flatMap((name) => readTree(root, join(path, name)));
}

const isInside = (dir: string, path: string): boolean => path.startsWith(`${dir}/`) || path === dir;

/** Reads what a command line needs from a release's checkout and from a test's temporary directory. */
export function readInputs(
  given: readonly string[],
  checkout: string,
  testDir?: string,
): Inputs | { readonly skipped: string } {
  const named: [string, string][] = [];
  const args: string[] = [];
  for (const arg of given) {
    if (testDir !== undefined && arg.includes(testDir)) {
      // An argument such as repo/fieldbook usually needs the rest of repo too.
      named.push(...readTree(testDir, arg.split(testDir)[1]!.split("/")[1] ?? "."));
      args.push(arg.replaceAll(testDir, dirPlaceholder));
    } else if (arg.includes("/") && isInside(checkout, resolve(checkout, arg))) {
      named.push(...readTree(checkout, relative(checkout, resolve(checkout, arg))));
      args.push(isAbsolute(arg) ? relative(checkout, arg) : arg);
    } else if (isAbsolute(arg) || arg.startsWith("../") || arg.includes("://")) {
      return { skipped: "names a URL, or a path outside the test" };
    } else args.push(arg);
  }
  const all = testDir === undefined ? named : [...readTree(testDir, "."), ...named];
  return { args, named: Object.fromEntries(named), all: Object.fromEntries(all) };
}
