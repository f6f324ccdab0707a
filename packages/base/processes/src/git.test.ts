import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished, vi } from "vitest";
import { queryGit, readGitBlobs, requireGit, startGit } from "./git.ts";

const settings = ["-c", "user.name=Ann", "-c", "user.email=ann@example.org", "-c", "commit.gpgSign=false"];

function createRepository(content: string): string {
  const dir = mkdtempSync(join(tmpdir(), "git-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "a.md"), content);
  for (const args of [["init"], ["add", "."], [...settings, "commit", "-m", "Add a page"]]) requireGit(dir, args);
  return dir;
}

function setVariable(name: string, value: string): void {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

it("ignores the repository of a hook that started the command", async () => {
  const [dir, other] = [createRepository("ours"), createRepository("theirs")];
  setVariable("GIT_DIR", join(other, ".git"));
  expect(queryGit(dir, "show", "HEAD:a.md")).toBe("ours");
  expect(await text(startGit(dir, ["show", "HEAD:a.md"]).stdout)).toBe("ours");
});

it.each([
  ["GIT_WORK_TREE", "."],
  ["GIT_INDEX_FILE", ".git/index"],
  ["GIT_COMMON_DIR", ".git"],
  ["GIT_OBJECT_DIRECTORY", ".git/objects"],
])("leaves the repository in a hook's %s unchanged", (name, path) => {
  const [dir, other] = [createRepository("ours"), createRepository("theirs")];
  const describeOther = () => [queryGit(other, "status", "--porcelain"), queryGit(other, "count-objects")];
  const before = describeOther();
  setVariable(name, join(other, path));
  writeFileSync(join(dir, "a.md"), "edited");
  requireGit(dir, [...settings, "commit", "--all", "-m", "Edit the page"]);
  vi.unstubAllEnvs();
  expect([queryGit(dir, "show", "HEAD:a.md"), describeOther()]).toEqual(["edited", before]);
});

it("doesn't run a repository's hooks or file monitor", () => {
  const dir = createRepository("text");
  const [hook, marker] = [join(dir, "pre-commit"), join(dir, "ran")];
  writeFileSync(hook, `#!/bin/sh\ntouch '${marker}'\n`, { mode: 0o755 });
  requireGit(dir, ["config", "core.hooksPath", dir]);
  requireGit(dir, ["config", "core.fsmonitor", hook]);
  requireGit(dir, [...settings, "commit", "--allow-empty", "-m", "Change nothing"]);
  expect(existsSync(marker)).toBe(false);
});

it("reads blobs around ones that are missing or aren't files", () => {
  const dir = createRepository("café\n\nb");
  const blobs = readGitBlobs(dir, ["HEAD:a.md", "HEAD:no blob 1", "HEAD^{tree}", "HEAD:a.md"]);
  expect(blobs.map((blob) => blob?.toString())).toEqual(["café\n\nb", undefined, undefined, "café\n\nb"]);
});

it("reports that Git failed or is missing", () => {
  const dir = createRepository("text");
  expect(queryGit(dir, "show", "HEAD:b.md")).toBeUndefined();
  expect(() => requireGit(dir, ["show", "HEAD:b.md"])).toThrow(/failed in .*b\.md/);
  setVariable("PATH", dir);
  expect(queryGit(dir, "status")).toBeUndefined();
  expect(readGitBlobs(dir, ["HEAD:a.md"])).toEqual([undefined]);
  expect(() => requireGit(dir, ["status"])).toThrow("ENOENT");
});
