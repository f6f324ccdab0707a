import { sourceDir } from "@fieldbook/installation";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { findCloneSource, findInstalledSource } from "./package-source.ts";

const { dir, writeTempFile } = useTempDir();
const read = (path: string): string => readFileSync(join(dir, path), "utf8");
const tarball = writeTempFile("fieldbook-1.2.3.tgz", "packed");
const create = (name: string, source: string) => runFieldbook("edition", "new", join(dir, name), "--package", source);
const workflows = [".github/workflows/check-edition.yml", ".github/workflows/test-runbooks.yml"];
const gitUrl = "git+https://git.example/fieldbook.git";

it("copies the tarball, so that the edition installs anywhere", async () => {
  expect(await create("ours", tarball)).toMatchObject({ code: 0 });
  expect(JSON.parse(read("ours/package.json"))).toMatchObject({
    private: true,
    dependencies: { fieldbook: "file:vendor/fieldbook-1.2.3.tgz" },
  });
  expect(read("ours/vendor/fieldbook-1.2.3.tgz")).toBe("packed");
  expect(read("ours/.github/workflows/check-edition.yml")).toMatch(/fetch-depth: 0.*- run: npm test/s);
});

it("keeps the content of existing dotfiles", async () => {
  for (const name of [".gitignore", ".npmrc", ...workflows]) writeTempFile(`cloned/${name}`, "# mine");
  await create("cloned", gitUrl);
  expect(read("cloned/.gitignore")).toMatch(/^# mine\n\/dist\/\nnode_modules\/\n/);
  expect(read("cloned/.npmrc")).toBe("# mine\nallow-git=root\n");
  expect(workflows.map((file) => read(`cloned/${file}`))).toEqual(["# mine", "# mine"]);
});

it("writes the runbook workflow that the guide shows, with no secrets or write access", async () => {
  await create("tested", tarball);
  const workflow = read("tested/.github/workflows/test-runbooks.yml");
  expect(readFileSync(join(sourceDir, "docs/guides/edition.md"), "utf8")).toContain(`\`\`\`yaml\n${workflow}\`\`\``);
  const { on, permissions } = parse(workflow) as Record<string, object>;
  expect([Object.keys(on!), permissions]).toEqual([["push", "pull_request", "schedule"], { contents: "read" }]);
  expect(workflow).toContain("persist-credentials: false");
  expect(workflow).not.toMatch(/secrets|write/);
});

it.each([
  ["own-tgz", ".gitignore", "*.tgz"],
  ["own-vendor", ".gitignore", "vendor/"],
  ["parent", "../.gitignore", "vendor/**\nvendor\n*.tgz\npackage-lock.json"],
])("commits the tarball and the lock file despite ignore rules (%s)", async (name, file, rules) => {
  writeTempFile(`${name}/ours/${file}`, `${rules}\nsecret.tgz\n`);
  await create(`${name}/ours`, tarball);
  for (const path of ["package-lock.json", "secret.tgz"]) writeTempFile(`${name}/ours/${path}`, "");
  const git = (...args: string[]) => execFileSync("git", args, { cwd: join(dir, name), encoding: "utf8" });
  git("init", "--quiet");
  git("add", "-A");
  const files = git("ls-files").split("\n");
  expect(files).toEqual(expect.arrayContaining(["ours/vendor/fieldbook-1.2.3.tgz", "ours/package-lock.json"]));
  expect(files).not.toContain("ours/secret.tgz");
});

// npm 11's own parser gives each dependency the type that's allowed here.
it.each([
  ["https://github.com/team/fieldbook#v1", "git+https://github.com/team/fieldbook#v1", "git"],
  ["https://gitlab.com/team/tools/fieldbook", "git+https://gitlab.com/team/tools/fieldbook", "git"],
  ["https://git.example/fieldbook.git", gitUrl, "git"],
  ["git@git.example:team/fieldbook.git", "git+ssh://git@git.example:team/fieldbook.git", "git"],
  ["github:team/fieldbook", "github:team/fieldbook", "git"],
  ["https://github.com/team/fieldbook/releases/download/v1/fieldbook.tgz", undefined, "remote"],
  ["https://gitlab.com/team/fieldbook/-/releases/v1/downloads/fieldbook.tgz", undefined, "remote"],
  ["https://files.example/fieldbook.tgz", undefined, "remote"],
])("allows npm to install %s", async (url, dependency, type) => {
  const name = url.replaceAll(/\W+/g, "-");
  expect((await create(name, url)).out).not.toContain("Warning");
  expect(JSON.parse(read(`${name}/package.json`))).toMatchObject({ dependencies: { fieldbook: dependency ?? url } });
  expect(read(`${name}/.npmrc`)).toBe(`allow-${type}=root\n`);
});

it("warns that a query string may hold a token, without printing it", async () => {
  const { code, out } = await create("with-token", "https://files.example/fieldbook.tgz?private_token=EXAMPLE");
  expect([code, out]).toEqual([0, expect.stringMatching(/Warning: .*query string.*token/)]);
  expect(out).not.toContain("EXAMPLE");
});

it.each(["fieldbook", "^1.2.3", "npm:fieldbook@1", "missing.tgz"])(
  "rejects --package %s, and writes nothing",
  async (spec) => {
    expect(await create("rejected", spec)).toMatchObject({ code: 2 });
    expect(existsSync(join(dir, "rejected"))).toBe(false);
  },
);

it.each([
  ["file:../fieldbook-1.2.3.tgz", undefined, { tarball }],
  [gitUrl, `${gitUrl}#0123abcd`, { url: `${gitUrl}#0123abcd` }],
  [gitUrl.replace("//", "//ada:token@"), undefined, { url: gitUrl }],
  ["^1.2.3", "https://registry.example/fieldbook-1.2.3.tgz", undefined],
])("finds the source of a package that was installed as %s", (fieldbook, resolved, expected) => {
  writeTempFile("project/package.json", JSON.stringify({ devDependencies: { fieldbook } }));
  writeTempFile(
    "project/node_modules/.package-lock.json",
    JSON.stringify({ packages: { "node_modules/fieldbook": { resolved } } }),
  );
  for (const path of ["fieldbook/", "fieldbook/dist/", ".pnpm/fieldbook@1/node_modules/fieldbook/"]) {
    expect(findInstalledSource(join(dir, "project/node_modules", path))).toEqual(expected);
  }
});

it("depends on a clone's origin only if the commit is there", () => {
  const clone = dirname(writeTempFile("clone/README.md", ""));
  const git = (line: string) => execFileSync("git", line.split(" "), { cwd: clone, encoding: "utf8" }).trim();
  expect(findCloneSource(clone)).toBeUndefined();
  git("init --quiet");
  git("-c user.name=Ada -c user.email=ada@example.org commit --allow-empty -m First");
  git("remote add origin git@git.example:team/fieldbook.git");
  const commit = git("rev-parse HEAD");
  expect(findCloneSource(clone)).toEqual({ url: `git+file://${clone}#${commit}` });
  git("update-ref refs/remotes/origin/main HEAD");
  expect(findCloneSource(clone)).toEqual({ url: `git+ssh://git@git.example:team/fieldbook.git#${commit}` });
});

it("doesn't build over a dist directory that holds something else, or into the pages", async () => {
  await create("busy", tarball);
  writeTempFile("busy/dist/notes.txt", "mine");
  const build = (...args: string[]) => runFieldbook("edition", "build", join(dir, "busy"), ...args);
  expect((await build()).err).toContain("something other than a built site");
  expect((await build("-o", join(dir, "busy/pages/out"))).err).toContain("inside the edition");
  expect(read("busy/dist/notes.txt")).toBe("mine");
});
