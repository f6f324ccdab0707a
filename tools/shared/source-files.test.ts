import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { sourceFiles } from "./source-files.mjs";

function write(project: string, ...files: string[]): void {
  for (const file of files) {
    mkdirSync(dirname(join(project, file)), { recursive: true });
    writeFileSync(join(project, file), file);
  }
}

function makeProject(): string {
  const project = mkdtempSync(join(tmpdir(), "fieldbook-sources-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  write(project, "package.json", "docs/examples/main.go", "packages/site/index.ts");
  return project;
}

it("lists everything but generated files in an archive without Git", () => {
  const project = makeProject();
  write(project, "node_modules/a/index.js", "packages/site/dist/index.html");
  expect(sourceFiles(project)).toEqual(["docs/examples/main.go", "package.json", "packages/site/index.ts"]);
});

it("includes uncommitted sources in a clone, but not a user's own top-level files", () => {
  const project = makeProject();
  const runGit = (...args: string[]) => execFileSync("git", ["-C", project, ...args]);
  runGit("init", "--quiet");
  runGit("add", ".");
  runGit("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "--quiet", "--message", "Add sources");
  write(project, "docs/new.md", "run.json", "data/fieldbook.sqlite");
  rmSync(join(project, "package.json"));
  expect(sourceFiles(project)).toEqual(["docs/examples/main.go", "docs/new.md", "packages/site/index.ts"]);
});
