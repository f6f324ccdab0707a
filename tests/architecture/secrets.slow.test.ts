import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { matchesGlob } from "node:path";
import { expect, it } from "vitest";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import { isSiteInput } from "../../tools/serving/site-inputs.mjs";
import { sourceFiles } from "../../tools/shared/source-files.mjs";

const rules = readFileSync(repoPath(".dockerignore"), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"));

// In Docker's patterns, a wildcard also matches a leading dot.
const hideDots = (text: string): string => text.replaceAll(".", "_");

/** The index of the last rule that matches each path, or -1. Cached, because files share their parents. */
const lastMatches = new Map<string, number>();

function findLastMatch(path: string): number {
  const index =
    lastMatches.get(path) ??
    rules.findLastIndex((rule) => matchesGlob(hideDots(path), hideDots(rule.replace(/^!/, ""))));
  lastMatches.set(path, index);
  return index;
}

/** Applies .dockerignore as Docker documents it: the last rule that matches a path or one of its parents wins. */
function isInImage(path: string): boolean {
  const prefixes = path.split("/").map((_, index, parts) => parts.slice(0, index + 1).join("/"));
  const rule = rules[Math.max(...prefixes.map(findLastMatch))];
  return rule?.startsWith("!") ?? true;
}

it.each([
  ".env",
  "deploy/.env",
  "deploy/.env.production",
  "fieldbook.env",
  "editions/ours/fieldbook.env",
  "backups/2026-12-23.backup",
  "deploy/backups/old.tar",
  "deploy/latest.backup",
  "deploy/blocked.txt",
  "deploy/erasures.txt",
  "deploy/fieldbook-journal.json",
  "packages/server/fieldbook.sqlite",
  "packages/server/fieldbook.sqlite-wal",
])("keeps %s out of Git and the image", (path) => {
  expect(spawnSync("git", ["check-ignore", "--quiet", path], { cwd: root }).status).toBe(0);
  expect(isInImage(path)).toBe(false);
});

it("keeps unknown files out of the image", () => {
  expect(["threads.json", "export/thread.md", ".aws/credentials"].filter(isInImage)).toEqual([]);
});

it("copies every source file that the site and the server use", () => {
  const needed = sourceFiles().filter((file) => isSiteInput(file) || /^(?:packages|editions|tools)\//.test(file));
  expect(needed).toContain("package-lock.json");
  expect([...needed, ".npmrc", ".git/HEAD", "release.txt"].filter((file) => !isInImage(file))).toEqual([]);
});
