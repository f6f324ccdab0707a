import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { canStandIn, explainFailure, isInstalled, findMissingPackage } from "./install.mjs";
import { repoPath } from "../shared/paths.mjs";

it("locks the same Node version for every supported platform", () => {
  type Locked = { version: string; os?: string; cpu?: string; integrity?: string; bin?: { node?: string } };
  const lock = JSON.parse(readFileSync(repoPath("package-lock.json"), "utf8")) as { packages: Record<string, Locked> };
  const binaries = Object.values(lock.packages).filter(({ bin }) => bin?.node !== undefined);
  expect(binaries.map(({ os, cpu }) => `${os} ${cpu}`).toSorted()).toEqual([
    "darwin arm64",
    "darwin x64",
    "linux arm64",
    "linux x64",
  ]);
  expect(new Set(binaries.map(({ version }) => version)).size).toBe(1);
  for (const { integrity } of binaries) expect(integrity).toMatch(/^sha512-/);
});

it("uses the reader's Node only if it has the pinned major version and isn't older", () => {
  const versions = ["20.20.2", "24.9.0", "24.18.0", "24.18.1", "24.100.0", "26.0.0"];
  expect(versions.filter((version) => canStandIn(version, "24.18.1"))).toEqual(["24.18.1", "24.100.0"]);
});

describe("isInstalled", () => {
  const locked = {
    "": { version: "0.1.0" },
    "node_modules/tool": { version: "1.2.3" },
    "node_modules/@tool/darwin-arm64": { version: "1.2.3", optional: true },
  };

  it("ignores other platforms' packages and extra packages", () => {
    expect(isInstalled(locked, { "node_modules/tool": { version: "1.2.3" } })).toBe(true);
    expect(isInstalled(locked, { ...locked, "node_modules/more": { version: "1.0.0" } })).toBe(true);
  });

  it("doesn't reinstall for a new workspace package", () => {
    const workspaces = { "packages/new": { version: "0.1.0" }, "node_modules/@fieldbook/new": { link: true } };
    expect(isInstalled({ ...locked, ...workspaces }, locked)).toBe(true);
    const nested = { "packages/new/node_modules/tool": { version: "1.2.3" } };
    expect(isInstalled({ ...locked, ...workspaces, ...nested }, locked)).toBe(false);
  });

  it("is false before npm has finished, for a missing package, and for another version, optional or not", () => {
    expect(isInstalled(locked, undefined)).toBe(false);
    expect(isInstalled(locked, {})).toBe(false);
    expect(isInstalled(locked, { "node_modules/tool": { version: "1.2.4" } })).toBe(false);
    expect(isInstalled(locked, { ...locked, "node_modules/@tool/darwin-arm64": { version: "1.2.4" } })).toBe(false);
  });
});

it("detects a package that was deleted after the install", () => {
  const installed = { "node_modules/tool": {}, "packages/cli/node_modules/tool": {} };
  expect(findMissingPackage(installed, () => true)).toBeUndefined();
  expect(findMissingPackage(installed, (path) => path.startsWith("node_modules/"))).toBe(
    "packages/cli/node_modules/tool",
  );
});

describe("explainFailure", () => {
  it.each([
    ["npm error code EAI_AGAIN\nnpm error request to the registry failed", "The package registry is unreachable"],
    ["npm ERR! code EUSAGE\nnpm ERR! `npm ci` can only install", "package.json and package-lock.json don't match"],
    ["npm error code EACCES", "Permission denied"],
    ["npm error code EINTEGRITY", "delete node_modules"],
  ])("keeps npm's output and ends with the hint: %j", (output, hint) => {
    const explanation = explainFailure(`npm warn deprecated a@1\n${output}\nnpm error A complete log of this run`);
    expect(explanation).toContain(output);
    expect(explanation).not.toMatch(/deprecated|complete log/);
    expect(explanation.split("\n").at(-1)).toContain(hint);
  });

  it("prints one line when the disk is full", () => {
    const explanation = explainFailure("npm warn tar TAR_ENTRY_ERROR ENOSPC: no space left on device, write\n");
    expect(explanation).toMatch(/^[^\n]+the disk is full\. Free some space and try again\.$/);
  });

  it("falls back to the last lines of the output", () => {
    expect(explainFailure("sh: npm: not found\n")).toMatch(/^sh: npm: not found\n/);
  });
});
