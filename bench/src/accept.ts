// Measures the CPU time from Accept to a live page in the installed package, against an earlier release. It needs Linux.
import { requireGit } from "@fieldbook/processes/git";
import { freePort } from "@fieldbook/test-servers";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { repoPath } from "../../tools/shared/paths.mjs";
import { readCpuSeconds } from "./cpu-seconds.ts";
import { compare } from "./measure.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { from: { type: "string", default: repoPath("docs") }, rounds: { type: "string", default: "3" } },
});
const rounds = Number(values.rounds);
if (positionals.length !== 2 || !Number.isInteger(rounds) || rounds < 1) {
  process.stderr.write("Usage: node bench/src/accept.ts TARBALL OLD_TARBALL [--from MARKDOWN_DIR] [--rounds COUNT]\n");
  process.exit(2);
}
const timeoutMs = 10 * 60_000;
const root = fs.mkdtempSync(join(tmpdir(), "fieldbook-accept-bench-"));
process.stdout.write(`Working in ${root}, which is kept if a step fails.\n`);

const git = (cwd: string, ...args: string[]) =>
  requireGit(cwd, ["-c", "user.name=Bench", "-c", "user.email=bench@example.org", ...args]);

/** Unpacks the package next to an edition and its remote. Each round edits its own page. */
function createProject(name: string, tarball: string): string {
  const project = join(root, name);
  const installed = join(project, "node_modules", "fieldbook");
  const edition = join(project, "ours");
  fs.mkdirSync(installed, { recursive: true });
  execFileSync("tar", ["-xzf", resolve(tarball), "--strip-components=1", "-C", installed]);
  fs.cpSync(values.from, join(edition, "pages"), { recursive: true });
  fs.writeFileSync(join(edition, "edition.yaml"), "title: Ours\ncompany: Acme\nowner: Ops\nbase: fieldbook\n");
  for (let round = 0; round < rounds; round += 1)
    fs.writeFileSync(join(edition, `pages/gateway-${round}.md`), `# Gateway ${round}\n\nWait 3 seconds.\n`);
  git(edition, "init", "-b", "main");
  git(edition, "add", ".");
  git(edition, "commit", "-m", "Import");
  git(edition, "clone", "--bare", ".", "../remote.git");
  git(edition, "remote", "add", "origin", "../remote.git");
  return project;
}

/** Starts `fieldbook serve`, and signs in as its owner. */
async function startServer(project: string) {
  const port = String(await freePort());
  const url = `http://127.0.0.1:${port}`;
  const env = { PATH: process.env["PATH"], HOME: join(project, "home"), PORT: port, FIELDBOOK_ACCEPT_BRANCH: "main" };
  const args = ["node_modules/fieldbook/lib/fieldbook.js", "serve", "ours"];
  const server = spawn(process.execPath, args, { cwd: project, env });
  process.once("exit", () => server.kill());
  let output = "";
  for (const stream of [server.stdout, server.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  // Polling the server would add to its CPU time, so this only watches files and output.
  const waitUntil = async (isDone: () => boolean): Promise<void> => {
    const deadline = performance.now() + timeoutMs;
    while (!isDone()) {
      if (server.exitCode !== null || performance.now() > deadline) throw new Error(`The server failed:\n${output}`);
      await sleep(100);
    }
  };
  await waitUntil(() => output.includes("is open at") && output.includes("become the owner"));
  let cookie = "";
  const request = async (path: string, body?: URLSearchParams | Blob): Promise<string> => {
    const init = { headers: { cookie, origin: url }, redirect: "manual" } as const;
    const response = await fetch(new URL(path, url), body === undefined ? init : { ...init, method: "POST", body });
    if (response.status >= 400) throw new Error(`${path} returned ${response.status}: ${await response.text()}`);
    cookie ||= response.headers
      .getSetCookie()
      .map((header) => header.split(";")[0])
      .join("; ");
    return response.text();
  };
  const account = { name: "Ada", email: "ada@example.org", password: "correct horse battery" };
  const invitation = /become the owner: \S+#([\w-]+)/.exec(output)![1]!;
  await request("/invitation/", new URLSearchParams({ invitation, ...account }));
  const countPublishes = (): number => output.split("Published the new version").length;
  return { project, request, waitUntil, countPublishes, stop: () => (server.kill(), once(server, "exit")), server };
}

type Server = Awaited<ReturnType<typeof startServer>>;

/** Returns the CPU seconds of the server and all of its children, once their background work has ended. */
async function readWhenIdle({ server }: Server): Promise<number> {
  let seconds = readCpuSeconds(String(server.pid));
  for (;;) {
    await sleep(2_000);
    const before = seconds;
    seconds = readCpuSeconds(String(server.pid));
    if (seconds - before <= 0.02) return seconds;
  }
}

/** Pulls as a user would, and returns the CPU seconds that Git took. */
function pull({ project }: Server): number {
  const script = "TIMEFORMAT='%U %S'; { time git pull --quiet --ff-only origin main; } 2>&1";
  const times = execFileSync("bash", ["-c", script], { cwd: join(project, "ours"), encoding: "utf8" });
  return times.split(" ").reduce((sum, time) => sum + Number(time), 0);
}

async function measureAccept(server: Server, round: number): Promise<number> {
  const { project, request, waitUntil, countPublishes } = server;
  const chapter = `pages/gateway-${round}`;
  const block = /<p id="([^"]+)"[^>]*>Wait 3 seconds/.exec(await request(`/${chapter}/`))![1]!;
  const body = "```suggestion\nWait 5 seconds.\n```\n";
  const thread = JSON.stringify({ kind: "correction", chapter, selection: { kind: "block", block }, body });
  const created = await request("/api/v1/threads", new Blob([thread], { type: "application/json" }));
  const { id } = JSON.parse(created) as { readonly id: string };
  const form = await request(`/threads/${id}/`);
  const readField = (name: string): string => new RegExp(`name="${name}" value="(.*?)"`).exec(form)![1]!;
  const publishCount = countPublishes();
  const before = await readWhenIdle(server);
  await request(`/threads/${id}/accept`, new URLSearchParams({ post: readField("post"), diff: readField("diff") }));
  await waitUntil(() => fs.readdirSync(join(project, "home/.local/share/fieldbook/serve/accept/pending")).length === 0);
  const result = await request(`/threads/${id}/`);
  if (!result.includes("Accepted, and pushed")) throw new Error(`Accept failed:\n${result}`);
  const pullSeconds = pull(server);
  await waitUntil(() => countPublishes() > publishCount);
  const seconds = (await readWhenIdle(server)) - before + pullSeconds;
  if (!(await request(`/${chapter}/`)).includes("Wait 5 seconds.")) throw new Error(`${chapter} wasn't published.`);
  return seconds;
}

const current = await startServer(createProject("current", positionals[0]!));
const old = await startServer(createProject("old", positionals[1]!));
const { ours, peer, ratio } = await compare(
  rounds,
  (round) => measureAccept(current, round),
  (round) => measureAccept(old, round),
);
await Promise.all([current.stop(), old.stop()]);
fs.rmSync(root, { recursive: true });
const ratios = `${ratio.median.toFixed(2)} (${ratio.min.toFixed(2)}-${ratio.max.toFixed(2)})`;
process.stdout.write(
  `From Accept to a live page (CPU seconds): ${ours.median.toFixed(1)} against ${peer.median.toFixed(1)}, ratio ${ratios} (load average ${loadavg()[0]!.toFixed(1)})\n`,
);
