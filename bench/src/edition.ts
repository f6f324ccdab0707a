// Measures what an edition's authors wait for in the installed package, against an earlier release and MkDocs Material.
// It needs Linux and GNU time.
import { freePort } from "@fieldbook/test-servers";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { repoPath } from "../../tools/shared/paths.mjs";
import { readCpuSeconds } from "./cpu-seconds.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    from: { type: "string", default: repoPath("docs") },
    mkdocs: { type: "string", default: "mkdocs" },
  },
});
const corpus = fs.globSync("**/*.md", { cwd: values.from }).toSorted().slice(0, 200);
if (positionals.length !== 2 || corpus.length === 0) {
  process.stderr.write("Usage: node bench/src/edition.ts TARBALL OLD_TARBALL [--from MARKDOWN_DIR] [--mkdocs PATH]\n");
  process.exit(2);
}
const root = fs.mkdtempSync(join(tmpdir(), "fieldbook-edition-bench-"));
const log = fs.openSync(join(root, "log"), "a");
process.stdout.write(`Working in ${root}, which is kept if a step fails.\n`);
const port = String(await freePort());
const url = `http://127.0.0.1:${port}`;
const cli = "node_modules/fieldbook/lib/fieldbook.js";

const editionFile = `title: Our handbook
company: Acme
owner: Platform
base: fieldbook
logo: logo.svg
course:
  why: New engineers go on call in their second week.
  tracks:
    start:
      title: Your first week
      steps: [{ page: welcome }, { chapter: robust/overload }, { exercise: pay-once }]
blocks:
  - replace: robust/caching#what-ttl-should-a-cache-have
    why: Prices change hourly.
    text: Use five minutes.
  - replace: robust/overload#the-database-is-slow-or-at-100-cpu-what-do-i-do-now
    why: We have a database team.
    text: Page the database team.
`;

const getEnvironment = (project: string) => ({
  PATH: process.env["PATH"],
  HOME: join(project, "home"),
  FIELDBOOK_URL: url,
  PORT: port,
});

/** Returns the CPU seconds of a command and its children, and the peak memory of the largest. */
function measure(project: string, ...command: string[]): { seconds: number; mebibytes: number } {
  const file = join(root, "usage");
  const options = { cwd: project, env: getEnvironment(project) };
  execFileSync("time", ["-f", "%U %S %M", "-o", file, ...command], { ...options, stdio: ["ignore", log, log] });
  const [user, system, kibibytes] = fs.readFileSync(file, "utf8").split(" ").map(Number);
  return { seconds: user! + system!, mebibytes: kibibytes! / 1_024 };
}

const runEdition = (project: string, action: string, ...flags: string[]) =>
  measure(project, process.execPath, cli, "edition", action, "ours", ...flags);

function write(file: string, text: string): void {
  fs.mkdirSync(dirname(file), { recursive: true });
  fs.writeFileSync(file, text);
}

/** Unpacks the package, which has no dependencies, next to an edition with one page. */
function createProject(name: string, tarball: string): string {
  const project = join(root, name);
  const installed = join(project, "node_modules", "fieldbook");
  fs.mkdirSync(installed, { recursive: true });
  execFileSync("tar", ["-xzf", resolve(tarball), "--strip-components=1", "-C", installed]);
  write(join(project, "ours/edition.yaml"), editionFile);
  write(join(project, "ours/logo.svg"), '<svg xmlns="http://www.w3.org/2000/svg"><circle r="9"/></svg>');
  write(join(project, "ours/pages/welcome.md"), "# Welcome\n\nStart with [overload](/robust/overload/).\n");
  runEdition(project, "pin");
  return project;
}

/** Builds with no earlier site or cache. Each copy of the corpus is different, so copies can't share work. */
function buildFirst(project: string, pageCount: number) {
  for (let index = 0; index < pageCount - 1; index += 1) {
    const name = corpus[index % corpus.length]!;
    const file = join(project, "ours/pages", `copy-${Math.floor(index / corpus.length)}`, name);
    write(file, `${fs.readFileSync(join(values.from, name), "utf8")}\n\nPage ${index}.\n`);
  }
  for (const name of ["site", "home"]) fs.rmSync(join(project, name), { recursive: true, force: true });
  return runEdition(project, "build", "-o", "site");
}

