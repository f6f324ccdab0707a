// Finds the variables in every file that a service may load. They're only read so that reports can hide them.
import { decodeForScanning } from "@fieldbook/input/decode-text";
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { readProc } from "@fieldbook/processes";
import { listEntries } from "../isolation/changed-files.ts";
import { parseDotenv } from "../requests/dotenv.ts";

export type Setting = readonly [name: string, value: string];

const envFile = /^\.env($|[._-]|rc$)|\.env($|\.)|^\.flaskenv$|^\.dev\.vars/;
const sourceFile = /\.([cm]?[jt]sx?|py|php|rb|md|map)$/;
const skippedDirs = /^(node_modules|\.git|\.?venv|vendor|site-packages)$/;
/** The search is breadth first, so this only leaves out the deepest directories of a very large project. */
const maxDirs = 3000;

const listEnvFiles = (dir: string): string[] =>
  listEntries(dir).flatMap(({ name }) => (envFile.test(name) && !sourceFile.test(name) ? join(dir, name) : []));

const listParents = (dir: string): string[] =>
  dirname(dir) === dir ? [] : [dirname(dir), ...listParents(dirname(dir))];

function listSubdirs(roots: readonly string[]): string[] {
  const dirs = new Set(roots);
  for (const dir of dirs) {
    if (dirs.size >= maxDirs) break;
    for (const entry of listEntries(dir))
      if (entry.isDirectory() && !skippedDirs.test(entry.name)) dirs.add(join(dir, entry.name));
  }
  return [...dirs];
}

/** Parsers disagree about a `#` in a value, `NAME: value`, and a repeated name, so each line is also read as it is. */
export function parseSettings(text: string): Setting[] {
  const lines = [...text.matchAll(/^[ \t]*(?:export[ \t]+)?([\w.]+)[ \t]*(?:=|: )[ \t]*(\S.*)$/gm)];
  const unquote = (value: string): string =>
    /^(["'`])((?:\\.|.)*?)\1/.exec(value)?.[2]!.replaceAll(/\\(["'$\\])/g, "$1") ??
    value.replace(/(^|\s+)#.*/, "").trim();
  return [...Object.entries(parseDotenv(text)), ...lines.map(([, name, value]) => [name!, unquote(value!)] as const)];
}

/**
 * Reads the `.env` files in, above, and below some directories.
 *
 * @param commands Shell commands, which may set variables, or name more files, as in `--env-file secrets.txt`.
 */
export function findSettings(cwd: string, otherDirs: readonly string[], commands: readonly string[]): Setting[] {
  const roots = [cwd, ...otherDirs.map((dir) => resolve(cwd, dir))];
  const text = commands.join("\n");
  const named = [
    ...text.matchAll(/(?:-env(?:-?file[\w-]*)?[= ]|\bdotenv -[ef] |(?:^|\s)(?:source|\.) )["']?([^\s"';&]+)/g),
  ];
  const files = new Set([
    ...[...listSubdirs(roots), ...roots.flatMap(listParents)].flatMap(listEnvFiles),
    ...named.map(([, path]) => resolve(cwd, path!)),
  ]);
  // Reading a named pipe, as some password managers provide, could block.
  const read = (path: string): string =>
    readProc(() => (existsSync(path) && statSync(path).isFile() ? decodeForScanning(readFileSync(path)) : "")) ?? "";
  const assignments = text.match(/\b[A-Z_][A-Z\d_]*=("[^"]*"|'[^']*'|\S+)/g) ?? [];
  return [...[...files].map(read), ...assignments].flatMap(parseSettings);
}
