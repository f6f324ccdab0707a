import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, renameSync, statSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { requireGit } from "@fieldbook/processes/git";
import { listenWith } from "@fieldbook/server/serve";
import { expect, it, onTestFinished } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { EditionWatcher } from "./edition-watcher.ts";
import { addTeamDefaults, assertSameEdition, createStateDir, locateState, writeState } from "./server-state.ts";
import { findSiteSource } from "./site-source.ts";

const { dir, writeTempFile } = useTempDir();
const createEdition = (name: string, base = "fieldbook") =>
  dirname(writeTempFile(`${name}/edition.yaml`, `base: ${base}\n`));
const url = "http://127.0.0.1:4321";

function createState(name: string) {
  const environment = { XDG_DATA_HOME: join(dir, name) };
  createStateDir(environment, []);
  return environment;
}

it("turns accounts on, with a private secret that lasts", () => {
  const environment = { ...createState("secret"), FIELDBOOK_ACCOUNTS: "" };
  const settings = addTeamDefaults(environment, url);
  expect(settings).toMatchObject({ FIELDBOOK_ACCOUNTS: "on", FIELDBOOK_URL: url });
  expect(addTeamDefaults(environment, url)).toEqual(settings);
  expect(addTeamDefaults(createState("other"), url)["FIELDBOOK_SECRET"]).not.toBe(settings["FIELDBOOK_SECRET"]);
  expect(statSync(locateState(environment, "secret")).mode & 0o777).toBe(0o600);
});

it("leaves an existing server's settings alone", () => {
  const environment = {
    ...createState("existing"),
    FIELDBOOK_ACCOUNTS: "on",
    FIELDBOOK_URL: "https://handbook.example.org",
    FIELDBOOK_SECRET_FILE: writeTempFile("key", "x".repeat(32)),
  };
  expect(addTeamDefaults(environment, url)).toEqual(environment);
  expect(existsSync(locateState(environment, "secret"))).toBe(false);
});

it("hides its own files from Git, and no others", () => {
  const repository = dirname(writeTempFile("repository/.gitignore", "*.log"));
  for (const name of ["notes.md", "a.log", "fieldbook.sqlite", "fieldbook.sqlite-wal"])
    writeTempFile(`repository/${name}`, "mine");
  createStateDir({ FIELDBOOK_DATA: repository }, []);
  addTeamDefaults({ FIELDBOOK_DATA: repository }, url);
  const git = (...args: string[]) => execFileSync("git", ["-C", repository, ...args], { encoding: "utf8" });
  git("init", "--quiet");
  expect(git("status", "--porcelain")).toBe("?? .gitignore\n?? notes.md\n");
  expect(readFileSync(join(repository, "fieldbook.sqlite"), "utf8")).toBe("mine");
});

it("rejects a data directory that could be published or deleted", () => {
  const edition = createEdition("public");
  symlinkSync(edition, join(dir, "link"));
  for (const path of ["public", "public/..data", "link/new/data", "node_modules/data"]) {
    expect(() => createStateDir({ FIELDBOOK_DATA: join(dir, path) }, [edition]), path).toThrow("Set FIELDBOOK_DATA");
  }
  createStateDir({ FIELDBOOK_DATA: `${edition}-data` }, [edition]);
  expect(readdirSync(edition)).toEqual(["edition.yaml"]);
});

it("accepts its own edition through a symlink, but not another one", () => {
  const environment = createState("linked");
  const [own, other] = [createEdition("own"), createEdition("other-team")];
  symlinkSync(own, `${own}-link`);
  symlinkSync(other, `${other}-link`);
  for (const [stored, given] of [
    [own, `${own}-link`],
    [`${own}-link`, own],
  ] as const) {
    writeState(environment, "edition", stored);
    assertSameEdition(environment, given);
    expect(() => assertSameEdition(environment, `${other}-link`)).toThrow("Set FIELDBOOK_DATA");
  }
});

it("only gives one edition's data to another if FIELDBOOK_DATA says so", () => {
  const environment = createState("shared");
  writeState(environment, "edition", join(dir, "ours"));
  assertSameEdition(environment, join(dir, "ours/"));
  for (const other of ["theirs", undefined])
    expect(() => assertSameEdition(environment, other)).toThrow("Set FIELDBOOK_DATA");
  assertSameEdition({ FIELDBOOK_DATA: join(dir, "shared/fieldbook") }, "theirs");
});

it("never serves an edition's own files", () => {
  writeTempFile("stray/index.html", "");
  const edition = createEdition("stray");
  expect(findSiteSource(edition, {})).toEqual({ edition });
});

it("reports a wrong directory, host, or port before it builds", async () => {
  const edition = createEdition("early");
  const other = await listenWith(() => new Response(), { port: 0 });
  onTestFinished(() => other.close());
  for (const [args, message] of [
    [[join(dir, "missing")], "fieldbook edition new"],
    [[edition, "--host", "127.0.0.2"], "needs FIELDBOOK_URL"],
    [[edition, "--port", new URL(other.url).port], "already in use"],
  ] as const) {
    expect(await runFieldbook("serve", ...args)).toEqual({
      code: 2,
      out: "",
      err: expect.stringContaining(message) as string,
    });
  }
});

it("notices edits to a base, and keeps watching a directory that was replaced", async () => {
  createEdition("company");
  const edition = createEdition("unit", "company");
  const watcher = new EditionWatcher(edition, 20);
  onTestFinished(() => watcher.close());
  for (const path of ["dist/index.html", ".git/index", "node_modules/a.js", "nohup.out", "serve.log"])
    writeTempFile(`unit/${path}`, "");
  expect(await watcher.waitForChange(AbortSignal.timeout(150))).toBe(false);
  expect(await watcher.waitForChange(AbortSignal.timeout(30_000), 1)).toBe(true);
  for (const change of [
    () => writeTempFile("company/pages/a.md", "# A"),
    () => (renameSync(edition, `${edition}-old`), createEdition("unit")),
    () => writeTempFile("unit/pages/b.md", "# B"),
    () => writeTempFile("unit/pages/target/c.md", "# C"),
    () => writeTempFile("unit/pages/.gitbook/assets/d.png", ""),
    () => writeTempFile("unit/pages/incident/.env", ""),
    () => writeTempFile("unit/pages/incident/.env", "WORKERS=2"),
  ]) {
    change();
    expect(await watcher.waitForChange(AbortSignal.timeout(30_000))).toBe(true);
  }
});

it("notices a commit that changes no file, but not a fetch or a staged file", async () => {
  const edition = createEdition("repository/handbook");
  const git = (...args: string[]) =>
    requireGit(dirname(edition), ["-c", "user.name=Test", "-c", "user.email=test@example.org", ...args]);
  git("init");
  const watcher = new EditionWatcher(edition, 20);
  onTestFinished(() => watcher.close());
  git("commit", "--allow-empty", "--message=Start");
  expect(await watcher.waitForChange(AbortSignal.timeout(30_000))).toBe(true);
  git("fetch", ".");
  git("add", ".");
  expect(await watcher.waitForChange(AbortSignal.timeout(150))).toBe(false);
  git("commit", "--message=Add the edition");
  expect(await watcher.waitForChange(AbortSignal.timeout(30_000))).toBe(true);
});
