import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../../../../", import.meta.url));

const read = (file: string): string | undefined => (existsSync(file) ? readFileSync(file, "utf8").trim() : undefined);

/** Reads the checked-out commit without running Git, which would slow down every start. */
function readCommit(): string | undefined {
  const dotGit = join(root, ".git");
  // In a worktree, .git is a file that points to the real directory.
  const pointer = existsSync(join(dotGit, "HEAD")) ? undefined : /^gitdir: (.+)$/.exec(read(dotGit) ?? "")?.[1];
  const git = resolve(root, pointer ?? dotGit);
  const head = read(join(git, "HEAD"));
  const ref = /^ref: (.+)$/.exec(head ?? "")?.[1];
  if (ref === undefined) return head;
  const common = resolve(git, read(join(git, "commondir")) ?? ".");
  const packed = read(join(common, "packed-refs"))
    ?.split("\n")
    .find((line) => line.endsWith(` ${ref}`));
  return read(join(common, ref)) ?? packed?.split(" ")[0];
}

/** Fieldbook's version. The root `package.json` is its only source. */
export const version = (JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string }).version;

// Container images and source archives have no .git, so they store the commit in a file.
const commit = (read(join(root, "release.txt")) || readCommit())?.slice(0, 8);

/** The version with the commit as SemVer build metadata, such as `1.2.3+fe077304`. */
export const release = commit === undefined ? version : `${version}+${commit}`;
