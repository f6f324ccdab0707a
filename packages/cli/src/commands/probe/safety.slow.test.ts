// The probe never changes the user's data, and never prints their settings.
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { runProgram } from "@fieldbook/processes";
import { describe, expect, it, onTestFinished } from "vitest";
import { fieldbookScript, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const hasNamespaces = spawnSync("unshare", ["-Urnm", "true"]).status === 0;
const hasPostgres = spawnSync("postgres", ["--version"]).status === 0;

/** @param action Runs in each request, before an outside call that the service repeats if it fails. */
const writeService = (action: string, call = '"https://cdn.example/photos", { method: "PUT" }'): string => `
  import * as fs from "node:fs";
  import { createServer } from "node:http";
  import { homedir, tmpdir } from "node:os";
  const call = () => fetch(${call});
  createServer(async (request, response) => {
    try { ${action} } catch {}
    response.writeHead(await call().catch(call).then(({ status }) => status, () => 502)).end();
  }).listen(process.env.PORT);`;

let projects = 0;

function createProject(files: Record<string, string>) {
  const name = `project${projects++}`;
  const root = join(dir, name);
  writeTempFile(`${name}/home/photo`, "mine");
  for (const [file, text] of Object.entries({ "requests.http": "POST /photos", photo: "mine", ...files }))
    writeTempFile(`${name}/app/${file}`, text);
  symlinkSync(join(root, "home"), join(root, "app/link"));
  const unshare = writeTempFile("bin/unshare", "#!/bin/sh\necho 'Operation not permitted' >&2; exit 1");
  chmodSync(unshare, 0o755);
  const cwd = join(root, "app");
  return {
    cwd,
    readFiles: () =>
      readdirSync(root, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map(({ parentPath, name: file }) => [parentPath, file, readFileSync(join(parentPath, file), "latin1")]),
    async probe(canIsolate: boolean, ...args: string[]) {
      const path = `PATH=${canIsolate ? "" : `${dirname(unshare)}:`}${process.env["PATH"]}`;
      const command = [
        path,
        `HOME=${root}/home`,
        process.execPath,
        fieldbookScript,
        "probe",
        "server.mjs",
        "requests.http",
      ];
      const { exitCode, stdout, stderr } = await runProgram("env", [...command, "--quick", ...args], {
        cwd,
        timeout: 120,
      });
      return { exitCode, output: stdout + stderr };
    },
  };
}

const openSqlite =
  'new (process.getBuiltinModule("node:sqlite").DatabaseSync)("dev.db").exec("create table if not exists t (n)");';

describe.skipIf(!hasNamespaces)("with namespaces (needs unshare)", { timeout: 130_000 }, () => {
  it("discards the service's writes, has no verdict for SQLite, and still writes its own report", async () => {
    const action = `fs.rmSync("photo", { force: true }); fs.writeFileSync("link/new", ""); fs.writeFileSync(homedir() + "/photo", ""); ${openSqlite}`;
    const { cwd, probe, readFiles } = createProject({ "server.mjs": writeService(action) });
    const before = readFiles();
    const { exitCode, output } = await probe(true);
    expect([exitCode, output]).toEqual([2, expect.stringContaining("add --ignore dev.db")]);
    expect(readFiles()).toEqual(before);
    expect((await probe(true, "--ignore", "dev.db", "--junit", "probe.xml")).exitCode).toBe(0);
    expect([existsSync(join(cwd, "probe.xml")), existsSync(join(cwd, "dev.db"))]).toEqual([true, false]);
  });

  it.skipIf(!hasPostgres)("keeps a migration that isn't guarded away from files, ports, and sockets", async () => {
    let connections = 0;
    const [tcp, unix] = [{ host: "127.0.0.1", port: 0 }, { path: join(dir, "db.sock") }].map((address) =>
      createServer((socket) => socket.destroy(void connections++)).listen(address),
    );
    onTestFinished(() => void [tcp!.close(), unix!.close()]);
    await once(tcp!, "listening");
    const { probe, readFiles } = createProject({
      "server.mjs": writeService(""),
      "migrate.cjs": `for (const to of [{ host: "127.0.0.1", port: ${(tcp!.address() as AddressInfo).port} }, "${dir}/db.sock"])
        require("node:net").connect(to).on("error", () => {}).end();`,
    });
    const before = readFiles();
    const { exitCode, output } = await probe(
      true,
      "--migrate",
      "NODE_OPTIONS= node migrate.cjs && echo > photo && rm ~/photo",
    );
    expect([exitCode, connections, readFiles()], output).toEqual([0, 0, before]);
  });
});

describe("without namespaces", { timeout: 130_000 }, () => {
  it.each([
    ['await fs.promises.rm(new URL("photo", import.meta.url));', "tried to change"],
    ['fs.createWriteStream(homedir() + "/photo").on("error", () => {});', "tried to change"],
    ['fs.symlinkSync(homedir(), tmpdir() + "/link"); fs.writeFileSync(tmpdir() + "/link/photo", "");', "link/photo"],
    ['fs.renameSync("photo", tmpdir() + "/trash");', "tried to change"],
    [openSqlite, "tried to open a SQLite database"],
    ['process.dlopen({}, "addon.node");', "tried to load the native addon"],
  ])("blocks %s", async (action, reason) => {
    const { probe, readFiles } = createProject({ "server.mjs": writeService(action) });
    const before = readFiles();
    const { exitCode, output } = await probe(false);
    expect(output).toMatch(new RegExp(`${reason}.*--no-isolation`));
    expect([exitCode, readFiles()]).toEqual([2, before]);
  });

  it("passes a service that only writes temporary files", async () => {
    const action = 'fs.mkdirSync(".", { recursive: true }); await fs.promises.writeFile(tmpdir() + "/upload", "");';
    const { exitCode, output } = await createProject({ "server.mjs": writeService(action) }).probe(false);
    expect(exitCode, output).toBe(0);
  });

  it("only runs a migration or allows a write if the user opts out", async () => {
    const { cwd, probe } = createProject({
      "server.mjs": writeService('fs.writeFileSync("photo", "new");'),
    });
    const { exitCode, output } = await probe(false, "--migrate", "echo > photo");
    expect(output).toMatch(/--migrate can't be isolated.*--schema PATH.*--no-isolation/s);
    expect([exitCode, readFileSync(join(cwd, "photo"), "utf8")]).toEqual([2, "mine"]);
    expect((await probe(false, "--no-isolation")).exitCode).toBe(0);
    expect(readFileSync(join(cwd, "photo"), "utf8")).toBe("new");
  });
});

it("keeps settings out of every report, whichever file the service loads", { timeout: 130_000 }, async () => {
  const call = `process.env.HOOK, { method: "POST", body: JSON.stringify({ a: process.env.CHAT, b: btoa(process.env.CHAT) }) }`;
  const { cwd, probe } = createProject({
    ".env": "HOOK=https://chat.example/hooks/MadeUpHookSecretAbcdefgh\nDEBUG=1",
    "private.txt": "CHAT=made-up-key-0123456789",
    "server.mjs": `process.loadEnvFile(); process.loadEnvFile("private.txt"); ${writeService("", call)}`,
  });
  const { output } = await probe(true, "--json", "r.json", "--junit", "r.xml", "--write-accepted");
  const reports = ["r.json", "r.xml", "probe-accepted.txt"].map((file) => readFileSync(join(cwd, file), "utf8"));
  expect(reports[2]).toMatch(/^duplicate POST \/photos @\w+ \(chat.example\)\n$/);
  expect(reports[0]).toContain("POST /$HOOK");
  expect([output, ...reports].join("")).not.toMatch(/MadeUp|made-up|0123456789|bWFkZS11cC1r/);
});
