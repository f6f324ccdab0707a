import { runGit } from "@fieldbook/processes/git";
import { UserError } from "../../terminal.ts";

/** A Git repository. It's only read, and nothing is fetched. */
export interface Repository {
  readonly dir: string;
  /** The tip of the deployed branch. */
  readonly head: string;
  readonly headAt: number;
}

interface GitOutput {
  readonly out: string;
  readonly error: string;
  readonly failed: boolean;
}

function tryGit(dir: string, args: readonly string[], input = ""): GitOutput {
  // Errors are recognized by their English text.
  const env = { GIT_NO_LAZY_FETCH: "1", LC_ALL: "C" };
  const { stdout, stderr, status, error } = runGit(dir, args, { input, env });
  const problem: NodeJS.ErrnoException | undefined = error;
  if (problem?.code === "ENOENT") throw new UserError("Git isn't installed, or isn't on the PATH.");
  if (problem?.code === "ENOBUFS") {
    throw new UserError(
      `The history of ${dir} is too long to read at once. Remove older deployments from the records.`,
    );
  }
  return { out: String(stdout), error: problem?.message ?? String(stderr).trim(), failed: status !== 0 };
}

/** @throws UserError with Git's error message. */
function readGitOutput(dir: string, args: readonly string[], input?: string): string {
  const { out, error, failed } = tryGit(dir, args, input);
  if (failed) throw new UserError(`git ${args[0] ?? ""} failed in ${dir}: ${error}`);
  return out;
}

/** @throws UserError if the directory isn't a repository with its full history. */
export function openRepository(dir: string, branch: string | undefined): Repository {
  const { out, error, failed } = tryGit(dir, ["rev-parse", "--is-shallow-repository"]);
  if (failed) {
    const reason = /not a git repository/i.test(error)
      ? "it isn't a Git repository. Pass the service's repository with --repo"
      : error;
    throw new UserError(`Can't read the history of ${dir}: ${reason}.`);
  }
  const head = tryGit(dir, ["log", "-1", "--format=%H %ct", "--end-of-options", `${branch ?? "HEAD"}^{commit}`, "--"]);
  if (head.failed && branch !== undefined) throw new UserError(`${dir} has no branch "${branch}".`);
  if (head.failed) throw new UserError(`${dir} has no commits yet.`);
  if (out.trim() === "true") {
    throw new UserError(
      `${dir} is a shallow clone: older commits are missing, so every metric would be wrong. Run: git fetch --unshallow --tags. In GitHub Actions, set fetch-depth: 0 on actions/checkout; in GitLab, set GIT_DEPTH to 0.`,
    );
  }
  const [hash = "", seconds] = head.out.trim().split(" ");
  // A wrong clock can date a commit in the future.
  return { dir, head: hash, headAt: Math.min(Number(seconds) * 1000, Date.now()) };
}

/** Extracts the hash from an image or version name, such as "shop:3f2a91c" or "v1.2-5-g3f2a91c". */
const extractHash = (name: string): string | undefined =>
  /(?:^|[^0-9a-z])g?([0-9a-f]{7,64})(?![0-9a-z])/i.exec(name)?.[1];

