import { openFieldbookStore } from "@fieldbook/server";
import { ensureStoreId, startThread } from "@fieldbook/server/testing";
import { connect, freePort, startPostgres } from "@fieldbook/test-servers";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { fieldbookScript, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const cloneServer = join(import.meta.dirname, "../../../../server/src/main.ts");
const createSite = (name: string) => dirname(writeTempFile(`${name}/index.html`, `<h1>${name}</h1>`));
const [ours, theirs] = [createSite("ours"), createSite("theirs")];
const opened = "Fieldbook is open";
/** Long enough for a clone to build the whole site on a busy machine. */
const buildMs = 900_000;

/** Starts a server, and waits until it's open or has exited. */
async function start(args: readonly string[], env: NodeJS.ProcessEnv) {
  const port = await freePort();
  const child = spawn(process.execPath, [...args, "--port", String(port)], {
    env: { NODE_COMPILE_CACHE: join(dir, "compiled"), ...env },
  });
  let output = "";
  let isClosed = false;
  const closed = once(child, "close").then(() => void (isClosed = true));
  const kill = () => (child.kill("SIGKILL"), closed);
  onTestFinished(kill);
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  /** Returns the output once it has this text, or the server has exited. */
  const waitFor = (text: string) => vi.waitUntil(() => (isClosed || output.includes(text)) && (output || " "), buildMs);
  return { output: await waitFor(opened), url: `http://127.0.0.1:${port}`, waitFor, kill };
}

/** Follows the link in a new server's output, and returns the session cookie. */
async function joinAsOwner(url: string, output: string): Promise<string> {
  const invitation = /become the owner: \S+#(\S+)/.exec(output)![1]!;
  const body = new URLSearchParams({
    invitation,
    name: "Ada",
    email: "ada@example.org",
    password: "correct horse battery",
  });
  const response = await fetch(`${url}/invitation/`, {
    method: "POST",
    body,
    headers: { Origin: url },
    redirect: "manual",
  });
  expect(response.status).toBe(303);
  return response.headers
    .getSetCookie()
    .map((cookie) => cookie.split(";")[0])
    .join("; ");
}

it("keeps other servers away from a team's data, and starts again after a crash", { timeout: 300_000 }, async () => {
  const env = { XDG_DATA_HOME: join(dir, "data") };
  const dataDir = join(dir, "data", "fieldbook");
  const first = await start([fieldbookScript, "serve", ours], env);
  expect(first.output).toContain("become the owner");
  expect((await start([fieldbookScript, "serve", theirs], { FIELDBOOK_DATA: dataDir })).output).toContain(
    "Another server",
  );
  await first.kill();

  const readData = () => ["", "-wal"].map((end) => readFileSync(join(dataDir, `fieldbook.sqlite${end}`), "base64"));
  const before = readData();
  expect((await start([fieldbookScript, "serve", theirs], env)).output).toContain(
    `has the accounts and comments of ${ours}.`,
  );
  expect((await start([cloneServer, "--folder", theirs], env)).output).toContain(opened);
  expect(existsSync(join(dataDir, "personal", "fieldbook.sqlite"))).toBe(true);
  expect(readData()).toEqual(before);
  expect((await start([fieldbookScript, "serve", ours], env)).output).toContain(opened);
});

it.each([
  { name: "team", hasAccounts: true, accounts: undefined, isShown: false },
  { name: "former-team", hasAccounts: true, accounts: "off", isShown: true },
  { name: "personal", hasAccounts: false, accounts: undefined, isShown: true },
])(
  "shows a restored $name backup without sign-in: $isShown",
  { timeout: 300_000 },
  async ({ name, hasAccounts, accounts, isShown }) => {
    const dataDir = mkdtempSync(join(dir, name));
    const store = await openFieldbookStore({ dataDir });
    await ensureStoreId(store);
    const thread = { kind: "question", chapter: "", title: "Unannounced", body: "Why?" } as const;
    await startThread(store, { id: "p-ada", name: "Ada", role: "owner" }, thread);
    if (hasAccounts && store.handle.kind === "sqlite") {
      store.handle.database.exec(
        `insert into "user" values ('p-ada', 'Ada', 'ada@example.org', 0, null, '2026-01-01', '2026-01-01', 'owner', 0)`,
      );
    }
    await store.close();
    const env = { FIELDBOOK_DATA: `${dataDir}-restored`, FIELDBOOK_ACCOUNTS: accounts };
    execFileSync(process.execPath, [fieldbookScript, "data", "restore", join(dataDir, "fieldbook.sqlite")], { env });
    const readData = () => readFileSync(join(env.FIELDBOOK_DATA, "fieldbook.sqlite"));
    const before = readData();
    const { output } = await start([cloneServer, "--folder", ours], env);
    const url = /open at (\S+)/.exec(output)?.[1];
    const shown = url === undefined ? output : await (await fetch(new URL("/api/v1/threads", url))).text();
    expect(output.includes("Warning: with FIELDBOOK_ACCOUNTS=off")).toBe(hasAccounts && isShown);
    expect(shown).toContain(isShown ? thread.title : "set FIELDBOOK_ACCOUNTS=off");
    expect(existsSync(join(env.FIELDBOOK_DATA, "personal"))).toBe(false);
    expect(readData().equals(before)).toBe(true);
  },
);

it("doesn't fall back to another edition's site", { timeout: 300_000 }, async () => {
  for (const file of ["index.html", "search-index.json", "_astro/a.js"])
    writeTempFile(`reused/serve/site/${file}`, "ours");
  writeTempFile("reused/serve/edition", ours);
  const broken = dirname(writeTempFile("broken/edition.yaml", "titel: Theirs\n"));
  const { output } = await start([fieldbookScript, "serve", broken], { FIELDBOOK_DATA: join(dir, "reused") });
  expect(output).toContain("edition.yaml:1");
  expect(output).not.toContain("Serving the previous build");
  expect(readFileSync(join(dir, "reused/serve/site/index.html"), "utf8")).toBe("ours");
});

const builtWithoutEditUrl = JSON.stringify({ settings: { FIELDBOOK_EDIT_URL: "" }, languages: ["en"] });
const newSetting = { FIELDBOOK_EDIT_URL: "https://git.example.org/edit/main" };

it("falls back to a site that was built with other settings", { timeout: 300_000 }, async () => {
  const broken = dirname(writeTempFile("changed/edition.yaml", "titel: Ours\n"));
  writeTempFile("changed-data/serve/site/index.html", "The last site");
  writeTempFile("changed-data/serve/site/.built-with", builtWithoutEditUrl);
  writeTempFile("changed-data/serve/edition", broken);
  const env = { ...newSetting, FIELDBOOK_DATA: join(dir, "changed-data"), FIELDBOOK_ACCOUNTS: "off" };
  const { output, url } = await start([fieldbookScript, "serve", broken], env);
  expect(output).toMatch(/edition\.yaml:1.*Serving the previous build/s);
  expect(output).toContain(opened);
  expect(await (await fetch(url)).text()).toContain("The last site");
});

it("rejects a prebuilt site with other settings, and names a build command that exists", async () => {
  const site = createSite("prebuilt");
  writeTempFile("prebuilt/.built-with", builtWithoutEditUrl);
  const env = { ...newSetting, FIELDBOOK_DATA: join(dir, "prebuilt-data") };
  const { output } = await start([fieldbookScript, "serve", site], env);
  expect(output).toContain(process.env["TEST_INSTALLED_CLI"] ? "fieldbook edition build" : "npm run build");
  expect(output).not.toContain(opened);
});

it("survives a PostgreSQL restart in the middle of a publish", { timeout: 2 * buildMs }, async () => {
  const postgres = await startPostgres();
  onTestFinished(() => postgres.stop());
  const databaseUrl = await postgres.newDatabase();
  const plan = "title: Ours\ncompany: Ours\nowner: Platform\nbase: fieldbook\n";
  const edition = dirname(writeTempFile("restart/edition.yaml", plan));
  const savePage = (text: string) => writeTempFile("restart/pages/deploys.md", `# Deploys\n\n${text}\n`);
  savePage("Version one.");
  const env = {
    FIELDBOOK_DATA: join(dir, "restart-data"),
    FIELDBOOK_DATABASE_URL: databaseUrl,
    XDG_CACHE_HOME: join(dir, "cache"),
  };
  const { output, url, waitFor } = await start([fieldbookScript, "serve", edition], env);
  expect(output).toContain(opened);
  const headers = { Origin: url, Cookie: await joinAsOwner(url, output) };
  const readPage = async () => (await fetch(`${url}/pages/deploys/`, { headers })).text();
  const comment = (body: string) =>
    fetch(`${url}/api/v1/threads`, {
      method: "POST",
      headers: { ...headers, "Content-Type": "application/json" },
      body: JSON.stringify({ kind: "question", chapter: "pages/deploys", body }),
    });
  expect(await readPage()).toContain("Version one.");
  expect((await comment("Before the restart")).status).toBe(201);

  // The lock stops the publish inside the transaction that moves the threads.
  const blocker = await connect(databaseUrl);
  await blocker.query("begin; lock table published_page in share mode");
  savePage("Version two.");
  const isBlocked = async () => (await blocker.query("select 1 from pg_locks where not granted")).rows.length > 0;
  await vi.waitUntil(isBlocked, buildMs);
  await postgres.restart(async () => {
    expect(await waitFor("Can't publish yet")).toContain("Serving the previous build, and retrying.");
    expect([(await fetch(`${url}/healthz`)).status, (await comment("During the restart")).status]).toEqual([200, 503]);
  });

  expect(await waitFor("Published")).toContain("Published the new version");
  expect(await readPage()).toContain("Version two.");
  expect((await comment("After the restart")).status).toBe(201);
  const threads = await (await fetch(`${url}/api/v1/threads?chapter=pages/deploys`, { headers })).text();
  expect(new Set(threads.match(/\w+(?= the restart)/g))).toEqual(new Set(["Before", "After"]));
});

it("keeps watching after a pull leaves files that the server can't read", { timeout: 120_000 }, () => {
  const edition = dirname(writeTempFile("pulled/README.md", ""));
  chmodSync(dir, 0o755);
  chmodSync(edition, 0o777);
  const script = `
    import * as fs from "node:fs";
    import { EditionWatcher } from ${JSON.stringify(new URL("edition-watcher.ts", import.meta.url))};
    // Root can read everything.
    if (process.getuid() === 0) process.setuid("nobody");
    const watcher = new EditionWatcher(".", 20);
    for (const change of [
      () => fs.writeFileSync("edition.yaml", "", { mode: 0 }),
      () => fs.mkdirSync("pages", 0),
      () => fs.chmodSync("pages", 0o755),
      () => fs.writeFileSync("pages/a.md", "# A"),
      () => (fs.rmSync("pages", { recursive: true }), fs.writeFileSync("pages", "")),
    ]) {
      change();
      console.log(String(await watcher.waitForChange(AbortSignal.timeout(20_000))));
    }
    watcher.close();`;
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], {
    cwd: edition,
    encoding: "utf8",
  });
  expect(stdout, stderr).toBe("true\n".repeat(5));
});
