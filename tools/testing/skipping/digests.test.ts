import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { computeDigests } from "./digests.ts";
import type { Environment } from "./digests.ts";

type Files = Readonly<Record<string, string>>;

const suite = "packages/a/src/a.test.ts";
const environment: Environment = { programVersions: ["nginx 1"], env: {} };

const baseFiles: Files = {
  "package.json": '{ "name": "fieldbook", "exports": { "./b": { "types": "./dist/types/b/src/index.d.ts" } } }',
  "package-lock.json": "{}",
  "book/answers/restore.md": "",
  "packages/a/package.json": '{ "name": "@fieldbook/a" }',
  "packages/b/package.json": '{ "name": "@fieldbook/b", "exports": { ".": "./src/index.ts" } }',
  "packages/b/src/index.ts": 'export { b } from "./b.ts";',
  "packages/b/src/b.ts": "export const b = 1;",
};

function createProject(files: Files) {
  const root = mkdtempSync(join(tmpdir(), "fieldbook-digests-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  function write(file: string, text: string): void {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  for (const [file, text] of Object.entries({ ...baseFiles, ...files })) write(file, text);
  execFileSync("git", ["init", "--quiet"], { cwd: root });
  execFileSync("git", ["add", "--all"], { cwd: root });
  const getDigest = (file = suite, settings: Partial<Environment> = {}) =>
    computeDigests(root, [file], { ...environment, ...settings })[file];
  return { root, write, getDigest };
}

/** Reports whether editing a file changes the first file's digest. */
function dependsOn(files: Files, edited: string): boolean {
  const all = { ...baseFiles, ...files };
  const { write, getDigest } = createProject({ [edited]: "", ...all });
  const [test] = Object.keys(files);
  const before = getDigest(test);
  expect(before).toHaveProperty("digest");
  write(edited, `${all[edited] ?? ""}\n`);
  return JSON.stringify(getDigest(test)) !== JSON.stringify(before);
}

describe("a suite's digest", () => {
  it.each([
    ["", suite],
    ["", "package-lock.json"],
    ["", "packages/a/package.json"],
    ["", "tools/package/bundle.ts"],
    ["", ".ci/install-programs"],
    ['import { b } from "@fieldbook/b";', "packages/b/src/b.ts"],
    ['import "fieldbook/b";', "packages/b/src/b.ts"],
    ['await import("@fieldbook/b");', "packages/b/src/b.ts"],
    ["await import(`./graders/${name}.ts`);", "packages/a/src/graders/etcd.ts"],
    ['new Worker(new URL("worker.ts", import.meta.url));', "packages/a/src/worker.ts"],
    ["new URL(`scripts/set-${name}.sh`, import.meta.url);", "packages/a/src/scripts/set-up.sh"],
    ["new URL(name, import.meta.url);", "packages/a/src/testdata/x.yaml"],
    ['path.join(import.meta.dirname, "..", "data", name);', "packages/a/data/x.csv"],
    ["spawn(program, { cwd: import.meta.dirname });", "packages/a/src/server.py"],
    ['join(bookDir, "answers", name);', "book/answers/restore.md"],
    ['import { bookDir as dir } from "@fieldbook/book/folder";', "book/robust/caching.md"],
    ['run("check --file deploy/chart/values.yaml");', "deploy/chart/values.yaml"],
    ['join("docs", "examples", "a.yaml");', "docs/examples/a.yaml"],
    ['run("ready", "deploy");', "deploy/compose.yaml"],
  ])("of `%s` changes with %s", (source, edited) => {
    expect(dependsOn({ [suite]: source }, edited)).toBe(true);
  });

  it.each([
    ['import type { B } from "@fieldbook/b";', "packages/b/src/b.ts"],
    ['import { b } from "@fieldbook/b";', "packages/b/src/b.test.ts"],
    ['join(bookDir, "answers", name);', "book/robust/caching.md"],
    ["", "README.md"],
    ["", "tools/testing/skipping/passes.json"],
    ["", "tools/testing/test-times.json"],
  ])("of `%s` doesn't change with %s", (source, edited) => {
    expect(dependsOn({ [suite]: source }, edited)).toBe(false);
  });

  it("changes with a spawned module's imports, and with the files beside a script", () => {
    const files = {
      [suite]: 'new URL("worker.ts", import.meta.url); new URL("shop/server.py", import.meta.url);',
      "packages/a/src/worker.ts": 'import "@fieldbook/b";',
      "packages/a/src/shop/server.py": "",
    };
    expect(dependsOn(files, "packages/b/src/b.ts")).toBe(true);
    expect(dependsOn(files, "packages/a/src/shop/schema.sql")).toBe(true);
  });

  it("changes when a directory gains or loses a file, or a file becomes tracked or executable", () => {
    const script = "packages/a/src/data/a.sh";
    const { root, write, getDigest } = createProject({ [suite]: 'new URL("data", import.meta.url);', [script]: "" });
    const digests = [getDigest()];
    write("packages/a/src/data/b.sh", "");
    digests.push(getDigest());
    execFileSync("git", ["add", "--all"], { cwd: root });
    digests.push(getDigest());
    chmodSync(join(root, script), 0o755);
    digests.push(getDigest());
    rmSync(join(root, script));
    digests.push(getDigest());
    expect(new Set(digests.map((digest) => JSON.stringify(digest))).size).toBe(5);
  });

  it("changes with the programs' versions if it can start one, and with a test setting", () => {
    const spawning = "packages/a/src/spawning.test.ts";
    const { getDigest } = createProject({ [suite]: "", [spawning]: 'import "node:child_process";' });
    expect(getDigest(spawning, { programVersions: ["nginx 2"] })).not.toEqual(getDigest(spawning));
    expect(getDigest(suite, { programVersions: ["nginx 2"], env: { TERM: "dumb" } })).toEqual(getDigest());
    expect(getDigest(suite, { env: { TZ: "Asia/Tokyo" } })).not.toEqual(getDigest());
    expect(getDigest(suite, { env: { FIELDBOOK_CASES: "1" } })).not.toEqual(getDigest());
  });

  it("is the same in another clone", () => {
    const files = { [suite]: 'import "@fieldbook/b";' };
    expect(createProject(files).getDigest()).toEqual(createProject(files).getDigest());
  });

  it.each([
    ['new URL("../../..", import.meta.url);', "reads from the project's root"],
    ['const here = import.meta.dirname; join(here, "..", "data");', "reads from the project's root"],
    ['join(dirname(import.meta.dirname), "a.sql");', "reads from the project's root"],
    ["readdirSync(sourceDir);", "reads from the project's root"],
    ['new URL("../../../../data/", import.meta.url);', "reads ../data, which isn't in the project"],
    ['new URL("../dist", import.meta.url);', "reads packages/a/dist, which isn't in the project"],
    ["const = 1;", "doesn't parse"],
  ])("is missing for `%s`", (source, reason) => {
    expect(createProject({ [suite]: source }).getDigest()).toEqual({ mustRun: `${suite} ${reason}` });
  });

  it.each(["browser", "package", "manuals", "editions", "releases"])("is missing in tests/%s", (dir) => {
    expect(createProject({}).getDigest(`tests/${dir}/a.test.ts`)).toEqual({ mustRun: "it tests the whole product" });
  });
});

describe("a suite that starts the CLI", () => {
  const commands = "packages/cli/src/commands";
  const cli: Files = {
    "packages/cli/src/program.ts": 'import("./commands/probe/probe.ts"); import("./commands/replay.ts");',
    [`${commands}/probe/probe.ts`]: "",
    [`${commands}/replay.ts`]: "",
  };
  const probeTest = (source: string): Files => ({
    [`${commands}/probe/a.test.ts`]: `import "../../program.ts"; ${source}`,
    ...cli,
  });

  it("depends on its own command, but not on one that it doesn't name", () => {
    expect(dependsOn(probeTest(""), `${commands}/probe/probe.ts`)).toBe(true);
    expect(dependsOn(probeTest(""), `${commands}/replay.ts`)).toBe(false);
  });

  it.each(['run("replay", file);', "run(`replay ${file}`);", "run(/fieldbook replay .*/.exec(out));"])(
    "depends on the command in `%s`",
    (source) => expect(dependsOn(probeTest(source), `${commands}/replay.ts`)).toBe(true),
  );

  it.each([
    ["packages/cli/src/a.test.ts", "./program.ts"],
    [suite, "../../cli/src/program.ts"],
  ])("depends on every command from %s", (test, program) => {
    expect(dependsOn({ [test]: `import "${program}";`, ...cli }, `${commands}/replay.ts`)).toBe(true);
  });
});
