// Compares the installed package with a clone, the previous release, and MkDocs Material.
// Everything runs on this Node with your npm cache, so run it once to warm the cache. A save is timed until the server
// returns the new text.
import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { repoPath, root } from "../../tools/shared/paths.mjs";

const positionals = process.argv.slice(2);
if (positionals.length !== 3) {
  process.stderr.write("Usage: node bench/src/package.ts TARBALL OLD_TARBALL MKDOCS_VENV\n");
  process.exit(2);
}
const dir = fs.mkdtempSync(join(tmpdir(), "fieldbook-package-bench-"));
const log = fs.openSync(join(dir, "log"), "a");
process.stdout.write(`Working in ${dir}, which is kept if a step fails.\n`);

/** Everything runs on this Node, and nothing finds this checkout's other tools. */
fs.mkdirSync(join(dir, "bin"));
fs.symlinkSync(process.execPath, join(dir, "bin", "node"));
const systemPath = (process.env["PATH"] ?? "").split(delimiter).filter((entry) => !entry.includes("node_modules"));
const env = {
  ...process.env,
  PATH: [join(dir, "bin"), ...systemPath].join(delimiter),
  XDG_CACHE_HOME: join(dir, "cache"),
  FIELDBOOK_DATA: join(dir, "data"),
  REPOSITORY: root,
  TARBALL: resolve(positionals[0]!),
  OLD_TARBALL: resolve(positionals[1]!),
  PEER: resolve(positionals[2]!),
};
const installed = "new/node_modules/.bin/fieldbook";

const run = (script: string): string =>
  execFileSync("bash", ["-ec", script], { cwd: dir, env, encoding: "utf8", stdio: ["ignore", "pipe", log] });

function measureCpu(script: string): number {
  const times = [...run(`{ ${script}; } >&2; times`).matchAll(/(\d+)m([\d.]+)s/g)];
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

const median = (samples: readonly number[]): number => percentileOfUnsorted(samples, 50)!;

/** Returns the seconds until a page contains a text. */
type WaitFor = (path: string, text: string) => Promise<number>;
let port = 4390;

async function withServer(script: string, use: (waitFor: WaitFor) => Promise<number>): Promise<number> {
  port += 1;
  const options = { cwd: dir, env: { ...env, PORT: String(port) }, detached: true };
  const server = spawn("bash", ["-ec", script], { ...options, stdio: ["ignore", log, log] });
  const exited = once(server, "exit");
  try {
    return await use(async (path, text) => {
      const start = performance.now();
      while (server.exitCode === null && performance.now() - start < 300_000) {
        const [page] = await Promise.allSettled([
          fetch(`http://127.0.0.1:${port}${path}`).then((reply) => reply.text()),
        ]);
        if (page.status === "fulfilled" && page.value.includes(text)) return (performance.now() - start) / 1_000;
        await sleep(50);
      }
      throw new Error(`"${script}" didn't serve ${path}.`);
    });
  } finally {
    if (server.exitCode === null) process.kill(-server.pid!, "SIGTERM");
    await exited;
  }
}

const measureStart = (script: string): Promise<number> =>
  withServer(script, (waitFor) => waitFor("/robust/caching/", 'id="in-production"'));

const measureSave = (script: string, path: string): Promise<number> =>
  withServer(script, async (waitFor) => {
    await waitFor(path, "This is page 0.");
    const samples: number[] = [];
    while (samples.length < 3) {
      await sleep(2_000);
      const marker = crypto.randomUUID();
      fs.appendFileSync(join(dir, "big", "pages", "page-0.md"), `\n${marker}\n`);
      samples.push(await waitFor(path, marker));
    }
    return median(samples);
  });

function writeBigEdition(): void {
  const guides = fs.globSync(repoPath("docs", "guides", "*.md")).toSorted();
  fs.mkdirSync(join(dir, "big", "pages"), { recursive: true });
  for (let index = 0; index < 200; index += 1) {
    const text = fs.readFileSync(guides[index % guides.length]!, "utf8");
    fs.writeFileSync(join(dir, "big", "pages", `page-${index}.md`), `${text}\nThis is page ${index}.\n`);
  }
  fs.writeFileSync(join(dir, "big", "edition.yaml"), "title: Ours\nowner: Us\nbase: fieldbook\n");
  fs.writeFileSync(join(dir, "mkdocs.yml"), "site_name: Ours\ndocs_dir: big/pages\ntheme: material\n");
}

function report(label: string, ours: number, peer: number, target?: number): void {
  const result = `${ours.toPrecision(3)} against ${peer.toPrecision(3)}, ratio ${(ours / peer).toFixed(2)}`;
  process.stdout.write(`${label}: ${result}, target ${target ?? "none"} (load average ${loadavg()[0]!.toFixed(1)})\n`);
  if (target !== undefined && ours / peer > target) process.exitCode = 1;
}

const install = (name: string, tarball: string): string =>
  `mkdir ${name}; cd ${name}; echo {} > package.json; npm install --no-audit --no-fund ${tarball}`;
const measureSize = (path: string): number => Number.parseInt(run(`du -sk ${path}`), 10) / 1_024;

const fromTarball = await measureStart(`${install("new", '"$TARBALL"')}; npx --no-install fieldbook open`);
const fromClone = await measureStart('git clone --quiet "$REPOSITORY" clone; cd clone; npm start');
report("Seconds to the first chapter", fromTarball, fromClone, 0.5);

run("python3 -m venv empty");
report("MiB installed", measureSize("new/node_modules"), measureSize('"$PEER"') - measureSize("empty"), 1);

writeBigEdition();
const peerSave = await measureSave('"$PEER/bin/mkdocs" serve --livereload -a 127.0.0.1:$PORT', "/page-0/");
report("Seconds to see a saved page", await measureSave(`${installed} open big`, "/pages/page-0/"), peerSave, 1);

run(install("old", '"$OLD_TARBALL"'));
const history = ["write", "read"].flatMap((f) =>
  ["invoke", "ok"].map((type) => `{"process":0,"type":"${type}","f":"${f}","value":1}\n`),
);
fs.writeFileSync(join(dir, "history.jsonl"), history.join(""));
const check = (name: string): number => measureCpu(`${name}/node_modules/.bin/fieldbook check history.jsonl`);
const pairs = Array.from({ length: 15 }, () => ({ ours: check("new"), peer: check("old") }));
report("CPU seconds of check", median(pairs.map(({ ours }) => ours)), median(pairs.map(({ peer }) => peer)));
fs.rmSync(dir, { recursive: true });