function publishEdit(project: string) {
  fs.appendFileSync(join(project, "ours/pages/copy-0", corpus[0]!), "\nAn edit.\n");
  return runEdition(project, "build", "-o", "site", "--force");
}

/** Runs `serve` until it sends its first page, which asks a new visitor to sign in. */
async function serve(project: string): Promise<{ seconds: number }> {
  const options = { cwd: project, env: getEnvironment(project) };
  const server = spawn(process.execPath, [cli, "serve", "ours"], { ...options, stdio: ["ignore", log, log] });
  const exited = once(server, "exit");
  try {
    while (server.exitCode === null && server.signalCode === null) {
      const [response] = await Promise.allSettled([fetch(url, { headers: { Accept: "text/html" } })]);
      if (response.status === "fulfilled" && [200, 401].includes(response.value.status))
        return { seconds: readCpuSeconds(String(server.pid)) };
      await sleep(50);
    }
    throw new Error("The server exited before it sent a page.");
  } finally {
    server.kill();
    await exited;
  }
}

function report(label: string, result: number, baseline: number, target?: number): void {
  const ratio = result / baseline;
  const numbers = `${result.toFixed(1)} against ${baseline.toFixed(1)}, ratio ${ratio.toFixed(2)}`;
  process.stdout.write(
    `${label}: ${numbers}, target ${target?.toFixed(2) ?? "none"} (load average ${loadavg()[0]!.toFixed(1)})\n`,
  );
  if (target !== undefined && ratio > target) process.exitCode = 1;
}

const [current, old] = [createProject("current", positionals[0]!), createProject("old", positionals[1]!)];

/** Runs both packages in turn, and reports the round with the median ratio. */
async function compare<Usage extends { seconds: number }>(
  label: string,
  target: number,
  run: (project: string) => Usage | Promise<Usage>,
  roundCount = 1,
): Promise<Usage> {
  const rounds: { usage: Usage; baseline: number }[] = [];
  while (rounds.length < roundCount) rounds.push({ usage: await run(current), baseline: (await run(old)).seconds });
  rounds.sort((a, b) => a.usage.seconds / a.baseline - b.usage.seconds / b.baseline);
  const { usage, baseline } = rounds[roundCount >> 1]!;
  report(`${label} (CPU seconds)`, usage.seconds, baseline, target);
  return usage;
}

const measureSize = (project: string): number =>
  Number.parseInt(execFileSync("du", ["-sb", join(project, "node_modules")], { encoding: "utf8" }), 10) / 2 ** 20;

report("Installed size (MiB)", measureSize(current), measureSize(old), 1);
const one = await compare("First build, one page", 0.2, (project) => buildFirst(project, 1));
await compare("edition check, one page", 0.35, (project) => runEdition(project, "check"), 3);
await compare("serve, from a restart to its first page", 0.25, (project) => serve(project).then(() => serve(project)));
const hundreds = await compare("First build, 200 pages", 0.45, (project) => buildFirst(project, 200));
await compare("Publishing an edit to one of 200 pages", 0.75, publishEdit, 3);

write(join(current, "mkdocs.yml"), "site_name: Ours\ndocs_dir: ours/pages\nsite_dir: peer\ntheme: material\n");
const peer = measure(current, values.mkdocs, "build");
report("200 pages and the handbook, against MkDocs Material (CPU seconds)", hundreds.seconds, peer.seconds);

const thousands = buildFirst(current, 2_000);
for (const unit of ["seconds", "mebibytes"] as const)
  report(
    `Adding 2,000 pages, against adding 200 (${unit})`,
    thousands[unit] - one[unit],
    hundreds[unit] - one[unit],
    12,
  );
fs.rmSync(root, { recursive: true });
