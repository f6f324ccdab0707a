/** The server's own clone of the edition's repository. The served checkout is only ever read. */
import { isUtf8 } from "node:buffer";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { GitError, runGit } from "./git.ts";
import type { GitOptions } from "./git.ts";

/** The served checkout's location in its repository, and its remote. */
interface Checkout {
  /** The name of the repository's directory. If the edition is at its root, that's the edition's name too. */
  readonly name: string;
  /** The edition's path in the repository, with a trailing slash. Empty at the root. */
  readonly prefix: string;
  readonly remote: string;
  /** The remote's branch that it pulls. Absent if it has none, as with a detached HEAD. */
  readonly branch: string | undefined;
}

export interface NewCommit {
  readonly parent: string;
  /** The new text, by path in the edition. */
  readonly files: ReadonlyMap<string, string>;
  readonly message: string;
  readonly author: string;
  readonly committer: string;
  readonly email: string;
}

async function readCheckout(editionDir: string, signal: AbortSignal): Promise<Checkout> {
  const query = async (...args: string[]): Promise<string> => String(await runGit(editionDir, args, { signal }));
  const [root = "", prefix = ""] = (await query("rev-parse", "--show-toplevel", "--show-prefix")).split("\n");
  const url = (await query("remote", "get-url", "--push", "origin")).trim();
  const current = (await query("branch", "--show-current")).trim();
  const upstream = current && (await query("config", "--default", current, `branch.${current}.merge`)).trim();
  return {
    name: basename(root),
    prefix,
    // Git reads a relative path from the repository's root.
    remote: existsSync(resolve(root, url)) ? resolve(root, url) : url,
    branch: upstream.replace(/^refs\/heads\//, "") || undefined,
  };
}

const regularFile = /^(100644|100755) blob (\w+)\t/;

export class EditionClone {
  readonly #root: string;
  readonly #checkout: Checkout;
  readonly #signal: AbortSignal;

  private constructor(root: string, checkout: Checkout, signal: AbortSignal) {
    this.#root = root;
    this.#checkout = checkout;
    this.#signal = signal;
  }

  /**
   * Opens the clone in `dir`, and creates it if it's missing.
   *
   * @throws GitError
   */
  static async open(dir: string, servedEdition: string, signal: AbortSignal): Promise<EditionClone> {
    const checkout = await readCheckout(servedEdition, signal);
    const clone = new EditionClone(join(dir, checkout.name), checkout, signal);
    mkdirSync(clone.#root, { recursive: true });
    await clone.#git(["init", "--quiet", "--template="]);
    return clone;
  }

  static remove(dir: string): void {
    rmSync(dir, { recursive: true, force: true, maxRetries: 3 });
  }

  get editionDir(): string {
    return resolve(this.#root, this.#checkout.prefix);
  }

  get publishedBranch(): string | undefined {
    return this.#checkout.branch;
  }

  async fetch(): Promise<void> {
    const options = ["--quiet", "--prune", "--no-tags", "--no-auto-maintenance"];
    await this.#git(["fetch", ...options, "--", this.#checkout.remote, "+refs/heads/*:refs/remotes/origin/*"]);
  }

  /** Returns the last commit that was fetched for a branch, if the remote has that branch. */
  async findTip(branch: string): Promise<string | undefined> {
    const ref = `refs/remotes/origin/${branch}`;
    const lines = (await this.#git(["for-each-ref", "--format=%(objectname) %(refname)", ref])).split("\n");
    return lines.find((line) => line.endsWith(` ${ref}`))?.split(" ")[0];
  }

  /** Returns a commit on any of the remote's branches whose message has this line. It can't contain regex syntax. */
  async findCommit(line: string): Promise<string | undefined> {
    return (await this.#git(["rev-list", "--max-count=1", `--grep=^${line}$`, "--remotes"])) || undefined;
  }

  /** Returns a file as Git stores it. It's `undefined` if it's missing, isn't UTF-8, or is behind a symlink. */
  async readFile(commit: string, file: string): Promise<string | undefined> {
    const blob = regularFile.exec(await this.#readTreeEntry(commit, file))?.[2];
    if (blob === undefined) return undefined;
    const bytes = await runGit(this.#root, ["cat-file", "blob", blob], { signal: this.#signal });
    return isUtf8(bytes) ? String(bytes) : undefined;
  }

  /**
   * Commits the files, and checks out the result. It writes Git's objects directly, because `git add` could convert the
   * line endings of a whole file.
   */
  async commit({ parent, files, message, author, committer, email }: NewCommit): Promise<string> {
    await this.#git(["read-tree", parent]);
    for (const [file, input] of files) {
      const existing = await this.#readTreeEntry(parent, file);
      const mode = existing === "" ? "100644" : regularFile.exec(existing)?.[1];
      if (mode === undefined) throw new GitError(`${file} isn't a regular file.`);
      const blob = await this.#git(["hash-object", "-w", "--no-filters", "--stdin"], { input });
      const entry = `${mode} ${blob}\t${this.#checkout.prefix}${file}\0`;
      await this.#git(["update-index", "-z", "--index-info"], { input: entry });
    }
    const tree = await this.#git(["write-tree"]);
    await this.#assertOnlyChanges(parent, tree, files);
    const env = {
      GIT_AUTHOR_NAME: author,
      GIT_AUTHOR_EMAIL: email,
      GIT_COMMITTER_NAME: committer,
      GIT_COMMITTER_EMAIL: email,
    };
    const commit = await this.#git(["commit-tree", tree, "-p", parent], { input: message, env });
    await this.#git(["checkout", "--quiet", "--force", "--detach", commit]);
    await this.#git(["clean", "--quiet", "-dxff"]);
    return commit;
  }

  /** The remote rejects this unless the branch is new, or still ends at the commit's parent. */
  async push(commit: string, branch: string): Promise<void> {
    await this.#git(["push", "--quiet", "--", this.#checkout.remote, `${commit}:refs/heads/${branch}`]);
  }

  /** Adding base/PIN.txt would silently replace a file or a symlink named "base". */
  async #assertOnlyChanges(parent: string, tree: string, files: NewCommit["files"]): Promise<void> {
    const changed = (await this.#git(["diff-tree", "-r", "-z", "--name-only", parent, tree])).split("\0");
    const expected = new Set(["", ...[...files.keys()].map((file) => this.#checkout.prefix + file)]);
    const other = changed.find((path) => !expected.has(path));
    if (other !== undefined) throw new GitError(`The commit would also change ${other}.`);
  }

  #readTreeEntry(commit: string, file: string): Promise<string> {
    return this.#git(["ls-tree", commit, "--", this.#checkout.prefix + file]);
  }

  async #git(args: readonly string[], options: Omit<GitOptions, "signal"> = {}): Promise<string> {
    return String(await runGit(this.#root, args, { ...options, signal: this.#signal })).trimEnd();
  }
}
