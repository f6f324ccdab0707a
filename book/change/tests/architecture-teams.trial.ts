import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runProgram, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

const identity = { GIT_AUTHOR_NAME: "a", GIT_AUTHOR_EMAIL: "a@shop.example", GIT_CONFIG_GLOBAL: "/dev/null" };
const env = { ...identity, GIT_COMMITTER_NAME: "a", GIT_COMMITTER_EMAIL: "a@shop.example" };

async function git(repository: string, ...args: readonly string[]): Promise<void> {
  const { exitCode, stderr } = await runProgram("git", args, { cwd: repository, env });
  assert.equal(exitCode, 0, stderr);
}

async function commit(repository: string, ...files: readonly string[]): Promise<void> {
  for (const file of files) {
    mkdirSync(dirname(join(repository, file)), { recursive: true });
    writeFileSync(join(repository, file), String(Math.random()));
  }
  await git(repository, "add", ".");
  await git(repository, "commit", "-q", "-m", "change");
}

async function createRepository(dir: string): Promise<string> {
  const repository = join(dir, "repository");
  mkdirSync(repository);
  await git(repository, "init", "-q", "-b", "main");
  await commit(repository, "README.md");
  for (let change = 0; change < 3; change += 1) await commit(repository, "billing/invoice.ts", "sites/list.ts");
  await commit(repository, "büro/plan.ts");
  // One merge with two commits that each touch one directory.
  await git(repository, "switch", "-q", "-c", "feature");
  await commit(repository, "firmware/wave.ts");
  await commit(repository, "reports/waves.ts");
  await git(repository, "switch", "-q", "main");
  await git(repository, "merge", "-q", "--no-ff", "-m", "merge", "feature");
  await commit(repository, ...Array.from({ length: 11 }, (_, index) => `part-${index}/license.txt`));
  return repository;
}

async function testHiddenCoupling({ dir, testCase }: TrialContext, repository: string, script: string): Promise<void> {
  const cwd = join(dir, "shallow");
  await testCase("a shallow clone, and a repository with everything under src/", async () => {
    await git(dir, "clone", "-q", "--depth=1", `file://${repository}`, "shallow");
    assert.match((await runProgram("python3", ["-c", script], { cwd, env })).stderr, /--unshallow/u);
    await commit(cwd, "src/billing/invoice.ts", "src/sites/list.ts");
    assert.match((await runProgram("python3", ["-c", script], { cwd, env })).stderr, /Raise depth/u);
    return "it suggested a fix instead of reporting no coupling";
  });
  await testCase("everything is under src/ except for a CI config", async () => {
    await commit(cwd, ".github/ci.yml");
    const { stdout } = await runProgram("python3", ["-c", script], { cwd, env });
    assert.match(stdout, /^Busiest directories: .*src \(1\).*\n.*raise depth/u);
    return "it listed the directories it counted and explained when to raise depth";
  });
}

export default trial({
  tools: ["python3", "git"],
  async run(context) {
    const { dir, blocks, testCase, control } = context;
    const repository = await createRepository(dir);
    const runScript = async (script: string): Promise<string> => {
      const { exitCode, stdout, stderr } = await runProgram("python3", ["-c", script], { cwd: repository, env });
      assert.equal(exitCode, 0, stderr);
      return stdout;
    };
    const script = blocks["change-coupling.py"]!;
    await testCase("a repository where billing and sites change together", async () => {
      const output = await runScript(script);
      assert.match(output, /^1 of 5 changes stay in one directory/mu);
      assert.match(output, /^ +3 {2}billing \+ sites$/m);
      return "it listed that pair first";
    });
    await testCase("a merge of two commits, and a new license header in eleven directories", async () => {
      const output = await runScript(script);
      assert.match(output, /^ +1 {2}firmware \+ reports$/m);
      assert.doesNotMatch(output, /part-/);
      assert.match(output, /^Skipped changes to over 10 directories: 1\. Raise max_dirs/mu);
      assert.match(await runScript(script.replace("max_dirs = 10", "max_dirs = 20")), /^1 of 6 changes/mu);
      return "the merge counted as one change, and the header was reported as skipped until max_dirs was raised";
    });
    await testCase("a monorepo with everything under services/, and depth set to 2", async () => {
      await commit(repository, "services/billing/invoice.ts", "services/sites/list.ts", "README.md");
      assert.match(
        await runScript(script.replace("depth = 1", "depth = 2")),
        /1 {2}services\/billing \+ services\/sites/,
      );
      return "it counted the two services separately";
    });
    await testCase("with depth set to 2, a change also touches a top-level directory", async () => {
      await commit(repository, "services/billing/invoice.ts", "web/app.ts");
      assert.match(await runScript(script.replace("depth = 1", "depth = 2")), /services\/billing \+ web$/mu);
      return "it counted both directories";
    });
    await testCase("commits are signed, and log.showSignature is on", async () => {
      const before = await runScript(script);
      const gpg = join(dir, "gpg");
      const stub = `#!/bin/sh
        cat > /dev/null; echo "gpg: key ed25519/1234" >&2; echo "[GNUPG:] SIG_CREATED " >&2
        printf '%s\\n' '-----BEGIN PGP SIGNATURE-----' '-----END PGP SIGNATURE-----'`;
      writeFileSync(gpg, stub, { mode: 0o755 });
      await git(repository, "config", "gpg.program", gpg);
      await git(repository, "config", "log.showSignature", "true");
      await git(repository, "commit", "-q", "--amend", "--no-edit", "-S");
      assert.equal(await runScript(script), before);
      assert.notEqual(await runScript(script.replace('"--no-show-signature", ', "")), before);
      return "the signature output wasn't counted as a directory";
    });
    await testCase("log.diffMerges is set to combined, and a file name has quotes in it", async () => {
      await git(repository, "config", "log.diffMerges", "combined");
      await commit(repository, 'billing/"final".txt', "sites/list.ts");
      const output = await runScript(script);
      assert.match(output, /^ +1 {2}firmware \+ reports$/mu);
      assert.match(output, /^ +4 {2}billing \+ sites$/mu);
      return "the merge still counted, and the file counted toward its directory";
    });
    await testHiddenCoupling(context, repository, script);
    await control("the earlier merge, without --first-parent", async () => {
      const output = await runScript(script.replace('"--first-parent", "--diff-merges=first-parent"', '"--no-merges"'));
      assert.match(output, /firmware \+ reports/, "its two directories don't appear to change together");
    });
  },
});
