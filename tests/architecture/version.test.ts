import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import { sourceFiles } from "../../tools/shared/source-files.mjs";

const readVersion = (manifest: string): string | undefined =>
  (JSON.parse(readFileSync(repoPath(manifest), "utf8")) as { version?: string }).version;

it("prints the version and the commit", () => {
  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: root, encoding: "utf8" }).trim();
  const commit = run("git", "rev-parse", "HEAD").slice(0, 8);
  expect(run(process.execPath, "packages/cli/bin/fieldbook.mjs", "--version")).toBe(
    `${readVersion("package.json")}+${commit}`,
  );
});

it("has a version only in the root package.json", () => {
  const workspaces = sourceFiles().filter((file) => /^(book|packages(\/[^/]+){1,2})\/package\.json$/.test(file));
  expect(workspaces).toContain("packages/base/kernel/package.json");
  expect(workspaces.filter((file) => readVersion(file) !== undefined)).toEqual([]);
});
