// Measures how long a contributor waits, in fresh clones of HEAD and of an earlier commit (by default, the previous
// release). Both clones use your npm cache, so run `npm ci` first.
// Usage: node bench/src/waits.ts [--against COMMIT] [start] [build] [edit] [test] [ci]
//   start  from `git clone` until `npm start` serves a chapter with its styles and scripts
//   build  `npm run build -w packages/site`, without the install
//   edit   from saving a chapter until a browser shows the new text, under `npm run dev`
//   test   `npm test`, including the install
//   ci     `.ci/run`, including the install. Source `.ci/install-programs` first, so that neither commit pays for it.
import { requireGit } from "@fieldbook/processes/git";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, chmodSync, mkdtempSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { launchChromium } from "@fieldbook/publish/chromium";
import { root } from "../../tools/shared/paths.mjs";
import { releaseCommit } from "./release.ts";

const { values, positionals: names } = parseArgs({
  options: { against: { type: "string", default: releaseCommit } },
  allowPositionals: true,
});
const baseline = values.against;
const port = "4399";
const chapter = "robust/caching";
const url = `http://127.0.0.1:${port}/${chapter}/`;
const marker = "This sentence was just added.";
const dir = mkdtempSync(join(tmpdir(), "fieldbook-waits-"));
// mkdtemp's directory is private, but tests running as root start the clone's PostgreSQL as `nobody`.
chmodSync(dir, 0o755);

/** The clones must not find this checkout's tools. */
const searchPath = (process.env["PATH"] ?? "").split(delimiter).filter((entry) => !entry.includes("node_modules"));

function clone(commit: string, name: string): string {
  const path = join(dir, `${name}-${commit}`);
  requireGit(root, ["clone", "--quiet", "--no-checkout", root, path]);
  requireGit(path, ["checkout", "--quiet", commit]);
  return path;
}

function startCommand(cwd: string, command: string, settings = {}) {
  const log = openSync(`${cwd}.log`, "a");
  const [program = "", ...args] = command.split(" ");
  const env = { ...process.env, PATH: searchPath.join(delimiter), ...settings };
  return spawn(program, args, { cwd, env, stdio: ["ignore", log, log], detached: true });
}

const isUp = async (): Promise<boolean> => (await fetch(url).catch(() => undefined))?.ok === true;

/** Starts a server, calls `use` once it serves the chapter, and stops it. */
async function withServer<Result>(cwd: string, script: string, use: () => Result | Promise<Result>): Promise<Result> {
  const server = startCommand(cwd, `npm run ${script}`, { PORT: port, FIELDBOOK_DATA: `${cwd}.data` });
  while (!(await isUp())) {
    if (server.exitCode !== null) throw new Error(`npm run ${script} failed. See ${cwd}.log.`);
    await sleep(100);
  }
  try {
    return await use();
  } finally {
    process.kill(-server.pid!, "SIGTERM");
    while (await isUp()) await sleep(100);
  }
}

function editChapter(cwd: string): number {
  const file = join(cwd, "book", `${chapter}.md`);
  writeFileSync(file, readFileSync(file, "utf8").replace(/\n## .*\n/, `$&\n${marker}\n`));
  return performance.now();
}

/** Loads the chapter with its styles and scripts, since a server may build them on request. */
async function loadChapter(): Promise<void> {
  const html = await (await fetch(url)).text();
  const assets = [...html.matchAll(/"(\/_astro\/[^"]+)"/g)].map(([, path]) => fetch(new URL(path!, url)));
  if (assets.length === 0) throw new Error(`${url} has no styles or scripts, so it isn't the chapter.`);
  for (const response of await Promise.all(assets)) {
    if (!response.ok) throw new Error(`${response.url} returned ${response.status}.`);
    await response.arrayBuffer();
  }
}

function measureStart(commit: string): Promise<number> {
  const start = performance.now();
  return withServer(clone(commit, "start"), "start", () => loadChapter().then(() => performance.now() - start));
}

/** Times one complete build, without the install. */
async function measureBuild(commit: string): Promise<number> {
  const cwd = clone(commit, "build");
  execFileSync(process.execPath, ["tools/install/install-all.mjs"], { cwd, stdio: "ignore" });
  return timeCommand(cwd, "npm run build --workspace=packages/site");
}

async function measureEdit(commit: string): Promise<number> {
  const cwd = clone(commit, "edit");
  const browser = await launchChromium();
  try {
    const page = await browser.newPage();
    return await withServer(cwd, "dev", async () => {
      await page.goto(url, { waitUntil: "networkidle" });
      const start = editChapter(cwd);
      await page.getByText(marker).waitFor({ state: "attached" });
      return performance.now() - start;
    });
  } finally {
    await browser.close();
  }
}

async function timeCommand(cwd: string, command: string): Promise<number> {
  const start = performance.now();
  const [exitCode] = (await once(startCommand(cwd, command), "exit")) as [number | null];
  const elapsed = performance.now() - start;
  if (exitCode !== 0) throw new Error(`${command} failed after ${Math.round(elapsed / 1000)} s. See ${cwd}.log.`);
  return elapsed;
}

const waits = [
  { name: "start", measure: measureStart },
  { name: "build", measure: measureBuild },
  { name: "edit", measure: measureEdit },
  { name: "test", measure: (commit: string) => timeCommand(clone(commit, "test"), "npm test") },
  { name: "ci", measure: (commit: string) => timeCommand(clone(commit, "ci"), "bash .ci/run"), maxSeconds: 25 * 60 },
];

/** Two CI runs take most of an hour, so `ci` is only measured when it's named. */
const chosen = waits.filter(({ name }) => (names.length === 0 ? name !== "ci" : names.includes(name)));

if (names.some((name) => !waits.some((wait) => wait.name === name))) {
  process.stderr.write("Usage: node bench/src/waits.ts [--against COMMIT] [start] [build] [edit] [test] [ci]\n");
  process.exit(2);
}
const head = String(requireGit(root, ["rev-parse", "--short", "HEAD"])).trim();
process.stdout.write(`Clones, logs, and results.txt are in ${dir}. Delete it when you're done.\n`);
let exitCode = 0;
for (const { name, measure, maxSeconds } of chosen) {
  let line = `${name}:`;
  try {
    const after = (await measure(head)) / 1000;
    line += ` ${after.toFixed(1)} s at ${head},`;
    const before = (await measure(baseline)) / 1000;
    line += ` ${before.toFixed(1)} s at ${baseline}, ratio ${(after / before).toFixed(3)}`;
    if (maxSeconds !== undefined && after > maxSeconds) {
      line += `, over the target of ${maxSeconds} s`;
      exitCode ||= 1;
    }
  } catch (error) {
    line += ` not measured: ${(error as Error).message}`;
    exitCode = 2;
  }
  process.stdout.write(`${line}\n`);
  appendFileSync(join(dir, "results.txt"), `${line}\n`);
}
process.exitCode = exitCode;
