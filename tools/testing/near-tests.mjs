// Selects tests for `npm test -- --near`. Unlike `--changed`, it stops before a package's index pulls in all its users.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { repoPath, root } from "../shared/paths.mjs";
import { sourceFiles } from "../shared/source-files.mjs";
import { getTierByName } from "./tiers.mjs";

/** @param {string[]} args */
const git = (...args) => execFileSync("git", args, { cwd: root, encoding: "utf8" }).split("\n");

/** Lists the test files within two relative imports of an uncommitted change, except for `*.slow.test.ts`. */
export function listNearTests() {
  const changed = [...git("diff", "--name-only", "HEAD"), ...git("ls-files", "--others", "--exclude-standard")];
  const imports = sourceFiles()
    .filter((file) => /\.(?:ts|mjs)$/.test(file))
    .map((file) => {
      const names = [...readFileSync(repoPath(file), "utf8").matchAll(/"(\.\.?\/[^"]+\.(?:ts|mjs))"/g)];
      return { file, targets: names.map(([, name = ""]) => posix.join(posix.dirname(file), name)) };
    });
  const reached = new Set(changed);
  for (let step = 0; step < 2; step += 1) {
    const importers = imports.filter(({ targets }) => targets.some((target) => reached.has(target)));
    for (const { file } of importers) reached.add(file);
  }
  return imports.map(({ file }) => file).filter((file) => reached.has(file) && getTierByName(file) === "fast");
}
