/** The server's own clone of the edition's repository. The served checkout is only ever read. */
import { decodeForEditing, EncodingError } from "@fieldbook/input/decode-text";
import { UserError } from "@fieldbook/kernel";
import { withoutHooks } from "@fieldbook/processes/git";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { GitError, runGit } from "./git.ts";
import type { GitOptions } from "./git.ts";
import { readCheckout } from "./served-checkout.ts";
import type { Checkout } from "./served-checkout.ts";

/** The names on a commit. */
export interface Identity {
  readonly author: string;
  readonly committer: string;
  readonly email: string;
}

export interface NewCommit extends Identity {
  readonly parent: string;
  /** The new text, by path in the edition. */
  readonly files: ReadonlyMap<string, string>;
  readonly message: string;
}

const regularFile = /^(100644|100755) blob (\w+)\t/;

const toLines = (output: string): readonly string[] => (output === "" ? [] : output.split("\n"));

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
   * Brings the clone in `dir` up to date, or creates it if it's missing.
   *
   * @throws GitError
   */
  static async fetch(dir: string, servedEdition: string, signal: AbortSignal): Promise<EditionClone> {
    const checkout = await readCheckout(servedEdition, signal);
    const clone = new EditionClone(join(dir, checkout.name), checkout, signal);
    if (existsSync(join(clone.#root, ".git"))) {
      await clone.#git(["remote", "set-url", "--", "origin", checkout.remote]);
      await clone.#git(["fetch", "--quiet", "--prune", "--no-auto-maintenance", "origin"]);
    } else {
      mkdirSync(clone.#root, { recursive: true });
      const options = ["--quiet", "--no-checkout", "--no-local", "--no-tags", "--template=", "--origin=origin"];
      // The build runs Git here too, so the clone stores the settings that disable hooks.
      await clone.#git(["clone", ...options, ...withoutHooks, "--", checkout.remote, "."]);
    }
    return clone;
  }

  /** Whether the served checkout's remote responds to the server's user. It doesn't need a working clone. */
  static async canReachRemote(dir: string, servedEdition: string, signal: AbortSignal): Promise<boolean> {
    try {
      const { remote } = await readCheckout(servedEdition, signal);
      await runGit(dir, ["ls-remote", "--", remote, "HEAD"], { signal, remoteUrl: remote });
      return true;
    } catch (error) {
      if (error instanceof GitError) return false;
      throw error;
    }
  }

  static remove(dir: string): void {
    rmSync(dir, { recursive: true, force: true, maxRetries: 3 });
  }

  get editionDir(): string {
    return resolve(this.#root, this.#checkout.prefix);
  }

  /** The branch of this remote that the server pulls, if there is one. */
  get pulledBranch(): string | undefined {
    return this.#checkout.pullsOrigin ? this.#checkout.branch : undefined;
  }

  /** Returns the last commit that was fetched for a branch, if the remote has that branch. */
  async findTip(branch: string): Promise<string | undefined> {
    const ref = `refs/remotes/origin/${branch}`;
    const lines = toLines(await this.#git(["for-each-ref", "--format=%(objectname) %(refname)", ref]));
    return lines.find((line) => line.endsWith(` ${ref}`))?.split(" ")[0];
  }

  async findPublishedTip(): Promise<string | undefined> {
    const { branch } = this.#checkout;
    return branch === undefined ? undefined : this.findTip(branch);
  }

  /**
   * Lists the commits whose message has this line, newest first. The only regex syntax that it can contain is ".".
   *
   * @param tip Default: all of the remote's branches.
   */
  async findCommits(line: string, tip = "--remotes"): Promise<readonly string[]> {
    const pattern = `^${line.replaceAll(".", "[.]")}$`;
    return toLines(await this.#git(["rev-list", "--topo-order", `--grep=${pattern}`, tip, "--"]));
  }

  async readCommitterEmail(commit: string): Promise<string | undefined> {
    return toLines(await this.#git(["rev-list", "--max-count=1", "--format=%ce", commit, "--"]))[1];
  }

  findMergeBase(first: string, second: string): Promise<string | undefined> {
    return this.#query(["merge-base", first, second], [1]);
  }

  /** Returns paths in the repository. */
  async listChangedFiles(from: string, to: string): Promise<readonly string[]> {
    return (await this.#git(["diff-tree", "-r", "-z", "--name-only", from, to])).split("\0").slice(0, -1);
  }

  async listCommitsChanging(paths: readonly string[], range: string): Promise<readonly string[]> {
    const input = [range, "--", ...paths, ""].join("\n");
    return toLines(await this.#git(["rev-list", "--first-parent", "--stdin"], { input }));
  }

  /** Whether merging `other` would leave a commit's files as they are. Before Git 2.38, which can't tell, it's false. */
  async hasChangesOf(commit: string, other: string): Promise<boolean> {
    const exitCodes = { conflict: 1, unknownOption: 129 };
    const tree = await this.#query(["merge-tree", "--write-tree", commit, other], Object.values(exitCodes));
    return tree === (await this.#git(["rev-parse", `${commit}^{tree}`]));
  }

  /** Lists the edition's submodules, by path in the repository. The clone doesn't have their files. */
  async listSubmodules(commit: string): Promise<readonly string[]> {
    const entries = (await this.#git(["ls-tree", "-r", "-z", commit, "--", this.#checkout.prefix || "."])).split("\0");
    return entries.filter((entry) => entry.startsWith("160000 ")).map((entry) => entry.slice(entry.indexOf("\t") + 1));
  }

  async isInSubmodule(commit: string, file: string): Promise<boolean> {
    return (await this.listSubmodules(commit)).some((dir) => (this.#checkout.prefix + file).startsWith(`${dir}/`));
  }

  /** Returns a file as Git stores it. It's `undefined` if it's missing, isn't UTF-8, or is behind a symlink. */
  async readFile(commit: string, file: string): Promise<string | undefined> {
    const blob = regularFile.exec(await this.#readTreeEntry(commit, file))?.[2];
    if (blob === undefined) return undefined;
    const bytes = await runGit(this.#root, ["cat-file", "blob", blob], { signal: this.#signal });
    try {
      return decodeForEditing(bytes, file);
    } catch (error) {
      if (error instanceof EncodingError) return undefined;
      throw error;
    }
  }

  /** Returns a file as the served checkout has it. It's empty if it's missing. */
  readServedFile(file: string): string {
    const path = join(this.#checkout.editionDir, file);
    return existsSync(path) ? readFileSync(path, "utf8") : "";
  }

  /** @throws UserError if Git LFS tracks one of the files, because its blob has to be a pointer. */
  async assertNotInLfs(commit: string, files: readonly string[]): Promise<void> {
    await this.#git(["read-tree", commit]);
    for (const file of files) {
      const attribute = await this.#git(["check-attr", "--cached", "-z", "filter", "--", this.#checkout.prefix + file]);
      if (attribute.endsWith("\0lfs\0"))
        throw new UserError("It changes a file that's stored in Git LFS, so someone has to make the change in Git.");
    }
  }

  /** Commits the files. It writes Git's objects directly, because `git add` could convert a whole file's line endings. */
  async commit({ parent, files, message, ...identity }: NewCommit): Promise<string> {
    await this.#git(["read-tree", parent]);
    for (const [file, input] of files) {
      const existing = await this.#readTreeEntry(parent, file);
      const mode = existing === "" ? "100644" : regularFile.exec(existing)?.[1];
      if (mode === undefined) throw new UserError(`\`${file}\` isn't a regular file.`);
      const blob = await this.#git(["hash-object", "-w", "--no-filters", "--stdin"], { input });
      const entry = `${mode} ${blob}\t${this.#checkout.prefix}${file}\0`;
      await this.#git(["update-index", "-z", "--index-info"], { input: entry });
    }
    const tree = await this.#git(["write-tree"]);
    await this.#assertOnlyChanges(parent, tree, files);
    return this.#commitTree(tree, [parent], message, identity);
  }

  /** Returns a merge commit that has exactly the files of `published`. */
  catchUp(review: string, published: string, identity: Identity): Promise<string> {
    const message = "Catch up with the published branch\n\nIt already has this branch's earlier changes.\n";
    return this.#commitTree(`${published}^{tree}`, [review, published], message, identity);
  }

  async checkOut(commit: string): Promise<void> {
    // An image that can't be downloaded stays a pointer here, which is no reason to refuse a change to the text.
    const env = { GIT_LFS_SKIP_DOWNLOAD_ERRORS: "1" };
    await this.#git(["checkout", "--quiet", "--force", "--no-recurse-submodules", "--detach", commit], { env });
    await this.#git(["clean", "--quiet", "-dxff"]);
  }

  /** The remote rejects this unless the branch is new, or its tip is one of the commit's ancestors. */
  async push(commit: string, branch: string): Promise<void> {
    await this.#git(["push", "--quiet", "--recurse-submodules=no", "origin", `${commit}:refs/heads/${branch}`]);
  }

  #commitTree(tree: string, parents: readonly string[], input: string, identity: Identity): Promise<string> {
    const env = {
      GIT_AUTHOR_NAME: identity.author,
      GIT_AUTHOR_EMAIL: identity.email,
      GIT_COMMITTER_NAME: identity.committer,
      GIT_COMMITTER_EMAIL: identity.email,
    };
    return this.#git(["commit-tree", tree, ...parents.flatMap((parent) => ["-p", parent])], { input, env });
  }

  /** Adding base/PIN.txt would silently replace a file or a symlink named "base". */
  async #assertOnlyChanges(parent: string, tree: string, files: NewCommit["files"]): Promise<void> {
    const expected = new Set([...files.keys()].map((file) => this.#checkout.prefix + file));
    const other = (await this.listChangedFiles(parent, tree)).find((path) => !expected.has(path));
    if (other !== undefined) throw new UserError(`The commit would also change ${other}.`);
  }

  #readTreeEntry(commit: string, file: string): Promise<string> {
    return this.#git(["ls-tree", commit, "--", this.#checkout.prefix + file]);
  }

  /** Returns `undefined` for the exit codes that mean "no answer." */
  #query(args: readonly string[], exitCodes: readonly number[]): Promise<string | undefined> {
    return this.#git(args).catch((error: unknown) => {
      if (error instanceof GitError && exitCodes.some((code) => code === error.exitCode)) return undefined;
      throw error;
    });
  }

  async #git(args: readonly string[], options: Pick<GitOptions, "input" | "env"> = {}): Promise<string> {
    const remoteUrl = this.#checkout.remote;
    return String(await runGit(this.#root, args, { ...options, remoteUrl, signal: this.#signal })).trimEnd();
  }
}