/** Returns the revisions that a name could mean. Branches are excluded, because they've moved since the deployment. */
function listCandidates(name: string): readonly string[] {
  const hash = /^[0-9a-f]{4,64}$/i.test(name) ? name : undefined;
  const embeddedHash = extractHash(name);
  const tag = name.replace(/^refs\/tags\//, "");
  const isTag = /^[\w@][\w./+@-]*$/.test(tag) && !tag.includes("..");
  const names = [hash, ...(isTag ? [`refs/tags/${tag}`, `refs/tags/v${tag}`] : []), embeddedHash];
  return names.flatMap((item) => (item === undefined ? [] : [`${item}^{commit}`]));
}

/** Maps each name to its full commit hash. Names that don't resolve are omitted. */
export function resolveCommits({ dir }: Repository, names: Iterable<string>): ReadonlyMap<string, string> {
  const requested = [...new Set(names)].flatMap((name) =>
    listCandidates(name).map((candidate) => ({ name, candidate })),
  );
  if (requested.length === 0) return new Map();
  const input = requested.map(({ candidate }) => `${candidate}\n`).join("");
  const lines = readGitOutput(dir, ["cat-file", "--batch-check=%(objecttype) %(objectname)"], input).split("\n");
  const commits = new Map<string, string>();
  for (const [index, { name }] of requested.entries()) {
    const commit = /^commit ([0-9a-f]+)$/.exec(lines[index] ?? "")?.[1];
    if (commit !== undefined && !commits.has(name)) commits.set(name, commit);
  }
  return commits;
}

/**
 * Reads the log of `commits`, back to the merge base of `oldest`. Anything earlier went live before the records start.
 */
export function readLog(
  { dir }: Repository,
  format: string,
  commits: readonly string[],
  oldest: readonly string[],
): string {
  const mergeBase = oldest.length === 0 ? "" : tryGit(dir, ["merge-base", "--octopus", ...oldest]).out.trim();
  const range = [...new Set(commits), ...(mergeBase === "" ? [] : [`^${mergeBase}`])]
    .map((line) => `${line}\n`)
    .join("");
  return readGitOutput(dir, ["log", "--stdin", "--topo-order", "--encoding=UTF-8", `--format=${format}`], range);
}

/** Returns the message bodies of these commits, keyed by hash. */
export function readBodies({ dir }: Repository, commits: readonly string[]): ReadonlyMap<string, string> {
  if (commits.length === 0) return new Map();
  const args = ["log", "--stdin", "--no-walk=unsorted", "-z", "--encoding=UTF-8", "--format=%H %b"];
  const entries = readGitOutput(dir, args, `${commits.join("\n")}\n`)
    .split("\0")
    .filter(Boolean);
  return new Map(entries.map((entry) => [entry.slice(0, entry.indexOf(" ")), entry.slice(entry.indexOf(" ") + 1)]));
}

/** The maximum number of directory renames to follow. */
const maxRenames = 10;

/** Returns the directory's previous name, or undefined if it wasn't created by a rename. */
function findPreviousName(dir: string, path: string, commits: readonly string[]): string | undefined {
  const added = ["log", "--stdin", "--diff-filter=A", "--format=%H"];
  const first = readGitOutput(dir, added, [...commits, "--", `:(top)${path}`, ""].join("\n"))
    .trim()
    .split("\n")
    .at(-1);
  if (first === undefined || first === "") return undefined;
  const changes = readGitOutput(dir, [
    "show",
    "--find-renames",
    "--diff-filter=AR",
    "--name-status",
    "--format=",
    "-z",
    first,
  ]);
  const names = changes.split("\0");
  const previousNames: string[] = [];
  let files = 0;
  for (let index = 0; index < names.length - 1; index += 1) {
    const isRename = names[index]!.startsWith("R");
    const [from, to] = isRename ? [names[index + 1]!, names[index + 2]!] : ["", names[index + 1]!];
    index += isRename ? 2 : 1;
    if (!to.startsWith(`${path}/`)) continue;
    files += 1;
    const relativePath = to.slice(path.length);
    if (isRename && from.endsWith(relativePath)) previousNames.push(from.slice(0, -relativePath.length));
  }
  const [name] = previousNames;
  return name === undefined || name === "" || previousNames.length * 2 < files ? undefined : name;
}

/** Returns a directory's current and previous names. */
function listDirNames(dir: string, path: string, commits: readonly string[]): readonly string[] {
  const names = [path];
  for (let next = findPreviousName(dir, path, commits); next !== undefined && names.length < maxRenames;) {
    if (names.includes(next)) break;
    names.push(next);
    next = findPreviousName(dir, next, commits);
  }
  return names;
}

/** Returns the commits reachable from `commits` that touch a directory. */
export function findCommitsTouching(
  { dir }: Repository,
  path: string,
  commits: readonly string[],
): ReadonlySet<string> {
  // With --stdin, paths come after a "--" line.
  const all = [...new Set(commits)];
  const names = listDirNames(dir, path.replace(/^\.\//, "").replace(/\/+$/, ""), all).map((name) => `:(top)${name}`);
  const input = [...all, "--", ...names].map((line) => `${line}\n`).join("");
  const output = readGitOutput(dir, ["log", "--stdin", "--full-history", "--no-merges", "--format=%H"], input);
  if (output === "") throw new UserError(`No commit in ${dir} touches ${path}.`);
  return new Set(output.split("\n").filter(Boolean));
}

export interface Tag {
  readonly name: string;
  readonly commit: string;
  /** The Unix time of the tag or, for a lightweight tag, of its commit. */
  readonly seconds: string;
}

/**
 * Returns the tags, oldest first.
 *
 * @param pattern A `git tag --list` pattern.
 */
export function readTags({ dir }: Repository, patterns: readonly string[]): readonly Tag[] {
  const format = "%(objectname)%1f%(*objectname)%1f%(creatordate:unix)%1f%(refname:strip=2)";
  const lines = readGitOutput(dir, [
    "tag",
    "--list",
    "--sort=creatordate",
    `--format=${format}`,
    "--",
    ...patterns,
  ]).split("\n");
  return lines.filter(Boolean).map((line) => {
    const [object = "", commit = "", seconds = "", name = ""] = line.split("\u001f");
    return { name, commit: commit === "" ? object : commit, seconds };
  });
}
