import { hashHandbook } from "@fieldbook/site/builder";
import { execFileSync } from "node:child_process";
import { renameSync, rmSync, symlinkSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { hashEditionInputs, readBuildInputs, snapshotEdition } from "./build-inputs.ts";

const { dir, writeTempFile } = useTempDir();
const edition = join(dir, "ours");
const git = (...args: string[]) =>
  execFileSync("git", ["-C", edition, "-c", "user.name=Test", "-c", "user.email=test@example.org", ...args]);
const hashEdition = (path: string): string => hashEditionInputs(snapshotEdition(path)!);
const hashBuildInputs = (path?: string, clone?: string) => readBuildInputs(path, clone)?.hash;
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
    "a package in an incident's files": () => writeTempFile("ours/pages/queue/node_modules/a.js", ""),
    "a page in the base": () => writeTempFile("group/pages/b.md", ""),
    "a renamed directory": () => renameSync(join(dir, "group/pages"), join(dir, "group/old")),
    "staging a page": () => git("add", "."),
    "an amended commit": () => git("commit", "--amend", "--no-edit"),
    "a new commit": () => git("commit", "--allow-empty", "--message=Next"),
    "a shallow history": () => writeTempFile("ours/.git/shallow", git("rev-parse", "HEAD").toString()),
    "another branch": () => git("branch", "--move", "trunk"),
    "a remote": () => git("remote", "add", "origin", "https://git.example.org/ours"),
    "a deleted page": () => rmSync(join(edition, "pages/a.md")),
  };
  let previous = hashEdition(edition);
  for (const [name, change] of Object.entries(changes)) {
    change();
    const current = hashEdition(edition);
    expect(current, name).not.toBe(previous);
    previous = current;
  }
  for (const file of ["ours/node_modules/a.js", "ours/.git/FETCH_HEAD", "theirs/pages/a.md"]) writeTempFile(file, "");
  expect(hashEdition(edition)).toBe(previous);
});

it.each([
  "# Before the merger, base: fieldbook\nbase: parent\n",
  "base: >-\n  parent\n",
  "  base: parent\n",
  "owner: &name parent\nbase: *name\n",
  Buffer.from("\uFEFFbase: parent\r\n", "utf16le"),
])("includes the base in config %#", (config) => {
  writeTempFile("team/edition.yaml", config);
  const previous = hashEdition(join(dir, "team"));
  writeTempFile("parent/pages/a.md", config);
  expect(hashEdition(join(dir, "team"))).not.toBe(previous);
});

it("includes the edition, the handbook's files, and the handbook's Git history", () => {
  writeTempFile("ours/edition.yaml", "base: fieldbook\n");
  const inputs = hashBuildInputs(edition);
  expect(inputs).toContain(hashEdition(edition));
  expect(inputs).toContain(hashHandbook());
  // This gives the handbook a history that the test can change.
  git("init", "--quiet");
  const previous = hashBuildInputs(undefined, edition);
  git("commit", "--allow-empty", "--message=Start");
  expect(hashBuildInputs(undefined, edition)).not.toBe(previous);
});

it("has no hash if the edition can't be read", () => {
  const loop = join(dir, "loop");
  symlinkSync(loop, loop);
  expect(hashBuildInputs(loop)).toBeUndefined();
});
