// Compares two installed packages' CPU time for `fieldbook docs`, and for restarting `fieldbook serve`. It needs Linux.
import { freePort } from "@fieldbook/test-servers";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs, promisify } from "node:util";
import { repoPath } from "../../tools/shared/paths.mjs";
import { readCpuSeconds } from "./cpu-seconds.ts";
import { compare } from "./measure.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    from: { type: "string", default: repoPath("book", "answers") },
    pages: { type: "string", default: "200" },
  },
});
const corpus = globSync("**/*.md", { cwd: values.from }).toSorted();
const pageCount = Number(values.pages);
if (positionals.length !== 2 || corpus.length === 0 || !Number.isInteger(pageCount) || pageCount < 1) {
  process.stderr.write(
    "Usage: node bench/src/docs.ts INSTALLED_CLI OLD_INSTALLED_CLI [--from MARKDOWN_DIR] [--pages N]\n",
  );
  process.exit(2);
}
const root = mkdtempSync(join(tmpdir(), "fieldbook-docs-bench-"));
process.on("exit", () => rmSync(root, { recursive: true }));

/** Each takes a different path through the search: words, a phrase, an error, an exact name, and a typo. */
const questions = [
  "how big should a connection pool be",
  "the disk is full",
  "FATAL: sorry, too many clients already",
  "what should max_connections be",
  "replicaton lag keeps growing",
];
/** A server is idle once it uses less CPU time than this in one second. */
const idleCpuSeconds = 0.025;

/** Gives a package its own home directory, so that the two share no cache or data. */
async function createUser(name: string, cli: string) {
  const home = join(root, name);
  mkdirSync(home);
  const env = { PATH: process.env["PATH"], HOME: home, PORT: String(await freePort()) };
  return { name, cli: resolve(cli), options: { cwd: home, env } };
}

const [current, old] = [await createUser("current", positionals[0]!), await createUser("old", positionals[1]!)];
type User = typeof current;

function writeEdition(name: string, count: number): string {
  const dir = join(root, name);
  mkdirSync(join(dir, "pages"), { recursive: true });
  writeFileSync(join(dir, "edition.yaml"), "title: Ours\nowner: Us\nbase: fieldbook\n");
  const pages = Array.from({ length: count }, (_, index) => {
    const text = readFileSync(join(values.from, corpus[index % corpus.length]!), "utf8");
    return `${text.replace(/^---\n.*?\n---\n/s, "")}\n\nPage ${index}.\n`;
  });
  for (const [index, text] of pages.entries()) writeFileSync(join(dir, "pages", `page-${index}.md`), text);
  process.stdout.write(`\n${count} pages, ${Math.round(Buffer.byteLength(pages.join("")) / 1000)} kB\n`);
  return dir;
}

/** Returns a command's user and system CPU seconds. */
async function run({ cli, options }: User, ...args: readonly string[]): Promise<number> {
  const command = ["-c", '"$@" && times', "bash", process.execPath, cli, ...args];
  const { stdout } = await promisify(execFile)("bash", command, { ...options, maxBuffer: Infinity });
  if (stdout.startsWith("Warning:")) throw new Error(stdout);
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

/** Returns the CPU seconds that `serve` and its children use until it has published the site and is idle. */
async function serve({ cli, options }: User, edition: string): Promise<number> {
  const server = spawn(process.execPath, [cli, "serve", edition], options);
  const exited = once(server, "exit");
  let output = "";
  for (const stream of [server.stdout, server.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  try {
    let previous = -Infinity;
    for (;;) {
      await sleep(1_000);
      const hasExited = server.exitCode !== null || server.signalCode !== null;
      if (hasExited || output.includes("Serving the previous build")) throw new Error(`serve failed:\n${output}`);
      if (!output.includes("Fieldbook is open at")) continue;
      const seconds = readCpuSeconds(String(server.pid));
      if (seconds - previous < idleCpuSeconds) return seconds;
      previous = seconds;
    }
  } finally {
    server.kill();
    await exited;
  }
}

/** Alternates the packages, and prints their medians and the median of the rounds' ratios. */
async function report(
  label: string,
  rounds: number,
  measure: (user: User, round: number) => Promise<number>,
): Promise<void> {
  const { ours, peer, ratio } = await compare(
    rounds,
    (round) => measure(current, round),
    (round) => measure(old, round),
  );
  const range = rounds > 1 ? ` (${ratio.min.toFixed(2)} to ${ratio.max.toFixed(2)})` : "";
  const seconds = `${ours.median.toFixed(2)} against ${peer.median.toFixed(2)}`;
  process.stdout.write(`${label}: ${seconds}, ratio ${ratio.median.toFixed(2)}${range}\n`);
}

async function reportQueries(label: string, getFlags: (user: User) => string[]): Promise<void> {
  const query = (user: User, round: number) => run(user, "docs", ...getFlags(user), questions[round]!);
  await report(`${label}, first query`, 1, query);
  await report(`${label}, later queries`, questions.length, query);
}

process.stdout.write(`CPU seconds, current against old. Load average: ${loadavg()[0]!.toFixed(1)}\n`);
await reportQueries("Stock", () => []);

const edition = writeEdition("ours", pageCount);
await reportQueries("Edition directory", () => ["--from", edition]);
await Promise.all([current, old].map((user) => run(user, "edition", "build", edition, "-o", "site")));
await reportQueries("Built site", () => ["--from", "site"]);

const bundles = new Map(
  [current, old].map(({ name }) => [`/${name}/docs.json`, readFileSync(join(root, name, "site", "docs.json"))]),
);
const host = createServer(({ headers, url }, response) => {
  if (headers["if-none-match"] === '"1"') response.writeHead(304).end();
  else response.writeHead(200, { ETag: '"1"' }).end(bundles.get(url!));
}).listen(0, "127.0.0.1");
await once(host, "listening");
const { port } = host.address() as AddressInfo;
await reportQueries("URL", ({ name }) => ["--from", `http://127.0.0.1:${port}/${name}`]);
host.close();

// If one fails, the other still has to stop its server.
const firstStarts = await Promise.allSettled([current, old].map((user) => serve(user, edition)));
for (const start of firstStarts) if (start.status === "rejected") throw start.reason;
await report("serve restarted with nothing changed", 3, (user) => serve(user, edition));

const largeEdition = writeEdition("large", 10 * pageCount);
await reportQueries("Edition directory", () => ["--from", largeEdition]);
