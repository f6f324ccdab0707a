import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram, trial } from "@fieldbook/test-servers";
import type { ProgramResult } from "@fieldbook/test-servers";

/** A build that stamps its output with the time, and reuses a cached object file if there is one. */
const buildScript = `#!/usr/bin/env bash
set -e
[ -e cached.o ] || cp source.txt cached.o
{ cat cached.o; echo "built at $SOURCE_DATE_EPOCH"; } >firmware.bin
`;

const setup = `
  export GIT_CONFIG_GLOBAL=/dev/null
  git init --quiet --initial-branch=main
  git config user.name Test; git config user.email test@example.org
  echo reviewed >source.txt; git add .; git commit --quiet -m 7.2
`;

/** Builds a candidate after running `change` in the build server's checkout, and checks it with the recipe. */
async function checkRelease(dir: string, change: string): Promise<ProgramResult & { readonly hash: string }> {
  const repository = mkdtempSync(join(dir, "repository-"));
  writeFileSync(join(repository, "build.sh"), buildScript, { mode: 0o755 });
  const build = "SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) ./build.sh; git rev-parse HEAD";
  const built = await runProgram("bash", ["-ec", `cd "$0"\n${setup}\n${change}\n${build}`, repository]);
  assert.equal(built.exitCode, 0, built.stderr);
  const candidate = join(repository, "firmware.bin");
  const result = await runProgram("bash", [join(dir, "rebuild.sh"), repository, built.stdout.trim(), candidate]);
  return { ...result, hash: createHash("sha256").update(readFileSync(candidate)).digest("hex") };
}

export default trial({
  tools: ["bash", "git"],
  async run({ dir, testCase, control }) {
    await testCase("the build server built the reviewed commit", async () => {
      const { exitCode, stdout, stderr, hash } = await checkRelease(dir, "");
      assert.equal(exitCode, 0, stderr);
      assert.ok(stdout.includes(hash));
      return "the script printed the hash to sign";
    });
    const commitChange = "echo changed >source.txt; git commit --quiet -am change";
    const rejections: readonly (readonly [string, string, RegExp])[] = [
      ["a file was edited on the build server", "echo changed >source.txt", /differs/u],
      ["an earlier job left an altered file in the cache", "echo changed >cached.o", /differs/u],
      ["the commit is on a branch that was never merged", `git switch -qc other; ${commitChange}`, /that main has/u],
      [
        "the commit was reverted on its branch before the branch was merged",
        `git switch -qc other; ${commitChange}; git revert --no-edit HEAD >&2
         git switch -q main; git merge -q --no-ff --no-edit other; git checkout -q other~1`,
        /that main has/u,
      ],
      [
        "the commit is a draft that a fast-forward merge put in main's history",
        `git switch -qc other; ${commitChange}; git revert --no-edit HEAD >&2
         git switch -q main; git merge -q --ff-only other; git checkout -q other~1`,
        /that main has/u,
      ],
      [
        "the build is honest, but isn't reproducible",
        "echo 'pwd >>firmware.bin' >>build.sh; git commit --quiet -am path",
        /differs/u,
      ],
    ];
    for (const [name, change, message] of rejections) {
      await testCase(name, async () => {
        const { exitCode, stdout, stderr } = await checkRelease(dir, change);
        assert.deepEqual({ exitCode, stdout }, { exitCode: 1, stdout: "" });
        assert.match(stderr, message);
        return "the script said not to sign";
      });
    }
    await control("the same edit gets through review and is merged", async () => {
      assert.notEqual((await checkRelease(dir, commitChange)).exitCode, 0, "both builds contain it, so they match");
    });
  },
});
