import { execFileSync, spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import * as fs from "node:fs";
import { connect, createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { repoPath } from "../../tools/shared/paths.mjs";
import type { Case } from "./case.ts";
import { splitArguments } from "./case.ts";
import type { Summary } from "./summary.ts";
import { parseJson, summarize } from "./summary.ts";

/** The program and first arguments that start a CLI. */
type Cli = readonly [string, ...string[]];

export interface Run {
  readonly summary: Summary;
  /** Everything that the command and its `before` steps wrote to stderr. */
  readonly stderr: string;
}

const inputsDir = join(import.meta.dirname, "testdata", "inputs");

/** Lists the files under a directory as sorted relative paths. */
const listFiles = (dir: string): string[] =>
  fs
    .readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(dir, join(entry.parentPath, entry.name)))
    .toSorted();

/** Hashes a case and its files, so that an edit can't be compared with a recording of something else. */
export function hashCase(testCase: Case): string {
  const hash = createHash("sha256");
  hash.update(JSON.stringify(testCase, (_, value: unknown) => (value instanceof RegExp ? String(value) : value)));
  if (testCase.inputs !== undefined) {
    const dir = join(inputsDir, testCase.inputs);
    for (const file of listFiles(dir)) hash.update(`\0${file}\0`).update(fs.readFileSync(join(dir, file)));
  }
  return hash.digest("hex").slice(0, 8);
}

export const listMissingPrograms = ({ needs = [] }: Case): string[] =>
  needs.filter((program) => spawnSync(program, ["--version"]).status !== 0);

function createRepository(dir: string, tags: readonly string[], env: NodeJS.ProcessEnv): void {
  const commits = tags.map((tag, index) => {
    const committer = `Test <test@example.org> ${Date.UTC(2026, 10, 10 + 3 * index, 10) / 1000} +0000`;
    return `commit refs/heads/main\ncommitter ${committer}\ndata 7\nRelease\nreset refs/tags/${tag}\nfrom refs/heads/main\n\n`;
  });
  execFileSync("git", ["init", "--quiet", "--initial-branch=main"], { cwd: dir, env });
  execFileSync("git", ["fast-import", "--quiet"], { cwd: dir, env, input: commits.join("") });
}

function copyInputs(dir: string, { inputs, packages = [] }: Case): void {
  if (inputs !== undefined) fs.cpSync(join(inputsDir, inputs), dir, { recursive: true });
  for (const file of listFiles(dir).filter((name) => name.endsWith(".gz")))
    fs.writeFileSync(join(dir, file.slice(0, -".gz".length)), gunzipSync(fs.readFileSync(join(dir, file))));
  for (const name of packages) {
    fs.mkdirSync(join(dir, "node_modules"), { recursive: true });
    fs.symlinkSync(repoPath("node_modules", name), join(dir, "node_modules", name));
  }
}

/** Leaves out the developer's own settings, which could change a result or point at real data. */
function buildEnvironment(dir: string, { env = {} }: Case): NodeJS.ProcessEnv {
  const inherited = ["PATH", "HOME", "TMPDIR", "NODE_COMPILE_CACHE"].map((name) => [name, process.env[name]] as const);
  const own = Object.entries(env).map(([name, value]) => [name, value.replace("{dir}", dir)] as const);
  return { TZ: "UTC", FIELDBOOK_DATA: join(dir, "data"), ...Object.fromEntries([...inherited, ...own]) };
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1").on("error", () => resolve(false));
    socket.on("connect", () => socket.end(() => resolve(true)));
  });

/** Returns the responses as JSON, or an empty string if the server exits without listening. */
async function requestPaths(port: number, paths: readonly string[], hasExited: () => boolean): Promise<string> {
  while (!(await isListening(port))) {
    if (hasExited()) return "";
    await sleep(100);
  }
  const responses: Record<string, unknown> = {};
  for (const path of paths) {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { redirect: "manual" });
    const body = await response.text();
    responses[path] = { status: String(response.status), body: parseJson(body) ?? body };
  }
  return JSON.stringify(responses);
}

/** Only catches hangs. */
const timeoutMs = 600_000;

/** Applies the changelog's steps to a command line. */
type Upgrade = (args: readonly string[]) => readonly string[];

async function runLine(
  [program, ...prefix]: Cli,
  { run, stdin, get }: Case,
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
  upgrade: Upgrade = (args) => args,
) {
  const port = run.includes("{port}") ? await findFreePort() : 0;
  const args = upgrade(splitArguments(run.replace("{port}", String(port))));
  const child = spawn(program, [...prefix, ...args], { ...options, signal: AbortSignal.timeout(timeoutMs) });
  child.stdin.end(stdin);
  const finished = Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  const hasExited = (): boolean => child.exitCode !== null || child.signalCode !== null;
  const requests = get && requestPaths(port, get, hasExited).finally(() => child.kill());
  const [[stdout, stderr], responses] = await Promise.all([finished, requests]);
  if (child.exitCode === null) throw new Error(`fieldbook ${run} was killed by ${child.signalCode}.\n${stderr}`);
  return { exit: child.exitCode, stdout: responses ?? stdout, stderr };
}

export async function runCase(cli: Cli, testCase: Case, upgrade?: Upgrade): Promise<Run> {
  const cwd = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "fieldbook-release-")));
  try {
    const env = buildEnvironment(cwd, testCase);
    copyInputs(cwd, testCase);
    if (testCase.tags !== undefined) createRepository(cwd, testCase.tags, env);
    let earlierErrors = "";
    for (const step of testCase.before ?? []) {
      const [run, file] = step.split(" > ");
      const { stdout, stderr } = await runLine(cli, { run: run! }, { cwd, env });
      if (file !== undefined) fs.writeFileSync(join(cwd, file), stdout);
      earlierErrors += stderr;
    }
    const { exit, stdout, stderr } = await runLine(cli, testCase, { cwd, env }, upgrade);
    const readIfWritten = (path: string): string => (fs.existsSync(path) ? fs.readFileSync(path, "utf8") : "");
    const output = testCase.output === undefined ? stdout : readIfWritten(join(cwd, testCase.output));
    return { summary: summarize(exit, output, testCase), stderr: earlierErrors + stderr };
  } finally {
    fs.rmSync(cwd, { recursive: true, force: true, maxRetries: 3 });
  }
}
