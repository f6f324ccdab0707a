/** Reads the changes to an edition's pages from Git. Only plumbing commands are used, so no `log.*` setting applies. */
import { decodeForScanning } from "@fieldbook/input/decode-text";
import { queryGit, readGitBlobs, runGit } from "@fieldbook/processes/git";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";

export interface FileChange {
  /** Absent for an added file. */
  readonly from: string | undefined;
  /** Absent for a deleted file. */
  readonly to: string | undefined;
  readonly oldBlob: string;
  /** All zeros if the text is only in the working tree. */
  readonly newBlob: string;
}

export interface Commit {
  /** Absent for uncommitted changes. */
  readonly hash?: string;
  /** ISO 8601. Also absent for a shallow clone's first commit, which appears to add every file. */
  readonly time?: string | undefined;
  /** The nearest ancestors that are in the list. */
  readonly parents: readonly Commit[];
  /** The edition's directory in this commit, with a trailing slash. Empty at the repository's root. */
  readonly prefix: string;
  /** The changes since the first parent, with paths relative to the edition. */
  readonly changes: readonly FileChange[];
}

/** Returns each blob's text, in order. It's empty if the repository doesn't have the blob. */
export const readBlobs = (dir: string, blobs: readonly string[]): readonly string[] =>
  readGitBlobs(dir, blobs).map((blob) => (blob === undefined ? "" : decodeForScanning(blob)));

/** Returns one of the edition's files as a commit had it. Nobody can fix an old commit's encoding, so any will do. */
export function readCommittedFile(dir: string, { hash = "HEAD", prefix }: Commit, file: string): string | undefined {
  const [blob] = readGitBlobs(dir, [`${hash}:${prefix}${file}`]);
  return blob && decodeForScanning(blob);
}

const diffOptions = ["--raw", "-z", "--no-abbrev", "--find-renames", "-l0"];

/** Parses the output of `--raw -z`. Paths are relative to the repository. */
function parseChanges(raw: string): readonly FileChange[] {
  const entries = raw.matchAll(/:\d+ \d+ (\w+) (\w+) (?:R\d+\0([^\0]+)|([A-Z]))\0([^\0]+)/g);
  return [...entries].map(([, oldBlob = "", newBlob = "", renamed, status, file = ""]) => ({
    from: status === "A" ? undefined : (renamed ?? file),
    to: status === "D" ? undefined : file,
    oldBlob,
    newBlob,
  }));
}

const toPathspecs = (prefixes: readonly string[]): readonly string[] =>
  prefixes.flatMap((prefix) =>
    ["pages", "edition.yaml", "ledger.yaml"].map((name) => `:(top,literal)${prefix}${name}`),
  );

interface LogEntry {
  readonly hash: string;
  readonly time: string;
  readonly parents: readonly string[];
  readonly changes: readonly FileChange[];
}

/** Lists the commits on every merged branch that changed an edition in one of these directories, parents first. */
function readLog(dir: string, prefixes: readonly string[], onError: (gitError: string) => void): readonly LogEntry[] {
  const paths = ["--", ...toPathspecs(prefixes)];
  const order = ["--full-history", "--parents", "--topo-order", "--reverse"];
  const list = queryGit(dir, "rev-list", ...order, "--format=%cI", "HEAD", ...paths) ?? "";
  const commits = [...list.matchAll(/^commit (.+)\n(.+)/gm)].map(([, hashes = "", time = ""]) => {
    const [hash = "", ...parents] = hashes.split(" ");
    return { hash, time, parents };
  });
  if (commits.length === 0) return [];
  const pairs = commits.map(({ hash, parents }) => `${[hash, ...parents.slice(0, 1)].join(" ")}\n`).join("");
  const diffTree = ["diff-tree", "--stdin", "--root", "-r", "-m", "--format=%x01%H", ...diffOptions, ...paths];
  const { status, stdout, stderr } = runGit(dir, diffTree, { input: pairs });
  if (status !== 0) {
    onError(stderr.toString());
    return [];
  }
  const entries = stdout.toString().split("\u0001");
  const diffs = new Map(entries.map((entry) => [/^\w*/.exec(entry)![0], entry]));
  return commits.map((commit) => ({ ...commit, changes: parseChanges(diffs.get(commit.hash) ?? "") }));
}

const toPrefix = (path: string | undefined): string | undefined => /^(|.*\/)edition\.yaml$/s.exec(path ?? "")?.[1];

/** Lists the moves of an `edition.yaml` to another directory. */
const listEditionMoves = (changes: readonly FileChange[]) =>
  changes.flatMap((change) => {
    const [from, to] = [toPrefix(change.from), toPrefix(change.to)];
    return from === undefined || to === undefined || from === to ? [] : [{ from, to }];
  });

