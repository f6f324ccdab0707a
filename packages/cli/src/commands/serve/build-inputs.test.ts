import { execFileSync } from "node:child_process";
import { renameSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { hashBuildInputs } from "./build-inputs.ts";

const { dir, writeTempFile } = useTempDir();
const edition = join(dir, "ours");
const git = (...args: string[]) =>
  execFileSync("git", ["-C", edition, "-c", "user.name=Test", "-c", "user.email=test@example.org", ...args]);
const writeBackdatedPage = (text: string): void => utimesSync(writeTempFile("ours/pages/a.md", text), 1, 1);

it("changes with each input of a build, and not with other files", () => {
  writeTempFile("ours/edition.yaml", "base: group\n");
  writeTempFile("group/edition.yaml", "base: fieldbook\n");
  writeBackdatedPage("one");
  git("init", "--quiet", "--initial-branch=main");
  git("commit", "--allow-empty", "--message=Start");
  const changes = {
    "an edit that keeps the size and mtime": () => writeBackdatedPage("two"),
    "an image in a hidden directory": () => writeTempFile("ours/.gitbook/a.png", ""),
    "a page in the base": () => writeTempFile("group/pages/b.md", ""),
    "a renamed directory": () => renameSync(join(dir, "group/pages"), join(dir, "group/old")),
    "staging a page": () => git("add", "."),
    "an amended commit": () => git("commit", "--amend", "--no-edit"),
    "another branch": () => git("branch", "--move", "trunk"),
    "a remote": () => git("remote", "add", "origin", "https://git.example.org/ours"),
    "a deleted page": () => rmSync(join(edition, "pages/a.md")),
  };
  let previous = hashBuildInputs(edition);
  for (const [name, change] of Object.entries(changes)) {
    change();
    const current = hashBuildInputs(edition);
    expect(current, name).not.toBe(previous);
    previous = current;
  }
  for (const file of ["ours/node_modules/a.js", "ours/.git/FETCH_HEAD", "theirs/pages/a.md"]) writeTempFile(file, "");
  expect(hashBuildInputs(edition)).toBe(previous);
});
