import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";

const hasLfs = spawnSync("git", ["lfs", "version"]).status === 0;
/** The script refuses to run as root. */
const owner = process.getuid!() === 0 ? { uid: 65_534, gid: 65_534 } : {};

/** A remote, an author's clone, and the served checkout, which has installed code and an ignored file. */
function setUp(before = "true") {
  const root = fs.mkdtempSync(join(tmpdir(), "fieldbook-pull-"));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  if (owner.uid !== undefined) fs.chownSync(root, owner.uid, owner.gid);
  fs.copyFileSync(repoPath("deploy", "pull-edition"), join(root, "pull-edition"));
  const env = { PATH: `${root}/bin:${process.env["PATH"]}`, HOME: root };
  const run = (script: string) => spawnSync("bash", ["-ec", script], { cwd: root, env, encoding: "utf8", ...owner });
  const sh = (script: string): string => {
    const { status, stdout, stderr } = run(script);
    expect(status, stderr).toBe(0);
    return stdout.trim();
  };
  sh(`git config --global user.name Test; git config --global user.email test@example.org
    git init --bare -b master remote.git; git clone "file://$PWD/remote.git" author; cd author
    printf 'node_modules/\\nlocal*\\n' > .gitignore; mkdir handbook; echo 3 > handbook/page.md; echo 1 > other.md
    ${before}; git add .; git commit -m Start; git push origin HEAD; cd ..
    git clone "file://$PWD/remote.git" served; cd served
    mkdir node_modules local-dir; echo code > node_modules/a.js; echo mine | tee local.txt local-dir/a`);
  const push = (change: string) =>
    sh(`cd author; echo 5 > handbook/page.md; ${change}; git add --force .; git commit -m Edit; git push -f`);
  const pull = (prefix = "") => run(`umask 077; ${prefix} bash pull-edition served/handbook`);
  const snapshot = () =>
    sh("cd served; git rev-parse HEAD; find . -name .git -prune -o -type f -exec cksum {} + | sort");
  const expectRefusal = (message: string, prefix = ""): void => {
    const files = snapshot();
    expect(pull(prefix)).toMatchObject({ status: 1, stderr: expect.stringContaining(message) as string });
    expect(snapshot()).toBe(files);
  };
  const writeProgram = (path: string, script: string) =>
    sh(`mkdir -p ${dirname(path)}; printf '#!/bin/sh\\n%s\\n' '${script}' > ${path}; chmod +x ${path}`);
  return { root, sh, push, pull, expectRefusal, writeProgram };
}

it("fast-forwards without hooks or npm, and leaves other files alone", () => {
  const { root, sh, push, pull, writeProgram } = setUp();
  expect(pull()).toMatchObject({ status: 0, stdout: "", stderr: "" });
  for (const path of ["served/.git/hooks/post-merge", "served/.git/hooks/reference-transaction", "bin/npm"])
    writeProgram(path, `touch ${root}/ran`);
  sh("echo edited > served/other.md");
  push("echo {} > package.json; echo text > handbook/about-node_modules.md");
  expect(pull()).toMatchObject({ status: 0, stdout: `Pulled ${sh("git -C author rev-parse HEAD")}.\n` });
  expect(sh("cd served; cat handbook/page.md other.md local.txt node_modules/a.js")).toBe("5\nedited\nmine\ncode");
  expect(fs.statSync(join(root, "served/handbook/page.md")).mode & 0o777).toBe(0o644);
  expect(fs.existsSync(join(root, "ran"))).toBe(false);
});

it.each([
  "mkdir node_modules; echo bad > node_modules/a.js",
  "mkdir -p é/Node_Modules; echo bad > é/Node_Modules/b.js",
  "ln -s .. handbook/node_modules",
  "git init handbook/node_modules; git -C handbook/node_modules commit --allow-empty -m Start",
])("refuses a commit after: %s", (change) => {
  const { push, expectRefusal } = setUp();
  push(change);
  expectRefusal("could change the server's code");
});

it("refuses a commit that would delete installed code that's tracked", () => {
  const { sh, push, expectRefusal } = setUp();
  push("mkdir node_modules; echo code > node_modules/b.js");
  sh("git -C served pull --ff-only");
  push("git rm -r node_modules");
  expectRefusal("pull by hand once");
});

it.each([
  ["a local change", "echo mine > handbook/page.md", "true", "would be overwritten"],
  ["an ignored file", "true", "echo theirs > local.txt", "would be overwritten"],
  ["an ignored directory", "true", "echo theirs > local-dir", "would lose untracked files"],
  ["a local commit", "git commit --allow-empty -m Mine", "true", "has commits that"],
  ["a commit that a force push removed", "true", "git commit --amend -m Other", "has commits that"],
])("keeps %s", (_name, local, change, message) => {
  const { sh, push, expectRefusal } = setUp();
  sh(`cd served; git config merge.autoStash true; ${local}`);
  push(change);
  expectRefusal(message);
});

it.each([
  ["echo 1 > package-lock.json", "echo 2 > package-lock.json", "served"],
  ["echo 1 > handbook/package-lock.json", "echo 2 > handbook/package-lock.json", "served/handbook"],
  ["echo 1 > package-lock.json", "git mv package-lock.json npm-shrinkwrap.json", "served"],
  ["true", "echo 1 > package-lock.json", "served"],
])("after `%s`, refuses `%s` until its upgrade command has run", (before, change, project) => {
  const { root, sh, push, pull, expectRefusal, writeProgram } = setUp(before);
  push(change);
  push("echo later > other.md");
  expectRefusal("changes the lock file");
  writeProgram("bin/sudo", `echo "$*" >> ${root}/log`);
  writeProgram("bin/npm", `echo "npm $* in $PWD" >> ${root}/log`);
  sh(pull().stderr.split("then run:")[1]!);
  expect(sh("cat log").split("\n")).toEqual([
    "systemctl start fieldbook-backup",
    "systemctl stop fieldbook",
    `npm ci in ${fs.realpathSync(join(root, project))}`,
    "systemctl start fieldbook",
  ]);
  push("echo newest > other.md");
  expect(pull().status).toBe(0);
  expect(sh("cat served/other.md")).toBe("newest");
});

it("ignores the lock files of a monorepo's other projects", () => {
  const { push, pull } = setUp("echo 1 | tee package-lock.json handbook/package-lock.json");
  push("mkdir api; echo 2 | tee package-lock.json api/package-lock.json");
  expect(pull().status).toBe(0);
});

it("refuses to run as root or as the server's user", () => {
  const { sh, push, expectRefusal, writeProgram } = setUp();
  push("true");
  sh("mkdir data");
  expectRefusal("as the server's user", "FIELDBOOK_DATA=data");
  writeProgram("bin/id", "echo fieldbook");
  expectRefusal("as the server's user");
  writeProgram("bin/id", "echo 0");
  expectRefusal("as root");
});

it.skipIf(!hasLfs)("downloads an image from LFS before it changes any file", () => {
  const { sh, push, pull } = setUp("git lfs install; git lfs track '*.png'");
  push("echo image > handbook/z.png");
  sh("mv remote.git/lfs lfs");
  expect(pull().status).not.toBe(0);
  expect(sh("cd served; git status --porcelain; cat handbook/page.md")).toBe("3");
  sh("rm -rf remote.git/lfs; mv lfs remote.git/lfs");
  expect(pull().status).toBe(0);
  expect(sh("cat served/handbook/z.png")).toBe("image");
});