/** Reads the log again whenever it shows that the edition came from another directory. */
function followEdition(
  dir: string,
  prefixes: readonly string[],
  onError: (gitError: string) => void,
): { log: readonly LogEntry[]; prefixes: string[] } {
  const log = readLog(dir, prefixes, onError);
  const earlier = log
    .filter(({ changes }) => changes.some(({ from, to }) => from === undefined && prefixes.includes(toPrefix(to)!)))
    .flatMap(({ hash }) => {
      const raw = queryGit(dir, "diff-tree", "-r", ...diffOptions, hash, "--", ":(top,glob)**/edition.yaml");
      return listEditionMoves(parseChanges(raw ?? ""));
    })
    .find(({ from, to }) => prefixes.includes(to) && !prefixes.includes(from));
  return earlier === undefined
    ? { log, prefixes: [...prefixes] }
    : followEdition(dir, [...prefixes, earlier.from], onError);
}

/** Returns a page's path in its edition, if it's in one of these directories. */
function toPage(path: string | undefined, prefixes: readonly string[]): string | undefined {
  if (path === undefined || !/\.(?:md|markdown)$/i.test(path)) return undefined;
  const prefix = prefixes.find((candidate) => path.startsWith(`${candidate}pages/`));
  return prefix === undefined ? undefined : path.slice(prefix.length);
}

/**
 * Makes paths relative to the edition. A page that only moved along with the edition hasn't been renamed.
 *
 * @param own The directories that can hold the edition in this commit.
 * @param all Every directory that the edition has been in.
 */
function toPageChanges(changes: readonly FileChange[], own: readonly string[], all: readonly string[]): FileChange[] {
  const pages = changes.map((change) => {
    const to = toPage(change.to, own);
    return { ...change, from: toPage(change.from, to === undefined ? own : all), to };
  });
  const oldBlobs = new Map(pages.map(({ from, oldBlob }) => [from, oldBlob]));
  const written = new Set(pages.map(({ to }) => to));
  return pages.flatMap((change) => {
    const { to } = change;
    const from = written.has(change.from) ? undefined : change.from;
    if (to === undefined || !oldBlobs.has(to)) return (from ?? to) === undefined ? [] : [{ ...change, from }];
    const edit = { ...change, from: to, oldBlob: oldBlobs.get(to)! };
    return from === undefined ? [edit] : [edit, { ...change, to: undefined }];
  });
}

/** Whether `ancestor` is this commit or one of its ancestors. */
function descendsFrom(commit: Commit, ancestor: Commit): boolean {
  const reached = new Set([commit]);
  for (const next of reached) {
    if (next === ancestor) return true;
    for (const parent of next.parents) reached.add(parent);
  }
  return false;
}

/** Lists the commits that changed the edition, parents first, and then the uncommitted changes. Empty without Git. */
export function readCommits(dir: EditionDir, warnings: ContentError[]): readonly Commit[] {
  const warn = (gitError: string, hint: string): void => {
    const problem = `Git can't read this repository, so pages have no dates or history: ${gitError.split("\n")[0]}.`;
    warnings.push(new ContentError({ path: dir.resolvePath(".git"), line: 1 }, problem, hint));
  };
  const { status, stdout, stderr, error } = runGit(dir.path, ["rev-parse", "--git-path", "shallow", "--show-prefix"]);
  if (status !== 0) {
    const hint = `Install Git. If another user owns the files, run: git config --system --add safe.directory ${dir.path}`;
    if (existsSync(join(dir.path, ".git", "HEAD"))) warn(error?.message ?? stderr.toString(), hint);
    return [];
  }
  const [shallowPath = "", current = ""] = stdout.toString().split("\n");
  const shallowFile = resolve(dir.path, shallowPath);
  const boundaries = existsSync(shallowFile) ? readFileSync(shallowFile, "utf8") : "";
  const { log, prefixes } = followEdition(dir.path, [current], (gitError) => warn(gitError, "Clone it again."));
  const original = log.flatMap(({ changes }) => listEditionMoves(changes))[0]?.from ?? current;
  const commits = new Map<string, Commit>();
  for (const { hash, time, changes, ...entry } of log) {
    const parents = [...new Set(entry.parents.flatMap((parent) => commits.get(parent) ?? []))];
    const [first, ...others] = parents;
    // Git lists every merge in the repository. One that brings the edition nothing new stands for its first parent.
    if (first !== undefined && changes.length === 0 && others.every((other) => descendsFrom(first, other))) {
      commits.set(hash, first);
      continue;
    }
    const before = first?.prefix ?? original;
    const prefix = listEditionMoves(changes).find(({ from }) => from === before)?.to ?? before;
    commits.set(hash, {
      hash,
      time: boundaries.includes(hash) ? undefined : time,
      parents,
      prefix,
      changes: toPageChanges(changes, [prefix, before, current], prefixes),
    });
  }
  const raw = queryGit(dir.path, "diff-index", ...diffOptions, "HEAD", "--", "pages") ?? "";
  // Git can list a composed name for a file whose name is decomposed on disk.
  const isRespelled = ({ from = "", to }: FileChange): boolean =>
    to === undefined && from !== from.normalize("NFD") && dir.has(from.normalize("NFD"));
  const changes = toPageChanges(parseChanges(raw), [current], [current]).filter((change) => !isRespelled(change));
  return [...new Set(commits.values()), { parents: [...commits.values()].slice(-1), prefix: current, changes }];
}
