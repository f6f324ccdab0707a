import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { repoPath } from "../shared/paths.mjs";

it("installs the build's tools first, and reports a failed install without a stack trace", () => {
  const clone = mkdtempSync(join(tmpdir(), "fieldbook-package-"));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  for (const path of ["tools", "package-lock.json"]) cpSync(repoPath(path), join(clone, path), { recursive: true });
  mkdirSync(join(clone, "node_modules"));
  const npm = join(clone, "npm.cjs");
  writeFileSync(
    npm,
    `require("node:fs").writeFileSync(__dirname + "/arguments", process.argv.slice(2).join(" "));
    console.error("npm error code ENOTFOUND");
    process.exitCode = 1;`,
  );
  const { status, stderr } = spawnSync(process.execPath, [join(clone, "tools", "package.mjs")], {
    encoding: "utf8",
    env: { ...process.env, npm_execpath: npm, npm_node_execpath: process.execPath },
  });
  expect([status, stderr]).toEqual([1, expect.stringMatching(/The package registry is unreachable.*\n$/)]);
  // Only `npm start` limits the install to some workspaces.
  expect(readFileSync(join(clone, "arguments"), "utf8")).toMatch(/^ci (?!.*--workspace)/);
});
