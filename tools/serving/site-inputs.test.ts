import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { repoPath } from "../shared/paths.mjs";
import { getWorkspaceDir } from "../shared/workspaces.mjs";
import { isSiteInput, unusedPackages } from "./site-inputs.mjs";

it.each([
  ["book/robust/caching.md", true],
  ["book/robust/tests/caching.nginx.trial.ts", true],
  ["docs/examples/shop.yaml", true],
  ["packages/base/kernel/src/hash.ts", true],
  ["packages/new/src/index.ts", true],
  ["package-lock.json", true],
  ["packages/base/kernel/src/hash.test.ts", false],
  ["packages/cli/src/main.ts", false],
  ["CONTRIBUTING.md", false],
  ["bench/results.json", false],
  [".ci/run", false],
])("%s is an input of the site: %s", (file, expected) => {
  expect(isSiteInput(file)).toBe(expected);
});

it("ignores only packages that the site doesn't depend on", () => {
  const used = new Set(["site"]);
  for (const name of used) {
    const manifest = readFileSync(repoPath(getWorkspaceDir(name), "package.json"), "utf8");
    const { dependencies = {} } = JSON.parse(manifest) as { dependencies?: object };
    for (const key of Object.keys(dependencies)) if (key.startsWith("@fieldbook/")) used.add(key.split("/")[1]!);
  }
  expect(used).toContain("engine");
  expect(unusedPackages.filter((name) => used.has(name))).toEqual([]);
});
